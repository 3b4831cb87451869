import { leavesOf } from '#core/model/unresolved.ts';
import type { FieldPath, Json, Place } from '#core/object/object.ts';
import { fieldAt } from '#core/object/value-at.ts';
import type { RenderedObject } from '#review/repository/walk/rendered-object.ts';
import { type DataDocument, parseDocuments } from '#source/parse-data.ts';
import { splitDocuments } from '#source/text/split-documents.ts';
import type { Checkout } from './checkout.ts';

/** Traces rendered objects back to the lines that a person would edit. */
export interface SourceLocator {
  readonly ofField: (object: RenderedObject, path: FieldPath) => Place | undefined;
  readonly inFile: (file: string, path: FieldPath) => Place | undefined;
}

const MAX_SEARCHED_FILES = 300;

export function createSourceLocator(checkout: Checkout): SourceLocator {
  const parsed = new Map<string, readonly DataDocument[]>();
  const outlines = new Map<string, readonly { kind: string; name: string; line: number }[]>();
  const documentsOf = (file: string): readonly DataDocument[] =>
    parsed.getOrInsertComputed(file, () => parseDocuments(file, checkout.text(file)));

  /** Lists the kind, name and first line of each document. It searches the text, because templates do not parse. */
  function outline(file: string): readonly { kind: string; name: string; line: number }[] {
    let next = 1;
    return splitDocuments(checkout.text(file), Number.POSITIVE_INFINITY).map(({ text }) => {
      const lines = text.split('\n');
      const first = lines.findIndex((one) => /^[\w"]/.test(one));
      const line = next + Math.max(0, first);
      next += lines.length - 1;
      return {
        kind: /^kind: *["']?(\w+)/m.exec(text)?.[1] ?? '',
        name: /\bname: *(?:&\w+ )?["']?([\w.-]*)/.exec(text)?.[1] ?? '',
        line,
      };
    });
  }

  function start({ document: { file }, key, parent }: RenderedObject): Place | undefined {
    if (file === undefined) return parent && start(parent);
    const ofKind = outlines
      .getOrInsertComputed(file, () => outline(file))
      .filter(({ kind }) => kind === key.kind);
    const [named] = ofKind
      .filter(({ name }) => key.name.includes(name))
      .sort((a, b) => b.name.length - a.name.length);
    return { file, line: (named ?? ofKind[0])?.line ?? 1, column: 1 };
  }

  /** Finds each occurrence of the value in a file, scored by how much of its field path appears in `hint`. */
  function occurrences(file: string, value: string, hint: string): readonly (readonly [number, Place])[] {
    const text = checkout.text(file);
    if (!text.includes(value)) return [];
    const exact = documentsOf(file).flatMap((document) =>
      leavesOf(document.value ?? null)
        .filter((leaf) => leaf.value === value)
        .map(({ label, path }): [number, Place] => {
          const words = `${fieldAt(document.value, 'metadata', 'name')}.${label}`.split(/[.[\]]/);
          return [words.filter((word) => hint.includes(word)).join('').length, document.placeOf(path)];
        }),
    );
    if (exact.length > 0) return exact;
    return text.split('\n').flatMap((line, index) => {
      const column = line.indexOf(value) + 1;
      return column > 0 && /^[^#]*[:=] *["']?$/.test(line.slice(0, column - 1))
        ? [[0, { file, line: index + 1, column }] as const]
        : [];
    });
  }

  /** Searches the patches, variables and values that went into the object, nearest first. */
  function search(object: RenderedObject, value: string, hint: string): Place | undefined {
    const { inputs, parent } = object;
    const files = new Set(
      [parent?.document.file ?? [], inputs.size > MAX_SEARCHED_FILES ? [] : [...inputs]].flat(),
    );
    const [best, second] = [...files]
      .flatMap((file) => occurrences(file, value, hint))
      .sort((a, b) => b[0] - a[0]);
    if (best === undefined) return parent && search(parent, value, `${hint} ${parent.key.name}`);
    return best[0] === second?.[0] ? undefined : best[1];
  }

  function ofField(object: RenderedObject, path: FieldPath): Place | undefined {
    const first = start(object);
    if (path.length === 0) return first;
    const { file } = object.document;
    const own =
      file === undefined ? undefined : documentsOf(file).find(({ lines }) => lines[1] >= (first?.line ?? 1));
    const value: Json | undefined = fieldAt(object.value, ...path);
    const isOverridden = typeof value === 'string' && value !== '' && fieldAt(own?.value, ...path) !== value;
    const found = isOverridden ? search(object, value, `${object.key.name} ${path.join(' ')}`) : undefined;
    return found ?? (own?.value === undefined ? first : own.placeOf(path));
  }

  return { ofField, inFile: (file, path) => documentsOf(file)[0]?.placeOf(path) };
}
