import { isObject } from '#core/object/canonical.ts';
import type { FieldPath, Place, SourcedObject } from '#core/object/object.ts';
import { pointerOf } from '#core/object/value-at.ts';

/** Source positions of an object's fields: JSON pointer → the positions of key and value. */
export interface PlacesDocument {
  readonly file: string;
  readonly document?: number;
  readonly fields: Readonly<Record<string, string>>;
}

type PlaceOf = NonNullable<SourcedObject['placeOf']>;

/** A key that no manifest has. Looking it up yields the position of the parent's key. */
const NOWHERE = '\0';

function pathsIn(value: unknown, path: FieldPath = []): readonly FieldPath[] {
  const members = Array.isArray(value)
    ? value.map((item, index) => [index, item] as const)
    : isObject(value)
      ? Object.entries(value).filter(([, member]) => member !== undefined)
      : [];
  return [path, ...members.flatMap(([step, member]) => pathsIn(member, [...path, step]))];
}

/** Includes the file name if the field is in a different file from the object. */
function placeText({ file, line, column }: Place, home: string): string {
  return file === home ? `${line}:${column}` : `${line}:${column}:${file}`;
}

export function toPlacesDocument({ object, placeOf }: SourcedObject): PlacesDocument | undefined {
  if (placeOf === undefined) return undefined;
  const { file, document } = placeOf([]);
  const fields = pathsIn(object).map((path) => {
    const texts = [placeOf([...path, NOWHERE]), placeOf(path)].map((place) => placeText(place, file));
    return [pointerOf(path), [...new Set(texts)].join(' | ')] as const;
  });
  return { file, ...(document === undefined ? {} : { document }), fields: Object.fromEntries(fields) };
}

const PLACE = /^(\d{1,9}):(\d{1,9})(?::(.+))?$/s;

function readPlace(text: string, { file, document }: PlacesDocument): Place | undefined {
  const [, line, column, other] = PLACE.exec(text) ?? [];
  if (line === undefined || column === undefined) return undefined;
  const at = { file: other ?? file, line: Number(line), column: Number(column) };
  return document === undefined || other !== undefined ? at : { ...at, document };
}

function readMark(text: string, document: PlacesDocument): Record<'key' | 'value', Place> | undefined {
  const [first = '', second = first] = text.split(' | ');
  const key = readPlace(first, document);
  const value = readPlace(second, document);
  return key && value && { key, value };
}

export function malformedPlaces(document: PlacesDocument): readonly string[] {
  return Object.entries(document.fields).flatMap(([at, text]) =>
    readMark(text, document) === undefined ? [at] : [],
  );
}

/** Rebuilds the position lookup. A missing field resolves to its nearest parent's key. */
export function placeLookupFrom(document: PlacesDocument): PlaceOf {
  const markAt = (path: FieldPath) => {
    const text = document.fields[pointerOf(path)];
    return text === undefined ? undefined : readMark(text, document);
  };
  return (path) => {
    const exact = markAt(path);
    if (exact !== undefined) return exact.value;
    for (let length = path.length - 1; length >= 0; length -= 1) {
      const parent = markAt(path.slice(0, length));
      if (parent !== undefined) return parent.key;
    }
    return { file: document.file, line: 1, column: 1 };
  };
}
