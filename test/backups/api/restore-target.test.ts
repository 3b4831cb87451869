import { describe, expect, test } from 'vitest';
import { restoreTargetOf } from '#app/schedules/order-conflicts.ts';
import { type Application, looseReference } from '#backups/api/reference.ts';
import { targetOf } from '#backups/api/restore-job.ts';
import { checkReferences } from '#backups/driver/check.ts';
import { syntaxProblem } from '#backups/driver/templates/template.ts';
import { sampleOrders } from '#backups/driver/templates/trial.ts';
import { restorePointOf } from '#backups/restore/restore-point.ts';
import type { JsonObject, KubeObject } from '#core/object/object.ts';
import { backup, inputOf, restoreJob, strategy } from '#test/backups/driver/support/given.ts';

const LEDGER = { apiGroup: 'other.example', kind: 'Ledger', name: 'main' };
const COPY: Application = { ...LEDGER, name: 'copy' };
const DEFAULT_COPY: Application = { ...COPY, apiGroup: 'apps.cozystack.io' };
const REDIS_COPY: Application = { apiGroup: 'db.example', kind: 'Redis', name: 'copy' };

function restoreInto(target: JsonObject): KubeObject {
  return restoreJob({}, { spec: { backupRef: { name: 'nightly-1' }, targetApplicationRef: target } });
}

function objectOf({ apiGroup, kind, name }: Application): KubeObject {
  return { apiVersion: `${apiGroup}/v1`, kind, metadata: { name, namespace: 'shop' } };
}

describe('the target of a restore', () => {
  test.each<[name: string, taken: JsonObject, target: JsonObject | undefined, want: Application]>([
    ['uses the group of the Backup if it names none', LEDGER, { kind: 'Ledger', name: 'copy' }, COPY],
    [
      'uses the group of the Backup if its group is empty',
      LEDGER,
      { apiGroup: '', kind: 'Ledger', name: 'copy' },
      COPY,
    ],
    ['keeps its own group', LEDGER, { ...REDIS_COPY }, REDIS_COPY],
    [
      'uses the default group if the Backup has none either',
      { kind: 'Ledger', name: 'main' },
      { kind: 'Ledger', name: 'copy' },
      DEFAULT_COPY,
    ],
    ['defaults to the application of the Backup', LEDGER, undefined, LEDGER],
  ])('%s', (_name, taken, target, want) => {
    const asked = target === undefined ? undefined : looseReference(target);
    expect(targetOf(looseReference(taken), asked)).toEqual(want);
  });
});

describe('a restore target without a group inherits the group of the Backup', () => {
  const order = restoreInto({ kind: 'Ledger', name: 'copy' });
  const record = backup(undefined, { spec: { applicationRef: LEDGER } });

  /**
   * Returns the findings about the RestoreJob, and the application used for a trial render of its templates.
   */
  function follow(...objects: readonly KubeObject[]): { told: readonly string[]; tried: readonly unknown[] } {
    const all = [order, record, strategy(), ...objects];
    const input = { ...inputOf({ objects: all }), objects: all.map((object) => ({ object })), syntaxProblem };
    if (input.render === undefined) throw new Error('the template engine is not loaded');
    const whole = { ...input, render: input.render };
    return {
      told: checkReferences(order, whole).map(({ what }) => what),
      tried: sampleOrders(strategy(), whole).map(({ context }) => context['Application']),
    };
  }

  test('when a RestoreJob is validated', () => {
    expect(follow(objectOf(COPY)).told).toEqual([]);
    expect(follow(objectOf(DEFAULT_COPY)).told).toEqual(['Ledger "copy" was not found in the manifests']);
  });

  test('when the templates of a strategy are trial-rendered', () => {
    expect(follow(objectOf(COPY)).tried).toEqual([objectOf(COPY)]);
    expect(follow(objectOf(DEFAULT_COPY)).tried).toEqual([]);
  });

  test('in restoreTargetOf', () => {
    expect(restoreTargetOf(order, [restorePointOf(record)])).toEqual(COPY);
    expect(restoreTargetOf(order, [])).toEqual(DEFAULT_COPY);
  });
});
