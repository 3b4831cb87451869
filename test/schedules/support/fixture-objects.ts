import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { parseAllDocuments } from 'yaml';
import type { KubeObject } from '#core/object/object.ts';

/** Reads the manifests of a file in `fixtures/released-operators`, after applying the edits to its text. */
export function releasedObjects(
  name: string,
  ...edits: readonly (readonly [string | RegExp, string])[]
): KubeObject[] {
  let text = readFileSync(join(import.meta.dirname, '../../fixtures/released-operators', name), 'utf8');
  for (const [before, after] of edits) {
    const edited = text.replace(before, after);
    if (edited === text) throw new Error(`${name} does not contain ${before}`);
    text = edited;
  }
  return parseAllDocuments(text).map((document) => document.toJS());
}
