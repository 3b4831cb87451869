import { expect, test } from 'vitest';
import { parseConfig } from '#app/session/config/config.ts';
import { REGISTRY } from '#test/support/registry.ts';
import { notificationFixture, SINK } from './world.ts';

test('notify test sends one message to each type of sink', async () => {
  const types = ['alertmanager', 'ntfy', 'slack', 'webhook'];
  const { run, received } = await notificationFixture(types.map((type) => ({ ...SINK, name: type, type })));
  const stdout = types.map((type) => `${type} (${type}): sent\n`).join('');
  expect(await run(['notify', 'test'])).toEqual({ code: 0, stdout, stderr: '' });
  expect(
    received.filter(({ body, headers }) => `${headers.title}${body}`.includes('test message')),
  ).toHaveLength(4);
});

test('notify test names the failing sinks, but not their URLs', async () => {
  const { run, env, behave } = await notificationFixture([SINK, { ...SINK, name: 'bad', urlEnv: 'BAD' }]);
  const io = { env: { ...env, BAD: 'chat.example/s3cret' } };
  expect(await run(['notify', 'test'], io)).toMatchObject({
    code: 3,
    stdout:
      'ops (webhook): sent\nbad (webhook): failed: the content of the variable BAD is not a URL such as https://host/path\n',
  });
  behave({ status: 404, text: 'no_service', headers: { 'Content-Type': 'text/html' } });
  expect(await run(['notify', 'test', '--sink', 'ops'])).toMatchObject({
    code: 1,
    stdout: 'ops (webhook): failed: the response was 404: no_service\n',
  });
});

test.each([
  ['{"code":42908,"error":"the quota is used up"}', ': {"code":42908,"error":"the quota is used up"}'],
  ['{\n  "error": "no hook \\u0054ok3n-s3cret"\n}', ': {"error":"no hook ***"}'],
  ['Invalid webhook URL', ': Invalid webhook URL'],
  ['<html><body>Too many requests</body></html>', ''],
])('notify test shows the error response %j as %j', async (text, shown) => {
  const { run, behave } = await notificationFixture();
  behave({ status: 429, text, headers: { 'Content-Type': 'application/octet-stream' } });
  expect((await run(['notify', 'test'])).stdout).toBe(
    `ops (webhook): failed: the response was 429${shown}\n`,
  );
});

test.each([
  [[], ['notify', 'test'], 'no sink is configured: pass --config'],
  [[SINK], ['notify', 'test', '--sink', 'dev'], 'use one of ops'],
  [[SINK], ['notify', 'now'], 'use minutehand notify test'],
  [[SINK], ['reconcile'], 'notifications need a Lease'],
])('the sinks %j with the command %j are a usage error', async (sinks, args, error) => {
  const { run } = await notificationFixture(sinks);
  expect(await run(args)).toMatchObject({ code: 64, stderr: expect.stringContaining(error) });
});

const URL = 'https://chat.example/s3cret';
test.each([
  [[{ ...SINK, url: URL }], 'unknown setting "notifications.sinks[0].url"'],
  [[{ ...SINK, urlEnv: URL }], 'sinks[0].urlEnv is not valid'],
  [[{ ...SINK, urlEnv: undefined, urlFile: URL }], 'sinks[0].urlFile is not valid'],
  [[{ ...SINK, urlFile: 'a' }], 'needs exactly one source'],
  [[{ name: 'a', type: 'ntfy' }], 'needs exactly one source'],
  [[SINK, SINK], 'two sinks with the same name'],
  [[{ ...SINK, type: 'mail' }], 'sinks[0].type'],
  [[{ ...SINK, remindAfter: 'daily' }], 'is not a duration'],
  [[{ ...SINK, selector: 'a in' }], 'not a valid label selector'],
])('the configuration rejects %j', (sinks, error) => {
  const { diagnostics } = parseConfig(REGISTRY, 'config.yaml', JSON.stringify({ notifications: { sinks } }));
  expect(diagnostics).toMatchObject([{ severity: 'error', what: expect.stringContaining(error) }]);
  expect(JSON.stringify(diagnostics)).not.toContain('s3cret');
});
