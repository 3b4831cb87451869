import { describe, expect, test } from 'vitest';
import { startReceiver } from '#test/support/receiver.ts';
import { freshTick, makeTickDirectory, tick } from './ticking.ts';

describe('a ping', () => {
  const rows: readonly (readonly [string, readonly string[], number, readonly string[]])[] = [
    ['a successful tick', [], 0, ['GET /id?from=minutehand']],
    ['a partly failed tick', ['--fail-on', 'invalid'], 3, ['GET /id/fail']],
    ['an invalid configuration', ['--config', 'wrong.yaml'], 64, ['GET /id/fail']],
  ];
  test.each(rows)('goes to the matching URL after %s', async (_name, more, want, lines) => {
    const { url, received } = await startReceiver();
    const urls = ['--ping', `${url}/id?from=minutehand`, '--ping-fail', `${url}/id/fail`];
    const { code } = await tick(await makeTickDirectory({ 'wrong.yaml': 'cronJobs: off\n' }), [
      ...urls,
      ...more,
    ]);
    expect(code).toBe(want);
    expect(received.map(({ method, path }) => `${method} ${path}`)).toEqual(lines);
    expect(received[0]?.body.length).toBe(0);
  });

  test("is not sent if no URL is set for the tick's outcome", async () => {
    const { url, received } = await startReceiver();
    await freshTick(['--ping', url, '--fail-on', 'invalid']);
    await freshTick(['--ping-fail', url]);
    expect(received).toEqual([]);
  });

  test('URL can be set in the configuration, and the flag overrides it', async () => {
    const { url, received } = await startReceiver();
    const config = `telemetry:\n  ping: ${url}/config\n  pingFail: ${url}/config-fail\n`;
    const cwd = await makeTickDirectory({ 'c.yaml': config });
    await tick(cwd, ['--config', 'c.yaml']);
    await tick(cwd, ['--config', 'c.yaml', '--ping', `${url}/flag`]);
    await tick(cwd, ['--config', 'c.yaml', '--fail-on', 'invalid']);
    expect(received.map(({ path }) => path)).toEqual(['/config', '/flag', '/config-fail']);
  });

  test('URL in MINUTEHAND_PING_URL overrides the configuration, but not the flag, and a dry run ignores it', async () => {
    const { url, received } = await startReceiver();
    const cwd = await makeTickDirectory({ 'c.yaml': `telemetry: {ping: "${url}/config"}` });
    const env = { MINUTEHAND_PING_URL: `${url}/variable\n` };
    for (const flag of ['--config=c.yaml', `--ping=${url}/flag`, '--dry-run=client'])
      expect((await tick(cwd, [flag], { env })).code).toBe(0);
    expect(received.map(({ path }) => path)).toEqual(['/variable', '/flag']);
  });

  test('with an invalid MINUTEHAND_PING_URL is reported without the value, and the tick succeeds', async () => {
    const { code, stderr } = await freshTick([], { env: { MINUTEHAND_PING_URL: '5ecret' } });
    expect([code, stderr]).toEqual([0, expect.stringContaining('MINUTEHAND_PING_URL is ignored')]);
    expect(stderr).not.toContain('5ecret');
  });

  test('that fails is reported with the host only, never the full URL', async () => {
    const { url } = await startReceiver({ status: 404, text: 'no such check' });
    const { code, stdout, stderr } = await freshTick(['--ping', `${url}/5ecret-id`]);
    expect(code).toBe(0);
    expect(stderr).toContain(
      `note: the ping to ${new URL(url).host} could not be sent: the response was 404: no such check\n`,
    );
    expect(stdout + stderr).not.toContain('5ecret');
  });

  const WRONG: readonly (readonly [string, readonly string[], string])[] = [
    [
      'a --ping value without a scheme',
      ['--ping', 'ping.example/5ecret'],
      '--ping is not a URL such as https://host/path',
    ],
    ['an ftp URL', ['--ping-fail', 'ftp://p/5ecret'], '--ping-fail must be an http or https URL'],
    [
      'a URL with a fragment',
      ['--pushgateway', 'http://p/#5ecret'],
      '--pushgateway must not contain a fragment',
    ],
    [
      '--ping in a dry run',
      ['--ping', 'http://p/5ecret', '--dry-run', 'client'],
      '--ping cannot be used with --dry-run',
    ],
    [
      'a JSON log in a dry run',
      ['--log-format', 'json', '--dry-run=client'],
      '--log-format=json cannot be used with',
    ],
    ['an unknown log format', ['--log-format', 'yaml'], '--log-format'],
    [
      'a --pushgateway value that is not a URL',
      ['--pushgateway', '5ecret'],
      '--pushgateway is not a URL such as https://host/path',
    ],
    ['an ftp Pushgateway', ['--pushgateway', 'ftp://p/5ecret'], '--pushgateway must be an http or'],
  ];
  test.each(WRONG)('with %s exits 64 without printing the URL', async (_name, more, want) => {
    const { code, stdout, stderr } = await freshTick(more);
    expect({ code, stdout }).toEqual({ code: 64, stdout: '' });
    expect(stderr).toContain(want);
    // There is only one message, because nothing is sent to a rejected URL.
    expect(stderr.match(/^(?:error|note): /gm)).toEqual(['error: ']);
    expect(stderr).not.toContain('5ecret');
  });
});
