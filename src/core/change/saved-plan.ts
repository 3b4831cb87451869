import { isObject, sameValue } from '#core/object/canonical.ts';
import { compareText, keyId, keyOf } from '#core/object/key.ts';
import type { Json, JsonObject } from '#core/object/object.ts';
import { textMember, textMembers } from '#core/object/value-at.ts';
import { type Instant, parseInstant } from '#core/time/instant.ts';
import type { ChangeSetDocument } from './change-set-schema.ts';

/**
 * The output of `plan -o json`. Its secrets are masked, so it is compared with a new plan and never applied
 * directly.
 */
export interface SavedPlan {
  readonly now: Instant;
  readonly document: JsonObject;
  /** The `keyId` of each follow-up that it lists. */
  readonly followUps: ReadonlySet<string>;
}

export type SavedPlanResult =
  | { readonly state: 'read'; readonly plan: SavedPlan }
  /** An unsupported format version. */
  | { readonly state: 'otherFormat'; readonly version: string }
  | { readonly state: 'noPlan'; readonly what: string };

const FORMAT: ChangeSetDocument['formatVersion'] = 1;
const NO_PLAN: SavedPlanResult = { state: 'noPlan', what: 'it is not the output of plan -o json' };

export function parseSavedPlan(value: unknown): SavedPlanResult {
  if (!isObject(value)) return { state: 'noPlan', what: 'it is not a JSON object' };
  const { formatVersion, now } = value;
  if (formatVersion === undefined || value.changeSet !== undefined) return NO_PLAN;
  if (formatVersion !== FORMAT)
    return { state: 'otherFormat', version: JSON.stringify(formatVersion).slice(0, 40) };
  const at = typeof now === 'string' ? parseInstant(now) : undefined;
  if (at === undefined || !Array.isArray(value.schedules)) return NO_PLAN;
  return { state: 'read', plan: { now: at, document: value, followUps: followUpsOf(value) } };
}

function followUpsOf({ works }: JsonObject): ReadonlySet<string> {
  const ids = new Set<string>();
  for (const entry of indexPlanEntries(works).values()) {
    if (entry.followUp !== true) continue;
    const { apiVersion = '', kind = '', namespace = '', name = '' } = textMembers(entry);
    ids.add(keyId(keyOf({ apiVersion, kind, metadata: { namespace, name } })));
  }
  return ids;
}

const PLAN_LIST_FIELDS = ['schedules', 'retention', 'works'] as const;
const TOP = ['now', 'graceSeconds'] as const;

type PlanEntries = ReadonlyMap<string, JsonObject>;

function nameOf(entry: JsonObject): string {
  const [kind, namespace, name] = ['kind', 'namespace', 'name'].map(
    (field) => textMember(entry, field) ?? '',
  );
  return `${kind} ${entry.namespace === undefined ? '' : `${namespace}/`}${name}`;
}

function indexPlanEntries(list: Json | undefined): PlanEntries {
  const entries = Array.isArray(list) ? list.filter(isObject) : [];
  return new Map(entries.map((entry) => [`${String(entry.apiVersion)} ${nameOf(entry)}`, entry]));
}

function shown(value: Json | undefined): string {
  return typeof value === 'string' ? value : value === undefined ? '(none)' : JSON.stringify(value);
}

function fieldText(name: string, saved: Json | undefined, current: Json | undefined): string[] {
  return sameValue(saved, current) ? [] : [`${name} ${shown(saved)}, now ${shown(current)}`];
}

/** Returns a schedule's verdict code or an order's state. */
function codeOf({ verdict, state }: JsonObject): Json | undefined {
  return isObject(verdict) ? verdict.code : state;
}

function slotOf({ verdict }: JsonObject): Json | undefined {
  return isObject(verdict) ? verdict.slot : undefined;
}

function entryText(saved: JsonObject | undefined, current: JsonObject | undefined): string | undefined {
  if (saved === undefined) return 'it is new';
  if (current === undefined) return 'it no longer exists';
  if (sameValue(saved, current)) return undefined;
  const differences = [
    ...fieldText('uid', saved.uid, current.uid),
    ...fieldText('resourceVersion', saved.resourceVersion, current.resourceVersion),
    ...fieldText('verdict', codeOf(saved), codeOf(current)),
    ...fieldText('slot', slotOf(saved), slotOf(current)),
  ];
  if (differences.length > 0) return differences.join('; ');
  return sameValue(saved.changes, current.changes) ? 'its verdict changed' : 'its changes differ';
}

const PROSE = new Set(['message', 'note', 'detail', 'actor', 'what', 'why', 'fix']);
/** Status fields that only report results. Plans saved by an earlier version lack them. */
const RESULTS = ['lastSuccessfulTime', 'lastFailureTime', 'consecutiveFailures'];
/** Annotations and labels that only inform, or follow from the spec. Plans saved by an earlier version lack them. */
const RECORDS = [
  'minutehand.dev/artifact',
  'minutehand.dev/warnings',
  'minutehand.dev/spec-hash',
  'velero.io/exclude-from-backup',
];

/** Whether a change only records a result or emits an event. For a finished order, whether all its changes do. */
function onlyRecords(value: Json): boolean {
  if (!isObject(value)) return false;
  const { verb, reason, state, changes } = value;
  if (state === 'finished' && Array.isArray(changes)) return changes.every(onlyRecords);
  return verb === 'event' || (verb === 'annotate' && reason === 'Recorded');
}

function withoutRecords(value: Json): Json {
  if (!isObject(value)) return value;
  const kept = Object.entries(value).filter(([key]) => !RECORDS.includes(key));
  return Object.fromEntries(kept.map(([key, member]) => [key, withoutRecords(member)]));
}

/** Whether a diff entry, or a whole status write, changes nothing but messages. */
function onlyRewords(value: Json): boolean {
  if (!isObject(value)) return false;
  const { path, diff } = value;
  if (Array.isArray(diff)) return diff.length > 0 && diff.every(onlyRewords);
  if (RESULTS.some((field) => path === `/status/${field}`)) return true;
  return typeof path === 'string' && /^\/status\/(.*\/)?message$/.test(path);
}

/** Removes messages, which another release may word differently. Messages in `spec` and `metadata` are kept. */
function withoutProse(value: Json): Json {
  if (Array.isArray(value))
    return value.filter((item) => !onlyRewords(item) && !onlyRecords(item)).map(withoutProse);
  if (!isObject(value)) return value;
  return Object.fromEntries(
    Object.entries(value)
      .filter(([name, member]) => !RESULTS.includes(name) && !(PROSE.has(name) && typeof member === 'string'))
      .map(([name, member]) => [
        name,
        name === 'spec' || name === 'metadata' ? withoutRecords(member) : withoutProse(member),
      ]),
  );
}

/** The fields that are compared. Any other field only informs, so a later version may add it. */
const ENTRY_FIELDS = ['apiVersion', 'kind', 'namespace', 'name', 'uid', 'resourceVersion', 'state'];
const VERDICT_FIELDS = ['code', 'slot', 'next'];

function pick(value: Json | undefined, names: readonly string[]): JsonObject {
  const members = isObject(value) ? Object.entries(value) : [];
  return Object.fromEntries(members.filter(([name]) => names.includes(name)));
}

/** Changes are compared whole, because a new field in one may alter the write. */
function comparableEntries(list: Json = []): PlanEntries {
  return new Map(
    [...indexPlanEntries(withoutProse(list))].map(([id, entry]) => [
      id,
      {
        ...pick(entry, [...ENTRY_FIELDS, 'changes']),
        ...(entry.verdict !== undefined && { verdict: pick(entry.verdict, VERDICT_FIELDS) }),
      },
    ]),
  );
}

/**
 * Describes how a recomputed plan differs from the saved one in its objects, decisions and writes. Empty if they
 * agree. Diagnostics, events, counts and wording are ignored.
 */
export function planDifferences(saved: JsonObject, current: JsonObject): readonly string[] {
  const lists = PLAN_LIST_FIELDS.flatMap((list) => {
    const before = comparableEntries(saved[list]);
    const after = comparableEntries(current[list]);
    return [...new Set([...before.keys(), ...after.keys()])].sort(compareText).flatMap((id) => {
      const [one, other] = [before.get(id), after.get(id)];
      // A later version may list an object only to report on it.
      if (list !== 'schedules' && one === undefined && sameValue(other?.changes, [])) return [];
      const text = entryText(one, other);
      return text === undefined ? [] : [`${nameOf(one ?? other ?? {})}: ${text}`];
    });
  });
  return [...lists, ...TOP.flatMap((name) => fieldText(name, saved[name], current[name]))];
}

const IDENTITY: readonly string[] = ['uid', 'resourceVersion', 'precondition', 'body', 'diff', 'fields'];

function withoutIdentity(value: Json): Json {
  if (Array.isArray(value)) return value.map(withoutIdentity);
  if (!isObject(value)) return value;
  const kept = Object.entries(value).filter(([name]) => !IDENTITY.includes(name));
  return Object.fromEntries(kept.map(([name, member]) => [name, withoutIdentity(member)]));
}

/**
 * Reduces a plan to its actions and reasons. Syncing manifests into a state directory changes uids and
 * versions, but not the decisions.
 */
export function planOutline(document: JsonObject): JsonObject {
  const { schedules, retention, works = [] } = document;
  const lists = { schedules, retention, works };
  const given = Object.entries(lists).filter((entry): entry is [string, Json] => entry[1] !== undefined);
  return Object.fromEntries(given.map(([name, list]) => [name, withoutIdentity(withoutProse(list))]));
}

/** Returns the current status of the object that a plan entry refers to. */
export type StatusOf = (entry: JsonObject) => Json | undefined;

function changesOf({ changes }: JsonObject): readonly JsonObject[] {
  return Array.isArray(changes) ? changes.filter(isObject) : [];
}

/** Whether `held` contains `wanted`. Extra fields that the store assigned, such as a run's uid, are allowed. */
function containsValue(held: Json | undefined, wanted: Json): boolean {
  if (Array.isArray(wanted)) {
    if (!Array.isArray(held) || held.length !== wanted.length) return false;
    return wanted.every((one, index) => containsValue(held[index], one));
  }
  if (!isObject(wanted)) return sameValue(held, wanted);
  return isObject(held) && Object.entries(wanted).every(([name, value]) => containsValue(held[name], value));
}

/** Whether the entry has no remaining changes and its effects are visible. */
function isDone(saved: JsonObject, current: JsonObject | undefined, status: Json | undefined): boolean {
  const changes = changesOf(saved);
  if (current !== undefined && changesOf(current).length > 0) return false;
  if (changes.every(({ verb }) => verb === 'delete')) return true;
  if (current === undefined || !sameValue(saved.uid, current.uid)) return false;
  const writes = changes.filter(({ verb }) => verb === 'apply');
  // Without a status write as evidence, the decision itself must be unchanged.
  return writes.length === 0
    ? [codeOf, slotOf].every((read) => sameValue(read(saved) ?? null, read(current) ?? null))
    : writes.every(({ fields = {} }) => containsValue(status ?? {}, fields));
}

/**
 * Whether a saved plan was already applied: its objects need no more changes and have the planned statuses.
 * The runs may have been deleted since.
 */
export function wasApplied(saved: JsonObject, current: JsonObject, statusOf: StatusOf): boolean {
  let any = false;
  for (const list of PLAN_LIST_FIELDS) {
    const now = indexPlanEntries(current[list]);
    for (const [id, entry] of indexPlanEntries(saved[list])) {
      if (changesOf(entry).length === 0 || entry.followUp === true) continue;
      any = true;
      if (!isDone(entry, now.get(id), statusOf(entry))) return false;
    }
  }
  return any;
}
