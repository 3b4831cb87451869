import { expect, test } from 'vitest';
import { cronJob, list } from '#test/support/manifests.ts';
import { runMinutehand } from '#test/support/run-cli.ts';
import { temporaryFolder } from '#test/support/temporary-folder.ts';

const gap = (value) => ({ annotations: { 'minutehand.dev/max-success-gap': value } });
const job = (value, spec) =>
  cronJob('report', { metadata: gap(value), spec: { timeZone: 'Etc/UTC', ...spec } });
const foreign = (apiVersion, kind, spec, status) => ({
  apiVersion,
  kind,
  metadata: { name: 'daily', namespace: 'shop', creationTimestamp: '2026-06-01T00:00:00Z', ...gap('26h') },
  spec,
  status,
});
const velero = (status) =>
  foreign('velero.io/v1', 'Schedule', { schedule: '0 3 * * *', paused: true, template: {} }, status);
const UNRECORDED = foreign('example.com/v1', 'Timer', { schedule: '0 3 * * *' });
const CONFIG = {
  forecastKinds: [
    {
      group: 'example.com',
      version: 'v1',
      kind: 'Timer',
      plural: 'timers',
      expressions: [{ cron: 'spec.schedule' }],
    },
  ],
};

async function json(command, object) {
  const cwd = await temporaryFolder({ 'in.json': list(object), 'config.json': JSON.stringify(CONFIG) });
  const line = `${command} -f in.json --config config.json --now 2026-06-10T04:00:00Z -o json`;
  return JSON.parse((await runMinutehand(line.split(' '), { cwd })).stdout);
}

test.each([
  ['a nightly job with 26h', job('26h', { schedule: '0 3 * * *' }), []],
  ['a nightly job with 24h', job('24h', { schedule: '0 3 * * *' }), ['SuccessGapUnusable']],
  ['a weekday job with 26h', job('26h', { schedule: '0 3 * * 1-5' }), ['SuccessGapUnusable']],
  [
    'a job with a clock change and 1450m',
    job('1450m', { schedule: '0 5 * * *', timeZone: 'Europe/Berlin' }),
    ['SuccessGapUnusable'],
  ],
  ['a value that is no duration', job('daily', {}), ['InvalidField']],
  ["Velero's Schedule", velero(), []],
  ['a kind that records no successes', UNRECORDED, ['SuccessGapUnusable']],
])('validate on %s warns with %j', async (_, object, codes) => {
  const { diagnostics } = await json('validate', object);
  expect(diagnostics.filter(({ severity }) => severity !== 'note').map(({ code }) => code)).toEqual(codes);
});

test.each([
  ['a kind that records no successes', UNRECORDED, 'unknown'],
  [
    'a paused Velero Schedule that last started a week ago',
    velero({ lastBackup: '2026-06-03T03:00:00Z' }),
    'overdue',
  ],
  [
    'a paused Velero Schedule whose Backup of tonight is not in the input',
    velero({ lastBackup: '2026-06-10T03:00:00Z' }),
    'unknown',
  ],
])('%s is overdue only if its last success is known', async (_, object, health) => {
  expect((await json('status', object)).schedules).toMatchObject([{ health }]);
});
