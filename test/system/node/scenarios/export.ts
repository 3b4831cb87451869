import { mkdtempSync, readFileSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { execa } from 'execa';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { parse, stringify } from 'yaml';
import { blocksOf, sectionOf } from '#test/cluster/readme/blocks.ts';
import { withDistantSlot } from '#test/cluster/support/distant-slot.ts';
import { IMAGES } from '#test/system/node/images.ts';
import { eventually, get, KUBECONFIG, kubectl, SHOP } from '#test/system/node/support/cluster.ts';
import { shell } from '#test/system/node/support/manifests.ts';
import {
  receivedMessages,
  S3_READY,
  S3_SCRIPT,
  startReceiver,
  startServer,
} from '#test/system/node/support/servers.ts';
import { awaitAlert, emptyCluster, startDatabase } from './first-steps.ts';

/* Runs the blocks of the guide to exports, which applies them with kubectl. All ticks are pods of the exported CronJob. */

const EXPORT = 'docs/guides/export.md';
const BACKUPS = 'docs/backups/backups.md';
/** An emulator can need more than the default of 50 seconds for a tick. */
const SLOW_NODE = 'deadlines: { podSeconds: 300, jobSeconds: 600 }\n';
const folder = mkdtempSync(join(tmpdir(), 'export-'));

function blocks(page: string, heading: string, wanted = 'sh'): string[] {
  const section = sectionOf(readFileSync(page, 'utf8'), heading);
  return blocksOf(section).flatMap(({ language, text }) => (language === wanted ? text : []));
}

/** @param typed the reader's input. It goes through a pipe, because /dev/stdin cannot open the socket that Node passes. */
async function run(commands: string, typed = ''): Promise<string> {
  const env = { KUBECONFIG, PATH: `${resolve('bin')}:${process.env['PATH']}`, TYPED: typed };
  const script = `echo "$TYPED" | {\n${commands}\n}`;
  const { stdout } = await execa('bash', ['-euc', script], { cwd: folder, env });
  return stdout;
}

async function changeValues(keys: string): Promise<void> {
  const file = join(folder, 'minutehand/values.yaml');
  writeFileSync(file, stringify({ ...parse(readFileSync(file, 'utf8')), ...parse(keys) }));
  await run(blocks(EXPORT, 'Change or upgrade')[0]);
  await run(blocks(EXPORT, 'Apply with kubectl')[0]);
}

export function defineExport(): void {
  let receiver = '';

  beforeAll(async () => {
    await execa('npm', ['run', 'build']);
    await emptyCluster();
    // The namespace and the servers that the reader already has.
    await kubectl('create namespace shop');
    await kubectl(`create namespace ${SHOP}`);
    await kubectl('wait serviceaccount/default --for=create');
    receiver = await startReceiver();
  });
  afterAll(async () => {
    // Helm knows nothing of the export's cluster-wide objects, and could not install over them.
    await run(`${blocks(EXPORT, 'Remove it')[0].trim()} --ignore-not-found`);
    await emptyCluster();
  });

  test('an export that kubectl applies runs a successful tick', async () => {
    await run(blocks(EXPORT, 'Write the export')[0]);
    await changeValues(SLOW_NODE);
    const lastSuccess = async () => (await get('cronjob/minutehand -n minutehand')).status.lastSuccessfulTime;
    await eventually('a tick succeeds', lastSuccess, 15);
    expect(await kubectl('get secrets -n minutehand -o name')).toBe('');
  });

  test('a Secret and one value give a test message, and an alert with its cause', async () => {
    const [createSecret, sendTest] = blocks(EXPORT, 'Add alerts');
    await run(createSecret, `${receiver}/SECRET`);
    await changeValues(blocks(EXPORT, 'Add alerts', 'yaml')[0]);
    await run(sendTest);
    expect(await receivedMessages()).toMatchObject([{ text: expect.stringContaining('test message') }]);

    const [broken] = blocks('docs/guides/notifications.md', 'Send alerts to Slack', 'yaml');
    await kubectl('apply -n default -f -', broken);
    const text = await awaitAlert('broken');
    await kubectl('delete cronjob/broken -n default');
    expect(text).toContain('permission denied for table orders');
  });

  test('a Plan gives a Backup that passes its restore test, and outlasts the removal', {
    timeout: 3_600_000,
  }, async () => {
    const s3 = await startServer('s3', { image: IMAGES.rclone, ...shell(S3_SCRIPT) }, S3_READY);
    await startDatabase();
    const [createSecret, , applyPlan] = blocks(BACKUPS, 'Set up');
    const endpoint = `http://${s3}:9000`;
    await run(
      createSecret
        .replace('https://s3.example.com', endpoint)
        .replace('=KEY', '=key')
        .replace('=SECRET', '=secret'),
    );
    writeFileSync(join(folder, 'plan.yaml'), withDistantSlot(blocks(BACKUPS, 'Set up', 'yaml')[0]));
    await run(applyPlan);
    await run(
      blocks(BACKUPS, 'Back up and restore')
        .join('')
        .replace(/^minutehand restore .*/m, ''),
    );
    await run(blocks(EXPORT, 'Remove it')[0]);
    const { backups } = JSON.parse(await run('minutehand get backups -n shop -o json'));
    expect(backups).toMatchObject([{ phase: 'Ready', verification: { result: 'Passed' } }]);
  });
}
