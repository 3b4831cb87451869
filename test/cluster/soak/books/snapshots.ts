import type { Json, KubeObject } from '#core/object/object.ts';
import { SCHEDULE, SNAPSHOT } from '#schedules/snapshot-schedule/resources.ts';
import type { SeededRandom } from '#test/cluster/soak/dice.ts';
import { dueOf, expect } from '#test/system/properties/support/snapshot/expected.ts';
import {
  type Defaults,
  NAMESPACE,
  type PolicySettings,
  runObject,
  type ScheduleSettings,
  scheduleObject,
  scheduleSpec,
  timeText,
} from '#test/system/properties/support/snapshot/objects.ts';
import { statusOf } from '#test/system/properties/support/snapshot/operator.ts';
import { planOf } from '#test/system/properties/support/snapshot/plan.ts';
import { whenOf } from '#test/system/properties/support/snapshot/resolve.ts';
import {
  type ClusterSettings,
  isUnfinished,
  ownRuns,
  type ScheduleState,
} from '#test/system/properties/support/snapshot/scene.ts';
import { failedRuns, outdated } from '#test/system/properties/support/snapshot/trim.ts';
import type { Edit, ModelledSchedule, ScheduleModel, SlotOutcome } from './book.ts';

/** Schedules with the policies and repositories that only they refer to. */
export interface ScheduleGroup {
  readonly timetables: readonly ScheduleSettings[];
  readonly recipes: ReadonlyMap<string, PolicySettings>;
  readonly defaults: ReadonlyMap<string, Defaults>;
  readonly isValid: boolean;
}

/** The metadata that the server assigned to a schedule. */
export interface ServerMetadata {
  readonly uid: string;
  readonly created: number;
}

interface Kept {
  timetable: ScheduleSettings;
  readonly born: ServerMetadata;
  readonly member: ModelledSchedule;
  pin: { readonly at: number; readonly cron: string; readonly timezone: string } | undefined;
  /** When the pin was last computed afresh. With a jitter longer than the period, earlier base slots can follow the pin. */
  basesAfter: number | undefined;
  last: number | undefined;
  pauseIsRecorded: boolean;
}

function recordOf(timetable: ScheduleSettings, born: ServerMetadata): Kept {
  const text = (at: number | undefined): string | undefined => (at === undefined ? undefined : timeText(at));
  const record: Kept = {
    timetable,
    born,
    pin: undefined,
    basesAfter: undefined,
    last: undefined,
    pauseIsRecorded: false,
    member: {
      type: SCHEDULE,
      namespace: NAMESPACE,
      name: timetable.name,
      anchors: () => ({ 'nextSchedule.at': text(record.pin?.at), 'lastSchedule.at': text(record.last) }),
    },
  };
  return record;
}

/** The pin omits the jitter window, which then counts as unchanged. The soak test never edits it. */
function statusText({ pin, basesAfter, last, pauseIsRecorded }: Kept): Json {
  const cutoff = basesAfter === undefined ? {} : { basesAfter: timeText(basesAfter) };
  return {
    ...(pin === undefined ? {} : { nextSchedule: { ...pin, ...cutoff, at: timeText(pin.at) } }),
    ...(last === undefined ? {} : { lastSchedule: { at: timeText(last) } }),
    ...(pauseIsRecorded ? { conditions: [{ type: 'Ready', reason: 'Suspended' }] } : {}),
  };
}

const NOBODY: ReadonlySet<string> = new Set();

function edited(timetable: ScheduleSettings, dice: SeededRandom, crons: readonly string[]): ScheduleSettings {
  switch (dice.weighed({ suspend: 4, cron: 3, deadline: 2 })) {
    case 'suspend':
      return { ...timetable, suspend: !timetable.suspend };
    case 'cron':
      return { ...timetable, cron: dice.pick(crons) };
    case 'deadline':
      return { ...timetable, deadline: dice.pick([undefined, 120, 600, 3600]) };
  }
}

function editOf({ member, timetable }: Kept): Edit {
  const { schedule } = scheduleSpec(timetable) as { readonly schedule: { readonly [key: string]: Json } };
  const cleared = { suspend: null, startingDeadlineSeconds: null };
  return { member, spec: { schedule: { ...cleared, ...schedule } } };
}

/** Models SnapshotSchedules with the reference model of the property tests, using the server's uids. */
export function snapshotScheduleModel(
  cell: ScheduleGroup,
  born: readonly ServerMetadata[],
  crons: readonly string[],
): ScheduleModel {
  const records = cell.timetables
    .map((timetable, index) => recordOf(timetable, born[index] ?? { uid: '', created: Number.NaN }))
    .sort((a, b) => (a.timetable.name < b.timetable.name ? -1 : 1));
  const runs = new Map<string, KubeObject>();
  const authors = (): ClusterSettings => ({
    timetables: new Map(records.map(({ born: { uid }, timetable }) => [uid, timetable])),
    recipes: cell.recipes,
    defaults: cell.defaults,
    leaving: NOBODY,
    claims: new Map(),
  });
  const sceneOf = (record: Kept, known: readonly KubeObject[], now: number): ScheduleState => {
    const { timetable, born: self } = record;
    const schedule = scheduleObject(timetable, self.uid, self.created, statusText(record));
    return {
      uid: self.uid,
      timetable,
      authors: authors(),
      schedule,
      runs: known,
      claimed: NOBODY,
      now,
    };
  };

  function settleOne(record: Kept, known: readonly KubeObject[], now: number): SlotOutcome {
    const scene = sceneOf(record, known, now);
    const wanted = expect(scene);
    const { zone } = whenOf(scene);
    if (wanted.pin !== undefined)
      record.pin = { at: wanted.pin, cron: record.timetable.cron, timezone: zone };
    const { first, repins } = dueOf(scene);
    if (first || repins) record.basesAfter = now;
    record.last = wanted.last;
    record.pauseIsRecorded = record.timetable.suspend;
    const slot = wanted.slot ?? Number.NaN;
    const plan = wanted.creates.length === 0 ? [] : planOf(scene, slot).runs;
    const creates = plan
      .filter(({ name }) => wanted.creates.includes(name))
      .map(({ name, policy, claim, repository }) =>
        runObject({
          name,
          policy,
          uid: `uid-${name}`,
          created: now,
          schedule: record.timetable.name,
          owner: record.born.uid,
          slot,
          wanted: { claim, repository },
        }),
      );
    return { creates, victims: wanted.victims };
  }

  return {
    members: records.map(({ member }) => member),
    runType: SNAPSHOT,
    runs,
    settle: (now) => {
      if (!cell.isValid) return { creates: [], victims: [] };
      const known = [...runs.values()];
      const fates = records.map((record) => settleOne(record, known, now));
      const creates = fates.flatMap((fate) => fate.creates);
      const victims = fates.flatMap((fate) => fate.victims);
      for (const name of victims) runs.delete(name);
      for (const run of creates) runs.set(run.metadata.name, run);
      return { creates, victims };
    },
    outdated: (now) => {
      const before = [...runs.values()];
      const failed = records.flatMap((record) => {
        const scene = sceneOf(record, before, now);
        return failedRuns(scene, ownRuns(scene)).slice(record.timetable.failedLimit ?? 10);
      });
      const old = outdated({ now, authors: authors(), before, after: before, writes: [] });
      return [...failed, ...old].map(({ metadata }) => metadata.name);
    },
    begun: (at) => statusOf('running', at),
    ended: (_run, at, succeeded) => statusOf(succeeded ? 'succeeded' : 'failed', at),
    isEnded: (run) => !isUnfinished(run),
    edit: cell.isValid
      ? (dice) => {
          const record = dice.pick(records);
          record.timetable = edited(record.timetable, dice, crons);
          return editOf(record);
        }
      : undefined,
  };
}
