import { describe, expect, test } from 'vitest';
import type { Entry } from '#core/decide/settle.ts';
import { keyId } from '#core/object/key.ts';
import type { KubeObject } from '#core/object/object.ts';
import { reconcile } from '#core/reconcile/reconcile.ts';
import { belongsTo } from '#core/run/ownership.ts';
import { type Instant, instant } from '#core/time/instant.ts';
import { KINDS } from '#kinds.ts';
import { observe, SETTINGS } from '#test/explain/simulation/support/both-ways.ts';
import {
  cronJob,
  defragPolicy,
  plan,
  repository,
  snapshotPolicy,
  snapshotSchedule,
} from '#test/explain/simulation/support/schedules.ts';
import { at } from '#test/support/given-tick.ts';

const CREATED = at('2026-06-10T00:00:00Z');
const SLOT = at('2026-06-10T03:00:00Z');
/** The longest name prefix that all kinds accept. */
const LONG = 'a'.repeat(47);

function objects(name: string): readonly KubeObject[] {
  return [
    defragPolicy(`${name}d`, CREATED, { schedule: '0 3 * * *' }),
    cronJob(`${name}c`, CREATED, { schedule: '0 3 * * *' }),
    repository('r'),
    snapshotPolicy('p', ['r']),
    snapshotSchedule(`${name}s`, CREATED, 'p', { cron: '0 3 * * *', runOnCreate: true }),
    plan(name === '' ? 'b' : name, CREATED, '0 3 * * *'),
  ];
}

function decided(given: readonly KubeObject[], now: Instant) {
  return reconcile({ observed: observe(given), kinds: KINDS, settings: SETTINGS, now });
}

function entryOf(kind: string, given: readonly KubeObject[], now: Instant): Entry {
  const { changeSet, entries } = decided(given, now);
  const schedule = changeSet.schedules.find(({ key }) => key.kind === kind);
  const entry = schedule === undefined ? undefined : entries.get(keyId(schedule.key));
  if (entry === undefined) throw new Error(`nothing was decided about a ${kind}`);
  return entry;
}

/** Adds the metadata that the API server sets. */
function stored(run: KubeObject): KubeObject {
  return {
    ...run,
    metadata: { ...run.metadata, uid: 'uid-by-hand', creationTimestamp: '2026-06-10T02:59:00Z' },
  };
}

describe.each(KINDS.map((kind) => [kind.resource.kind, kind] as const))(
  'a manual run of a %s',
  (name, kind) => {
    const before = instant(SLOT - 60);

    test.each(['', LONG])('has a valid name that no scheduled run can have (name prefix "%s")', (prefix) => {
      const { schedule, decision } = entryOf(name, objects(prefix), SLOT);
      if (!('timing' in decision) || decision.timing === undefined) throw new Error('no timing');
      for (const second of [-1, 0, 1, 60, 3600].map((after) => instant(SLOT + after))) {
        const [run, ...others] = schedule.manualRuns(second).runs;
        expect(others).toEqual([]);
        const text = run?.name ?? '';
        expect(text.length).toBeLessThanOrEqual(kind.rules.maxRunName);
        expect(text).toMatch(/^[a-z0-9][-a-z0-9]*-manual$/);
        expect(run?.build().metadata.name).toBe(text);
        const ofSlot = schedule.planRuns(second, decision.timing).runs.map((one) => one.name);
        expect(ofSlot).not.toContain(text);
      }
    });

    test('has the same name within one second, and a different name a second later', () => {
      const { schedule } = entryOf(name, objects(''), before);
      const names = [before, before, instant(before + 1)].map(
        (now) => schedule.manualRuns(now).runs[0]?.name,
      );
      expect(names[0]).toBe(names[1]);
      expect(names[2]).not.toBe(names[0]);
    });

    test('has the manual and owner-uid annotations, but no slot annotation', () => {
      const { schedule } = entryOf(name, objects(''), before);
      const run = schedule.manualRuns(before).runs[0]?.build();
      const { uid } = schedule.object.metadata;
      expect(run?.metadata.annotations).toMatchObject({
        'minutehand.dev/manual': 'true',
        'minutehand.dev/owner-uid': uid,
      });
      expect(run?.metadata.annotations).not.toHaveProperty('minutehand.dev/slot');
      expect(run === undefined ? false : belongsTo(run, uid, kind.rules.ownedBy)).toBe(true);
    });

    test.each(['succeeded', 'failed'] as const)(
      'that %s does not count as a slot or move the anchor',
      (end) => {
        const { schedule } = entryOf(name, objects(''), before);
        const built = schedule.manualRuns(before).runs[0]?.build();
        if (built === undefined) throw new Error('no run');
        const run = kind.lifecycle.ended(kind.lifecycle.begun(stored(built), before), before, end);
        const without = entryOf(name, objects(''), SLOT);
        const withManualRun = entryOf(name, [...objects(''), run], SLOT);
        expect(withManualRun.proved).toBeUndefined();
        expect(withManualRun.schedule.anchor).toBe(without.schedule.anchor);
        expect(withManualRun.decision.state).toBe('fire');
        const names = ({ decision }: Entry): readonly string[] =>
          decision.state === 'fire' ? decision.creates.map(({ key }) => key.name) : [];
        expect(names(withManualRun)).toEqual(names(without));
      },
    );
  },
);
