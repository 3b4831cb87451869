import type { ApplyReport } from '#core/change/applied.ts';
import type { ChangeSet } from '#core/change/change-set.ts';
import type { Verdict } from '#core/model/verdict.ts';
import { keyId, keyOf } from '#core/object/key.ts';
import type { KubeObject } from '#core/object/object.ts';
import { controllerUid, isEnded } from './cluster.ts';
import { expect, isTerminating, member, secondsOf } from './expected.ts';
import {
  assertInvariant,
  endOf,
  isPastTtl,
  isRunKind,
  sceneOf,
  scheduleOf,
  surplusOf,
  type TickRecord,
} from './ledger.ts';
import { isRestoring } from './orders/recovery.ts';

/** Checks that runs of other owners are unchanged. */
export function checkUnrelatedRuns(record: TickRecord): void {
  // The store never mutates an object, so identity implies equality.
  const after = new Set(record.after);
  for (const object of record.before) {
    if (!isRunKind(object.kind) || record.timetables.has(controllerUid(object) ?? '')) continue;
    assertInvariant(after.has(object), `${object.metadata.name} was touched`);
  }
}

/** Checks that the oldest runs are pruned first. */
function checkOldestFirst(record: TickRecord, runs: readonly KubeObject[], isPolicy: boolean): void {
  const deleted = new Set(record.writes.flatMap(({ verb, uid }) => (verb === 'delete' ? (uid ?? []) : [])));
  const age = (run: KubeObject): number =>
    (isPolicy ? endOf(run) : secondsOf(member(run.status, 'startTime'))) ?? Number.POSITIVE_INFINITY;
  const isFailed = (run: KubeObject): boolean => !isPolicy && JSON.stringify(run.status).includes('"Failed"');
  const ended = runs.filter((run) => isEnded(run) && !isTerminating(run));
  const isGone = (run: KubeObject): boolean => deleted.has(run.metadata.uid ?? '');
  for (const gone of ended.filter((run) => isGone(run) && !isPastTtl(run, record.now))) {
    const older = ended.find(
      (run) => !isGone(run) && isFailed(run) === isFailed(gone) && age(run) < age(gone),
    );
    assertInvariant(older === undefined, `${gone.metadata.name} went before ${older?.metadata.name}`);
  }
}

function verdictOf(changeSet: ChangeSet, report: ApplyReport, id: string): Verdict | undefined {
  const applied = report.schedules.find(({ schedule }) => keyId(schedule.key) === id);
  return applied?.verdict ?? changeSet.schedules.find(({ key }) => keyId(key) === id)?.verdict;
}

/** Checks a fault-free tick: every schedule has the expected verdict, run, anchor and history. */
export function checkCleanTick(
  record: TickRecord,
  changeSet: ChangeSet,
  report: ApplyReport,
  leftOut: ReadonlySet<string> = new Set(),
): void {
  assertInvariant(!report.partial, 'an undisturbed tick was partly applied');
  for (const [uid, timetable] of record.timetables) {
    const schedule = scheduleOf(record, uid);
    if (schedule === undefined) continue;
    const scene = sceneOf(record, uid, timetable, schedule);
    const wanted = expect(
      scene,
      timetable.kind === 'Plan' && isRestoring(record.before, timetable.namespace),
    );
    const verdict = verdictOf(changeSet, report, keyId(keyOf(schedule)));
    const told = `${timetable.kind} ${timetable.namespace}/${timetable.name}`;
    assertInvariant(
      verdict?.code === wanted.verdict,
      `${told}: ${verdict?.code} where ${wanted.verdict} is right`,
    );
    assertInvariant(
      verdict?.slot === wanted.slot,
      `${told}: slot ${verdict?.slot} where ${wanted.slot} is right`,
    );
    const created = record.writes.filter(
      ({ object, result }) =>
        result === 'done' && object !== undefined && isRunKind(object.kind) && controllerUid(object) === uid,
    );
    assertInvariant(created.length === (wanted.creates ? 1 : 0), `${told}: ${created.length} runs created`);
    // A schedule whose runs were not read is checked by a later sweep.
    if (leftOut.has(uid)) continue;
    const after = record.after.find(({ metadata }) => metadata.uid === uid);
    const anchor = secondsOf(member(after?.status, 'lastScheduleTime'));
    const before = secondsOf(member(schedule.status, 'lastScheduleTime'));
    assertInvariant(
      anchor === (wanted.anchor ?? before),
      `${told}: anchor ${anchor} where ${wanted.anchor ?? before} is right`,
    );
    checkOldestFirst(record, scene.runs, timetable.kind === 'EtcdDefragPolicy');
    const left = record.after.filter((run) => isRunKind(run.kind) && controllerUid(run) === uid);
    assertInvariant(surplusOf(timetable, left) === 0, `${told}: more history than its limit`);
    assertInvariant(
      !left.some((run) => isPastTtl(run, record.now) && !isTerminating(run)),
      `${told}: a run outlived its time`,
    );
  }
}
