import { isObject } from '#core/object/canonical.ts';
import type { Json, JsonObject, KubeObject, ManagedFieldsEntry } from '#core/object/object.ts';
import { type Instant, parseInstant } from '#core/time/instant.ts';
import { withoutAnnotatedAnchor } from './annotated-anchor.ts';
import { isHandedOver } from './handover.ts';
import type { ScheduleKind, Settings } from './kind.ts';
import { settingsFor } from './settings-for.ts';

export const FIELD_MANAGER = 'minutehand';

/** The controller that manages an object. */
export type Writer =
  | { readonly state: 'ours' }
  /** `since` is the source of this result: the configuration, or managedFields (`record`). */
  | { readonly state: 'observed'; readonly actor: string; readonly since: 'configuration' | 'record' };

const OURS: Writer = { state: 'ours' };

function statusMarks(entry: ManagedFieldsEntry): JsonObject | undefined {
  const status = entry.fieldsV1?.['f:status'];
  return isObject(status) ? status : undefined;
}

/** Minutehand writes statuses in only one way, so any other operation under its name comes from another client. */
export function isMinutehandStatusEntry({ manager, operation, subresource }: ManagedFieldsEntry): boolean {
  return manager === FIELD_MANAGER && operation === 'Apply' && subresource === 'status';
}

function nameOf({ manager = 'an unnamed manager' }: ManagedFieldsEntry): string {
  return manager === FIELD_MANAGER ? `another field manager named ${FIELD_MANAGER}` : manager;
}

function hasMark(marks: JsonObject | undefined, field: string): boolean {
  return marks !== undefined && marks[`f:${field}`] !== undefined;
}

/**
 * Returns the other manager of any of these status fields. A set field without an owner counts as foreign,
 * unless the object has no managedFields at all.
 */
function foreignManager(object: KubeObject, fields: readonly string[]): string | undefined {
  const entries = object.metadata.managedFields;
  if (entries === undefined || entries.length === 0) return undefined;
  const ours: JsonObject[] = [];
  for (const entry of entries) {
    const marks = statusMarks(entry);
    if (marks === undefined) continue;
    if (isMinutehandStatusEntry(entry)) ours.push(marks);
    else if (fields.some((field) => hasMark(marks, field))) return nameOf(entry);
  }
  const status = isObject(object.status) ? object.status : {};
  const isMarked = (field: string): boolean => ours.some((marks) => hasMark(marks, field));
  const ownerless = fields.some((field) => status[field] !== undefined && !isMarked(field));
  return ownerless ? 'an unrecorded manager' : undefined;
}

/** Returns the status fields that Minutehand has applied, without the conditions of other managers. */
export function ownedStatus({ metadata, status }: KubeObject): JsonObject {
  if (!isObject(status)) return {};
  const { managedFields = [] } = metadata;
  if (managedFields.length === 0) return status;
  const entry = managedFields.find(isMinutehandStatusEntry);
  const marks = entry && statusMarks(entry);
  if (marks === undefined) return {};
  const owned = Object.fromEntries(Object.entries(status).filter(([field]) => hasMark(marks, field)));
  const { conditions } = owned;
  const items = marks['f:conditions'];
  // An atomic list has one owner, and no marks for its items.
  if (!Array.isArray(conditions) || !isObject(items) || Object.keys(items).length === 0) return owned;
  const isOwn = (one: Json): boolean => isObject(one) && `k:${JSON.stringify({ type: one.type })}` in items;
  return { ...owned, conditions: conditions.filter(isOwn) };
}

/** Returns another manager that owns any part of the status. */
export function otherStatusManager({ metadata: { managedFields = [] } }: KubeObject): string | undefined {
  const other = managedFields.find(
    (entry) => !isMinutehandStatusEntry(entry) && statusMarks(entry) !== undefined,
  );
  return other === undefined ? undefined : nameOf(other);
}

/**
 * The status fields that Minutehand writes, the configured mode, and the controller that writes them in observe
 * mode.
 */
export interface StatusOwnership {
  readonly fields: readonly string[];
  readonly mode: 'manage' | 'observe';
  readonly otherWriter: string;
}

export function statusWriter(object: KubeObject, { fields, mode, otherWriter }: StatusOwnership): Writer {
  if (mode === 'observe') return { state: 'observed', actor: otherWriter, since: 'configuration' };
  const manager = foreignManager(object, fields);
  return manager === undefined ? OURS : { state: 'observed', actor: manager, since: 'record' };
}

export function writerOf(kind: ScheduleKind, object: KubeObject, settings: Settings): Writer {
  if (isHandedOver(kind, object)) return OURS;
  const { id, rules } = kind;
  const configured = settingsFor(settings, object).writers[id] ?? rules.writer;
  const mode = kind.isAlwaysObserved?.(object) ? 'observe' : configured;
  return statusWriter(withoutAnnotatedAnchor(rules, object), {
    fields: rules.statusFields,
    mode,
    otherWriter: rules.otherWriter,
  });
}

/**
 * Whether the schedule may have been handed back since its last slot: Minutehand recorded that slot, and an edit
 * followed. Minutehand's next status write ends this state.
 */
export function isJustHandedBack(kind: ScheduleKind, object: KubeObject): boolean {
  const { handover } = kind.rules;
  const { managedFields = [] } = object.metadata;
  const written = managedFields.find(isMinutehandStatusEntry)?.time;
  if (handover === undefined || written === undefined || isHandedOver(kind, object)) return false;
  return (
    foreignManager(object, [handover.slotField]) === undefined &&
    managedFields.some(({ subresource, time = '' }) => !subresource && time >= written)
  );
}

/** A hand-back is an edit. It may have followed a tick that started the slot after `anchor`, and was killed. */
export function mayBeHandedBack(kind: ScheduleKind, object: KubeObject, anchor: Instant): boolean {
  const { managedFields = [] } = object.metadata;
  const isLaterEdit = ({ subresource, time = '' }: ManagedFieldsEntry): boolean =>
    !subresource && (parseInstant(time) ?? anchor) > anchor;
  return (
    kind.rules.handover !== undefined && (isJustHandedBack(kind, object) || managedFields.some(isLaterEdit))
  );
}

export interface FieldOwners {
  readonly field: string;
  readonly managers: readonly string[];
}

export function fieldOwners(object: KubeObject, fields: readonly string[]): readonly FieldOwners[] {
  const { managedFields = [] } = object.metadata;
  const status = isObject(object.status) ? object.status : {};
  const managersOf = (field: string): readonly string[] => [
    ...new Set(
      managedFields
        .filter((entry) => hasMark(statusMarks(entry), field))
        .map((entry) => (isMinutehandStatusEntry(entry) ? FIELD_MANAGER : nameOf(entry))),
    ),
  ];
  return fields
    .filter((field) => status[field] !== undefined)
    .map((field) => ({ field, managers: managersOf(field) }));
}
