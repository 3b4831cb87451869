import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { OWNER_UID_ANNOTATION, SLOT_ANNOTATION } from '#core/object/annotations.ts';
import {
  DELETED,
  ENDED,
  RESCHEDULED,
  RESUMED,
  type RestartResult,
  restartController,
} from './built-in/come-back.ts';
import {
  DIVERGENT_NAMESPACE,
  LOST_BY_ESTIMATE,
  NAMESPACE,
  PAST_DEADLINE,
  WITHIN_THE_GRACE,
} from './built-in/cron-jobs.ts';
import {
  type CronJob,
  type Job,
  listCronJobs,
  listJobs,
  type Start,
  slotOf,
  slotText,
  startLines,
  startOf,
} from './built-in/jobs.ts';
import { comparableJob, comparableStatus } from './built-in/likeness.ts';
import { forecastCodeOf, forecastStarts, reconcile, schedulesIn, startsOf } from './built-in/minutehand.ts';
import type { Minute, ServerPair } from './built-in/minutes.ts';
import { minuteAfter, sleepUntil, stableVersions, watchMinutes } from './built-in/minutes.ts';
import { CRON_JOB_CONTROLLER, managingConfig, OTHER_CONTROLLERS, populate } from './built-in/worlds.ts';
import { type ApiServer, startApiServer } from './support/api-server.ts';
import { describeOnServer, sharedServer } from './support/with-server.ts';
import { isWrite, lineOf, requestsSentTo } from './world/sent.ts';

/** The number of minutes to observe. More minutes expose rare differences. */
const MINUTES = Math.max(3, Number(process.env['MINUTEHAND_BUILT_IN_MINUTES'] ?? 3));
const COUNT = 30;
const APART_COUNT = 2;
/** The tick's grace period, in seconds. */
const GRACE = 90;
/** Seconds allowed for creating the CronJobs and planning their first slot. */
const SET_UP = 30;

interface Last {
  readonly tick: Awaited<ReturnType<typeof reconcile>>;
  readonly theirs: readonly CronJob[];
  readonly ours: readonly CronJob[];
  readonly theirJobs: readonly Job[];
  readonly ourJobs: readonly Job[];
}

let other: ApiServer | undefined;
let sides: ServerPair;
let minutes: readonly Minute[];
let last: Last;
let back: RestartResult;

async function startSides(): Promise<ServerPair> {
  const theirs = await sharedServer();
  const ours = await startApiServer();
  other = ours;
  for (const server of [theirs, ours]) await server.controllerManager(OTHER_CONTROLLERS);
  return { theirs, ours, config: await managingConfig(ours) };
}

/** Runs a final tick after the controller has stopped, and collects the CronJobs and Jobs of both servers. */
async function lastLook({ theirs, ours, config }: ServerPair, slot: number): Promise<Last> {
  const tick = await reconcile(ours.kubeconfig, '--config', config, '--now', slotText(slot + 50));
  await stableVersions(ours);
  return {
    tick,
    theirs: await listCronJobs(theirs, NAMESPACE),
    ours: await listCronJobs(ours, NAMESPACE),
    theirJobs: await listJobs(theirs, NAMESPACE),
    ourJobs: await listJobs(ours, NAMESPACE),
  };
}

function foretoldMinutes(): readonly Minute[] {
  return minutes.filter(({ isForetold }) => isForetold);
}

function byName(jobs: readonly Job[]): readonly Job[] {
  return jobs.toSorted((a, b) => (a.metadata.name < b.metadata.name ? -1 : 1));
}

function startsApart(jobs: readonly Job[], cronJob: string): readonly Start[] {
  return jobs.map(startOf).filter((start) => start.cronJob === cronJob);
}

describeOnServer(
  'comparison with the built-in CronJob controller',
  () => {
    beforeAll(
      async () => {
        sides = await startSides();
        const controller = await sides.theirs.controllerManager(CRON_JOB_CONTROLLER);
        // No slot may fall between the creation of the CronJobs and the first plan.
        const first = minuteAfter(SET_UP);
        await sleepUntil(first - 59);
        await Promise.all(
          [sides.theirs, sides.ours].map((server) => populate(server, first, first + (MINUTES - 1) * 60)),
        );
        minutes = await watchMinutes(sides, first, MINUTES);
        await controller.stop('SIGKILL');
        last = await lastLook(sides, minutes.at(-1)?.slot ?? first);
      },
      (MINUTES + 8) * 60_000,
    );
    afterAll(() => other?.stop());

    test('the plan for each observed minute is ready before that minute starts', () => {
      expect(foretoldMinutes().length).toBeGreaterThanOrEqual(MINUTES);
    });

    test('all CronJobs are reported as observed', () => {
      for (const { plan, idle } of minutes) {
        for (const changeSet of [plan, idle.tick.changeSet]) {
          const verdicts = schedulesIn(changeSet, NAMESPACE).map(({ verdict }) => verdict);
          expect(verdicts).toHaveLength(COUNT);
          for (const { code, actor } of verdicts) {
            expect([code, actor]).toEqual(['observed', 'the built-in CronJob controller']);
          }
        }
      }
    });

    test('the controller starts exactly the Jobs that plan forecast', () => {
      for (const { plan, theirJobs } of foretoldMinutes()) {
        const foretold = forecastStarts(plan, NAMESPACE);
        expect(startLines(theirJobs.map(startOf))).toEqual(startLines(foretold));
        expect(foretold.length).toBeGreaterThan(COUNT / 2);
      }
    });

    test('plan forecasts which CronJobs are suspended, invalid, waiting or held', () => {
      const first = minutes[0]?.slot ?? 0;
      for (const [name, ...codes] of [
        ['suspended', 'suspended', 'suspended', 'suspended'],
        ['never', 'invalid', 'invalid', 'invalid'],
        ['later', 'waiting', 'waiting', 'waiting'],
        ['first-and-third', 'fired', 'waiting', 'fired'],
        ['forbid-running', 'fired', 'held', 'held'],
        ['forbid-suspended-job', 'fired', 'held', 'held'],
        ['forbid-beside-manual', 'fired', 'fired', 'fired'],
        [PAST_DEADLINE, 'fired', 'held', 'fired'],
      ] as const) {
        for (const { slot, plan } of foretoldMinutes()) {
          const want = codes[(slot - first) / 60];
          if (want !== undefined)
            expect([name, slot, forecastCodeOf(plan, name)]).toEqual([name, slot, want]);
        }
      }
    });

    test('a tick writes nothing while the controller runs the CronJobs', async () => {
      for (const { idle } of minutes) {
        expect(idle.tick.code).toBe(0);
        expect(idle.tick.changeSet.counts.unchanged).toBe(COUNT + APART_COUNT);
        expect(idle.tick.applied.counts).toEqual({ done: 0, unnecessary: 0, failed: 0, skipped: 0 });
        expect(idle.after).toEqual(idle.before);
      }
      const sent = await requestsSentTo(sides.theirs).next();
      expect(sent.length).toBeGreaterThanOrEqual(minutes.length * 2);
      expect(sent.filter(isWrite).map(lineOf)).toEqual([]);
    });

    test('CronJobs that the controller has run stay observed even with cronJob: manage', async () => {
      const { theirs } = sides;
      const sent = requestsSentTo(theirs);
      await sent.next();
      const before = await stableVersions(theirs);
      const now = slotText((minutes.at(-1)?.slot ?? 0) + 50);
      const tick = await reconcile(theirs.kubeconfig, '--config', await managingConfig(theirs), '--now', now);
      expect(tick.code).toBe(0);
      const acted = new Set(
        last.theirs
          .filter(({ status }) => status.lastScheduleTime !== undefined)
          .map((one) => one.metadata.name),
      );
      expect(acted.size).toBeGreaterThan(COUNT / 2);
      for (const { name, verdict } of schedulesIn(tick.changeSet, NAMESPACE)) {
        const want = acted.has(name)
          ? ['observed', 'kube-controller-manager']
          : [expect.any(String), undefined];
        expect([name, verdict.code, verdict.actor]).toEqual([name, ...want]);
      }
      const writes = (await sent.next()).filter(isWrite);
      expect(writes.filter(({ objectRef }) => objectRef?.resource !== 'events').map(lineOf)).toEqual([]);
      expect(await stableVersions(theirs)).toEqual(before);
    });

    test('without the controller, a tick starts the same Jobs for the same slots', () => {
      for (const { tick, theirJobs, ourJobs, slot } of minutes) {
        expect(tick.code).toBe(0);
        expect(tick.changeSet.now >= slotText(slot)).toBe(true);
        const lines = startLines(ourJobs.map(startOf));
        expect(lines).toEqual(startLines(theirJobs.map(startOf)));
        expect(startLines(startsOf(tick, NAMESPACE))).toEqual(lines);
      }
    });

    test("both create identical Jobs, except for Minutehand's two annotations", () => {
      let count = 0;
      for (const { theirJobs, ourJobs } of minutes) {
        expect(byName(ourJobs).map(comparableJob)).toEqual(byName(theirJobs).map(comparableJob));
        for (const job of ourJobs) {
          const { annotations, ownerReferences } = job.metadata;
          expect(annotations?.[SLOT_ANNOTATION]).toBe(slotText(slotOf(job) ?? 0));
          expect(annotations?.[OWNER_UID_ANNOTATION]).toBe(ownerReferences?.[0]?.uid);
          count += 1;
        }
      }
      expect(count).toBeGreaterThan((minutes.length * COUNT) / 2);
      console.log(
        `${count} Jobs of ${COUNT} CronJobs in ${minutes.length} minutes: foretold, started by the built-in controller, and started alike by minutehand`,
      );
    });

    test('both end with the same Jobs and the same CronJob status', () => {
      expect(last.tick.code).toBe(0);
      expect(last.ours.map(comparableStatus)).toEqual(last.theirs.map(comparableStatus));
      const names = (jobs: readonly Job[]) => byName(jobs).map(({ metadata }) => metadata.name);
      expect(names(last.ourJobs)).toEqual(names(last.theirJobs));
      const made = minutes.flatMap(({ theirJobs }) => theirJobs).length;
      // Replace and the history limits have deleted some Jobs.
      expect(last.theirJobs.length).toBeLessThan(made);
    });

    describe('after a controller outage', () => {
      beforeAll(async () => {
        back = await restartController(sides);
      });

      test('the controller and a tick both start the Jobs that plan forecast', () => {
        const until = slotText(back.next);
        const unsure = new Set(
          back.plan.diagnostics.flatMap(({ code, object }) =>
            code === 'KubernetesMayDiffer' && object?.namespace === NAMESPACE ? [object.name] : [],
          ),
        );
        const lines = [back.foretold, back.theirs, back.ours].map((starts) =>
          startLines(starts.filter(({ cronJob, slot }) => slot < until && !unsure.has(cronJob))),
        );
        expect(lines[1]).toEqual(lines[0]);
        expect(lines[2]).toEqual(lines[0]);
        const started = new Set(back.theirs.map(({ cronJob }) => cronJob));
        for (const name of [ENDED, DELETED, RESUMED, RESCHEDULED]) expect(started).toContain(name);
        console.log(
          `${lines[0]?.length} Jobs after the controller was off: foretold, and started alike by both`,
        );
      });

      test("plan warns of a slot that the controller's estimate misses, and a tick starts it", () => {
        const note = back.plan.diagnostics.find(({ object }) => object?.name === LOST_BY_ESTIMATE);
        expect(note?.code).toBe('KubernetesMayDiffer');
        expect(note?.what).toContain('no slot');
        expect(startsApart(back.apart.theirs, LOST_BY_ESTIMATE)).toEqual([]);
        const owed = forecastStarts(back.plan, DIVERGENT_NAMESPACE);
        expect(owed.map(({ cronJob }) => cronJob)).toEqual([LOST_BY_ESTIMATE]);
        expect(startsApart(back.apart.ours, LOST_BY_ESTIMATE)).toEqual(owed);
      });

      test('the controller drops a slot just past its deadline, and a tick starts it within the grace period', () => {
        expect(forecastCodeOf(back.plan, WITHIN_THE_GRACE)).toBe('expired');
        expect(startsApart(back.apart.theirs, WITHIN_THE_GRACE)).toEqual([]);
        const schedule = schedulesIn(back.tick.changeSet, DIVERGENT_NAMESPACE).find(
          ({ name }) => name === WITHIN_THE_GRACE,
        );
        const { code, lateSeconds = 0 } = schedule?.verdict ?? {};
        // On a slow machine, the grace period may be over too.
        expect(code).toBe(lateSeconds > GRACE ? 'expired' : 'fired');
        expect(startsApart(back.apart.ours, WITHIN_THE_GRACE)).toHaveLength(lateSeconds > GRACE ? 0 : 1);
      });
    });

    test('the audit log shows no Job creation that these tests missed', async () => {
      const log = await sides.theirs.auditLog();
      const created = log.filter(
        ({ verb, objectRef, userAgent, responseStatus }) =>
          verb === 'create' &&
          objectRef?.resource === 'jobs' &&
          userAgent?.startsWith('kube-controller-manager/') &&
          responseStatus?.code === 201,
      );
      const seen = [...minutes.flatMap(({ theirJobs }) => theirJobs.map(startOf)), ...back.theirs];
      const names = created.map(({ objectRef }) => objectRef?.name).sort();
      expect(names).toEqual(seen.map(({ job }) => job).sort());
    });
  },
  { also: ['kube-controller-manager'] },
);
