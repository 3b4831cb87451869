import { expect, test } from 'vitest';
import { runMinutehand } from '#test/support/run-cli.ts';
import { broken, healthy, notificationFixture } from './world.ts';

const KEY = '0123456789abcdef0123456789abcdef';
const PAGER = { name: 'pager', type: 'pagerduty', urlEnv: 'HOOK' };
const TAKEN = { state: 'taken' };

async function pager(secret = KEY, notifications = { cluster: 'prod', sinks: [PAGER] }) {
  const fixture = await notificationFixture([], { notifications });
  const requests = [];
  let answer = (_body) => TAKEN;
  const push = async ({ url, body }) => {
    const request = { url, ...JSON.parse(body) };
    requests.push(request);
    return answer(request);
  };
  const io = { env: { HOOK: secret }, push };
  const actions = () =>
    requests
      .splice(0)
      .map((one) => `${one.event_action} ${one.dedup_key.split('/').at(-1)}`)
      .sort();
  return {
    requests,
    answer: (given) => (answer = given),
    run: (...args) => fixture.run(args, io),
    async tick(minute, objects) {
      const { code, stderr } = await fixture.tick(minute, objects, [], io);
      const [first] = requests;
      return { code, stderr, first, actions: actions() };
    },
  };
}

test('two failures in one tick open two incidents, which are triggered again as reminders and are resolved one by one', async () => {
  const p = await pager();
  const note = { annotations: { 'minutehand.dev/note': 'https://wiki.example/a?b=1' } };
  const opened = await p.tick(0, [broken('a', note), broken('b')]);
  expect(opened.actions).toEqual(['trigger a', 'trigger b']);
  expect(opened.first).toMatchObject({
    url: 'https://events.pagerduty.com/v2/enqueue',
    routing_key: KEY,
    dedup_key: 'minutehand/prod/batch/CronJob/harbor/a',
    payload: {
      source: 'prod',
      severity: 'error',
      summary: expect.stringContaining('harbor/a in prod is invalid'),
      custom_details: { note: 'https://wiki.example/a?b=1' },
    },
  });
  expect((await p.tick(1, [healthy('a'), broken('b')])).actions).toEqual(['resolve a']);
  expect((await p.tick(8 * 24 * 60, [broken('b')])).actions).toEqual(['trigger b']);
});

test.each([
  ['a mute', [broken('a', { annotations: { 'minutehand.dev/mute': 'true' } })]],
  ['a deletion', []],
  ['a suspension', [{ ...healthy('a'), spec: { ...healthy('a').spec, suspend: true } }]],
])('%s resolves the incident', async (_, objects) => {
  const p = await pager();
  await p.tick(0, [broken('a'), healthy('other')]);
  expect((await p.tick(1, [...objects, healthy('other')])).actions).toEqual(['resolve a']);
});

test('130 failures take two ticks, and each is sent once', async () => {
  const p = await pager();
  const jobs = Array.from({ length: 130 }, (_, index) => broken(`job-${index}`));
  const ticks = [await p.tick(0, jobs), await p.tick(1, jobs), await p.tick(2, jobs)];
  expect(ticks.map(({ actions }) => actions.length)).toEqual([100, 30, 0]);
  expect(new Set(ticks.flatMap(({ actions }) => actions)).size).toBe(130);
});

test('a rejected event stops no other and is repeated, and the error does not show the key', async () => {
  const p = await pager();
  p.answer(({ dedup_key }) =>
    dedup_key.endsWith('/a')
      ? { state: 'failed', isRejected: true, reason: `the response was 400: bad ${KEY}` }
      : TAKEN,
  );
  const first = await p.tick(0, [broken('a'), broken('b')]);
  expect(first.actions).toEqual(['trigger a', 'trigger b']);
  expect(first.stderr).toContain('400');
  expect(first.stderr).not.toContain(KEY);
  p.answer(() => TAKEN);
  expect((await p.tick(1, [broken('a'), broken('b')])).actions).toEqual(['trigger a']);
});

test('a resolution that fails is repeated', async () => {
  const p = await pager();
  await p.tick(0, [broken('a')]);
  p.answer(() => ({ state: 'failed', reason: 'the response was 429' }));
  await p.tick(1, [healthy('a')]);
  p.answer(() => TAKEN);
  expect((await p.tick(2, [healthy('a')])).actions).toEqual(['resolve a']);
  expect((await p.tick(3, [healthy('a')])).actions).toEqual([]);
});

test('a test resolves its own incident, and a URL selects another endpoint', async () => {
  const p = await pager(`https://events.eu.pagerduty.com/v2/enqueue?routing_key=${KEY}\n`);
  expect((await p.run('notify', 'test')).code).toBe(0);
  const common = {
    url: 'https://events.eu.pagerduty.com/v2/enqueue',
    routing_key: KEY,
    dedup_key: 'minutehand/prod/test',
  };
  expect(p.requests).toMatchObject([
    { ...common, event_action: 'trigger' },
    { ...common, event_action: 'resolve' },
  ]);
});

test('a token of the REST API is named as the wrong kind of key, without being shown', async () => {
  const p = await pager('u+abcdefghijklmnopqr');
  const { code, stdout, stderr } = await p.run('notify', 'test');
  expect([code, p.requests]).toEqual([1, []]);
  expect(stdout + stderr).toContain('32 characters of an integration key');
  expect(stdout + stderr).not.toContain('abcdefgh');
});

test("a pager without the cluster's name is rejected", async () => {
  const [notifications, advice] = [{ sinks: [PAGER] }, 'set notifications.cluster'];
  const readText = async () => JSON.stringify({ notifications });
  const { code, stderr } = await runMinutehand(['notify', 'test', '--config', 'config.yaml'], { readText });
  expect([code, stderr.replace(/\s+/g, ' ')]).toEqual([64, expect.stringContaining(advice)]);
});
