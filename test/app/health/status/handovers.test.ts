import { expect, test } from 'vitest';
import { list, TEMPLATE } from '#test/support/manifests.ts';
import { runMinutehand } from '#test/support/run-cli.ts';
import { runOnObjects } from '#test/support/run-on-objects.ts';
import { temporaryFolder } from '#test/support/temporary-folder.ts';

const HANDOVER = { 'minutehand.dev/scheduler': 'minutehand' };

function cronJob(namespace: string, name: string, suspend: boolean, annotations: Record<string, string>) {
  const spec = { schedule: '0 3 * * *', suspend, jobTemplate: TEMPLATE };
  return { apiVersion: 'batch/v1', kind: 'CronJob', metadata: { namespace, name, annotations }, spec };
}

async function get(...flags: string[]) {
  const manifests = list(
    cronJob('shop', 'report', true, HANDOVER),
    cronJob('lab', 'paused', true, { ...HANDOVER, 'minutehand.dev/suspend': 'true' }),
    cronJob('typo', 'typo', true, { 'minutehand.dev/scheduler': 'Minutehand' }),
    cronJob('plain', 'suspended', true, {}),
    cronJob('plain', 'native', false, HANDOVER),
  );
  const cwd = await temporaryFolder({ 'all.json': manifests });
  return runMinutehand(['get', 'handovers', '-f', 'all.json', ...flags], { cwd });
}

test('get handovers lists only the schedules that would stay suspended', async () => {
  const { code, stdout } = await get('-o', 'json');
  expect(code).toBe(0);
  expect(JSON.parse(stdout).handovers).toMatchObject([
    { name: 'paused', paused: true },
    { name: 'report', paused: false, handBack: expect.stringContaining('spec.suspend: false') },
    { name: 'typo' },
  ]);
});

test.each([
  [['--detailed-exitcode'], 2],
  [['--detailed-exitcode', '-n', 'plain'], 0],
  [['--plan', 'a'], 64],
])('get handovers %j exits with %i', async (flags, code) => {
  expect((await get(...flags)).code).toBe(code);
});

const inTemplate = {
  ...cronJob('shop', 'report', true, {}),
  spec: {
    schedule: '0 3 * * *',
    suspend: true,
    jobTemplate: { ...TEMPLATE, metadata: { annotations: HANDOVER } },
  },
};

test.each([
  ['Misconfigured', cronJob('shop', 'report', true, { 'minutehand.dev/schedular': 'minutehand' })],
  ['Misconfigured', cronJob('shop', 'report', true, { 'minutehand.io/scheduler': 'minutehand' })],
  ['Misconfigured', cronJob('shop', 'report', true, { ...HANDOVER, 'minutehand.dev/suspended': 'true' })],
  ['Misconfigured', inTemplate],
  ['Suspended', cronJob('shop', 'report', true, { ...HANDOVER, 'minutehand.dev/suspend': 'true' })],
  ['Suspended', cronJob('shop', 'report', true, { 'minutehand.dev/mutte': 'true' })],
  ['Suspended', cronJob('shop', 'report', true, {})],
])('status says %s for %j', async (reason, object) => {
  const { json } = await runOnObjects(['status'], [object], { now: '2026-11-29T12:00:00Z' });
  expect(json.schedules).toMatchObject([{ reason }]);
});
