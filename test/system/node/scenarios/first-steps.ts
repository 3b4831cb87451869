import { mkdtempSync, readFileSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { execa } from 'execa';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { blocksOf, sectionOf } from '#test/cluster/readme/blocks.ts';
import { withDistantSlot } from '#test/cluster/support/distant-slot.ts';
import { runInTerminal } from '#test/support/terminal.ts';
import { IMAGES } from '#test/system/node/images.ts';
import {
  endOf,
  eventually,
  get,
  KUBECONFIG,
  kubectl,
  SHOP,
  SYSTEM,
} from '#test/system/node/support/cluster.ts';
import { POSTGRESQL } from '#test/system/node/support/databases.ts';
import { cronJob, podSpec, shell, soon } from '#test/system/node/support/manifests.ts';
import { statefulSet } from '#test/system/node/support/plans.ts';
import {
  receivedMessages,
  S3_READY,
  S3_SCRIPT,
  startReceiver,
  startServer,
} from '#test/system/node/support/servers.ts';

/* Runs the blocks of the README and of the guides that it links. All ticks are pods of the release's CronJob. */

const README = readFileSync('README.md', 'utf8');
const [SET_UP] = blocksOf(README);
const folder = mkdtempSync(join(tmpdir(), 'first-steps-'));

/** An emulator can need more than the default of 50 seconds for a tick, as the chart's reference describes for slow nodes. */
const SLOW_NODE = '--set deadlines.podSeconds=300,deadlines.jobSeconds=600 --wait 15m';
/** Answers the questions of `install`. */
const ANSWERS = `minutehand() {
  if [ "$1" = install ]; then command minutehand "$@" --yes ${SLOW_NODE} <<<"$WEBHOOK"; else command minutehand "$@"; fi
}`;

/** Leaves the questions to the terminal. */
const NO_ANSWERS = `minutehand() { command minutehand "$@" $([ "$1" != install ] || echo ${SLOW_NODE}); }`;
const LOGS_QUESTION = "May alerts quote the job's log? [y/N]";

let receiver = '';

function scriptOf(wrapper: string, commands: string): string {
  const [path] = /^export PATH=.*/m.exec(SET_UP.text);
  return [path, `cd '${folder}'`, wrapper, commands].join('\n');
}

/** Runs the README's commands on a pseudo-terminal. It types the URL, and answers each question with yes. */
function runReadme(url: string) {
  const file = join(folder, 'readme.sh');
  writeFileSync(file, scriptOf(NO_ANSWERS, SET_UP.text.match(/^minutehand .*\n/gm).join('')));
  const answers = { 'URL (not shown):': url, [LOGS_QUESTION]: 'y', 'Continue? [y/N]': 'y' };
  return runInTerminal(`bash -eu '${file}'`, answers, { env: { KUBECONFIG } });
}

async function run(commands: string): Promise<string> {
  const script = scriptOf(ANSWERS, commands);
  const env = { KUBECONFIG, WEBHOOK: `${receiver}/SECRET` };
  const { all } = await execa('bash', ['-euo', 'pipefail', '-c', script], {
    env,
    all: true,
    stdin: 'ignore',
  });
  return all;
}

/** Saves the section's manifest, and returns its commands. */
function follow(page: string, heading: string, file?: string): string {
  expect(README).toContain(`](${page}`);
  const blocks = blocksOf(sectionOf(readFileSync(page, 'utf8'), heading));
  const textsOf = (wanted: string) =>
    blocks.filter(({ language }) => language === wanted).map(({ text }) => text);
  if (file) writeFileSync(join(folder, file), textsOf('yaml')[0]);
  return textsOf('sh').join('');
}

export async function emptyCluster(): Promise<void> {
  for (const namespace of ['minutehand', SYSTEM])
    await run(`helm uninstall minutehand -n ${namespace} --ignore-not-found --no-hooks`);
  await kubectl('delete cronjob/broken cronjob/nightly -n default --ignore-not-found');
  await kubectl(`delete namespace minutehand shop ${SYSTEM} ${SHOP} --ignore-not-found --timeout=10m`);
  await kubectl('delete crd -l app.kubernetes.io/part-of=minutehand');
}

/** The reader's database. The cluster has no DNS, so its Secret has the server's address. */
export async function startDatabase(): Promise<void> {
  await POSTGRESQL.start();
  await POSTGRESQL.run(POSTGRESQL.seed);
  const { data } = await get(`secret/${POSTGRESQL.name}`);
  const secret = { apiVersion: 'v1', kind: 'Secret', metadata: { name: 'db-postgresql' }, data };
  const workload = statefulSet('db-postgresql', 0, podSpec({ image: IMAGES.postgres }));
  for (const object of [secret, workload]) await kubectl('create -n shop -f -', JSON.stringify(object));
}

export async function awaitAlert(name: string): Promise<string> {
  const findAlert = async () =>
    (await receivedMessages()).find(({ text }) => text.includes(`default/${name}`));
  const { text } = await eventually('the alert arrives', findAlert, 10);
  return text;
}

async function expectNoTestObjects(): Promise<void> {
  const isClean = async () => !(await kubectl('get jobs,pods -n minutehand -o name')).includes('notify-test');
  await eventually("the test message's Job and pod are gone", isClean, 1);
}

/**
 * Creates a daily CronJob whose next run fails. Its status says that yesterday's run has succeeded, because a chat
 * would hear of a new CronJob only after 35 minutes.
 */
async function createFailingNightlyJob(): Promise<void> {
  const container = shell('echo connecting; echo "FATAL: database orders does not exist" >&2; exit 1');
  const nightly = cronJob({ name: 'nightly' }, { schedule: soon() }, container);
  await kubectl('create -n default -f -', JSON.stringify(nightly));
  const lastSuccessfulTime = new Date(Date.now() - 23 * 3_600_000).toISOString();
  const patch = JSON.stringify({ status: { lastSuccessfulTime } });
  await kubectl(`patch cronjob/nightly -n default --subresource=status --type=merge -p ${patch}`);
}

export function defineFirstSteps(): void {
  beforeAll(async () => {
    await execa('npm', ['run', 'build']);
    await emptyCluster();
    // The servers that the reader already has.
    await kubectl(`create namespace ${SHOP}`);
    await kubectl('wait serviceaccount/default --for=create');
    receiver = await startReceiver();
  });
  afterAll(emptyCluster);

  test("the README's commands in a terminal install Minutehand, send one test message, and show no URL", async () => {
    const { code, output } = await runReadme(`${receiver}/SECRET`);
    expect(code, output).toBe(0);
    expect(output).toContain(LOGS_QUESTION);
    expect(output).toContain(`in ConfigMaps, on ${IMAGES.node}`);
    expect(output).toContain('A tick has succeeded.\nThe test message was sent to default (slack).');
    expect(output).not.toContain('SECRET');
    expect(await receivedMessages()).toMatchObject([{ text: expect.stringContaining('test message') }]);
    await expectNoTestObjects();
  });

  test('a nightly CronJob without annotations or a termination message policy gives an alert with its error', async () => {
    await createFailingNightlyJob();
    const text = await awaitAlert('nightly');
    await kubectl('delete cronjob/nightly -n default');
    expect(text).toContain('FATAL: database orders does not exist');
  });

  test('with a webhook that answers 404, install exits with 3, and its command tests that chat again', async () => {
    const { code, output } = await runReadme(`${receiver}/gone/SECRET`);
    expect(code, output).toBe(3);
    expect(output).toMatch(/response\s+was\s+404:\s+no_service/);
    expect(output).not.toContain('SECRET');
    const [command] = /minutehand notify test .*--sink.*/.exec(output);
    await expect(run(command)).rejects.toMatchObject({
      exitCode: 1,
      stdout: expect.stringContaining('default (slack): failed: the response was 404'),
    });
    await expectNoTestObjects();
  });

  test('the guide to notifications gives a test message, and an alert with its cause', async () => {
    const output = await run(follow('docs/guides/notifications.md', 'Send alerts to Slack', 'broken.yaml'));
    expect(output).toContain('The test message was sent to default (slack).');
    const text = await awaitAlert('broken');
    await run('kubectl delete -f broken.yaml');
    expect(text).toMatch(/is failing: `permission denied for table orders`/);
  });

  test('Getting started ends with a Job that Minutehand has started', async () => {
    const page = 'docs/guides/getting-started.md';
    const output = await run(follow(page, 'Install Minutehand') + follow(page, 'Let it start a Job'));
    expect(output).toMatch(/^it works$/m);
  });

  test('the guide to scheduling gives a Job of a handed-over CronJob with a calendar', async () => {
    await run(follow('docs/guides/scheduling.md', 'Hand the CronJob over', 'hello.yaml'));
    const jobs = (await get('jobs -n shop --show-managed-fields')).items;
    await run('kubectl delete -f hello.yaml');
    const done = jobs.find(({ metadata, status }) => metadata.name.startsWith('hello-') && status.succeeded);
    expect(done.metadata.managedFields.map(({ manager }) => manager)).toContain('minutehand');
  });

  test('the guide to backups gives a Backup that passes its restore test', {
    timeout: 3_600_000,
  }, async () => {
    const s3 = await startServer('s3', { image: IMAGES.rclone, ...shell(S3_SCRIPT) }, S3_READY);
    await startDatabase();
    const page = 'docs/backups/backups.md';
    const setUp = follow(page, 'Set up', 'plan.yaml')
      .replace('https://s3.example.com', `http://${s3}:9000`)
      .replace('=KEY', '=key')
      .replace('=SECRET', '=secret');
    const plan = join(folder, 'plan.yaml');
    writeFileSync(plan, withDistantSlot(readFileSync(plan, 'utf8')));
    await run(setUp);
    await run(follow(page, 'Back up and restore').replace(/^minutehand restore .*/m, ''));
    const { backups } = JSON.parse(await run('minutehand get backups -n shop -o json 2>/dev/null'));
    expect(backups).toMatchObject([{ phase: 'Ready', verification: { result: 'Passed' } }]);
  });

  test('the only alerts are about the broken CronJobs', async () => {
    const texts = (await receivedMessages()).map(({ text }) => text).join('\n');
    expect(new Set(texts.match(/`(CronJob|Plan) \S+`/g))).toEqual(
      new Set(['`CronJob default/nightly`', '`CronJob default/broken`']),
    );
  });

  test("the guide's restore takes its undo Backup and restores, with extra ticks", {
    timeout: 3_600_000,
  }, async () => {
    const original = await POSTGRESQL.run(POSTGRESQL.read);
    await POSTGRESQL.run("UPDATE orders SET item = 'changed' WHERE id = 1");
    const [restore] = /^minutehand restore .*/m.exec(
      follow('docs/backups/backups.md', 'Back up and restore'),
    );
    const output = await run(`${restore} --yes`);
    expect(await POSTGRESQL.run(POSTGRESQL.read)).toBe(original);
    expect((await get('backups -n shop')).items).toHaveLength(2);
    // A scheduled tick may come first for some of the four steps.
    expect(output).toMatch(/Job shop\/\S+: waiting for an extra tick, Job minutehand\/minutehand-extra-\d+/);
    const hasEnded = async () => {
      const { items } = await get('jobs -n minutehand -l app.kubernetes.io/component=extra-tick');
      return items.length > 0 && items.every(endOf) && items;
    };
    const jobs = await eventually('the extra ticks have ended', hasEnded);
    expect(jobs.map((job) => endOf(job).type)).toContain('Complete');
  });
}
