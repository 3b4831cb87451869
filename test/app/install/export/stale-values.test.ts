/** An edit of an export's values.yaml has no effect until the export is written again. */

import { expect, test } from 'vitest';
import { checksumLine, EXPORT_HEADER, valuesChecksum } from '#source/files/export-header.ts';
import { findProgram } from '#test/support/find-program.ts';
import { runMinutehand } from '#test/support/run-cli.ts';
import { temporaryFolder } from '#test/support/temporary-folder.ts';

const VALUES = 'backups: { bucket: one }\nworkloadNamespaces: [shop, ledger]\nsuspend: false\n';
const [EDITED, EDITED_AGAIN] = ['two', 'three'].map((bucket) => VALUES.replace('one', bucket));
const OBJECT =
  'apiVersion: v1\nkind: ServiceAccount\nmetadata: { name: minutehand, namespace: minutehand }\n';

/** An export that was written from `exported`. Null means that 0.10.0 has written it. */
function exportIn(directory: string, values: string | undefined, exported: string | null = VALUES) {
  const checksum = exported === null ? '' : checksumLine(exported);
  return {
    [`${directory}/minutehand.yaml`]: `${EXPORT_HEADER}\n${checksum}---\n${OBJECT}`,
    [`${directory}/kustomization.yaml`]: 'resources: [minutehand.yaml]\n',
    ...(values !== undefined && { [`${directory}/values.yaml`]: values }),
  };
}

async function run(line: string, tree: Record<string, string>) {
  const { code, stdout, stderr } = await runMinutehand(line.split(' '), { cwd: await temporaryFolder(tree) });
  return { code, text: (stdout + stderr).replace(/\s+/g, ' ') };
}

test('the checksum keeps its rule, because exports in Git have it', () => {
  expect(valuesChecksum('b: [yes, 1.50]\na: x')).toBe(
    '91c6b3d65b631bac085b2db5afdedda245540ec05a69a8d7b9923a337cbb47e1',
  );
});

test.each([
  ['a comment', false, `# ours\n${VALUES}`],
  ['a new order of keys', false, VALUES.split('\n').reverse().join('\n')],
  ['other quotes and another word for false', false, VALUES.replace('one', '"one"').replace('false', 'no')],
  ['the line ends and the mark of Windows', false, `\uFEFF${VALUES.replaceAll('\n', '\r\n')}`],
  ['document markers', false, `---\n${VALUES}---\n`],
  ['another value', true, EDITED],
  ['a new order of a list', true, VALUES.replace('shop, ledger', 'ledger, shop')],
  ['a null', true, `${VALUES}shards: null`],
  ['a second document', true, `${VALUES}---\nshards: 2`],
  ['a repeated key', true, `${VALUES}suspend: true`],
  ['broken YAML', true, `${VALUES}shards: [`],
  ['no content', true, ''],
])('values with %s count as changed: %s', (_, isChanged, text) => {
  expect(valuesChecksum(text) !== valuesChecksum(VALUES)).toBe(isChanged);
});

const FLAGS = findProgram('kustomize') ? ['-f', '-k', '--repo'] : ['-f'];

test.each(FLAGS)('validate %s fails only edited values, and names the command', async (flag) => {
  const line = `validate ${flag} own`;
  expect(await run(line, exportIn('own', VALUES))).toMatchObject({ code: 0 });
  const text = expect.stringContaining('run minutehand install --export own, and commit');
  expect(await run(line, exportIn('own', EDITED))).toEqual({ code: 3, text });
});

test.each([
  ['of 0.10.0', exportIn('own', EDITED, null), 'has no checksum'],
  ['without its values', exportIn('own', undefined), 'own/values.yaml was not read'],
])('an export %s passes validate with a note', async (_, tree, note) => {
  expect(await run('validate -f own', tree)).toEqual({ code: 0, text: expect.stringContaining(note) });
});

test('values beside a minutehand.yaml that no export wrote get no finding', async () => {
  const { text } = await run('validate -f own', { 'own/minutehand.yaml': OBJECT, 'own/values.yaml': VALUES });
  expect(text).not.toContain('export');
});

test.each([
  ['an edit', 3, true, exportIn('base', VALUES), exportIn('head', EDITED)],
  ['an edit with its export', 0, false, exportIn('base', VALUES), exportIn('head', EDITED, EDITED)],
  ['an edit after an export', 3, true, exportIn('base', VALUES), exportIn('head', EDITED_AGAIN, EDITED)],
  ['no edit of a stale export', 0, false, exportIn('base', EDITED), exportIn('head', EDITED)],
  ['a further edit of a stale export', 3, true, exportIn('base', EDITED), exportIn('head', EDITED_AGAIN)],
  [
    'an edit beside an export of 0.10.0',
    0,
    true,
    exportIn('base', VALUES, null),
    exportIn('head', EDITED, null),
  ],
  [
    'no edit of an export of 0.10.0',
    0,
    false,
    exportIn('base', VALUES, null),
    exportIn('head', VALUES, null),
  ],
])('diff of %s exits with %i, and gets a comment: %s', async (_, code, hasComment, base, head) => {
  for (const flag of FLAGS) {
    const result = await run(`diff ${flag} head --base base --fail-on recommended -o markdown`, {
      ...base,
      ...head,
    });
    expect([flag, result.code, !result.text.includes('minutehand:unrelated')]).toEqual([
      flag,
      code,
      hasComment,
    ]);
    if (hasComment) expect(result.text).toContain('minutehand install --export head');
    expect(result.text.includes('own settings, which cannot be acknowledged')).toBe(code === 3);
  }
});
