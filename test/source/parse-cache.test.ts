import { expect, test } from 'vitest';
import { parseFile } from '#source/parse.ts';
import type { ParseCache } from '#source/parse-cache.ts';
import { parseDocuments } from '#source/parse-data.ts';

const MAP = 'apiVersion: v1\nkind: ConfigMap\nmetadata: { name: a }\n';

function describeFile(file: string, text: string, cache?: ParseCache): unknown {
  const { objects, ...rest } = parseFile(file, text, { cache });
  const documents = parseDocuments(file, text, 'core', cache);
  return {
    ...rest,
    objects: objects.map(({ object, placeOf }) => [object, placeOf?.(['metadata', 'name'])]),
    documents: documents.map(({ value, lines, placeOf }) => [value, lines, placeOf(['data'])]),
  };
}

test.each([
  ['several documents', `${MAP}---\n${MAP.replace('name: a', 'name: b')}`],
  ['a scalar that YAML 1.1 and 1.2 read differently', `${MAP}data: { on: no }\n`],
  ['an alias', `${MAP}data: { a: &x text, b: *x }\n`],
  ['a syntax error', `${MAP}data: [\n`],
  ['a flow mapping that is not JSON', '{ apiVersion: v1, kind: ConfigMap, metadata: { name: a } }'],
])('a text with %s gives the same results under each name with a cache as without', (_title, text) => {
  const cache: ParseCache = new Map();
  for (const file of ['HEAD:a.yaml', 'a.yaml', 'a.json'])
    expect(describeFile(file, text, cache)).toEqual(describeFile(file, text));
});

test('with a cache, a text is parsed once for two files and for its plain documents', () => {
  const cache: ParseCache = new Map();
  const text = `${MAP}data: { a: b }\n`;
  const dataIn = (file: string) => parseFile(file, text, { cache }).objects[0]?.object.data;
  const first = dataIn('HEAD:a.yaml');
  expect(first).toEqual({ a: 'b' });
  expect(dataIn('a.yaml')).toBe(first);
  expect(Object(parseDocuments('a.yaml', text, 'core', cache)[0]?.value).data).toBe(first);
});
