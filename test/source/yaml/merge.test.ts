import { describe, expect, it } from 'vitest';
import { parseManifest } from '#test/source/support.ts';

const HEAD = 'apiVersion: v1\nkind: A\nmetadata: {name: a}\nb: &b {k: 1, l: 1}\nc: &c {k: 2, m: 2}\n';

// The expected values are those of sigs.k8s.io/yaml 1.6.
describe('a YAML merge key', () => {
  it.each([
    ['adds what the mapping lacks', '{<<: *b, o: 0}', { k: 1, l: 1, o: 0 }],
    ['is overridden by a key of the mapping', '{<<: *b, k: 9}', { k: 9, l: 1 }],
    ['may follow keys that it does not set', '{o: 0, <<: *b}', { o: 0, k: 1, l: 1 }],
    ['lets the earlier of several mappings win', '{<<: [*b, *c]}', { k: 1, l: 1, m: 2 }],
    ['accepts an inline mapping', '{<<: {k: 3}}', { k: 3 }],
    ['accepts a nested merge', '{<<: {<<: *b, o: 4}}', { k: 1, l: 1, o: 4 }],
    ['accepts an empty list', '{<<: []}', {}],
    ['can be written with the !!merge tag', '{!!merge "<<": *b}', { k: 1, l: 1 }],
    ['in quotes is an ordinary key', '{"<<": *b}', { '<<': { k: 1, l: 1 } }],
    ['as a value is a string', '<<', '<<'],
  ])('%s', (_, text, spec) => {
    const { objects, diagnostics } = parseManifest('f.yaml', `${HEAD}spec: ${text}\n`);
    expect(diagnostics).toEqual([]);
    expect(objects[0]?.object.spec).toEqual(spec);
  });

  it.each(['1', 'text', '[1]', '[*b, []]'])('with the value `%s` is rejected', (value) => {
    const [found] = parseManifest('f.yaml', `${HEAD}spec: {<<: ${value}}\n`).diagnostics;
    expect(found).toMatchObject({
      code: 'InvalidYaml',
      what: 'the merge key `<<` needs a mapping or a list of mappings',
    });
  });

  it('does not modify the anchored mapping', () => {
    const { objects } = parseManifest('f.yaml', `${HEAD}spec: {<<: *b, k: 9}\n`);
    expect(objects[0]?.object['b']).toEqual({ k: 1, l: 1 });
  });
});
