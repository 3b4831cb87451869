import { expect, test } from 'vitest';
import { changeLines } from '#cli/output/reconcile/change-lines.ts';
import type { Change } from '#core/model/change.ts';
import type { Verdict } from '#core/model/verdict.ts';
import { formatInstant, type Instant, instant } from '#core/time/instant.ts';
import { DEFRAG, POLICY } from '#schedules/etcd-defrag-policy/resources.ts';

const SLOT = instant(1_781_060_400);
const OLDER = instant(SLOT - 86_400);
const FIRED: Verdict = { code: 'fired', reason: 'StampedRun', slot: SLOT, lateSeconds: 10 };
const INVALID: Verdict = { code: 'invalid', reason: 'InvalidSchedule' };

const key = { group: POLICY.group, kind: POLICY.kind, namespace: 'a', name: 'b' };
const run = { type: DEFRAG, key: { ...key, kind: DEFRAG.kind } };
const precondition = { uid: 'u', resourceVersion: '1' };
const object = { apiVersion: 'v1', kind: 'Event', metadata: { name: 'e' }, reason: 'Told' };

function deletion(reason: 'Replaced' | 'HistoryLimit' | 'TimeToLive'): Change {
  return { verb: 'delete', ...run, reason, slot: OLDER, precondition };
}

function reported(slot?: Instant): Change {
  return { verb: 'event', key, reason: 'Transition', object, ...(slot === undefined ? {} : { slot }) };
}

const STATUS: Change = {
  verb: 'apply',
  type: POLICY,
  key,
  reason: 'StatusChanged',
  precondition,
  fields: {},
  before: {},
};

test.each<[name: string, change: Change, verdict: Verdict, slot: Instant | undefined, bearsVerdict: boolean]>(
  [
    [
      'a created run',
      { verb: 'create', ...run, reason: 'SlotDue', slot: SLOT, target: '', object },
      FIRED,
      SLOT,
      true,
    ],
    ['a status write', STATUS, FIRED, SLOT, true],
    ['a status write without a slot', STATUS, INVALID, undefined, true],
    ['a run beyond the history limit', deletion('HistoryLimit'), FIRED, OLDER, false],
    ['an expired run', deletion('TimeToLive'), FIRED, OLDER, false],
    ['a replaced run', deletion('Replaced'), FIRED, OLDER, false],
    ['an event about the slot', reported(SLOT), FIRED, SLOT, true],
    ['an event about an older slot', reported(OLDER), FIRED, OLDER, false],
    ['an event without a slot', reported(), FIRED, undefined, false],
    ['an event about the schedule itself', reported(), INVALID, undefined, true],
  ],
)('the log line for %s has the right slot and verdict', (_name, change, verdict, slot, bearsVerdict) => {
  const schedule = { type: POLICY, key, uid: 'u', resourceVersion: '1', verdict, changes: [change] };
  const applied = [{ change, state: 'done' }] as const;
  const [line] = changeLines({ schedules: [{ schedule, verdict, applied }], retention: [], works: [] });
  const { code, reason, lateSeconds } = bearsVerdict ? verdict : {};
  expect({ verdict: line?.verdict, reason: line?.reason, slot: line?.slot, late: line?.lateSeconds }).toEqual(
    {
      verdict: code,
      reason,
      slot: slot === undefined ? undefined : formatInstant(slot),
      late: lateSeconds,
    },
  );
});
