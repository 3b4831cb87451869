import { writeFile } from 'node:fs/promises';
import { join, resolve } from 'node:path';
import { execa } from 'execa';
import { expect, test } from 'vitest';
import { suiteResources } from './pods.ts';

const { directory } = await suiteResources();
const DENIED = '(Unauthorized) Command buildInfo requires authentication';
const REPLAY = 'Failed: restore error: error applying oplog: applyOps';
const NOTE =
  '(note that --oplogReplay and --preserveUUID are not supported with sharded or disaggregated storage clusters)';
const OPLOG =
  'run_tool() { :; }; read_collections; if has_oplog; then echo oplog; fi; databases_of <collections';

test.each([
  ['100.13', 'fail_with_log mongoexport', [`Failed: ${DENIED}`], /was denied.*Check the Secret/],
  [
    '100.20',
    'fail_with_log mongoexport',
    [`error getting buildInfo: ${DENIED}`, 'failed to get server version'],
    /was denied.*Check the Secret/,
  ],
  ['100.13', 'explain_failed_replay', [`${REPLAY}: (Unauthorized) not authorized`], /readWriteAnyDatabase/],
  [
    '100.20',
    'explain_failed_replay',
    [`${REPLAY} ${NOTE}: (Unauthorized) not authorized`],
    /readWriteAnyDatabase/,
  ],
  ['100.20', 'explain_failed_replay', [`${REPLAY} ${NOTE}: (BadValue) odd`], /applyOps: \(BadValue\) odd$/],
  ['100.13', OPLOG, ['archive prelude shop.items', 'archive prelude .oplog'], /^oplog\nshop$/],
  ['100.20', OPLOG, ['archive prelude `shop.items`', 'archive prelude `.oplog`'], /^oplog\nshop$/],
  ['100.20', OPLOG, ['archive prelude `shop.oplog`'], /^shop$/],
  ['with another log', OPLOG, ['dry run completed'], /unknown whether the Backup has an oplog/],
])('with the tools %s, "%s" reads %j as %s', async (_, script, lines, expected) => {
  const cwd = await directory();
  await writeFile(join(cwd, 'log'), lines.map((line) => `2027-01-01T00:00:00.000+0000\t${line}\n`).join(''));
  const file = resolve('charts/minutehand/scripts/mongodb/load.sh');
  const { all } = await execa('bash', ['-ec', `. "$0"; ${script}`, file], { cwd, all: true, reject: false });
  expect(all).toMatch(expected);
});
