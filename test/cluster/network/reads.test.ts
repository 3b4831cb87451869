import { beforeAll, describe, expect, test } from 'vitest';
import { isSweepDue } from '#core/read-plan/sweep.ts';
import { instant } from '#core/time/instant.ts';
import { MODE_LABEL } from '#kubernetes/pods/strategy-pod.ts';
import { mustKubectl } from '#test/cluster/support/install-policies.ts';
import { describeOnServer, sharedServer } from '#test/cluster/support/with-server.ts';
import { sharedBundle } from '#test/support/build-bundle.ts';
import { HELM } from '#test/support/helm.ts';
import { backUpAndTest, finishJobs } from './finished-work.ts';
import {
  addPlans,
  dailyAt,
  HOUR,
  type Installation,
  installChart,
  type MeasuredRun,
  measureStatus,
  measureTick,
  numbered,
} from './installation.ts';

const SHARED_TYPES = ['services', 'networkpolicies', 'resourcequotas', 'limitranges'];
/** Less than one of the driver's Jobs or pods, even if it is compressed. */
const NO_WORKLOAD_BYTES = 5000;

let site: Installation;

const kubectl = (line: string) => mustKubectl(site.server, line.split(' '));
const atMinute = (minute: number) => ({ bundle: sharedBundle(), now: instant(site.slot + minute * 60) });
const listsOf = ({ requests }: MeasuredRun, plural: string) =>
  requests.filter(({ path }) => path.includes(`/${plural}?`));
const bytesOf = (run: MeasuredRun, plural: string) =>
  listsOf(run, plural).reduce((sum, { bytes }) => sum + bytes, 0);
const healthIn = ({ stdout }: MeasuredRun, namespace: string) =>
  JSON.parse(stdout).schedules.filter((one) => one.namespace === namespace);

function sweepOf(namespace: string, from: number): number {
  return isSweepDue(namespace, atMinute(from).now) ? from : sweepOf(namespace, from + 1);
}

function addCronJob(namespace: string, name: string) {
  const flags = ['-n', namespace, '--image=report:1', '--schedule', dailyAt(site.slot + 12 * HOUR)];
  return mustKubectl(site.server, ['create', 'cronjob', name, ...flags]);
}

describeOnServer('the traffic of reads', () => {
  describe.skipIf(!HELM)(
    'with 20 namespaces of Plans, and one with finished Jobs and a CronJob (needs helm)',
    () => {
      beforeAll(async () => {
        site = await installChart(await sharedServer());
        await addPlans(site, {
          namespaces: numbered('team', 20),
          perNamespace: 1,
          cron: dailyAt(site.slot + 12 * HOUR),
        });
        await addPlans(site, {
          namespaces: ['mill'],
          perNamespace: 2,
          cron: dailyAt(site.slot),
          isTested: true,
        });
        await addCronJob('mill', 'report');
        await kubectl('create quota none -n team-7 --hard=pods=0');
        // The backups succeed, and their restore tests fail.
        await backUpAndTest(site, sharedBundle(), false);
      });

      test('status -A lists each type once, lists no Secrets, and applies a quota only to its namespace', async () => {
        const run = await measureStatus(site, atMinute(5));
        for (const plural of SHARED_TYPES) {
          const paths = listsOf(run, plural).map(({ path }) => path);
          expect(
            paths.filter((path) => !path.includes('/namespaces/')),
            plural,
          ).toHaveLength(1);
          expect(paths.filter((path) => path.includes('/team-'))).toEqual([]);
        }
        expect([...listsOf(run, 'secrets'), ...listsOf(run, 'configmaps')]).toEqual([]);
        expect(bytesOf(run, 'jobs') + bytesOf(run, 'pods')).toBeLessThan(NO_WORKLOAD_BYTES);
        expect(healthIn(run, 'team-7')).toMatchObject([{ reason: 'Misconfigured' }]);
        expect(healthIn(run, 'team-8')).toMatchObject([{ reason: 'NoOutcome' }]);
      });

      test('a user who may list quotas in only one namespace still learns of its quota', async () => {
        const account = '--serviceaccount=default:reader';
        const listed = 'cronjobs,jobs,plans,backupjobs,backups,restorejobs,backupclasses,jobbackupstrategies';
        await kubectl('create serviceaccount reader -n default');
        await kubectl(`create clusterrole lister --verb=list --resource=${listed}`);
        await kubectl('create clusterrole getter --verb=get --resource=statefulsets,configmaps');
        for (const role of ['lister', 'getter'])
          await kubectl(`create clusterrolebinding ${role} --clusterrole=${role} ${account}`);
        await kubectl(
          `create rolebinding reader -n team-7 --clusterrole=system:aggregate-to-view ${account}`,
        );
        const run = await measureStatus(site, atMinute(5), await site.server.tokenFor('default', 'reader'));
        expect(healthIn(run, 'team-7')).toMatchObject([{ reason: 'Misconfigured' }]);
        expect(healthIn(run, 'team-8')).toMatchObject([{ reason: 'NoOutcome' }]);
      });

      test('idle ticks, also those that check next runs or sweep, list Backups once and download no finished Job', async () => {
        // The first sweep is not idle: it records the last success of the Plans.
        await measureTick(site, atMinute(sweepOf('mill', 5)));
        for (const minute of [126, 133, sweepOf('mill', 134)]) {
          const run = await measureTick(site, atMinute(minute));
          expect(bytesOf(run, 'jobs') + bytesOf(run, 'pods'), `minute ${minute}`).toBeLessThan(
            NO_WORKLOAD_BYTES,
          );
          expect(listsOf(run, 'backups')).toHaveLength(1);
          expect(run.requests.length).toBeLessThan(90);
          const large = run.requests
            .filter(({ bytes }) => bytes > 10_000)
            .map(({ path, bytes }) => `${bytes} ${path}`);
          // The strategies hold the scripts, whose size does not depend on the cluster.
          expect(listsOf(run, 'jobbackupstrategies').length).toBeLessThanOrEqual(1);
          const rest = run.downloaded - bytesOf(run, 'jobbackupstrategies');
          expect(rest, [`minute ${minute}`, ...large].join('\n')).toBeLessThan(270_000);
        }
      });

      test('an idle tick after failed backups downloads none of their Jobs and pods', async () => {
        await addPlans(site, { namespaces: ['forge'], perNamespace: 2, cron: dailyAt(site.slot + 5 * HOUR) });
        await addCronJob('forge', 'report');
        await measureTick(site, atMinute(300));
        await finishJobs(site.server, atMinute(301).now, false);
        await measureTick(site, atMinute(302));
        const tick = await measureTick(site, atMinute(sweepOf('forge', 303)));
        expect(bytesOf(tick, 'jobs') + bytesOf(tick, 'pods')).toBeLessThan(NO_WORKLOAD_BYTES);
      });

      test("a CronJob whose template has the driver's label shows the failure of its Job", async () => {
        const patch = { spec: { jobTemplate: { metadata: { labels: { [MODE_LABEL]: 'backup' } } } } };
        await addCronJob('team-1', 'copy');
        await kubectl(`patch cronjob copy -n team-1 -p ${JSON.stringify(patch)}`);
        await kubectl('create job copy-manual -n team-1 --from=cronjob/copy');
        await finishJobs(site.server, atMinute(440).now, false);
        const run = await measureStatus(site, atMinute(441));
        expect(JSON.stringify(healthIn(run, 'team-1'))).toContain('copy-manual');
      });
    },
  );
});
