import { expect, test } from 'vitest';
import type { KubeObject } from '#core/object/object.ts';
import { withSpecField } from '#core/object/spec-field.ts';

function object(spec?: KubeObject['spec']): KubeObject {
  return {
    apiVersion: 'v1',
    kind: 'Thing',
    metadata: { name: 'a', generation: 4 },
    ...(spec === undefined ? {} : { spec }),
  };
}

test('withSpecField sets a nested field, keeps the other fields and increments the generation', () => {
  const before = object({ a: 1, inner: { b: 2 } });
  expect(withSpecField(before, ['inner', 'suspend'], true)).toEqual({
    state: 'set',
    object: {
      ...before,
      metadata: { name: 'a', generation: 5 },
      spec: { a: 1, inner: { b: 2, suspend: true } },
    },
  });
  expect(before.spec).toEqual({ a: 1, inner: { b: 2 } });
});

test('withSpecField changes nothing for an equal value, but replaces a value of another type', () => {
  expect(withSpecField(object({ suspend: true }), ['suspend'], true)).toEqual({ state: 'unchanged' });
  expect(withSpecField(object({ suspend: 'true' }), ['suspend'], true)).toMatchObject({
    object: { spec: { suspend: true } },
  });
});

test.each<[string, KubeObject['spec'], readonly string[], string]>([
  ['a missing spec', undefined, ['suspend'], '.spec'],
  ['a spec that is a list', [], ['suspend'], '.spec'],
  ['a missing parent field', {}, ['inner', 'suspend'], '.spec.inner'],
  ['a parent field that is a string', { inner: 'x' }, ['inner', 'suspend'], '.spec.inner'],
  ['a missing parent field named constructor', {}, ['constructor', 'suspend'], '.spec.constructor'],
])('withSpecField returns noHolder for %s', (_what, spec, path, holder) => {
  expect(withSpecField(object(spec), path, true)).toEqual({ state: 'noHolder', holder });
});
