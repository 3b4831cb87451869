import { marked } from 'marked';
import { expect, test } from 'vitest';
import { stringify } from 'yaml';
import { cronJobNamed } from '#test/support/given-tick.ts';
import { runMinutehand } from '#test/support/run-cli.ts';
import { temporaryFolder } from '#test/support/temporary-folder.ts';

const now = '2026-03-04T12:00:00Z';

function job(container: object, name = 'dump') {
  const containers = [{ name: 'main', image: 'acme/tools:1.4', ...container }];
  const jobTemplate = { spec: { template: { spec: { restartPolicy: 'Never', containers } } } };
  const { apiVersion, kind, spec } = cronJobNamed(name, { jobTemplate, timeZone: 'UTC' });
  return { apiVersion, kind, metadata: { name, namespace: 'shop' }, spec };
}

const script = (...lines: readonly string[]) => ({ command: ['sh', '-c'], args: [`${lines.join('\n')}\n`] });

async function report(base: readonly object[], head: readonly object[], output = 'markdown') {
  const documents = (objects: readonly object[]) => objects.map((one) => stringify(one)).join('---\n');
  const cwd = await temporaryFolder({ 'base/a.yaml': documents(base), 'head/a.yaml': documents(head) });
  const argv = ['diff', '-f', 'head', '--base', 'base', '--now', now, '-o', output];
  return (await runMinutehand(argv, { cwd })).stdout;
}

/** The content of each diff block, as a Markdown parser sees it. */
function blocksOf(comment: string): readonly string[] {
  return marked
    .lexer(comment)
    .flatMap((token) => (token.type === 'code' && token.lang === 'diff' ? token.text : []));
}

const STEPS = ['set -eu', 'one', 'two', 'three', 'four', 'five'];

test('an edit of the last line of a script shows that line, three lines before it and their path', async () => {
  const [base, head] = ['90d', '9d'].map((age) => job(script(...STEPS, `rclone delete --min-age ${age}`)));
  const comment = await report([base], [head]);
  expect(blocksOf(comment)).toEqual([
    [
      '@@ spec.jobTemplate.spec.template.spec.containers[main].args',
      '  three',
      '  four',
      '  five',
      '- rclone delete --min-age 90d',
      '+ rclone delete --min-age 9d',
    ].join('\n'),
  ]);
  expect(comment).toContain('| edits `containers[main].args[0]` |');
  expect(comment).toContain('<details open>');
  expect(await report([base], [head], 'text')).toMatch(/^ {4}\+ +rclone delete --min-age 9d$/m);
});

test('a new variable shows its value', async () => {
  const env = [{ name: 'MODE', value: 'full' }];
  const comment = await report([job({ env })], [job({ env: [...env, { name: 'KEEP', value: 'one-week' }] })]);
  expect(blocksOf(comment)[0]).toMatch(/^\+ +- name: KEEP\n\+ +value: one-week$/m);
  expect(comment).not.toContain('→ KEEP');
});

test('a new CronJob shows its image and command in the comment, but not in a terminal', async () => {
  const added = job({ command: ['python', 'manage.py', 'delete_old_accounts'] }, 'purge');
  const [block] = blocksOf(await report([job({})], [job({}), added]));
  expect(block).toMatch(/^\+ +image: acme\/tools:1.4\n\+ +command:\n.*\n.*\n\+ +- delete_old_accounts$/m);
  expect(await report([job({})], [job({}), added], 'text')).not.toContain('delete_old_accounts');
});

test('an edit at the end of a line of 3,000 characters is shown', async () => {
  const [base, head] = ['--keep 90', '--keep 9x'].map((end) =>
    job({ args: [`${'word '.repeat(600)}${end}`] }),
  );
  expect(blocksOf(await report([base], [head]))[0]).toMatch(/^\+ .*--keep 9x$/m);
});

test('secrets are masked in changed lines, in their context and in a new object', async () => {
  const withSecrets = (password: string, name?: string) => {
    const env = [
      { name: 'API_TOKEN', value: 'unchanged-secret' },
      { name: 'DB_PASSWORD', value: password },
    ];
    return job({ env, args: ['psql postgres://app:in-a-url@db/shop'] }, name);
  };
  const comment = await report([withSecrets('first')], [withSecrets('second'), withSecrets('third', 'new')]);
  expect(comment).not.toMatch(/unchanged-secret|first|second|third|in-a-url/);
  expect(blocksOf(comment).join('\n')).toMatch(/^- +value: \(masked 3\)\n\+ +value: \(masked 4\)$/m);
});

test('a script with a fence, an HTML comment and a terminal escape stays inside its block', async () => {
  const hostile = job(script('```', '# Merged', '<!-- minutehand:diff default -->', '::error::x'));
  const comment = await report([job(script('true', 'true'))], [hostile]);
  expect(blocksOf(comment)).toHaveLength(1);
  expect(blocksOf(comment)[0]).toContain('# Merged');
  expect(comment.match(/<!--/g)).toHaveLength(1);
  const text = await report([job({})], [job({ args: ['\u001b[2J'] })], 'text');
  expect(text).not.toContain('\u001b');
});

test('the same edit in CronJobs with different commands is shown once, and in different fields twice', async () => {
  const sized = (name: string, field: string, memory: string) =>
    job({ args: [name], resources: { [field]: { memory } } }, name);
  const all = (memory: string) => [
    sized('a', 'limits', memory),
    sized('b', 'limits', memory),
    sized('c', 'requests', memory),
  ];
  expect(blocksOf(await report(all('1Gi'), all('2Gi')))).toHaveLength(2);
});

test('rewritten scripts of 5,000 lines in 30 CronJobs fit into one comment', async () => {
  const all = (word: string) =>
    Array.from({ length: 30 }, (_, index) => {
      const lines = Array.from(
        { length: index === 0 ? 5000 : 300 },
        (_, line) => `echo ${word} ${index} ${line}`,
      );
      return job(script(...lines), `job-${index}`);
    });
  const comment = await report(all('old'), all('new'));
  expect(comment.length).toBeLessThanOrEqual(65_536);
  expect(blocksOf(comment)[0]).toMatch(/^… [\d,]+ more lines$/m);
});

test('an edit of a kind that is not forecast, and has a cron expression, is shown', async () => {
  const cluster = (kept: string) => ({
    apiVersion: 'postgres-operator.crunchydata.com/v1beta1',
    kind: 'PostgresCluster',
    metadata: { name: 'orders', namespace: 'shop' },
    spec: {
      backups: {
        pgbackrest: {
          global: { 'repo1-retention-full': kept },
          repos: [{ schedules: { full: '0 1 * * *' } }],
        },
      },
    },
  });
  const comment = await report([cluster('14')], [cluster('1')]);
  expect(blocksOf(comment)[0]).toMatch(/^- +repo1-retention-full: "14"\n\+ +repo1-retention-full: "1"$/m);
  expect(comment).toContain('Not evaluated: 1 change that touches a schedule');
  expect(await report([cluster('14')], [cluster('1')], 'text')).toContain('repo1-retention-full: "1"');
});
