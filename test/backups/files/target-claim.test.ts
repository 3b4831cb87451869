import { expect, test } from 'vitest';
import { withTargetClaim } from '#backups/files/target-claim.ts';
import { backup, DRIVER_GROUP } from '#test/backups/driver/support/given.ts';

/** A volume without a claim comes from a template. */
function workload(name: string, volumes: Record<string, string | undefined>) {
  const entries = Object.entries(volumes);
  const containers = [{ name: 'app', volumeMounts: entries.map(([name]) => ({ name })) }];
  const named = entries.flatMap(([name, claimName]) =>
    claimName ? { name, persistentVolumeClaim: { claimName } } : [],
  );
  const volumeClaimTemplates = entries.flatMap(([name, claimName]) =>
    claimName ? [] : { metadata: { name } },
  );
  const spec = { replicas: 0, volumeClaimTemplates, template: { spec: { containers, volumes: named } } };
  return { kind: 'StatefulSet', metadata: { name }, spec };
}

const TWO = { config: undefined, cache: 'app-cache' };
const COPY = { cache: 'copy-cache', config: undefined };

test.each([
  ['config-app-0', TWO, COPY, 'config-copy-0'],
  ['config-app-2', TWO, COPY, 'config-copy-2'],
  ['app-cache', TWO, COPY, 'copy-cache'],
  ['config-app-0', TWO, { config: 'settings', cache: undefined }, 'settings'],
  ['config-app-0', undefined, COPY, 'config-copy-0'],
  ['app-cache', undefined, { other: 'app-cache', config: undefined }, 'app-cache'],
  ['app-cache', undefined, COPY, /matches the volume of the Backup; .*--parameter dataClaim=/],
  ['app-cache', TWO, { config: undefined }, /matches the volume cache/],
  ['app-cache', { cache: 'app-cache' }, { data: 'any' }, 'any'],
  [undefined, { cache: 'app-cache' }, COPY, 'copy-cache'],
])(
  'the claim %s of an original with %j goes, in a target with %j, to %s',
  (claim, original, target, expected) => {
    const spec = {
      applicationRef: { apiGroup: 'apps', kind: 'StatefulSet', name: 'app' },
      driverMetadata: { [`${DRIVER_GROUP}/parameter/dataClaim`]: claim },
    };
    const found = original ? { state: 'found', object: workload('app', original) } : { state: 'missing' };
    const chosen = withTargetClaim(
      {},
      workload('copy', target),
      { backup: backup(undefined, { spec }) },
      found,
    );
    expect(chosen.dataClaim ?? chosen).toEqual(
      typeof expected === 'string' ? expected : expect.stringMatching(expected),
    );
  },
);
