import { join } from 'node:path';
import { expect, test } from 'vitest';
import { modulesLoadedBy } from '#test/support/loaded-modules.ts';
import { startReceiver } from '#test/support/receiver.ts';
import { makeTickDirectory, NOW_FLAG } from './ticking.ts';

/** Modules that should load only if a push is configured. */
const PUSHERS = ['src/app/health/sinks/http-sinks.ts', 'src/net/push.ts', 'src/health/render/metrics/'];

async function pushersIn(
  more: readonly string[],
  env: Readonly<Record<string, string>> = {},
): Promise<readonly string[]> {
  const cwd = await makeTickDirectory();
  const state = ['--state', join(cwd, 'state')];
  const urls = await modulesLoadedBy(
    ['reconcile', '-f', join(cwd, 'in'), ...state, ...NOW_FLAG, ...more],
    env,
  );
  expect(urls).toContain('src/cli/command/reconcile.ts');
  return PUSHERS.filter((part) => urls.includes(part));
}

test.each([[[]], [['--log-format', 'json']]])(
  'a tick with the flags %j loads no push modules',
  async (more) => {
    expect(await pushersIn(more)).toEqual([]);
    expect(
      await pushersIn(more, { OTEL_METRICS_EXPORTER: 'none', OTEL_EXPORTER_OTLP_ENDPOINT: 'x' }),
    ).toEqual([]);
  },
);

test('a tick without sinks loads no notification modules', async () => {
  const cwd = await makeTickDirectory();
  const args = ['reconcile', '-f', join(cwd, 'in'), '--state', join(cwd, 'state'), '--health', ...NOW_FLAG];
  const urls = await modulesLoadedBy(args, {});
  expect(urls).toContain('src/app/reconcile/after-tick.ts');
  expect(urls).not.toContain('/notify/notify.ts');
});

test('a tick with --ping or an OTLP endpoint loads the push modules', async () => {
  const { url, received } = await startReceiver();
  expect(await pushersIn(['--ping', url])).toEqual(PUSHERS);
  expect(await pushersIn([], { OTEL_EXPORTER_OTLP_ENDPOINT: url })).toEqual(PUSHERS);
  expect(received.map(({ path }) => path)).toEqual(['/', '/v1/metrics']);
});
