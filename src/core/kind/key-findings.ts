import { ANNOTATION_PREFIX, NOTE_ANNOTATION } from '#core/object/annotations.ts';
import {
  DATA_ANNOTATIONS,
  isKnownAnnotation,
  KNOWN_LABELS,
  PARAMETER_KEY,
  USER_ANNOTATIONS,
} from '#core/object/known-keys.ts';
import type { KubeObject } from '#core/object/object.ts';
import { ownKeyName } from '#core/object/own-key.ts';
import { nearestName } from '#core/text/nearest-name.ts';
import { alertValueFindings } from './alert-findings.ts';
import { REPORTING_ANNOTATIONS } from './edited-at.ts';
import type { Finding } from './kind.ts';
import { intendedSchedulingKey } from './near-miss.ts';

type Field = 'annotations' | 'labels';
type Keyed = Pick<KubeObject, 'kind' | 'metadata'>;
const FIELDS: readonly Field[] = ['annotations', 'labels'];

/** Suggests a known key by edit distance, then by shared words, then by its first letters (`pin` for `pinned`). */
function suggestName(name: string, known: readonly string[]): string | undefined {
  const byStart = (length: number) => known.find((one) => one.slice(0, length) === name.slice(0, length));
  const words = name.split('-');
  const byWords = known.find(
    (one) => words.length > 1 && words.every((word) => one.split('-').includes(word)),
  );
  return nearestName(name, known) ?? byWords ?? byStart(6) ?? byStart(3);
}

/** The first match wins, and `max-gap` on a claim is not the key of a schedule. */
function likelyNames(kind: string, allowed: readonly string[] | undefined): readonly string[] {
  if (allowed !== undefined) return USER_ANNOTATIONS.filter((name) => allowed.includes(name));
  const holdsData = kind === 'PersistentVolumeClaim' || kind === 'StatefulSet';
  return [...(holdsData ? DATA_ANNOTATIONS : []), ...USER_ANNOTATIONS, ...KNOWN_LABELS];
}

function homeOf(name: string): Field | undefined {
  if (isKnownAnnotation(name)) return 'annotations';
  return KNOWN_LABELS.includes(name) ? 'labels' : undefined;
}

function keyProblem(
  { kind, metadata }: Keyed,
  field: Field,
  key: string,
  allowed: readonly string[] | undefined,
): Pick<Finding, 'what' | 'fix' | 'resembles'> | undefined {
  const name = ownKeyName(key, field);
  if (name === undefined) return undefined;
  const home = key.startsWith(ANNOTATION_PREFIX) ? homeOf(name) : undefined;
  const noun = field.slice(0, -1);
  if (home === undefined) {
    const meant =
      intendedSchedulingKey(name, metadata[field]?.[key]) ?? suggestName(name, likelyNames(kind, allowed));
    const what = `unknown ${noun} ${key.slice(0, 120)}`;
    if (meant === undefined) return { what, fix: 'remove it, or use a prefix of your own' };
    const place = homeOf(meant) === field ? '' : ` in metadata.${homeOf(meant)}`;
    const resembles = `${ANNOTATION_PREFIX}${meant}`;
    return { what, fix: `did you mean ${resembles}${place}?`, resembles };
  }
  // Only a Backup has `notes`.
  if (name === 'notes' && kind !== 'Backup')
    return {
      what: `unknown ${noun} ${key}`,
      fix: `did you mean ${NOTE_ANNOTATION}?`,
      resembles: NOTE_ANNOTATION,
    };
  if (allowed?.includes(name) === false && !name.startsWith(PARAMETER_KEY))
    return {
      what: `the ${noun} ${key} has no meaning on a ${kind}`,
      fix: 'remove it, or move it to the object that it is meant for',
    };
  if (home === field) return undefined;
  return { what: `${key} does not belong in metadata.${field}`, fix: `did you mean metadata.${home}?` };
}

/**
 * Warns about unknown and misplaced `minutehand.dev/` keys in an object's metadata.
 * @param reported other findings about the object, whose keys are not reported again
 * @param allowed the names that have a meaning on this kind (default: all)
 */
export function keyFindings(
  object: Keyed,
  reported: readonly Finding[] = [],
  allowed?: readonly string[],
): Finding[] {
  const { metadata } = object;
  // With `allowed` set, any finding stops a Plan's deletions. A setting for alerts must not stop them.
  const values = allowed === undefined ? alertValueFindings(metadata) : [];
  const findings = values.filter((one) => !reported.some(({ path }) => path[2] === one.path[2]));
  for (const field of FIELDS)
    for (const key in metadata[field]) {
      const problem = keyProblem(object, field, key, allowed);
      if (problem === undefined || reported.some(({ path }) => path[1] === field && path[2] === key))
        continue;
      findings.push({ code: 'UnknownKey', severity: 'warning', path: ['metadata', field, key], ...problem });
    }
  return findings;
}

/** Describes each annotation for health or alerts that is invalid, misspelled or misplaced. */
export function reportingWarnings(object: Keyed): readonly string[] {
  return keyFindings(object)
    .filter(({ path, resembles }) => REPORTING_ANNOTATIONS.includes(resembles ?? String(path[2])))
    .map(({ what, fix }) => `${what}; ${fix}`);
}
