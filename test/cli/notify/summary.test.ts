import { expect, test } from 'vitest';
import { controllerReference } from '#core/object/owner.ts';
import { createMinutehand, directoryStore, files } from '#index.ts';
import { cronJob } from '#test/support/manifests.ts';
import { broken, healthy, notificationFixture, SINK } from './world.ts';

const CHATS = ['slack', 'teams', 'telegram', 'discord', 'ntfy'];
const SUMMARY = ['notify', 'summary', '-f', 'in', '--state', 'state', '--now', '2026-06-10T04:01:00Z'];
const SLACK = { ...SINK, type: 'slack' };

test('each type of chat gets one summary within its limit, and Alertmanager and webhooks get none', async () => {
  const sinks = [...CHATS, 'alertmanager', 'webhook'].map((type) => ({ name: type, type, urlEnv: type }));
  const { tick, run, received, url } = await notificationFixture(sinks);
  const env = Object.fromEntries(sinks.map(({ type }) => [type, `${url}/${type}/sendMessage?chat_id=1`]));
  const schedules = Array.from({ length: 80 }, (_, index) => broken(`report-${index}`));
  // Without the variables, the tick sends no alerts.
  await tick(0, schedules);
  const stdout = CHATS.map((type) => `${type} (${type}): sent\n`).join('');
  expect(await run(SUMMARY, { env })).toMatchObject({ code: 0, stdout });
  expect(received).toHaveLength(CHATS.length);
  for (const { body, headers } of received) {
    const message = `${headers.title}${body}`;
    expect(message).toContain('2026-06-03 to 2026-06-09 UTC, 80 schedules need attention now');
    const omitted = Number(/Not shown: (\d+) with problems/.exec(message)?.[1]);
    expect(omitted + (message.match(/invalid now/g)?.length ?? 0)).toBe(80);
  }
  const discord = received.find(({ body }) => String(body).includes('allowed_mentions'));
  expect(JSON.parse(String(discord?.body)).content.length).toBeLessThanOrEqual(2000);
});

test('a sink learns nothing about the schedules that are not routed to it', async () => {
  const { tick, run } = await notificationFixture([
    { ...SLACK, name: 'all' },
    { ...SLACK, name: 'web', selector: 'team=web' },
    { ...SLACK, name: 'none', namespaces: ['elsewhere'] },
  ]);
  await tick(0, [
    broken('payroll'),
    cronJob('cache', { metadata: { labels: { team: 'web' } }, spec: { suspend: true } }),
  ]);
  const [all, web, none] = JSON.parse((await run([...SUMMARY, '--dry-run', '-o', 'json'])).stdout).sinks;
  expect(all).toMatchObject({ verdict: 'problems', text: expect.stringContaining('payroll'), sent: false });
  expect(web.text).toMatch(/1 schedule: .*Suspended: CronJob \S+\/cache/s);
  expect(web.text).not.toMatch(/payroll|problem/);
  expect(none.text.split('\n').slice(0, 2)).toEqual([
    'Minutehand: 2026-06-03 to 2026-06-09 UTC, no runs',
    'There are no schedules to report here.',
  ]);
});

test('a frozen and an ended schedule are named', async () => {
  const { tick, run } = await notificationFixture([SLACK]);
  const annotated = (name: string, annotations: object) => healthy(name, { annotations });
  await tick(0, [
    annotated('payouts', { 'minutehand.dev/except': '2026-06-10..2026-06-20' }),
    annotated('campaign', { 'minutehand.dev/except': '2026-06-11..' }),
  ]);
  const { stdout } = await run([...SUMMARY, '--dry-run']);
  expect(stdout).toMatch(/Frozen: CronJob \S+payouts\nEnded: CronJob \S+campaign/);
});

test.each([
  ['has ended', '2026-05-21..', false],
  ['is only frozen', '2026-05-21..2026-06-20', true],
])('a failure weeks ago of a schedule that %s (%s) is a problem: %s', async (_state, except, isProblem) => {
  const { tick, run } = await notificationFixture([SLACK]);
  const failedAt = '2026-05-20T03:00:00Z';
  const metadata = { uid: 'promo', annotations: { 'minutehand.dev/except': except } };
  const status = { lastScheduleTime: failedAt, lastSuccessfulTime: '2026-05-19T03:01:00Z' };
  const promo = cronJob('promo', { metadata, status });
  const failed = {
    apiVersion: 'batch/v1',
    kind: 'Job',
    metadata: {
      name: `promo-${Date.parse(failedAt) / 60_000}`,
      namespace: promo.metadata.namespace,
      creationTimestamp: failedAt,
      ownerReferences: [controllerReference(promo)],
    },
    status: { conditions: [{ type: 'Failed', status: 'True', lastTransitionTime: failedAt }] },
  };
  await tick(0, [promo, failed]);
  const summary = JSON.parse((await run([...SUMMARY, '--dry-run', '-o', 'json'])).stdout);
  expect(summary.schedules).toMatchObject([{ health: 'failing' }]);
  expect(summary.verdict === 'problems').toBe(isProblem);
});

test("ticks never start the summary's own CronJob, and the summary leaves it out", async () => {
  const { tick, run } = await notificationFixture([SLACK]);
  const spec = { schedule: '0 4 * * *' };
  const labels = { 'app.kubernetes.io/name': 'minutehand-summary' };
  const schedules = [cronJob('own', { spec, metadata: { labels } }), cronJob('report', { spec })];
  const { stdout } = await tick(0, schedules);
  expect(stdout).toContain('1 fired, 1 observed');
  const summary = JSON.parse((await run([...SUMMARY, '--dry-run', '-o', 'json'])).stdout);
  expect(summary.schedules).toMatchObject([{ name: 'report' }]);
});

test('a dry run prints the summary and sends nothing, also without a chat sink', async () => {
  const { tick, run, received } = await notificationFixture();
  await tick(0, [broken('payroll')]);
  const before = received.length;
  expect(await run([...SUMMARY, '--dry-run'])).toMatchObject({
    code: 0,
    stdout: expect.stringContaining('payroll: invalid now'),
  });
  expect(received).toHaveLength(before);
});

test('a sink that fails gives exit code 1, and one that rejects the message gets a short one', async () => {
  const { run, behave, received } = await notificationFixture([SLACK]);
  behave({ status: 400, text: 'too_long' });
  expect(await run(SUMMARY)).toMatchObject({
    code: 1,
    stdout: expect.stringContaining('ops (slack): failed'),
  });
  expect(received).toHaveLength(2);
});

test.each([
  [[SINK], SUMMARY, 'no chat sink is configured'],
  [[SLACK], [...SUMMARY, '--sink', 'dev'], 'use one of ops'],
  [[SLACK], ['notify', 'test', '--dry-run'], '--dry-run applies only to notify summary'],
])('the sinks %j with the command %j are a usage error', async (sinks, args, error) => {
  const { run, received } = await notificationFixture(sinks);
  expect(await run(args)).toMatchObject({ code: 64, stderr: expect.stringContaining(error) });
  expect(received).toEqual([]);
});

test('sendSummary of the library sends the summary and returns it', async () => {
  const { tick, cwd, env, received } = await notificationFixture([SLACK]);
  await tick(0, [broken('payroll')]);
  const options = { config: 'config.yaml', now: new Date('2026-06-10T04:01:00Z') };
  const store = directoryStore(files('in'), 'state');
  const { data } = await createMinutehand({ cwd, env }).sendSummary(store, options);
  expect(data).toMatchObject({ verdict: 'problems', sinks: [{ sent: true, error: null }] });
  expect(String(received.at(-1)?.body)).toContain('1 schedule needs attention now');
});
