/** An application is restored as a whole, whatever fails or interferes. These tests cannot run concurrently. */

import { expect, test } from 'vitest';
import { keyOf } from '#core/object/key.ts';
import { nameOf } from '#test/backups/driver/support/site.ts';
import { withRepetitions } from '#test/support/test-length.ts';
import { type ApplicationSite, withDatabase, withTwoClaims } from './application-site.ts';

const BOTH = 'restore plan/a plan/b --yes';
const WIKI = 'restore plan/db plan/files --yes';
const LOST = 'restore --lost --yes';

const restorePod = (site: ApplicationSite, plan: string) =>
  site.all('Pod').find((one) => nameOf(one).startsWith(`${plan}-1-manual-restore`));
const isRestored = (site: ApplicationSite) => Object.values(site.data).every((one) => one === 'restored');
const isUnchanged = (site: ApplicationSite) =>
  Object.values(site.data).every((one) => ['today', 'lost'].includes(one));

test.each([
  [{ 'backup a': 'No room.' }, { a: 'today', b: 'today' }, 2],
  [{ 'backup b': 'No room.' }, { a: 'today', b: 'today' }, 2],
  [{ 'restore a': 'unchanged' }, { a: 'today', b: 'today' }, 2],
  [{ 'restore a': 'partly-changed' }, { a: 'damaged', b: 'today' }, 0],
  [{ 'restore b': 'unchanged' }, { a: 'restored', b: 'today' }, 0],
  [{ 'restore b': 'partly-changed' }, { a: 'restored', b: 'damaged' }, 0],
])(
  'after the failure %j, the data is %j with %i replicas, and the printed command finishes',
  async (failures, data, replicas) => {
    const site = await withTwoClaims().backUp();
    Object.assign(site.failures, failures);
    const { code, stdout } = await site.command(BOTH);
    expect([code === 0, site.data, site.replicas('wiki')]).toEqual([false, data, replicas]);
    expect(stdout.includes('stays stopped')).toBe(replicas === 0);
    const retry = await site.paste(stdout, 'To try again');
    expect([retry.code, isRestored(site), site.replicas('wiki')], retry.stderr).toEqual([0, true, 2]);
  },
);

test('a retry starts nothing until the last part is restored, and then also the workloads that it does not name', async () => {
  const site = await withDatabase().backUp();
  site.failures['restore files'] = 'unchanged';
  await site.command(WIKI);
  site.failures['restore files'] = 'unchanged';
  expect((await site.command('restore plan/files --yes')).stdout).toContain(
    'but the data of Plan files is not',
  );
  const { code, stdout } = await site.command('restore backup/db-1-manual --yes');
  expect([code, site.replicas('wiki'), site.replicas('worker')]).toEqual([3, 0, 0]);
  expect((await site.paste(stdout, 'To finish the restore')).code).toBe(0);
  expect([site.replicas('wiki'), site.replicas('worker')]).toEqual([2, 2]);
});

test.each([
  ['a', 'Pending', undefined, 2],
  ['a', 'Running', undefined, 2],
  ['a', 'Running', 'Killed', 0],
  ['b', 'Running', undefined, 0],
])(
  'after the restore of %s is cancelled while its pod is %s and reports %s, the workload has %i replicas',
  async (plan, phase, report, replicas) => {
    const site = await withTwoClaims().backUp();
    if (report) site.failures['cancel'] = report;
    const { code, stdout } = await site.command(BOTH, () => {
      const job = site.all('RestoreJob').find((one) => nameOf(one).startsWith(plan));
      if (job && restorePod(site, plan)?.status.phase === phase) site.store.remove(keyOf(job));
    });
    expect([code, site.data.b, site.replicas('wiki')]).toEqual([3, 'today', replicas]);
    await site.paste(stdout, 'To try again');
    expect([isRestored(site), site.replicas('wiki')]).toEqual([true, 2]);
  },
);

/** Each with the number of steps that its command takes. */
const SITES = [
  ['two claims', async () => withTwoClaims().backUp(), BOTH, 14],
  ['a database and files', async () => withDatabase().backUp(), WIKI, 14],
  [
    'a lost application',
    async () => (await withDatabase().backUp()).rebuild({ db: 'lost', files: 'lost' }),
    LOST,
    18,
  ],
] as const;
const CASES = SITES.flatMap(([title, make, line, length]) =>
  Array.from({ length }, (_, step) => [title, step, make, line] as const),
);
const AT_EACH_STEP = withRepetitions(
  CASES.filter((_, index) => index % 5 === 0),
  CASES.filter((_, index) => index % 5 !== 0),
);

test.each(SITES)('the cases for %s cover every step', async (_, make, line, length) => {
  let steps = 0;
  const { code } = await (await make()).command(line, () => void steps++);
  expect([code, steps]).toEqual([0, length]);
});

function expectWholeOrStopped(site: ApplicationSite): void {
  expect(
    site.replicas('wiki') === 0 || isRestored(site) || isUnchanged(site),
    JSON.stringify(site.data),
  ).toBe(true);
}

function expectRunningOnRestoredData(site: ApplicationSite, output: string): void {
  expect([site.data, site.workloads().map(({ spec }) => spec.replicas)], output).toEqual([
    Object.fromEntries(Object.keys(site.data).map((plan) => [plan, 'restored'])),
    site.workloads().map(() => 2),
  ]);
}

test.each(AT_EACH_STEP)('for %s, Ctrl-C at step %i leaves a way on that works', async (_, at, make, line) => {
  const site = await make();
  const { code, stdout, stderr } = await site.command(line, (step) => step === at && 'interrupt');
  await site.idle();
  expectWholeOrStopped(site);
  if (code !== 0)
    await site.paste(stdout, '(?:To try again|restore again|restore the rest|has succeeded, start it)');
  // Each stopped workload has its own line.
  if (stdout.includes('has succeeded, start it') && site.get('worker'))
    await site.paste(stdout, 'shop/worker stays stopped.*\n');
  expectRunningOnRestoredData(site, stdout + stderr);
});

test.each(AT_EACH_STEP)(
  'for %s, after a closed terminal at step %i, status reports the stop, and the same command finishes',
  async (_, at, make, line) => {
    const site = await make();
    const { code } = await site.command(line, (step) => step === at && 'kill');
    const start = 'kubectl scale deployment/wiki -n shop --replicas=2';
    expect((await site.command('status')).stderr.includes(start)).toBe(site.replicas('wiki') === 0);
    await site.idle();
    expectWholeOrStopped(site);
    const { stdout, stderr } = code === 0 ? { stdout: '', stderr: '' } : await site.command(line);
    expectRunningOnRestoredData(site, stdout + stderr);
    expect((await site.command('status')).stderr).not.toContain('has stopped');
  },
);

test('after a closed terminal between two parts, the command that status prints finishes the restore', async () => {
  const site = await withTwoClaims().backUp();
  await site.command(BOTH, () => restorePod(site, 'a') && 'kill');
  expect((await site.command('status')).stderr).toMatch(/RestoreJob a-\S+ has not finished/);
  await site.idle();
  const { stderr } = await site.command('status');
  expect(stderr).toContain('the data of Plan a is restored, but the data of Plan b is not');
  await site.paste(stderr, 'finish the restore with\\s+');
  expectRunningOnRestoredData(site, stderr);
});

test.each(AT_EACH_STEP)(
  'for %s, if Flux scales the workload up from step %i on, restore names it and leaves no RestoreJob behind',
  async (_, at, make, line) => {
    const site = await make();
    const { code, stdout, stderr } = await site.command(line, (step) => {
      if (step >= at) site.scale('wiki', 2, 'kustomize-controller');
    });
    const data = { ...site.data };
    await site.idle();
    expect(site.data).toEqual(data);
    if (code !== 0) {
      expect(stdout + stderr).toContain('Deployment wiki was scaled up by Flux');
      await site.paste(stdout, 'To try again');
    }
    expectRunningOnRestoredData(site, stdout + stderr);
  },
);

test.each([
  ['has no Job', (site) => site.all('RestoreJob').length > 0],
  ['gets its pod', (site) => site.all('Job').some((one) => nameOf(one).endsWith('-restore'))],
])(
  "if a writer is scaled up while the database's RestoreJob %s, that is deleted, and no data changes",
  async (_, isDue) => {
    const site = await withDatabase().backUp();
    const { code, stdout } = await site.command(WIKI, () => isDue(site) && site.scale('worker', 1, 'keda'));
    await site.idle();
    expect([code, site.all('RestoreJob'), stdout]).toEqual([
      3,
      [],
      expect.stringContaining('scaled up by KEDA'),
    ]);
    expect([site.log.includes('restore files'), site.replicas('wiki'), site.replicas('worker')]).toEqual([
      false,
      2,
      1,
    ]);
    expect(site.data.db).toBe('today');
  },
);

test.each([
  ['db', true],
  ['files', false],
])(
  'if the workload is scaled up while the pod for %s runs, restore warns of its writes: %s',
  async (plan, warns) => {
    const site = await withDatabase().backUp();
    const { code, stderr } = await site.command(`restore plan/${plan} --yes`, () => {
      if (restorePod(site, plan)?.status.phase === 'Running') site.scale('wiki', 3, 'argocd-controller');
    });
    expect([code, stderr.includes('scaled up by Argo CD during RestoreJob'), site.replicas('wiki')]).toEqual([
      0,
      warns,
      3,
    ]);
  },
);

const withBlog = (site: ApplicationSite) =>
  site.addWorkload('blog', { data: 'posts' }).addPlan('posts', 'blog', { claim: 'posts' });
const changesOf = ({ log }: ApplicationSite) =>
  log
    .filter((one) => /^(stop|restore)/.test(one))
    .sort()
    .join(', ');

test.each([
  [{ db: 'lost', files: 'lost' }, 'restore db, restore files, stop wiki, stop worker'],
  [{ db: 'today', files: 'lost' }, 'restore files, stop wiki'],
  [{ db: 'lost', files: 'today' }, 'restore db, stop wiki, stop worker'],
  [{ db: 'today', files: 'today' }, ''],
  [{ db: 'unclear', files: 'lost' }, ''],
  [{ db: 'lost', files: 'unclear' }, ''],
])('with the data %j, restore --lost does this: %s', async (data, changes) => {
  const site = (await withDatabase().backUp()).rebuild(data);
  const { stdout } = await site.command(LOST);
  expect([changesOf(site), site.log.slice(0, 2)]).toEqual([changes, ['backup db', 'backup files']]);
  expect(site.workloads().map(({ spec }) => spec.replicas)).toEqual([2, 2, 2]);
  if (!Object.values(data).includes('unclear')) return;
  await site.paste(stdout, 'To overwrite the current data');
  expectRunningOnRestoredData(site, stdout);
});

test('a database that has survived does not tie the applications that write to it', async () => {
  const site = await withBlog(withDatabase('deployment/wiki deployment/blog')).backUp();
  await site.rebuild({ files: 'unclear', posts: 'lost' }).command(LOST);
  expect(changesOf(site)).toBe('restore posts, stop blog');
});

test('a survivor with whenScaled: Delete does not hold up the lost database of its application', async () => {
  const site = withDatabase('deployment/worker').addWorkload(
    'queue',
    { data: 'jobs' },
    {
      kind: 'StatefulSet',
      spec: { persistentVolumeClaimRetentionPolicy: { whenScaled: 'Delete' } },
    },
  );
  await site.addPlan('jobs', 'queue', { claim: 'jobs', stop: 'deployment/worker' }).backUp();
  const { stdout } = await site.rebuild({ db: 'lost' }).command(LOST);
  expect(changesOf(site)).toBe('restore db, stop worker');
  expect(stdout).toContain('To keep the current data, annotate Plan jobs in Git: minutehand.dev/accept-size');
});

test.each([LOST, 'restore --all --yes'])(
  'if the newest Backup of one part has failed its test, %s restores the other application, and prints the choice for the whole one',
  async (line) => {
    const site = await withBlog(withDatabase()).backUp();
    site.requestBackup('files', '2-manual');
    await site.idle();
    const newest = site.all('Backup').find((one) => nameOf(one) === 'files-2-manual');
    const at = newest.spec.takenAt;
    const verification = JSON.stringify({
      requestedAt: at,
      completedAt: at,
      result: 'Failed',
      message: 'no',
    });
    site.annotate(newest, { 'verify-request': at, verification });
    const { code, stdout } = await site.rebuild({ db: 'lost', files: 'lost', posts: 'lost' }).command(line);
    expect([code, changesOf(site)]).toEqual([3, 'restore posts, stop blog']);
    expect(stdout.match(/To restore the one of/g)).toHaveLength(2);
    await site.paste(stdout, 'To restore the one of');
    expectRunningOnRestoredData(site, stdout);
    expect(site.log.filter((one) => one === 'restore posts')).toHaveLength(1);
  },
);

test("restore --lost takes one of two copies of the same data, and stops the writers that the other copy's Plan names", async () => {
  const site = await withDatabase().addPlan('offsite', 'server').backUp();
  site.requestBackup('offsite', '2-manual');
  await site.idle();
  const { code, stdout } = await site.rebuild({ db: 'lost', offsite: 'lost', files: 'lost' }).command(LOST);
  expect([code, changesOf(site)]).toEqual([0, 'restore files, restore offsite, stop wiki, stop worker']);
  expect([stdout, site.replicas('wiki')]).toEqual([
    expect.stringContaining('Plan offsite has the newest Backup'),
    2,
  ]);
});

test('a copy whose Backups are all unfit holds nothing up', async () => {
  const site = await withDatabase().addPlan('offsite', 'server').backUp();
  site.patch(site.all('Backup').at(-1), { status: { phase: 'Failed' } });
  await site.rebuild({}).command('restore --all --yes');
  expect([changesOf(site), site.replicas('wiki')]).toEqual([
    'restore db, restore files, stop wiki, stop worker',
    2,
  ]);
});
