import { writeFile } from 'node:fs/promises';
import { join, resolve } from 'node:path';
import { execa } from 'execa';
import { expect, test } from 'vitest';
import { suiteResources } from './pods.ts';

const { directory } = await suiteResources();

async function call(file: string, script: string, input: string, files = {}, env = {}) {
  const cwd = await directory();
  for (const [name, text] of Object.entries(files)) await writeFile(join(cwd, name), text);
  const path = resolve('charts/minutehand/scripts', file);
  return (await execa('sh', ['-euc', `. "$0"; ${script}`, path], { cwd, input, env })).stdout;
}

test.each([
  ['Cache', 'database', 'cache'],
  ['cahce', 'database', 'cache'],
  ['caches', 'database', 'cache'],
  ['cach', 'database', 'cache'],
  ['cache;scratch', 'database', 'cache'],
  ['["cache"', 'database', 'cache'],
  ['- cache', 'database', 'cache'],
  ['audit', 'table', 'logs.audit'],
  ['pr_12', 'database', undefined],
  ['cache2', 'database', undefined],
  ['cache_old', 'database', undefined],
  ['api', 'database', undefined],
  ['old.audit', 'database', undefined],
])('the unmatched entry %s is similar to the %s %s', async (entry, noun, similar) => {
  const held = 'app\ncache\npr_13\nlogs.audit\n';
  const script = `report_unmatched exclude ${noun} held`;
  const line = await call('shared/unmatched.sh', script, `${entry}\ncache*\n`, { held });
  if (similar) expect(line).toMatch(new RegExp(`^warning: .* the Backup has ${similar}\\. .*$`));
  else expect(line).toBe(`note: These entries in exclude match no ${noun}: ${entry}.`);
});

test.each([
  ['7000000000000000001', '7000000000000000002', 'elsewhere', '', 'app  hash'],
  ['1', '1', 'db.shop.svc', '', ''],
  ['', '2', 'db.shop.svc', '', ''],
  ['1', '', 'db.shop.svc', '', ''],
  ['1', '2', 'db.shop.svc', 'true', 'app  hash'],
  ['1', '2', 'db.staging.svc', 'true', ''],
])(
  'hashes of server %j on server %j at %s, with other Secret %j: %j',
  async (from, to, host, other, lines) => {
    const script = `keep_passwords '${from}'; usable_passwords '${to}' ${host}`;
    const env = { SERVICE: 'db', NAMESPACE: 'shop', HAS_OTHER_SECRET: other };
    expect(await call('shared/accounts.sh', script, 'app  hash\n', {}, env)).toBe(lines);
  },
);

test.each([
  [100, 'GRANT a; GRANT b; GRANT c;'],
  [55, 'GRANT a; GRANT b; (1 more in the log of the pod)'],
  [40, 'see the log of the pod.'],
])('three statements in %i bytes are %j', async (length, text) => {
  expect(await call('shared/accounts.sh', `fit_statements ${length}`, 'GRANT a;\nGRANT b;\nGRANT c;\n')).toBe(
    text,
  );
});

test.each([
  [true, 'shop', 'hash'],
  [true, 'staging', 'none'],
  [true, '', 'none'],
  [false, 'shop', 'none'],
])('with encryption %s, a restore for the namespace %j gets %s', async (encrypted, namespace, expected) => {
  const files = { roles: '{}\n', passwords: 'hash\n', record: '{"backup":{"namespace":"shop"}}' };
  const script = `join_passwords ${encrypted}; ${encrypted ? 'split_passwords;' : ''} cat roles; cat passwords || echo none`;
  const env = { PASSWORDS_FOR: namespace };
  expect(await call('storage/passwords.sh', script, '', files, env)).toBe(`{}\n${expected}`);
});
