import { readFile } from 'node:fs/promises';
import { beforeAll, describe, expect, test } from 'vitest';
import { fromJSONSchema, type ZodType } from 'zod';
import type { JsonObject } from '#core/object/object.ts';
import { cronJob, list, policy } from '#test/support/manifests.ts';
import { startReceiver } from '#test/support/receiver.ts';
import { type CliOverrides, runMinutehand } from '#test/support/run-cli.ts';
import { temporaryFolder } from '#test/support/temporary-folder.ts';
import { freshTick, makeTickDirectory, NOW, tick } from './ticking.ts';

/** Loaded from the published file, so that the tests cover the file and not its generator. */
let published: ZodType;

beforeAll(async () => {
  published = fromJSONSchema(JSON.parse(await readFile('examples/log-line.schema.json', 'utf8')));
});

/** Parses each line and checks it against the schema. */
function linesOf(text: string): readonly JsonObject[] {
  expect(text.endsWith('\n')).toBe(true);
  return text
    .trimEnd()
    .split('\n')
    .map((line) => {
      const value = JSON.parse(line);
      const read = published.safeParse(value);
      expect(read.success ? [] : read.error.issues, line).toEqual([]);
      expect(Object.keys(value).slice(0, 4), line).toEqual(['time', 'level', 'msg', 'type']);
      return value;
    });
}

function typesOf(lines: readonly JsonObject[]): readonly unknown[] {
  return lines.map((line) => line['type']);
}

const JSON_LOG = ['--log-format', 'json'];
const POD: CliOverrides = { env: { KUBERNETES_SERVICE_HOST: '10.0.0.1', KUBERNETES_SERVICE_PORT: '443' } };

describe('the log format', () => {
  const rows: readonly (readonly [string, readonly string[], CliOverrides, 'text' | 'json'])[] = [
    ['is text outside a pod', [], {}, 'text'],
    ['is JSON in a pod', [], POD, 'json'],
    ['is text in a pod with a terminal', [], { ...POD, terminal: { stdout: true } }, 'text'],
    ['is text in a pod with --log-format text', ['--log-format', 'text'], POD, 'text'],
    ['is text in a pod with -o text', ['-o', 'text'], POD, 'text'],
    ['is JSON in a pod with --log-format auto', ['--log-format', 'auto'], POD, 'json'],
    ['is JSON outside a pod with --log-format json', JSON_LOG, {}, 'json'],
    [
      'is JSON on a terminal with --log-format json',
      JSON_LOG,
      { terminal: { stdout: true, stderr: true } },
      'json',
    ],
  ];
  test.each(rows)('%s', async (_name, more, io, want) => {
    const { code, stdout, stderr } = await freshTick(more, io);
    expect(code).toBe(0);
    if (want === 'text') {
      expect(stdout).toContain('Plan for Wed 2026-06-10 03:00:10 UTC');
      expect(stderr).toContain('error InvalidSchedule');
      return;
    }
    expect(stderr).toBe('');
    expect(typesOf(linesOf(stdout)).at(-1)).toBe('tick');
  });

  test.each(['json', 'yaml'])('leaves stdout to the document with -o %s', async (format) => {
    const inPod = await freshTick(['-o', format], POD);
    const outside = await freshTick(['-o', format]);
    expect({ ...inPod, stdout: inPod.stdout.length }).toEqual({ ...outside, stdout: outside.stdout.length });
    const both = await freshTick(['-o', format, ...JSON_LOG]);
    expect(both.stdout.length).toBe(outside.stdout.length);
    expect(typesOf(linesOf(both.stderr)).at(-1)).toBe('tick');
  });

  test('can be set in the configuration, and the flag overrides it', async () => {
    const cwd = await makeTickDirectory({ 'c.yaml': 'telemetry: {logFormat: json}\n' });
    const configured = await tick(cwd, ['--config', 'c.yaml']);
    expect(typesOf(linesOf(configured.stdout)).at(-1)).toBe('tick');
    const { stdout } = await tick(cwd, ['--config', 'c.yaml', '--log-format', 'text']);
    expect(stdout).toMatch(/^Plan for /);
  });

  test('is not JSON for a client dry run, even in a pod', async () => {
    const inPod = await freshTick(['--dry-run=client'], POD);
    expect(inPod).toEqual(await freshTick(['--dry-run=client']));
  });
});

describe('the JSON log', () => {
  test('has one line per change, one per diagnostic and a summary', async () => {
    const { stdout } = await freshTick(JSON_LOG);
    const lines = linesOf(stdout);
    const changes = lines.filter(({ type }) => type === 'change');
    const fires = {
      apiVersion: 'etcd-operator.cozystack.io/v1alpha2',
      kind: 'EtcdDefragPolicy',
      namespace: 'vault-a',
      name: 'fires',
    };
    expect(changes.find(({ verb }) => verb === 'create')).toEqual({
      time: expect.any(String),
      level: 'info',
      msg: 'create EtcdDefrag vault-a/fires-1781060400: done',
      type: 'change',
      schedule: fires,
      verdict: 'fired',
      reason: 'StampedRun',
      slot: '2026-06-10T03:00:00Z',
      lateSeconds: 10,
      verb: 'create',
      because: 'SlotDue',
      object: { ...fires, kind: 'EtcdDefrag', name: 'fires-1781060400' },
      outcome: 'done',
    });
    const findings = lines.filter(({ type }) => type === 'diagnostic');
    expect(findings.map(({ level, code }) => `${level} ${code}`)).toContain('error InvalidSchedule');
    const last = lines.at(-1);
    expect(last).toMatchObject({
      level: 'info',
      type: 'tick',
      now: NOW,
      exitCode: 0,
      completed: true,
      schedules: { total: 4, verdicts: { fired: 1, expired: 1, waiting: 1, invalid: 1 } },
      changes: { total: changes.length, outcomes: { done: changes.length } },
      diagnostics: { error: findings.filter(({ level }) => level === 'error').length },
    });
    expect(last?.['requests']).toBeUndefined();
  });

  test('omits the verdict of the fired slot from a history delete', async () => {
    const state = `${await temporaryFolder({})}/state`;
    const given = ['-f', 'examples/etcd-defrag', '--state', state, '--now', '2026-11-29T03:00:20Z'];
    const { stdout } = await runMinutehand(['reconcile', ...given, ...JSON_LOG], { cwd: process.cwd() });
    const reported = linesOf(stdout)
      .filter(({ type, schedule }) => type === 'change' && JSON.stringify(schedule).includes('"nightly"'))
      .map(({ verb, because, verdict, slot, lateSeconds, reason }) => {
        return { verb, because, verdict, slot, lateSeconds, reason };
      });
    const fired = {
      verdict: 'fired',
      slot: '2026-11-29T03:00:00Z',
      lateSeconds: 20,
      reason: 'StampedRun',
    };
    const none = { verdict: undefined, lateSeconds: undefined, reason: undefined };
    expect(reported).toEqual([
      { verb: 'create', because: 'SlotDue', ...fired },
      { verb: 'apply', because: 'StatusChanged', ...fired },
      { verb: 'delete', because: 'HistoryLimit', slot: '2026-11-26T03:00:00Z', ...none },
      { verb: 'event', because: 'Transition', ...fired },
    ]);
  });

  test('has only the summary line for an idle tick', async () => {
    const cwd = await temporaryFolder({ 'in/a.json': list(policy('p')) });
    await tick(cwd, JSON_LOG);
    const lines = linesOf((await tick(cwd, JSON_LOG)).stdout);
    expect(typesOf(lines)).toEqual(['tick']);
    expect(lines[0]?.['msg']).toMatch(/^tick done in \d+ ms; 1 schedule: 1 waiting; no changes$/);
  });

  const FAILURES: readonly (readonly [string, readonly string[], number, string])[] = [
    ['an invalid configuration', ['--config', 'wrong.yaml'], 64, 'unknown setting "cronJobs"'],
    ['a missing configuration', ['--config', 'none.yaml'], 64, 'the configuration none.yaml'],
    ['an invalid saved plan', ['--plan', 'wrong.yaml'], 64, '--plan: wrong.yaml is not JSON'],
    ['--plan-max-age without --plan', ['--plan-max-age', '1m'], 64, '--plan-max-age requires'],
  ];
  test.each(FAILURES)('reports %s as JSON lines', async (_name, more, want, words) => {
    const cwd = await makeTickDirectory({ 'wrong.yaml': 'cronJobs: off\n' });
    const { code, stdout, stderr } = await tick(cwd, [...JSON_LOG, ...more]);
    expect({ code, stderr }).toEqual({ code: want, stderr: '' });
    const lines = linesOf(stdout);
    expect(lines.at(-1)).toMatchObject({ level: 'error', type: 'tick', exitCode: want, completed: false });
    expect(
      lines.slice(0, -1).filter(({ level, msg }) => level === 'error' && String(msg).includes(words)),
    ).toHaveLength(1);
  });

  test('reports an unusable state directory', async () => {
    const cwd = await makeTickDirectory({ 'state/foreign': 'of somebody else' });
    const { code, stdout, stderr } = await tick(cwd, JSON_LOG);
    expect({ code, stderr }).toEqual({ code: 1, stderr: '' });
    const lines = linesOf(stdout);
    expect(lines.filter(({ code }) => code === 'StateUnusable')).toHaveLength(1);
    expect(lines.at(-1)).toMatchObject({ level: 'error', type: 'tick', exitCode: 1 });
  });

  test("reports a failed ping after the summary line, without the URL's path", async () => {
    const { url } = await startReceiver({ status: 503, text: 'later' });
    const lines = linesOf((await freshTick([...JSON_LOG, '--ping', `${url}/5ecret`])).stdout);
    expect(typesOf(lines).slice(-2)).toEqual(['tick', 'message']);
    expect(lines.at(-1)?.['msg']).toBe(
      `the ping to ${new URL(url).host} could not be sent: the response was 503: later`,
    );
    expect(JSON.stringify(lines)).not.toContain('5ecret');
  });

  test('contains no control characters', async () => {
    const spec = { schedule: '0 3 * * *\u202e\u001b[31m\u2028x' };
    const cwd = await temporaryFolder({ 'in/a.json': list(policy('p', { spec })) });
    const { stdout } = await tick(cwd, JSON_LOG);
    expect(stdout.replaceAll('\n', '')).not.toMatch(/[\p{Cc}\p{Cf}\p{Zl}\p{Zp}]/u);
    linesOf(stdout);
  });
});

describe('no secret reaches the log', () => {
  const SECRETS = ['hunter3-in-env', 'hunter4-in-annotation', 'hunter5-in-schedule', 'hunter6-in-zone'];
  const [inEnv = '', inAnnotation = '', inSchedule = '', inZone = ''] = SECRETS;
  /** A non-string value causes a diagnostic, which could quote the value. */
  const inNumber = 31_337_001;
  const templateWith = (...env: readonly JsonObject[]): JsonObject => ({
    spec: {
      template: {
        metadata: { annotations: { 'example.com/token': inAnnotation } },
        spec: {
          restartPolicy: 'Never',
          containers: [
            { name: 'main', image: 'busybox:1.37', args: ['--password', inEnv, `--token=${inEnv}`], env },
          ],
        },
      },
    },
  });
  const template = templateWith(
    { name: 'PGPASSWORD', value: inEnv },
    { name: 'URL', value: `db://u:${inEnv}@ledger/x` },
  );
  const last = { status: { lastScheduleTime: '2026-06-09T03:00:00Z' } };

  test.each([[JSON_LOG], [['--log-format', 'text']]])('with %j', async (format) => {
    const cwd = await temporaryFolder({
      'in/a.json': list(
        cronJob('fires', {
          ...last,
          metadata: { annotations: { 'example.com/token': inAnnotation } },
          spec: { jobTemplate: template },
        }),
        cronJob('bad', { ...last, spec: { schedule: `token=${inSchedule}` } }),
        cronJob('zone', { ...last, spec: { timeZone: `password=${inZone}` } }),
        cronJob('env', {
          ...last,
          spec: { jobTemplate: templateWith({ name: 'PGPASSWORD', value: inNumber }) },
        }),
      ),
    });
    const { code, stdout, stderr } = await tick(cwd, format);
    expect(code).toBe(0);
    expect(stdout).toContain('fires-');
    for (const secret of [...SECRETS, String(inNumber)]) expect(stdout + stderr).not.toContain(secret);
  });
});
