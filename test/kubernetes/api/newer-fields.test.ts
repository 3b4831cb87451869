import { expect, test } from 'vitest';
import { checkSchema } from '#kubernetes/api/openapi/check-schema.ts';
import { NEWER_FIELDS } from '#kubernetes/api/openapi/newer-fields.ts';
import { STRUCTS } from '#kubernetes/api/openapi/types.ts';

test('emptyDir.mode of Kubernetes 1.37 is accepted, and a misspelled field beside it is not', () => {
  const volume = { name: 'scratch', emptyDir: { mode: 448, sizeLimt: '1Gi' } };
  expect(checkSchema(volume, [], 'Volume').map(({ path }) => path)).toEqual([['emptyDir', 'sizeLimt']]);
});

test.each(Object.entries(NEWER_FIELDS))(
  'the generated schema has the type %s, and still lacks %j',
  (type, names) => {
    expect(Object.keys(STRUCTS[type]).filter((name) => names.includes(name))).toEqual([]);
  },
);
