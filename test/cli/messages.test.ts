import { expect, test } from 'vitest';
import { keyOf } from '#core/object/key.ts';
import { DEFAULT_TEXT } from '#render/text/palette.ts';
import { fitMessage } from '#render/text/wrap.ts';
import {
  DAY,
  HOUR,
  MINUTE,
  nativeCronJob,
  START,
  simulatedCluster,
} from '#test/app/reconcile/history/cluster.ts';
import { runMinutehand } from '#test/support/run-cli.ts';

const hourly = (spec = {}) => nativeCronJob('sync', '0 * * * *', spec);

test('status --history names the value for a run history until a tick has recorded one', async () => {
  const cluster = simulatedCluster([hourly()]);
  cluster.advanceTo(START + HOUR + MINUTE);
  expect((await cluster.command('status', '--history')).stdout).toMatch(/No run history.*health\.enabled/);
  await cluster.tickAt(START + HOUR + 2 * MINUTE);
  expect((await cluster.command('status', '--history')).stdout).not.toContain('No run history');
});

test.each([
  [30, /^no finished run is recorded/],
  [180, /^Job sync-\d+ has been active for 3 h, and no finished/],
])('after %i minutes, the first run of an hourly job has the message %s', async (minutes, message) => {
  const cluster = simulatedCluster([hourly({ concurrencyPolicy: 'Forbid' })], {
    fate: () => ({ outcome: 'succeeded', seconds: DAY }),
  });
  cluster.advanceTo(START + HOUR + minutes * MINUTE);
  cluster.patchStatus(cluster.runs[0].object, { ready: 1 });
  expect((await cluster.status()).schedules[0].message).toMatch(message);
});

test.each([
  [[], 'now'],
  [['--dry-run=client'], 'as soon as it is resumed'],
])('resume %j says that Kubernetes starts the missed run %s', async (flags, when) => {
  const cluster = simulatedCluster([hourly({ suspend: true })]);
  cluster.advanceTo(START + HOUR + MINUTE);
  const { stdout } = await cluster.command('resume', 'cronjob/sync', '-n', 'shop', ...flags);
  expect(stdout).toContain(`\nKubernetes starts the missed run ${when}.\n`);
});

test("run --wait on a Job that fails prints its exit code and its log's error", async () => {
  const readLog = async () => ({ state: 'read', text: 'starting\nERROR: no such table\n' });
  const { store, command, patchStatus } = simulatedCluster([hourly()], { readLog });
  const running = command('run', 'cronjob/sync', '-n', 'shop', '--wait', '1m');
  const findJob = () => store.objects().find(({ kind }) => kind === 'Job');
  await expect.poll(findJob, { timeout: 60_000 }).toBeDefined();
  const labels = { 'batch.kubernetes.io/job-name': findJob().metadata.name };
  const status = {
    phase: 'Failed',
    containerStatuses: [{ name: 'main', state: { terminated: { exitCode: 2 } } }],
  };
  store.put({ apiVersion: 'v1', kind: 'Pod', metadata: { name: 'pod', namespace: 'shop', labels }, status });
  patchStatus(findJob(), { conditions: [{ type: 'Failed', status: 'True' }] });
  expect(await running).toMatchObject({
    code: 3,
    stderr: expect.stringMatching(/exited with 2.*\n.*no such table/),
  });
});

test.each([
  [1, false],
  [0, true],
])(
  'without a history and with failedJobsHistoryLimit %i, the run after a removed freeze is failing: %s',
  async (failedJobsHistoryLimit, isFailing) => {
    const { metadata, ...rest } = hourly({ suspend: true, failedJobsHistoryLimit });
    const annotations = { 'minutehand.dev/scheduler': 'minutehand' };
    const frozen = {
      ...rest,
      metadata: { ...metadata, annotations: { ...annotations, 'minutehand.dev/except': '* 2-8 * * *' } },
    };
    const cluster = simulatedCluster([frozen], { config: { notifications: undefined } });
    await cluster.ticksAt([START + HOUR, START + HOUR + MINUTE]);
    cluster.store.edit(keyOf(frozen), (old) => {
      const { 'minutehand.dev/except': _freeze, ...kept } = old.metadata.annotations;
      return { ...old, metadata: { ...old.metadata, annotations: kept } };
    });
    await cluster.ticksAt([START + 5.5 * HOUR, START + 6 * HOUR]);
    expect([cluster.pages().length, cluster.runs.length]).toEqual([0, 2]);
    expect((await cluster.status()).schedules[0].health).toBe(isFailing ? 'failing' : 'unknown');
  },
);

test.each([
  'minutehand adopt --all --dry-run=client',
  'helm upgrade minutehand charts/minutehand --reuse-values',
  'minutehand.dev/accept-size: "2027-03-02T12:00:00Z"',
])('a wrapped error keeps %s on one line', (command) => {
  const text = fitMessage(`error: this did not work, so use ${command}, and try again`, {
    ...DEFAULT_TEXT,
    width: 30,
    isFitted: true,
  });
  expect(text.split('\n  ')).toEqual(['error: this did not work, so', 'use', `${command},`, 'and try again']);
});

test('an error is wrapped for a terminal, and whole in a pipe', async () => {
  const argv = ['run', 'nightly', '-f', 'examples/backup-plan'];
  const piped = await runMinutehand(argv);
  const shown = await runMinutehand(argv, { terminal: { stderr: true, columns: 60 } });
  expect(piped.stderr).toMatch(/.{61}/);
  expect(shown.stderr).not.toMatch(/.{61}/);
  expect(shown.stderr.replaceAll('\n  ', ' ')).toBe(piped.stderr);
});
