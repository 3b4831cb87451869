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
  const sourced = `. "\${0%/*}/keys.sh"; ${script}`;
  const options = { cwd, env: { engine: 'mariadb' } };
  return (await execa('bash', ['-ec', sourced, `${SCRIPTS}/mysql/restore.sh`], options)).stdout;
}

const ALONE = '0\t0\nSlave_connections\t0\nwsrep_cluster_size\t0\n';

test.each([
  ['a single server', ALONE, '', '8388608'],
  ['a server with a connected replica', '0\t1\n', '', ''],
  ['a server that has had a replica', '0\t0\nSlave_connections\t1\n', '', ''],
  ['a Galera node', '0\t0\nwsrep_cluster_size\t3\n', '', ''],
  ['a volume without room for a second binary log', ALONE, 'has_room_to_repeat=0', ''],
  ["a class's own dump", ALONE, 'indexed() { :; }', ''],
  ['a dump without such tables', ALONE, ': >keys', ''],
])('for %s (%j, %j), keys follow the rows above %j bytes', async (_, signs, more, expected) => {
  const script = `sql() { if [[ $1 = *buffer_pool* ]]; then echo 8388608; else cat signs; fi; }; indexed() { echo app; }
    ${more}
    look_for_replicas; late_keys_above`;
  expect(await inScript(script, { signs, keys: '1\n' })).toBe(expected);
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
