import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { jsonPieces, toJson } from '#render/text/json.ts';

test('the pieces of a document with any items join to the text of the whole document', async () => {
  await fc.assert(
    fc.property(fc.array(fc.jsonValue()), fc.jsonValue(), (items, other) => {
      const document = { before: { items: [], other }, items: [], later: '\n  "items": [' };
      expect([...jsonPieces(document, 'items', items)].join('')).toBe(toJson({ ...document, items }));
    }),
  );
});
