import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { execa } from 'execa';
import { expect, test } from 'vitest';
import { SCRIPTS } from '#tools/gen/scripts.ts';
import { suiteResources } from './pods.ts';

const { directory } = await suiteResources();

async function inScript(script: string, files: Record<string, string>) {
  const cwd = await directory();
  for (const [name, text] of Object.entries(files)) await writeFile(join(cwd, name), text);
  const sourced = `for file in session keys; do . "\${0%/*}/$file.sh"; done; ${script}`;
  const options = { cwd, env: { FORMAT: 'mariadb' } };
  return (await execa('bash', ['-ec', sourced, `${SCRIPTS}/mysql/restore.sh`], options)).stdout;
}

test.each([
  ['a single server', '', '', '8388608'],
  ['a server whose Galera is off', '00000000-0000-0000-0000-000000000000', '', '8388608'],
  ['a Galera node', '6f3c1a52-0b7e-11f0-9d0c-5e1c2a7b8f10', '', ''],
  ['a volume without room for a second binary log', '', 'has_room_to_repeat=0', ''],
  ["a class's own dump", '', 'indexed() { :; }', ''],
  ['a dump without such tables', '', ': >keys', ''],
])('for %s (%j, %j), keys follow the rows above %j bytes', async (_, cluster, more, expected) => {
  const script = `any_client() { cat answer; }; sql() { echo 8388608; }; indexed() { echo app; }
    ${more}
    choose_server; late_keys_above`;
  const answer = `id\t11.4.5-MariaDB\nwsrep_cluster_state_uuid\t${cluster}\n`;
  expect(await inScript(script, { answer, keys: '1\n' })).toBe(expected);
});

const DROPPED = '#keys drop\nt\tKEY a\n#keys rows\n';
const FULL = 'ERROR 1878 (HY000) at line 9: Temporary file write failure';

test.each([
  ['a load without large tables', '', '', false],
  ['an equal definition', `${DROPPED}#keys add\nt\tKEY a\n#keys rows\nshop.t\tanalyze`, '', false],
  ['another definition', `${DROPPED}#keys add\nt\tKEY b\n#keys rows`, '', true],
  ['keys that never came back', DROPPED, '', true],
  ['an error in the build', `${DROPPED}#keys add`, FULL, true],
  ['an error in the drop', '#keys drop', 'ERROR 1553 (HY000) at line 7: Cannot drop index', true],
  ['no room to sort the first rows', DROPPED, 'ERROR 1030 (HY000) at line 8: Got error 168', true],
  ['another error in the rows', DROPPED, 'ERROR 1114 (HY000) at line 8: The table is full', false],
  ['a connection lost in the build', `${DROPPED}#keys add`, 'ERROR 2013 (HY000) at line 9: Lost', false],
])('after %s (%j, %j), the load is repeated: %s', async (_, output, error, expected) => {
  const script = `if have_keys_failed ${error ? 1 : 0}; then echo true; else echo false; fi`;
  expect(await inScript(script, { output, error })).toBe(`${expected}`);
});
