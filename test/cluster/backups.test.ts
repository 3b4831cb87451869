import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { backUp, deletePlan, editClass, endPods, restore, tickOneWriteAtATime } from './backups/chain.ts';
import {
  backupJobs,
  backups,
  createTenant,
  installBackupFixtures,
  jobs,
  minutehand,
  readPlan,
  restoreJobs,
  type Tenant,
  tick,
} from './backups/world.ts';
import { OTHER_CONTROLLERS } from './built-in/worlds.ts';
import type { ApiServer } from './support/api-server.ts';
import { startApiServer } from './support/api-server.ts';
import { until } from './support/until.ts';
import { describeOnServer, sharedServer } from './support/with-server.ts';
import { BUNDLED_CRD_DIRECTORY, readDefinitions } from './world/definitions.ts';

/** Cozystack's own CRDs. They are not part of this repository, so their tests are skipped without them. */
const UPSTREAM = process.env['MINUTEHAND_TEST_UPSTREAM_CRDS'];
const MINUTES = 300_000;

async function onlyName(list: Promise<readonly { readonly name: string }[]>): Promise<string> {
  const objects = await list;
  expect(objects).toHaveLength(1);
  return objects[0]?.name ?? '';
}

/** Defines the tests from backup to restore, which run with both the bundled and the upstream CRDs. */
function describeChain(serverOf: () => ApiServer): void {
  let tenant: Tenant;
  beforeAll(async () => {
    tenant = await createTenant(serverOf(), 'tenant-shop', 'succeeded');
  });

  test('a due Plan produces a Ready Backup in two ticks', { timeout: MINUTES }, async () => {
    expect(await backUp(tenant)).toEqual([
      { did: 'the Plan fires', code: 0, phases: 'Running', jobs: 1 },
      { did: 'the end is recorded', code: 0, phases: 'Succeeded', jobs: 1 },
      { did: 'nothing is left', code: 0, phases: 'Succeeded', jobs: 1 },
    ]);
    const [backup] = await backups(tenant);
    const job = await onlyName(backupJobs(tenant));
    expect(backup).toMatchObject({
      name: job,
      spec: {
        planRef: { name: 'sessions-redis' },
        applicationRef: { apiGroup: 'apps.cozystack.io', kind: 'Redis', name: 'sessions' },
        driverMetadata: { 'jobdriver.backups.cozystack.io/parameter/bucket': 'silver' },
      },
      status: { phase: 'Ready', artifact: { uri: `s3://silver/${job}` } },
    });
  });

  test("the Job is rendered with the application's fields and the class's parameters", async () => {
    const [job] = await jobs(tenant);
    expect(job?.spec).toMatchObject({
      backoffLimit: 0,
      template: { spec: { containers: [{ args: ['backup', 'small', 'silver'] }] } },
    });
  });

  test('get backups lists the Backup, and explain shows its BackupJob', async () => {
    const name = await onlyName(backups(tenant));
    for (const filter of [
      ['--application', 'Redis/sessions'],
      ['--plan', 'sessions-redis'],
    ]) {
      const { code, stdout } = await minutehand(tenant, 'get', 'backups', ...filter);
      expect(code, stdout).toBe(0);
      expect(stdout).toContain(name);
    }
    const none = await minutehand(tenant, 'get', 'backups', '--plan', 'another');
    expect(none.stdout).toMatch(/^No backups were found/);
    const explained = await minutehand(tenant, 'explain', `backupjob/${name}`);
    expect(explained.stdout).toContain(`${name}-backup`);
    const plan = await minutehand(tenant, 'explain', 'plan/sessions-redis');
    expect(plan.stdout).toContain(`BackupJob tenant-shop/${name}`);
  });

  test('a RestoreJob created with the CLI succeeds in two ticks', { timeout: MINUTES }, async () => {
    const name = await onlyName(backups(tenant));
    expect(await restore(tenant, name)).toEqual([
      { did: 'the Job is created', code: 0, phases: 'Succeeded Running', jobs: 2 },
      { did: 'the end is recorded', code: 0, phases: 'Succeeded Succeeded', jobs: 2 },
    ]);
    const [order] = await restoreJobs(tenant);
    expect(order?.status).toMatchObject({
      conditions: [{ type: 'Ready', status: 'True', reason: 'RestoreCompleted' }],
    });
  });

  test('the Plan records its last slot in its status or an annotation', async () => {
    const plan = await readPlan(tenant);
    const status = (plan.status ?? {}) as Readonly<Record<string, unknown>>;
    const anchor =
      status['lastScheduleTime'] ?? plan.metadata?.annotations?.['minutehand.dev/last-schedule-time'];
    expect(anchor).toBeDefined();
  });

  test('deleting the Plan keeps every Backup', { timeout: MINUTES }, async () => {
    const before = await backups(tenant);
    await deletePlan(tenant);
    expect((await backups(tenant)).map(({ name }) => name)).toEqual(before.map(({ name }) => name));
    expect(await backupJobs(tenant)).toEqual([]);
  });

  test("a failed Job fails the BackupJob with the Job's reason, and creates no Backup", {
    timeout: MINUTES,
  }, async () => {
    const failing = await createTenant(serverOf(), 'tenant-failing', 'failed');
    const steps = await backUp(failing);
    expect(steps.map(({ phases }) => phases)).toEqual(['Running', 'Failed', 'Failed']);
    const [order] = await backupJobs(failing);
    expect(order?.status['message']).toMatch(/^BackoffLimitExceeded/);
    expect(await backups(failing)).toEqual([]);
  });

  test('ticks that are killed after every write still produce one Job and a Ready Backup', {
    timeout: MINUTES,
  }, async () => {
    const crept = await createTenant(serverOf(), 'tenant-crept', 'succeeded');
    const written = await tickOneWriteAtATime(crept);
    const made = written.filter((line) => line.startsWith('create ') && !line.endsWith(' Event'));
    expect([...new Set(made)]).toEqual(['create BackupJob', 'create Job', 'create Backup']);
    const [order] = await backupJobs(crept);
    const [backup] = await backups(crept);
    expect(order?.status).toMatchObject({ phase: 'Succeeded', backupRef: { name: backup?.name } });
    expect(backup?.status).toMatchObject({ phase: 'Ready' });
    expect(await jobs(crept)).toHaveLength(1);
  });

  test('editing the BackupClass during a backup does not change the recorded strategy or parameters', {
    timeout: MINUTES,
  }, async () => {
    const edited = await createTenant(serverOf(), 'tenant-edited', 'succeeded');
    await tick(edited);
    await tick(edited);
    await editClass(edited, 'pods-succeeded', {
      application: { kind: 'Redis' },
      strategyRef: { apiGroup: 'elsewhere.example.net', kind: 'Tar', name: 'other' },
      parameters: { bucket: 'gold' },
    });
    await endPods(edited);
    await tick(edited);
    const [backup] = await backups(edited);
    expect(backup?.spec).toMatchObject({
      strategyRef: { name: 'pods-succeeded' },
      driverMetadata: { 'jobdriver.backups.cozystack.io/parameter/bucket': 'silver' },
    });
  });
}

describeOnServer(
  'backups from the Plan to the restore',
  () => {
    let server: ApiServer;
    beforeAll(async () => {
      server = await sharedServer();
      await installBackupFixtures(server, await readDefinitions(BUNDLED_CRD_DIRECTORY));
      await server.controllerManager(OTHER_CONTROLLERS);
    }, MINUTES);

    test.each([
      ['succeeded', '2m', 0, /^BackupJob \S+ succeeded\.\n$/],
      ['failed', '2m', 3, /^BackupJob \S+ failed: .*\nFor details: .*explain plan/],
      ['succeeded', '0s', 3, /^BackupJob \S+ is not finished/],
    ])('when the pod has %s, run plan --wait %s exits with %i', async (ends, wait, code, text) => {
      const tenant = await createTenant(server, `wait-${ends}-${wait}`, ends);
      const ended = minutehand(tenant, 'run', 'plan/sessions-redis', '--wait', wait);
      await until('the BackupJob exists', async () => (await backupJobs(tenant))[0]);
      await backUp(tenant);
      expect(await ended).toMatchObject({ code, stdout: expect.stringMatching(text) });
    });

    // Its last test edits the class.
    describeChain(() => server);
  },
  { also: ['kube-controller-manager'] },
);

if (UPSTREAM) {
  describeOnServer(
    "backups with Cozystack's upstream CRDs",
    () => {
      let server: ApiServer;
      beforeAll(async () => {
        server = await startApiServer();
        const theirs = await readDefinitions(UPSTREAM);
        const names = new Set(theirs.map(({ metadata }) => metadata.name));
        const ours = await readDefinitions(BUNDLED_CRD_DIRECTORY);
        await installBackupFixtures(server, [
          ...theirs,
          ...ours.filter(({ metadata }) => !names.has(metadata.name)),
        ]);
        await server.controllerManager(OTHER_CONTROLLERS);
      }, MINUTES);
      afterAll(async () => {
        await server.stop();
      });
      describeChain(() => server);

      test("a Plan's last slot is stored in an annotation instead of the status", async () => {
        const tenant = await createTenant(server, 'tenant-anchor', 'succeeded');
        await tick(tenant);
        const { metadata, status } = await readPlan(tenant);
        expect(metadata?.annotations?.['minutehand.dev/last-schedule-time']).toBeDefined();
        expect(status ?? {}).not.toHaveProperty('lastScheduleTime');
      });

      test("a Plan's failure count is stored in an annotation", { timeout: MINUTES }, async () => {
        const tenant = await createTenant(server, 'tenant-results', 'failed');
        await backUp(tenant);
        expect((await minutehand(tenant, 'reconcile', '--full')).code).toBe(0);
        expect((await readPlan(tenant)).metadata?.annotations).toMatchObject({
          'minutehand.dev/consecutive-failures': '1',
        });
        expect((await minutehand(tenant, 'plan', '--detailed-exitcode')).code).toBe(0);
      });
    },
    { also: ['kube-controller-manager'] },
  );
} else {
  const skipped = "backups with Cozystack's upstream CRDs: needs MINUTEHAND_TEST_UPSTREAM_CRDS";
  console.warn(`SKIPPED ${skipped}`);
  describe(skipped, () => {
    test.skip(skipped);
  });
}
