import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { formatInstant, instant } from '#core/time/instant.ts';
import { CRON_JOB } from '#schedules/cron-job/resources.ts';
import { type CliResult, runMinutehand } from '#test/support/run-cli.ts';
import { mustKubectl } from './examples/must-kubectl.ts';
import { needsKubernetes, SINCE } from './support/server-version.ts';
import { describeOnServer, sharedServer } from './support/with-server.ts';
import { createNamespace, MERGE, mustRequest, pathOf } from './world/api.ts';
import { runInProcess, tickAt } from './world/command-line.ts';
import { BUNDLED_CRD_DIRECTORY, install, readDefinitions } from './world/definitions.ts';
import { isWrite, requestsSentTo } from './world/sent.ts';
import { DAILY, NOW, SLOT } from './world/times.ts';

const HOUR = 3600;
/** A schedule whose slot is 30 minutes before the slot that has already run. */
const EARLIER = `30 ${new Date((SLOT - HOUR) * 1000).getUTCHours()} * * *`;
/** A schedule whose slot is 30 minutes after that slot, and before the time of the diff. */
const LATER = `30 ${new Date(SLOT * 1000).getUTCHours()} * * *`;
const COMPARED = instant(SLOT + 2 * HOUR);

function cronJob(name: string, schedule: string, more = ''): string {
  return `apiVersion: batch/v1
kind: CronJob
metadata:
  name: ${name}
  namespace: diff
  creationTimestamp: null
spec:
  schedule: "${schedule}"
${more}  jobTemplate:
    spec:
      template:
        spec:
          restartPolicy: Never
          containers:
            - name: main
              image: busybox:1.37
              resources: { limits: { cpu: 1000m } }
`;
}

function policy(name: string, schedule: string): string {
  return `apiVersion: etcd-operator.cozystack.io/v1alpha2
kind: EtcdDefragPolicy
metadata: { name: ${name}, namespace: diff }
spec:
  clusterRef: { name: kv }
  schedule: "${schedule}"
`;
}

const SERVER_SIDE = [cronJob('applied', DAILY), policy('defrag', DAILY)].join('---\n');
const CLIENT_SIDE = cronJob('classic', DAILY);

let folder = '';

async function kubectl(...args: readonly string[]): Promise<void> {
  await mustKubectl(await sharedServer(), args);
}

async function diff(files: Readonly<Record<string, string>>, ...argv: readonly string[]): Promise<CliResult> {
  const { kubeconfig } = await sharedServer();
  const cwd = await mkdtemp(join(folder, 'diff-'));
  for (const [name, text] of Object.entries(files)) await writeFile(join(cwd, name), text);
  const now = formatInstant(COMPARED);
  return runMinutehand(['diff', '--now', now, '--kubeconfig', kubeconfig, ...argv], { cwd });
}

describeOnServer('diff on a cluster', () => {
  beforeAll(async () => {
    const server = await sharedServer();
    folder = await mkdtemp(join(tmpdir(), 'minutehand-test-'));
    await install(server, await readDefinitions(BUNDLED_CRD_DIRECTORY));
    await createNamespace(server, 'diff');
    await writeFile(join(folder, 'server.yaml'), SERVER_SIDE);
    await writeFile(join(folder, 'client.yaml'), CLIENT_SIDE);
    await kubectl('apply', '--server-side', '-f', join(folder, 'server.yaml'));
    await kubectl('apply', '-f', join(folder, 'client.yaml'));
    await writeFile(join(folder, 'config.yaml'), 'cronJob: manage\n');
    const ticked = await runInProcess(
      tickAt(server.kubeconfig, NOW, '--config', join(folder, 'config.yaml')),
    );
    expect(ticked.code, ticked.stdout + ticked.stderr).toBe(0);
    expect(ticked.stdout).toContain('3 fired');
  });
  afterAll(() => rm(folder, { recursive: true, force: true }));

  describe('with the cluster as base', () => {
    test('--repo compares the rendered objects, and prunes nothing that may be unresolved', async () => {
      const patch = `{target: {kind: CronJob}, patch: '[{"op": "replace", "path": "/spec/schedule", "value": "${LATER}"}]'}`;
      const compared = async (resources: string) => {
        const files = {
          'a.yaml': SERVER_SIDE,
          'kustomization.yaml': `resources: [${resources}]\npatches: [${patch}]`,
        };
        return JSON.parse((await diff(files, '--repo', '.', '--prune', '-o', 'json')).stdout);
      };
      expect(await compared('a.yaml')).toMatchObject({
        totals: { changed: 1, removed: 1, unchanged: 1 },
        unresolved: [],
      });
      expect(await compared('a.yaml, "https://example.invalid/a/b"')).toMatchObject({
        totals: { removed: 0 },
        unresolved: [{ change: 'unknown' }],
      });
    });

    test('reports no change for unchanged manifests, ignoring defaults, status and managed fields', async () => {
      const argv = ['-f', 'a.yaml', '-f', 'b.yaml', '--detailed-exitcode'];
      const { code, stdout, stderr } = await diff({ 'a.yaml': SERVER_SIDE, 'b.yaml': CLIENT_SIDE }, ...argv);
      expect(stdout).toMatch(
        /^No change to the firings of 3 schedules: the cluster → a\.yaml, b\.yaml, as of .*\n$/,
      );
      expect(stderr).toMatch(/^note: using the default configuration.*\n$/);
      expect(code).toBe(0);
    });

    test('treats the quantities 1000m and 1 as equal', async () => {
      const text = SERVER_SIDE.replace('1000m', '"1"');
      expect((await diff({ 'a.yaml': text }, '-f', 'a.yaml')).stdout).toMatch(/^No change/);
    });

    test('reports an extra run for a new slot after the last run, but not for one before it', async () => {
      const text = [cronJob('applied', LATER), policy('defrag', EARLIER)].join('---\n');
      const { code, stdout } = await diff({ 'a.yaml': text }, '-f', 'a.yaml', '--fail-on', 'fires-now');
      expect(stdout).toMatch(/changed {2}CronJob diff\/applied.*\n {4}extra run slot .*:30 UTC starts by /);
      expect(stdout).toContain('guard  fires-now: CronJob diff/applied\n');
      expect(stdout).not.toMatch(/EtcdDefragPolicy diff\/defrag.*\n {4}fires now/);
      expect(code).toBe(3);
    });

    test('ignores a manual suspension unless the manifest sets suspend', async () => {
      const server = await sharedServer();
      const where = pathOf({ type: CRON_JOB, namespace: 'diff', name: 'applied' });
      await mustRequest(server, 'PATCH', where, { spec: { suspend: true } }, MERGE);
      try {
        const { stdout } = await diff({ 'a.yaml': SERVER_SIDE }, '-f', 'a.yaml');
        expect(stdout).toMatch(/^No change/);
        const resumed = SERVER_SIDE.replace('  jobTemplate', '  suspend: false\n  jobTemplate');
        expect((await diff({ 'a.yaml': resumed }, '-f', 'a.yaml')).stdout).toContain(
          'spec.suspend: true → false',
        );
      } finally {
        await mustRequest(server, 'PATCH', where, { spec: { suspend: false } }, MERGE);
      }
    });

    test('reports the removal of a previously applied field', async () => {
      const server = await sharedServer();
      await writeFile(
        join(folder, 'server.yaml'),
        SERVER_SIDE.replace('  jobTemplate', '  timeZone: UTC\n  jobTemplate'),
      );
      await kubectl('apply', '--server-side', '-f', join(folder, 'server.yaml'));
      const { stdout } = await diff({ 'a.yaml': SERVER_SIDE }, '-f', 'a.yaml');
      expect(stdout).toContain('spec.timeZone: UTC → (none)');
      await writeFile(join(folder, 'server.yaml'), SERVER_SIDE);
      await kubectl('apply', '--server-side', '-f', join(folder, 'server.yaml'));
      expect(server.kubeconfig).not.toBe('');
    });

    test('reports a missing schedule as removed, with its cancelled runs, only with --prune', async () => {
      const kept = await diff({ 'a.yaml': CLIENT_SIDE }, '-f', 'a.yaml');
      expect(kept.stdout).toMatch(/^No change to the firings of 3 schedules/);
      const { stdout } = await diff({ 'a.yaml': CLIENT_SIDE }, '-f', 'a.yaml', '--prune', '-n', 'diff');
      expect(stdout).toContain('removed  CronJob diff/applied');
      expect(stdout).toMatch(/cancels {3}1 unfinished run: Job applied-\d+/);
      expect(stdout).toContain('removed  EtcdDefragPolicy diff/defrag');
    });
  });

  describe('for objects that the server rejects', () => {
    const managedJob = (name: string, limit: number): string => `apiVersion: batch/v1
kind: Job
metadata: { name: ${name}, namespace: diff }
spec:
  managedBy: minutehand.dev/job
  backoffLimit: ${limit}
  template: { spec: { restartPolicy: Never, containers: [{ name: main, image: "busybox:1.37" }] } }
`;

    test.each([
      ['a new managed Job with a negative backoffLimit', managedJob('order', -1), 'Job diff/order'],
      ['a CronJob with an underscore in its name', cronJob('ba_d', DAILY), 'CronJob diff/ba_d'],
      [
        'another object',
        'apiVersion: v1\nkind: ConfigMap\nmetadata: { name: UPPER, namespace: diff }\n',
        'ConfigMap diff/UPPER',
      ],
    ])('reports %s as invalid', async (_name, text, whose) => {
      const server = await sharedServer();
      await writeFile(join(folder, 'refused.yaml'), text);
      const dry = ['apply', '--dry-run=server', '-f', join(folder, 'refused.yaml')];
      expect((await server.kubectl(dry)).code).not.toBe(0);
      const { code, stdout } = await diff({ 'a.yaml': text }, '-f', 'a.yaml', '--fail-on', 'invalid');
      expect(stdout).toContain('1 object would be invalid');
      expect(stdout).toContain(`guard  invalid: ${whose}\n`);
      expect(code).toBe(3);
    });

    test('a stored Job that gains managedBy is invalid, with a note about older servers', async () => {
      const manifest = managedJob('plain', 3);
      await writeFile(join(folder, 'job.yaml'), manifest.replace(/ +managedBy.*\n/, ''));
      await kubectl('apply', '--server-side', '-f', join(folder, 'job.yaml'));
      const { stdout } = await diff({ 'a.yaml': manifest }, '-f', 'a.yaml');
      expect(stdout.replace(/\s+/g, ' ')).toContain('Kubernetes before 1.32 drops this field');
    });

    test('accepts a valid edit of a stored managed Job, and reports a negative backoffLimit as invalid', async (context) => {
      needsKubernetes(context, SINCE.managedBy);
      await writeFile(join(folder, 'job.yaml'), managedJob('kept', 3));
      await kubectl('apply', '--server-side', '-f', join(folder, 'job.yaml'));
      const asked = (limit: number): Promise<CliResult> =>
        diff({ 'a.yaml': managedJob('kept', limit) }, '-f', 'a.yaml', '--fail-on', 'invalid');
      expect((await asked(3)).stdout).toMatch(/^No change/);
      expect((await asked(4)).code).toBe(0);
      const { code, stdout } = await asked(-1);
      expect(stdout).toContain('guard  invalid: Job diff/kept\n');
      expect(code).toBe(3);
    });
  });

  test('reports a changed image in a stored Job as invalid, because the template is immutable', async () => {
    const jobOf = (image: string, more = ''): string => `apiVersion: batch/v1
kind: Job
metadata: { name: import, namespace: diff }
spec:
${more}  template: { spec: { restartPolicy: Never, containers: [{ name: main, image: "${image}" }] } }
`;
    await writeFile(join(folder, 'job.yaml'), jobOf('busybox:1.37'));
    await kubectl('apply', '-f', join(folder, 'job.yaml'));
    const asked = (text: string): Promise<CliResult> =>
      diff({ 'a.yaml': text }, '-f', 'a.yaml', '--fail-on', 'invalid');
    expect((await asked(jobOf('busybox:1.37'))).stdout).toMatch(/^No change/);
    expect((await asked(jobOf('busybox:1.37', '  backoffLimit: 3\n'))).code).toBe(0);
    const altered = jobOf('busybox:1.38');
    await writeFile(join(folder, 'job.yaml'), altered);
    const server = await sharedServer();
    const refused = await server.kubectl(['apply', '--dry-run=server', '-f', join(folder, 'job.yaml')]);
    expect(refused.stderr).toMatch(/spec\.template: Invalid value: .*: field is immutable/);
    const { code, stdout } = await asked(altered);
    expect(stdout).toContain('broken    InvalidField: spec.template: Invalid value: field is immutable');
    expect(stdout).toContain('guard  invalid: Job diff/import\n');
    expect(code).toBe(3);
  });

  test('--statuses cluster uses live statuses when comparing two files', async () => {
    const files = { 'base.yaml': CLIENT_SIDE, 'head.yaml': cronJob('classic', EARLIER) };
    const { code, stdout } = await diff(
      files,
      '-f',
      'head.yaml',
      '--base',
      'base.yaml',
      '--statuses',
      'cluster',
    );
    expect(stdout).not.toContain('Without --statuses');
    expect(stdout).toContain('changed  CronJob diff/classic');
    expect(stdout).not.toContain('fires now');
    expect(code).toBe(0);
  });

  test('sends no write requests', async () => {
    const server = await sharedServer();
    const sent = requestsSentTo(server);
    await sent.next();
    await diff({ 'a.yaml': SERVER_SIDE }, '-f', 'a.yaml', '--prune');
    const requests = await sent.next();
    expect(requests.length).toBeGreaterThan(3);
    expect(requests.filter(isWrite)).toEqual([]);
  });

  test('exits with 64 for an unknown context', async () => {
    const { code, stdout, stderr } = await diff(
      { 'a.yaml': CLIENT_SIDE },
      '-f',
      'a.yaml',
      '--context',
      'nowhere',
    );
    expect(stderr).toContain('nowhere');
    expect(stdout).toBe('');
    expect(code).toBe(64);
  });

  test("a RestoreJob overwrites its live Backup's application until it exists, and its removal warns while it runs", async () => {
    const manifest = (kind: string, spec: object): string =>
      JSON.stringify({
        apiVersion: 'backups.cozystack.io/v1alpha1',
        kind,
        metadata: { name: 'friday', namespace: 'diff' },
        spec,
      });
    const create = async (text: string) =>
      expect(await (await sharedServer()).kubectl(['create', '-f', '-'], text)).toMatchObject({ code: 0 });
    const setPhase = (phase: string) =>
      kubectl(
        ...'patch restorejob/friday -n diff --subresource=status --type=merge -p'.split(' '),
        JSON.stringify({ status: { phase } }),
      );
    const restore = manifest('RestoreJob', { backupRef: { name: 'friday' } });
    const files = { 'without.yaml': CLIENT_SIDE, 'with.yaml': `${CLIENT_SIDE}---\n${restore}` };
    const compare = (line: string) => diff(files, ...line.split(' '), '--fail-on', 'overwrites-data');
    const additions = ['-f with.yaml', '-f with.yaml --base without.yaml --statuses cluster'];
    const removal = '-f without.yaml --base with.yaml --statuses cluster';
    await create(
      manifest('Backup', {
        applicationRef: { apiGroup: 'apps', kind: 'StatefulSet', name: 'tills' },
        strategyRef: { apiGroup: 'jobdriver.backups.cozystack.io', kind: 'JobBackupStrategy', name: 'dump' },
        takenAt: formatInstant(NOW),
      }),
    );
    for (const line of additions)
      expect(await compare(line)).toMatchObject({
        code: 3,
        stdout: expect.stringContaining('StatefulSet diff/tills'),
      });
    await create(restore);
    for (const line of additions) expect(await compare(line)).toMatchObject({ code: 0 });
    await setPhase('Running');
    expect((await compare(removal)).stdout).toContain('RunsCancelled');
    await setPhase('Succeeded');
    expect((await compare(removal)).stdout).not.toContain('RunsCancelled');
  });
});
