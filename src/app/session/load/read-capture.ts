/** Loads a capture as the input of a command. */

import { type Config, readConfigData } from '#app/session/config/config.ts';
import type { Registry } from '#app/session/ports.ts';
import { CAPTURE_FORMAT, CAPTURE_KIND, type Capture } from '#core/capture/capture.ts';
import { malformedPlaces, placeLookupFrom } from '#core/capture/places.ts';
import { type LiveObject, labelledId, liveId } from '#core/kind/driver.ts';
import type { Diagnostic, DiagnosticCode } from '#core/model/diagnostic.ts';
import { type Listing, typeId } from '#core/model/observed.ts';
import { isObject } from '#core/object/canonical.ts';
import { keyId, keyOf, keyText } from '#core/object/key.ts';
import type { FieldPath, JsonObject, KubeObject, Place, SourcedObject } from '#core/object/object.ts';
import { omitUndefined } from '#core/object/omit-undefined.ts';
import { itemsAt } from '#core/object/value-at.ts';
import { parseInstant } from '#core/time/instant.ts';
import { zodFindings } from '#kubernetes/api/zod-findings.ts';
import { defaultLimits } from '#source/limits.ts';
import { readObject } from '#source/objects/read-object.ts';
import { tooDeepProblem } from '#source/text/describe.ts';
import { CaptureFile, type SerializedListing, type SerializedObject } from './capture-schema.ts';

export type ReadCapture =
  | { readonly ok: true; readonly capture: Capture; readonly config: Config }
  | { readonly ok: false; readonly diagnostics: readonly Diagnostic[] };

/** Collects the errors in a capture. Any error rejects the whole file. */
interface Reader {
  readonly placeOf: (path: FieldPath) => Place;
  readonly report: (
    path: FieldPath,
    what: string,
    more?: { code?: DiagnosticCode; fix?: string | undefined },
  ) => void;
}

const MAX_DIAGNOSTICS = 20;
const CAPTURE_FIX = 'create one with `minutehand capture > capture.yaml`, or use -f for manifests';

/** Whether the path is a missing field of an owner reference. Stores allow that, so captures must too. */
function isLeftOut(value: JsonObject, [root, list, ...path]: FieldPath): boolean {
  if (root !== 'metadata' || list !== 'ownerReferences' || path.length !== 2) return false;
  const owner = itemsAt(value, root, list)[Number(path[0])];
  return isObject(owner) && !Object.hasOwn(owner, String(path[1]));
}

function readKubeObject(value: JsonObject, path: FieldPath, reader: Reader): KubeObject | undefined {
  const reading = readObject(value);
  if ('object' in reading) return reading.object;
  const problems = reading.faults.filter((problem) => !isLeftOut(value, problem.path));
  for (const { code, what, fix, path: below } of problems)
    reader.report([...path, ...below], what, { code, fix });
  // The UID is enough to identify an owner.
  return problems.length === 0 ? (value as unknown as KubeObject) : undefined;
}

function readSource(file: SerializedObject, path: FieldPath, reader: Reader): readonly SourcedObject[] {
  const object = readKubeObject(file.object, [...path, 'object'], reader);
  const { places, provisional, assumedCreation } = file;
  for (const pointer of places ? malformedPlaces(places) : [])
    reader.report([...path, 'places', 'fields', pointer], `the position of ${pointer} must be LINE:COLUMN`);
  if (object === undefined) return [];
  const placeOf = places && placeLookupFrom(places);
  return [omitUndefined({ object, placeOf, provisional, assumedCreation })];
}

/** Reports each duplicate at its second occurrence. */
function rejectDuplicates<T>(
  items: readonly T[],
  path: FieldPath,
  idOf: (item: T) => readonly [id: string, text: string],
  reader: Reader,
): void {
  const seen = new Set<string>();
  for (const [index, item] of items.entries()) {
    const [id, text] = idOf(item);
    if (seen.has(id)) {
      const fix = 'remove the duplicate';
      reader.report([...path, index], `${text} is in the capture twice`, { code: 'DuplicateObject', fix });
    }
    seen.add(id);
  }
}

function readListing(file: SerializedListing, path: FieldPath, reader: Reader): Listing {
  switch (file.state) {
    case 'absent':
      return { state: 'absent' };
    case 'unreadable':
      return omitUndefined({ state: 'unreadable', reason: file.reason, fault: file.fault });
    case 'read': {
      const { incomplete, scope } = file;
      const objects = file.objects.flatMap((one, index) =>
        readSource(one, [...path, 'objects', index], reader),
      );
      const unreadable = file.unreadable?.flatMap((one, index) =>
        readSource(one, [...path, 'unreadable', index], reader).map((source) => ({
          source,
          reason: one.reason,
        })),
      );
      const keys = objects.map(({ object }) => keyOf(object));
      for (const [index, key] of keys.entries())
        if (key.group !== file.group || key.kind !== file.kind)
          reader.report(
            [...path, 'objects', index],
            `${keyText(key)} does not belong in the list of ${file.kind}`,
          );
      rejectDuplicates(keys, [...path, 'objects'], (key) => [keyId(key), keyText(key)], reader);
      return omitUndefined({
        state: 'read',
        objects,
        incomplete: incomplete && new Map(Object.entries(incomplete)),
        scope: scope && { namespaces: new Set(scope.namespaces), reason: scope.reason },
        unreadable,
      });
    }
  }
}

function readAnswer(
  file: CaptureFile['found'][number],
  path: FieldPath,
  reader: Reader,
): LiveObject | undefined {
  switch (file.state) {
    case 'found': {
      const object = readKubeObject(file.object, [...path, 'object'], reader);
      return object === undefined ? undefined : { state: 'found', object };
    }
    case 'missing':
    case 'unserved':
      return { state: file.state };
    case 'failed':
      return { state: 'failed', reason: file.reason };
  }
}

function readFile(file: CaptureFile, reader: Reader): Capture | undefined {
  const { program, origin, config, findings, failedReads } = file;
  const now = parseInstant(file.now);
  if (now === undefined) {
    const fix = 'use an RFC 3339 time such as 2026-11-29T03:00:00Z';
    reader.report(['now'], `now is ${JSON.stringify(file.now)}, which is not a valid time`, { fix });
    return undefined;
  }
  const lists = file.lists.map((one, index) => {
    const { group, kind } = one;
    return { group, kind, listing: readListing(one, ['lists', index], reader) };
  });
  rejectDuplicates(lists, ['lists'], (one) => [typeId(one), `the list of ${one.kind}`], reader);
  const found = file.found.flatMap((one, index) => {
    const { group, kind, namespace, name } = one;
    const answer = readAnswer(one, ['found', index], reader);
    return answer === undefined ? [] : [{ reference: { group, kind, namespace, name }, answer }];
  });
  rejectDuplicates(found, ['found'], ({ reference }) => [liveId(reference), keyText(reference)], reader);
  const labelled = file.labelled.map((one, index) => {
    const { group, kind, namespace, labels } = one;
    return { group, kind, namespace, labels, listing: readListing(one, ['labelled', index], reader) };
  });
  rejectDuplicates(labelled, ['labelled'], (one) => [labelledId(one), `the search for ${one.kind}`], reader);
  return { program, now, origin, config, findings, failedReads, lists, found, labelled };
}

export function notACapture(place: Place, why: string): Diagnostic {
  const what = `the file is not a capture: ${why}`;
  return { code: 'InvalidCapture', severity: 'error', place, what, fix: CAPTURE_FIX };
}

function headProblem(value: JsonObject, { placeOf }: Reader): Diagnostic | undefined {
  const { kind, formatVersion, program } = value;
  if (kind !== CAPTURE_KIND) {
    const shown = typeof kind === 'string' ? JSON.stringify(kind) : 'missing';
    return notACapture(placeOf(['kind']), `its kind is ${shown}, expected ${CAPTURE_KIND}`);
  }
  if (formatVersion === CAPTURE_FORMAT) return undefined;
  const place = placeOf(['formatVersion']);
  if (!Number.isSafeInteger(formatVersion) || Number(formatVersion) < CAPTURE_FORMAT) {
    const shown = formatVersion === undefined ? 'missing' : JSON.stringify(formatVersion);
    const what = `formatVersion is ${shown}, not ${CAPTURE_FORMAT}`;
    return { code: 'CaptureVersion', severity: 'error', place, what, fix: CAPTURE_FIX };
  }
  const by = typeof program === 'string' ? `, Minutehand ${program}` : '';
  const what = `the capture was made by a newer version${by}: its format is ${String(formatVersion)}, and this build reads ${CAPTURE_FORMAT}`;
  const fix = 'use that version, or capture again with this one';
  return { code: 'CaptureVersion', severity: 'error', place, what, fix };
}

export function invalid(diagnostics: readonly Diagnostic[]): ReadCapture {
  return { ok: false, diagnostics: diagnostics.slice(0, MAX_DIAGNOSTICS) };
}

function isDeeperThan(value: unknown, levels: number): boolean {
  if (typeof value !== 'object' || value === null) return false;
  return levels === 0 || Object.values(value).some((member) => isDeeperThan(member, levels - 1));
}

/** Validates the parsed content of a capture. */
export function readCaptureData(
  registry: Registry,
  value: JsonObject,
  placeOf: Reader['placeOf'],
): ReadCapture {
  const found: Diagnostic[] = [];
  const reader: Reader = {
    placeOf,
    report: (path, what, { code = 'InvalidCapture', fix } = {}) => {
      if (found.length < MAX_DIAGNOSTICS)
        found.push(omitUndefined({ code, severity: 'error', place: placeOf(path), what, fix }));
    },
  };
  const head = headProblem(value, reader);
  if (head !== undefined) return invalid([head]);
  if (isDeeperThan(value, defaultLimits.depth))
    return invalid([{ ...tooDeepProblem(defaultLimits.depth), severity: 'error', place: placeOf([]) }]);
  const parsed = CaptureFile.safeParse(value);
  if (!parsed.success) {
    for (const { path, what, fix } of zodFindings(parsed.error.issues, value, []))
      reader.report(path ?? [], what, { fix });
    return invalid(found);
  }
  const capture = readFile(parsed.data, reader);
  const config = readConfigData(registry, parsed.data.config, (path) => placeOf(['config', ...path]));
  if (!config.ok) found.push(...config.diagnostics);
  if (capture === undefined || !config.ok || found.length > 0) return invalid(found);
  return { ok: true, capture, config: config.config };
}
