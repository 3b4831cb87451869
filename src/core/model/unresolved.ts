import { isObject } from '#core/object/canonical.ts';
import type { FieldPath, Json, ObjectKey, Place } from '#core/object/object.ts';
import { looksLikeCron } from '#core/text/cron-pattern.ts';

export const UNRESOLVED_REASONS = [
  'not-rendered',
  'unreadable',
  'unsupported-kind',
  'unknown-variable',
  'unknown-values',
  'other-repository',
  'remote-base',
  'remote-chart',
  'generator',
  'resource-set',
  'plugin',
  'missing-path',
  'build-failed',
  'unset-variable',
  'target-not-found',
] as const;
export type UnresolvedReason = (typeof UNRESOLVED_REASONS)[number];

/** Prefix of the placeholders that replace unknown values in rendered manifests. */
export const PLACEHOLDER_PREFIX = 'unknown-variable-';
/** Matches our placeholders, unsubstituted variables, a renderer's placeholders and SOPS ciphertext. */
export const UNCERTAIN_TEXT = /unknown-variable-|\$\{\w|\.\.PLACEHOLDER_|ENC\[AES256_GCM,/;

/** A file or object that can affect schedules and was not evaluated. */
export interface Unresolved {
  readonly reason: UnresolvedReason;
  readonly message: string;
  readonly file: string;
  readonly line: number;
  readonly object?: ObjectKey;
  /** The cluster or overlay, in a repository that has several. */
  readonly target?: string;
}

export interface UnresolvedInput extends Unresolved {
  /** Identifies the entry on both sides of a comparison. */
  readonly id: string;
  /** All known input of the entry. It may contain secrets, so only timing values are printed. */
  readonly content: Json;
  /** The name of the remote chart that is not available. */
  readonly chart?: string | undefined;
  /** The entry is a schedule, or it renders one on the other side of the diff. */
  readonly holdsSchedule?: boolean;
  /** The other side of the diff renders this input. */
  readonly isRenderedOnOtherSide?: boolean;
  /** The input is only a part of its object's build, and the other side of the diff has that object without it. */
  readonly isPartOfKeptObject?: boolean;
  /**
   * Set if more is known about how the input is deployed. `unused`: nothing deploys the file. `optional`: the same,
   * and it belongs to a component, which exists before and after its users. `referent`: the object was evaluated, but
   * an unresolved schedule may refer to it.
   */
  readonly use?: 'unused' | 'optional' | 'referent';
  /** A build that fails may be the one that deploys the file. */
  readonly isBehindFailedBuild?: boolean;
  /** The file belongs to a tool that only `--renderer` runs. */
  readonly needsRenderer?: boolean;
  readonly placeOf?: (path: FieldPath) => Place | undefined;
}

/** Whether the entry is a mistake in the repository, as opposed to a limit of offline rendering. */
export function isRepositoryError({ reason }: Pick<Unresolved, 'reason'>): boolean {
  return reason === 'build-failed' || reason === 'missing-path' || reason === 'unset-variable';
}

/** Keeps the fields that may be printed. */
export function toUnresolved({ reason, message, file, line, object, target }: Unresolved): Unresolved {
  return { reason, message, file, line, ...(object && { object }), ...(target !== undefined && { target }) };
}

export type Scalar = string | number | boolean | null;

export interface JsonLeaf {
  readonly path: FieldPath;
  /** The dotted path. List items with a unique name go by that name, so an insertion does not shift them. */
  readonly label: string;
  readonly value: Scalar;
}

function itemLabels(items: readonly Json[]): readonly string[] {
  const names = items.map((item) => (isObject(item) ? (item['name'] ?? item['app'] ?? item['path']) : null));
  const areUnique = names.every((name) => typeof name === 'string') && new Set(names).size === names.length;
  return names.map((name, index) => String(areUnique ? name : index));
}

export function leavesOf(value: Json, path: FieldPath = [], label = ''): readonly JsonLeaf[] {
  if (value === null || typeof value !== 'object') return [{ path, label, value }];
  if (isObject(value)) {
    const prefix = label === '' ? '' : `${label}.`;
    return Object.entries(value).flatMap(([key, inner]) => leavesOf(inner, [...path, key], prefix + key));
  }
  const labels = itemLabels(value);
  return value.flatMap((item, index) => leavesOf(item, [...path, index], `${label}[${labels[index]}]`));
}

/** Whether a leaf's label names a calendar, a concurrency group or a predecessor, directly or in a JSON patch. */
export function isSchedulingAnnotation(label: string): boolean {
  return /minutehand\.dev(?:\/|~1)(?:cron|except|concurrency-group|after)\b/.test(label);
}

/** Whether a value is a cron expression or a related setting, such as a time zone or a suspend flag. */
export function isTimingLeaf({ label, value }: JsonLeaf): boolean {
  return (
    looksLikeCron(value) ||
    isSchedulingAnnotation(label) ||
    /(?:^|[./])(?:schedule|cron|suspend|paused|time_?zone|jitter)(?:\]\.value)?$/i.test(label)
  );
}

/** A declaration in a file that is not deployed. */
export interface UnusedDeclaration {
  readonly file: string;
  readonly reason: 'unlisted' | 'switched-off';
}
