import { expect, test } from 'vitest';
import { diffMarkdown } from '#cli/output/review/diff/diff-markdown.ts';
import { TOTAL_NAMES } from '#review/diff/diff.ts';
import { claim, cronJob as declaredJob, manifest, release } from '#test/review/coverage/objects.ts';
import { cronJob, list } from '#test/support/manifests.ts';
import { runMinutehand } from '#test/support/run-cli.ts';
import { temporaryFolder } from '#test/support/temporary-folder.ts';

/** Returns the lines above the details. */
async function visible(
  base: readonly object[],
  head: readonly object[],
  ...flags: readonly string[]
): Promise<readonly string[]> {
  const cwd = await temporaryFolder({ 'base/a.json': list(...base), 'head/a.json': list(...head) });
  const argv = ['diff', '-f', 'head', '--base', 'base', '--now', '2026-06-10T12:00:00Z', '-o', 'markdown'];
  const { stdout } = await runMinutehand([...argv, ...flags], { cwd });
  const lines = stdout.replace(/<details.*?<\/details>/gs, '').split('\n');
  return lines.filter((line) => !/^(?:$|<!--|\| Object|\| ---)/.test(line));
}

function job(name: string, schedule: string, spec: object = {}): object {
  return cronJob(name, { metadata: { namespace: 'shop' }, spec: { schedule, timeZone: 'UTC', ...spec } });
}

test('the diff comment merges 13 equal edits into one row', async () => {
  const all = (schedule: string): object[] => [...'abcdefghijklm'].map((name) => job(name, schedule));
  expect(await visible(all('0 14 * * *'), all('24 14 * * *'), '--acknowledge', 'fires-now')).toEqual([
    '## 13 schedules changed, 13 get an extra run',
    '| 13 × CronJob `shop/a`, `shop/b`, `shop/c` and 10 more | `0 14 * * *` (At 14:00, every day) | `24 14 * * *` (At 14:24, every day) | **extra run** by Wed 2026-06-10 14:00 UTC; moves 24 min later |',
  ]);
});

test('the diff comment merges different edits with the same result into one row', async () => {
  const minutes = [1, 2, 3, 4, 5, 6, 7];
  const base = minutes.map((minute) => job(`j${minute}`, `${minute} */2 * * *`));
  const head = minutes.map((minute) => job(`j${minute}`, '0 4 * * *'));
  expect((await visible(base, head))[1]).toBe(
    '| 7 × CronJob `shop/j1`, `shop/j2`, `shop/j3` and 4 more | `1 */2 * * *`, `2 */2 * * *`, `3 */2 * * *` and 4 more | `0 4 * * *` (At 04:00, every day) | 84 → 7 firings in the next 7 d |',
  );
});

test('the diff comment starts with the check result, then the riskiest change', async () => {
  const base = [job('a', '0 */4 * * *'), job('b', '0 3 * * *'), job('c', '5 3 * * *'), job('d', '9 3 * * *')];
  const head = [
    job('a', '0 0 * * *', { timeZone: 'Europe/Berlin' }),
    job('b', '0 3 * * *', { concurrencyPolicy: 'Replace' }),
    job('c', '5 3 * * *', { suspend: true }),
  ];
  expect(await visible(base, head, '--fail-on', 'stops')).toEqual([
    '## Check failed: 2 schedules stop running',
    '| CronJob `shop/c` | `5 3 * * *` | `5 3 * * *` (suspended) | **stops**; 7 → 0 firings in the next 7 d |',
    '| CronJob `shop/d` | `9 3 * * *` (At 03:09, every day) |  | **stops**; removed; had 7 firings in the next 7 d |',
    '| CronJob `shop/a` | `0 */4 * * *` (On the hour, every 4 hours) | `0 0 * * *` Europe/Berlin (At 00:00, every day) | 42 → 7 firings in the next 7 d |',
    '| CronJob `shop/b` | `0 3 * * *` | same | edits `spec.concurrencyPolicy: (none) → Replace` |',
    '- **Guard tripped**: stops: CronJob `shop/c` and CronJob `shop/d`',
    expect.stringContaining('add this flag'),
    '```text',
    '--acknowledge stops=shop/c,stops=shop/d',
    '```',
  ]);
});

test('the diff comment shows an invalid expression with its cause', async () => {
  const [headline, row] = await visible([job('a', '0 3 * * *')], [job('a', '0 25 * * *')]);
  expect(headline).toBe('## 1 schedule changed, 1 object is invalid');
  expect(row).toMatch(
    /`0 3 \* \* \*` \(At 03:00, every day\) \| `0 25 \* \* \*` \| \*\*invalid\*\*.*InvalidSchedule: .*25/,
  );
});

test('the diff comment shows a higher peak of starts per minute', async () => {
  const base = [job('a', '0 3 * * *')];
  expect((await visible(base, [...base, job('b', '0 3 * * *')])).at(-1)).toMatch(
    /^- Most starts in one minute: 1 at .* → 2 at /,
  );
});

test('the diff comment merges the same edit in several clusters into one row that names them', async () => {
  const files = (side: string, cluster: string, schedule: string): Record<string, string> => ({
    [`${side}/clusters/${cluster}/sync.yaml`]: JSON.stringify({
      apiVersion: 'kustomize.toolkit.fluxcd.io/v1',
      kind: 'Kustomization',
      metadata: { name: 'flux-system', namespace: 'flux-system' },
      spec: {
        path: `./clusters/${cluster}`,
        prune: true,
        sourceRef: { kind: 'GitRepository', name: 'flux-system' },
      },
    }),
    [`${side}/clusters/${cluster}/job.yaml`]: JSON.stringify(job('a', schedule)),
  });
  const cwd = await temporaryFolder({
    ...Object.assign({}, ...['dev', 'prod', 'test'].map((name) => files('base', name, '0 3 * * *'))),
    ...files('head', 'dev', '0 3 * * *'),
    ...files('head', 'prod', '0 2 * * *'),
    ...files('head', 'test', '0 2 * * *'),
  });
  const argv = [
    'diff',
    '--repo',
    'head',
    '--base',
    'base',
    '--now',
    '2026-06-10T12:00:00Z',
    '-o',
    'markdown',
  ];
  expect((await runMinutehand(argv, { cwd })).stdout).toContain(
    '| CronJob `shop/a` in `prod` and `test` | `0 3 * * *` (At 03:00, every day) | `0 2 * * *` (At 02:00, every day) | moves 1 h earlier |',
  );
});

test('the diff comment shows the whole key of a label that has dots', async () => {
  const labelled = (labels: Record<string, string>): object =>
    cronJob('a', { metadata: { labels: { app: 'a', ...labels } } });
  const [, row] = await visible(
    [labelled({})],
    [labelled({ 'recurring-job-group.longhorn.io/weekly': 'on' })],
  );
  expect(row).toContain('edits `labels[recurring-job-group.longhorn.io/weekly]: (none) → on`');
});

function withVariables(...env: readonly (readonly [name: string, value: string])[]): object {
  const containers = [{ name: 'main', image: 'tasks:1', env: env.map(([name, value]) => ({ name, value })) }];
  return job('a', '0 3 * * *', {
    jobTemplate: { spec: { template: { spec: { restartPolicy: 'Never', containers } } } },
  });
}

test('the diff comment names an edited and a removed variable, although their indexes shift', async () => {
  const [, row] = await visible(
    [withVariables(['REGION', 'north'], ['DRY_RUN', 'true'])],
    [withVariables(['DRY_RUN', 'false'])],
  );
  expect(row).toContain('`env[DRY_RUN].value: true → false`');
  expect(row).toContain('`containers[main].env[REGION]');
});

test('the diff comment shows a renamed schedule as one row', async () => {
  const [old, fresh] = ['a', 'b'].map((name) => [declaredJob({}, { name })]);
  expect(await visible(old, fresh, '--fail-on', 'recommended')).toEqual([
    '## 1 schedule renamed',
    '| CronJob `shop/b` | `0 3 * * *` | same | renamed from CronJob shop/a, with the same firings |',
  ]);
});

test('the diff comment has one line for an unrelated value of an unrendered chart', async () => {
  const files = (side: string, replicas: number): Record<string, string> => ({
    [`${side}/release.yaml`]: JSON.stringify(release({ replicas }), null, 1),
  });
  const cwd = await temporaryFolder({ ...files('base', 1), ...files('head', 2) });
  const { stdout } = await runMinutehand(['diff', '-f', 'head', '--base', 'base', '-o', 'markdown'], { cwd });
  expect(stdout.trim().split('\n').slice(1)).toEqual([
    'Not evaluated: 1 change with no sign of a schedule. Nothing else changes a schedule. <!-- minutehand:unrelated -->',
  ]);
});

test('the diff comment shows a claim that two clusters lose once, without their common directory', async () => {
  const files = (side: string, ...objects: readonly object[]): [string, string][] =>
    ['prod', 'test'].flatMap((cluster) => {
      const path = `delivery/${cluster}`;
      const spec = {
        path,
        prune: true,
        interval: '1h',
        sourceRef: { kind: 'GitRepository', name: 'flux-system' },
      };
      const sync = (name: string, own: object): string =>
        JSON.stringify(
          manifest(
            'kustomize.toolkit.fluxcd.io/v1',
            'Kustomization',
            name,
            { ...spec, ...own },
            { namespace: 'flux-system' },
          ),
        );
      return [
        [`${side}/${path}/sync.yaml`, `${sync('flux-system', {})}\n---\n${sync('app', { path: 'app' })}`],
        [`${side}/app/all.yaml`, objects.map((one) => JSON.stringify(one)).join('\n---\n')],
      ];
    });
  const kept = job('a', '0 3 * * *');
  const cwd = await temporaryFolder(
    Object.fromEntries([...files('base', kept, claim()), ...files('head', kept)]),
  );
  const { stdout } = await runMinutehand(['diff', '--repo', 'head', '--base', 'base', '-o', 'markdown'], {
    cwd,
  });
  expect(stdout.match(/\*\*Deleted data\*\* `.*?`/g)).toEqual([
    '**Deleted data** `PVC shop/data in prod and test`',
  ]);
});

test('the diff comment names the commit that acknowledges a finding', () => {
  const key = { group: 'batch', kind: 'CronJob', namespace: 'shop', name: 'a' };
  const diff = {
    now: 0,
    until: 86_400,
    basis: 'recorded',
    base: 'git:main',
    head: 'deploy',
    totals: Object.fromEntries(TOTAL_NAMES.map((name) => [name, 0])),
    days: [],
    peaks: [],
    schedules: [],
    referents: [],
    unresolved: [],
    broken: [{ code: 'InvalidCron', severity: 'error', object: key, what: 'the schedule is empty' }],
    accepted: [{ guard: { name: 'invalid' }, schedules: [key], commit: 'abc1234' }],
  };
  expect(diffMarkdown(diff, [], { id: 'default' }).body).toContain(
    '- **Acknowledged** in commit abc1234: invalid: CronJob `shop/a`',
  );
});
