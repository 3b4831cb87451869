import { expect, test } from 'vitest';
import type { JsonObject } from '#core/object/object.ts';
import { cronJob, policy } from '#test/support/manifests.ts';
import { runOnObjects } from '#test/support/run-on-objects.ts';

const now = '2027-01-12T12:20:00Z';
const job = (schedule: string): object => cronJob('main', { spec: { schedule } });
const annotated = (annotations: JsonObject): object => cronJob('main', { metadata: { annotations } });
const running = (container: JsonObject): object => {
  const spec = { restartPolicy: 'Never', containers: [{ name: 'main', image: 'tools:1', ...container }] };
  return cronJob('main', { spec: { jobTemplate: { spec: { template: { spec } } } } });
};
const cnpg = (schedule: string, more: object = {}): object => ({
  apiVersion: 'postgresql.cnpg.io/v1',
  kind: 'ScheduledBackup',
  metadata: { name: 'main', namespace: 'shop' },
  spec: { schedule, ...more },
});

async function trippedBy(base: readonly object[], head: object): Promise<readonly string[]> {
  const { json } = await runOnObjects(['diff', '--fail-on', 'recommended'], [head], { now, base });
  return json.tripped.map(({ guard }: { guard: string }) => guard);
}

test.each([
  ['five fields in CloudNativePG', cnpg('0 3 * * *')],
  ['every minute of an hour in CloudNativePG', cnpg('0 * 3 * * *')],
  ['every minute of one hour', job('* 3 * * *')],
  ['every minute of every sixth hour', job('* */6 * * *')],
  ['every minute of Sunday', job('* * * * 0')],
  ['a step of 90 minutes', job('*/90 * * * *')],
  ['a step of 48 hours', job('0 */48 * * *')],
  ['a command line as one word', running({ command: ['python manage.py purge'] })],
  ['a variable with two values', running({ env: ['a', 'b'].map((value) => ({ name: 'USER', value })) })],
  ['a misspelled field', policy('main', { spec: { historyLimt: 3 } })],
  ['a misspelled annotation', annotated({ 'minutehand.dev/max-duraton': '1h' })],
  ['an invalid annotation', annotated({ 'minutehand.dev/max-duration': 'long' })],
])('a new schedule with %s trips likely-mistake', async (_name, object) => {
  expect(await trippedBy([], object)).toEqual(['likely-mistake']);
});

test.each([
  ['six fields in CloudNativePG', cnpg('0 0 3 * * *')],
  ['every minute', job('* * * * *')],
  ['every minute of office hours', job('* 9-17 * * 1-5')],
  ['an explicit range of minutes', job('0-59 3 * * *')],
  ['a step of 60 minutes', job('*/60 * * * *')],
  ['a field that may be newer', policy('main', { spec: { compactionWindow: '1h' } })],
])('a new schedule with %s passes the recommended guards', async (_name, object) => {
  expect(await trippedBy([], object)).toEqual([]);
});

test('an unrelated edit of a schedule that already has the mistake passes', async () => {
  expect(await trippedBy([cnpg('0 3 * * *')], cnpg('0 3 * * *', { target: 'primary' }))).toEqual([]);
});

test('a mistake that trips the guard is an error in the GitHub annotations', async () => {
  const argv = ['diff', '--fail-on', 'recommended', '-o', 'github'];
  const { stdout } = await runOnObjects(argv, [job('* 3 * * *')], { now, base: [] });
  expect(stdout).toMatch(/^::error .*title=EveryMinute/);
});

test.each([
  ['is added', 'recommended', [], []],
  ['is added', 'never-fires,invalid', [], ['never-fires', 'invalid']],
  ['replaces a working date', 'recommended', [job('0 3 * * *')], ['invalid', 'never-fires', 'stops']],
])(
  'a CronJob for 31 February that %s under --fail-on %s trips the expected guards',
  async (_, guards, base, tripped) => {
    const { json } = await runOnObjects(['diff', '--fail-on', guards], [job('0 0 31 2 *')], { now, base });
    expect(json.tripped.map(({ guard }) => guard)).toEqual(tripped);
  },
);

test('the comment says that a new CronJob for 31 February can only be started by hand', async () => {
  const { stdout } = await runOnObjects(['diff', '-o', 'markdown'], [job('0 0 31 2 *')], { now, base: [] });
  expect(stdout).toContain('added; it never fires, and can only be started by hand');
  expect(stdout).not.toContain('invalid');
});
