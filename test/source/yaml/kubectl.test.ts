import { expect, test } from 'vitest';
import { parseManifest } from '#test/source/support.ts';
import { ACCEPTED, documentWith, REJECTED } from './kubectl-rows.ts';

test.each(ACCEPTED)('reads %j as kubectl does and keeps later positions', (text, value) => {
  const { objects, diagnostics } = parseManifest('f.yaml', documentWith(text));
  expect(diagnostics).toEqual([]);
  expect(objects[0]?.object.spec).toEqual({ value, after: 1 });
  expect(objects[0]?.placeOf?.(['spec', 'after'])).toMatchObject({
    line: 5 + text.split('\n').length,
    column: 10,
  });
});

test.each(REJECTED)('rejects %j as kubectl does', (text) => {
  expect(parseManifest('f.yaml', documentWith(text))).toMatchObject({
    objects: [],
    diagnostics: [{ code: 'InvalidYaml' }],
  });
});

const PLAIN = documentWith('a');

test.each([
  ['no-break space', 5, PLAIN.replaceAll('  ', '\u00a0\u00a0')],
  ['no-break space', 5, PLAIN.replaceAll('  ', '\u00a0 ')],
  ['no-break space', 2, PLAIN.replace('kind: ', 'kind:\u00a0')],
  ['no-break space', 1, PLAIN.replaceAll(' ', '\u00a0')],
  ['Markdown', 1, `\`\`\`yaml\n${PLAIN}\`\`\`\n`],
  ['Markdown', 7, `${PLAIN}\`\`\`\n`],
])('a YAML syntax error names the cause "%s" in line %i', (cause, line, text) => {
  const [first] = parseManifest('f.yaml', text).diagnostics;
  expect(first).toMatchObject({ severity: 'error', what: expect.stringContaining(cause), place: { line } });
});
