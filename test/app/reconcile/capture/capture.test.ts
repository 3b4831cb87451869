import { describe, expect, test } from 'vitest';
import { parse } from 'yaml';
import { parseCapture } from '#app/session/load/open-capture.ts';
import { memoryStore } from '#test/fakes/memory-store.ts';
import { cronJob, job, list } from '#test/support/manifests.ts';
import { REGISTRY } from '#test/support/registry.ts';
import { type CliOverrides, runMinutehand } from '#test/support/run-cli.ts';
import { temporaryFolder } from '#test/support/temporary-folder.ts';
import { edited, FILES, makeCapture, NOW, planOf, SOURCE } from './captured.ts';

describe('replaying a capture with --from', () => {
  test.each([
    ['plan'],
    ['plan', '-o', 'json'],
    ['plan', '-o', 'yaml', '--fail-on', 'invalid'],
    ['next'],
    ['next', 'cj/early', '--for', '48h', '-o', 'json'],
    ['explain', 'etcddefragpolicy/night'],
    ['explain', 'cj/early', '-o', 'json'],
    ['explain', 'cj/missing'],
  ])('gives the same output as the source for: %s %s %s %s', async (...argv) => {
    const { run } = await makeCapture();
    const source = await run(...argv, ...SOURCE);
    expect(source.stdout + source.stderr).not.toBe('');
    const { code, stdout } = await run(...argv, '--from', 'capture.yaml');
    expect({ code, stdout }).toEqual({ code: source.code, stdout: source.stdout });
  });

  test('accepts a JSON capture on standard input', async () => {
    const { cwd, run } = await makeCapture();
    const { stdout } = await run('capture', ...SOURCE, '-o', 'json');
    expect(stdout.startsWith('{\n')).toBe(true);
    const replay = await runMinutehand(['plan', '--from', '-'], { cwd, stdin: stdout });
    expect(replay.stdout).toBe((await run('plan', ...SOURCE)).stdout);
  });

  test('plans the slots that are due at a later --now', async () => {
    const { run } = await makeCapture();
    const later = ['--now', '2026-06-10T04:00:10Z', '-o', 'json'];
    const { stdout } = await run('plan', '--from', 'capture.yaml', ...later);
    expect(stdout).toBe((await run('plan', '-f', 'in', ...later)).stdout);
    expect(stdout).toContain('"slot": "2026-06-10T04:00:00Z"');
  });

  test.each([
    [['-n', 'quay'], 1],
    [['-l', 'tier in (gold,silver)'], 1],
    [['--grace', '0s', '--dst', 'safe', '--max-creates', '0'], 4],
  ])('applies the flags %j that the capture was made with', async (flags, schedules) => {
    const { run } = await makeCapture(...flags);
    const source = await run('plan', ...SOURCE, ...flags, '-o', 'json');
    const replay = await run('plan', '--from', 'capture.yaml', '-o', 'json');
    expect(replay.stdout).toBe(source.stdout);
    expect(replay.code).toBe(source.code);
    expect(JSON.parse(replay.stdout).schedules).toHaveLength(schedules);
  });

  test('uses the captured configuration, and lets flags override it', async () => {
    const cwd = await temporaryFolder({
      ...FILES,
      'config.yaml':
        'cronJob: "off"\nnamespaces: [vault-a]\ndefaults: { grace: 10s }\nretries: { budget: 1s }\ntelemetry: { ping: "https://p.example/5ecret" }\n',
    });
    const flags = [...SOURCE, '--config', 'config.yaml'];
    const { stdout } = await runMinutehand(['capture', ...flags, '-A'], { cwd });
    expect(parse(stdout).config).toEqual({ cronJob: 'off', defaults: { grace: '10s' } });
    const world = { cwd, readText: async () => stdout };
    const replay = await runMinutehand(['plan', '--from', 'x', '-n', 'quay', '-o', 'json'], world);
    const source = await runMinutehand(['plan', ...flags, '-n', 'quay', '-o', 'json'], { cwd });
    expect(replay.stdout).toBe(source.stdout);
    expect(JSON.parse(replay.stdout).schedules).toHaveLength(1);
  });

  test('includes the runs that a tick recorded in the state directory', async () => {
    const { cwd, run } = await makeCapture();
    const later = [...SOURCE.slice(0, 2), '--now', '2026-06-11T03:00:20Z', '--state', 'state'];
    expect((await run('reconcile', ...SOURCE, '--state', 'state')).code).toBe(0);
    const captured = await run('capture', ...later);
    expect({ code: captured.code, origin: parse(captured.stdout).origin }).toEqual({
      code: 0,
      origin: 'state',
    });
    const source = await run('plan', ...later, '-o', 'json');
    const replay = await runMinutehand(['plan', '--from', '-', '-o', 'json'], {
      cwd,
      stdin: captured.stdout,
    });
    expect(replay.stdout).toBe(source.stdout);
    expect(captured.stdout).toContain('kind: EtcdDefrag\n');
  });

  test('treats a list that is missing from the capture as unreadable, not empty', async () => {
    const { text } = await makeCapture();
    const { code, stdout, stderr } = await planOf(
      edited(text, /\n {2}- group: batch\n {4}kind: Job\n[\s\S]*?(?=\n {2}- group)/, ''),
    );
    expect(code).toBe(3);
    expect(stdout).toMatch(/unreadable +CronJob harbor\/early/);
    expect(stderr).toContain('jobs could not be read: jobs are not in the capture');
  });

  test('reports positions in the original manifests, without source excerpts', async () => {
    const { run } = await makeCapture();
    const source = await run('plan', ...SOURCE);
    const replay = await run('plan', '--from', 'capture.yaml');
    expect(source.stderr).toMatch(/in\/a\.json:1:\d+/);
    expect(source.stderr).toContain('^');
    const places = (stderr: string): readonly string[] => stderr.match(/in\/a\.json:\d+:\d+/g) ?? [];
    expect(places(replay.stderr)).toEqual(places(source.stderr));
    expect(replay.stderr).not.toContain('^');
  });
});

describe('notes about the state directory', () => {
  test.each([
    ['capture', '--state', 'nope'],
    ['plan', '--state', 'nope'],
  ])('%s notes that the --state directory does not exist', async (...argv) => {
    const { run } = await makeCapture();
    const { stderr } = await run(...argv, ...SOURCE);
    expect(stderr).toContain('note: state directory nope does not exist; using only the manifests\n');
  });

  test('capture notes that an existing .minutehand directory was not read', async () => {
    const cwd = await temporaryFolder({ ...FILES, '.minutehand/x': '' });
    const { stderr } = await runMinutehand(['capture', ...SOURCE], { cwd });
    expect(stderr).toContain('note: state directory ./.minutehand was not read: add --state .minutehand');
  });
});

describe('a capture of a cluster', () => {
  const fault = { reason: 'forbidden', fix: 'ask for the right', denied: true };

  function world(): CliOverrides {
    const store = {
      ...memoryStore({ objects: [] }),
      diagnostics: () => [
        { code: 'ServerWarning', severity: 'warning', what: 'the server warns: token=hunter2x' } as const,
      ],
    };
    const listed: typeof store = {
      ...store,
      list: async (type) => {
        if (type.kind === 'Plan') return { state: 'unreadable', reason: 'forbidden', fault };
        if (type.kind === 'CronJob') return { state: 'absent' };
        const incomplete = new Map([['harbor', 'a page was lost']]);
        const scope = { namespaces: new Set(['harbor']), reason: 'only these were looked at' };
        return { ...(await store.list(type)), incomplete, scope };
      },
    };
    return { openCluster: async () => ({ ok: true, store: listed }) };
  }

  test('preserves absent, unreadable and incomplete lists and server warnings', async () => {
    const captured = await runMinutehand(['capture', '--now', NOW], world());
    expect(captured.code).toBe(1);
    expect(captured.stdout).not.toContain('hunter2x');
    const source = await runMinutehand(['plan', '-o', 'json', '--now', NOW], world());
    const replay = await planOf(captured.stdout);
    expect(replay.stderr).toContain('plans could not be read: forbidden');
    const json = await runMinutehand(['plan', '-o', 'json', '--from', 'x'], {
      readText: async () => captured.stdout,
    });
    expect(json.stdout).toBe(source.stdout);
    const read = parseCapture(REGISTRY, 'x', captured.stdout);
    if (!read.ok) throw new Error('it is read');
    const states = new Map(read.capture.lists.map(({ kind, listing }) => [kind, listing]));
    expect(states.get('Plan')).toEqual({ state: 'unreadable', reason: 'forbidden', fault });
    expect(states.get('CronJob')).toEqual({ state: 'absent' });
    expect(states.get('Job')).toEqual({
      state: 'read',
      objects: [],
      incomplete: new Map([['harbor', 'a page was lost']]),
      scope: { namespaces: new Set(['harbor']), reason: 'only these were looked at' },
    });
  });
});

describe('--from', () => {
  test.each([
    [['-f', 'in'], '--from cannot be used with -f or -k'],
    [['--context', 'x'], '--from cannot be used with --context'],
    [['--state', 'x'], '--from cannot be used with --state'],
  ])('cannot be used with %j', async (flags, message) => {
    for (const verb of [['plan'], ['next'], ['explain', 'cj/early']]) {
      const { code, stdout, stderr } = await runMinutehand([...verb, '--from', 'x.yaml', ...flags]);
      expect({ code, stdout }).toEqual({ code: 64, stdout: '' });
      expect(stderr).toContain(message);
    }
  });

  test.each(['reconcile', 'validate', 'adopt'])('is rejected by %s', async (verb) => {
    const { code, stderr } = await runMinutehand([verb, '--from', 'x.yaml']);
    expect(code).toBe(64);
    expect(stderr).toContain('--from');
  });
});

describe('secrets in a capture', () => {
  test('are masked and counted, and equal values get the same mask', async () => {
    const annotated = (name, password) => cronJob(name, { metadata: { annotations: { password } } });
    const cwd = await temporaryFolder({
      'in/a.json': list(annotated('a', 'hunter2'), annotated('b', 'hunter2'), annotated('c', 'other')),
    });
    const { code, stdout, stderr } = await runMinutehand(['capture', ...SOURCE], { cwd });
    expect(code).toBe(0);
    expect(stdout.match(/(?<=^ +password: ).*/gm)).toEqual([1, 1, 2].map((one) => `eyJmasked-${one}.x.x`));
    expect(stderr).toMatch(/^note: 2 values masked; .* review it before sharing\n$/);
  });

  const pod = {
    restartPolicy: 'Never',
    initContainers: [{ name: 'first', image: 'a:1', command: ['sh', '-c', 'login canary1'] }],
    containers: [
      {
        name: 'main',
        image: 'a:1',
        args: ['sqlcmd', '-P', 'canary2', 'https://status.example/api/push/canary3'],
        env: ['DB_PW', 'DB_PASSWORD', 'SMTP_KEY'].map((name) => ({ name, value: `canary-${name}` })),
        livenessProbe: { httpGet: { port: 80, path: '/health?k=canary7' } },
        lifecycle: { preStop: { exec: { command: ['logout', 'canary4'] } } },
      },
    ],
  };
  const withPod = (spec, metadata = {}) =>
    cronJob('mail', { metadata, spec: { jobTemplate: { spec: { template: { spec } } } } });
  const withContainer = (fields) =>
    withPod({ ...pod, containers: [{ name: 'main', image: 'a:1', ...fields }] });
  const copies = {
    'kubectl.kubernetes.io/last-applied-configuration': JSON.stringify(withPod(pod)),
    'kubernetes.io/change-cause': 'kubectl set env cronjob/mail DB_PW=canary5 --record',
    'vault.hashicorp.com/agent-inject-command-db': 'sqlcmd -P canary6',
    'kapp.k14s.io/original': JSON.stringify(withPod(pod)),
  };
  const managed = { template: { spec: pod }, managedBy: 'minutehand.dev/job' };

  test.each([
    ['a due CronJob', withPod(pod)],
    ["a deployment tool's copy", withPod(pod, { annotations: copies })],
    ['a Job', { ...job('mail-1', 'mail', {}), spec: managed }],
    ['a value that is a number', withContainer({ env: [{ name: 'PIN', value: 424242 }] })],
    ['a command that is one string', withContainer({ command: 'login canary' })],
    ['variables that are a mapping', withContainer({ env: { DB_PW: 'canary' } })],
  ])('the variables and commands of %s are left out, and the capture replays', async (_, object) => {
    const cwd = await temporaryFolder({ 'in/a.json': list(object) });
    const { code, stdout, stderr } = await runMinutehand(['capture', ...SOURCE], { cwd });
    expect(stdout).toContain('a:1');
    expect(stdout).not.toMatch(/canary|424242|sqlcmd|login/);
    expect([code, stderr]).toEqual([0, expect.not.stringContaining('warning')]);
  });

  test('variables that are strings are left out, although their error then differs', async () => {
    const cwd = await temporaryFolder({ 'in/a.json': list(withContainer({ env: ['DB_PW=canary'] })) });
    const { code, stdout } = await runMinutehand(['capture', ...SOURCE], { cwd });
    expect([code, stdout.includes('a:1'), stdout.includes('canary')]).toEqual([3, true, false]);
  });

  test('cause a warning and exit 3 if masking them changes the plan', async () => {
    const spec = { concurrencyPolicy: 'A1b2C3d4E5f6G7h8I9j0K1l2M3n4O5p6Q7' };
    const cwd = await temporaryFolder({ 'in/a.json': list(cronJob('a', { spec })) });
    const { code, stdout, stderr } = await runMinutehand(['capture', ...SOURCE], { cwd });
    expect(code).toBe(3);
    expect(stderr).toContain('warning: this capture gives a different plan');
    const world = { readText: async () => stdout };
    const replay = await runMinutehand(['plan', '--from', 'x', '-o', 'json'], world);
    const source = await runMinutehand(['plan', ...SOURCE, '-o', 'json'], { cwd });
    expect(replay.stdout).not.toBe(source.stdout);
  });
});
