import {
  AFTER_ANNOTATION,
  CRON_ANNOTATION,
  EXCEPT_ANNOTATION,
  SCHEDULER_ANNOTATION,
  SUSPEND_ANNOTATION,
} from '#core/object/annotations.ts';
import { isObject } from '#core/object/canonical.ts';
import { keyOf } from '#core/object/key.ts';
import type { JsonObject, KubeObject, ObjectKey } from '#core/object/object.ts';
import { withSpecField } from '#core/object/spec-field.ts';
import { valueAt } from '#core/object/value-at.ts';
import type { Finding, OpenContext, Opened, ScheduleKind } from './kind.ts';

const SCHEDULER = 'minutehand';

/** The spec field that idles the native scheduler. Undefined if the kind cannot be handed over. */
function nativeSuspendField({ rules, suspension }: ScheduleKind): readonly string[] | undefined {
  return rules.handover === undefined ? undefined : suspension.field;
}

export function isNativelySuspended(kind: ScheduleKind, { spec }: KubeObject): boolean {
  const field = nativeSuspendField(kind);
  return field !== undefined && valueAt(spec ?? {}, field) === true;
}

/** Whether Minutehand schedules the object while its native scheduler sees it as suspended. */
export function isHandedOver(kind: ScheduleKind, object: KubeObject): boolean {
  return (
    object.metadata.annotations?.[SCHEDULER_ANNOTATION] === SCHEDULER && isNativelySuspended(kind, object)
  );
}

/** The object as it was before a hand-back. */
export function asHandedOver(kind: ScheduleKind, object: KubeObject): KubeObject {
  const edit = withSpecField(object, nativeSuspendField(kind) ?? [], true);
  const annotations = { ...object.metadata.annotations, [SCHEDULER_ANNOTATION]: SCHEDULER };
  return { ...(edit.state === 'set' ? edit.object : object), metadata: { ...object.metadata, annotations } };
}

/** The suspend field of a handed-over schedule is always true, so an annotation pauses it. */
export function suspensionOf(kind: ScheduleKind, object: KubeObject): ScheduleKind['suspension'] {
  return isHandedOver(kind, object) ? { field: undefined, annotation: SUSPEND_ANNOTATION } : kind.suspension;
}

/** The edit that hands a schedule over, for use in a message. */
export function handoverAdvice(kind: ScheduleKind): string | undefined {
  const field = nativeSuspendField(kind);
  return (
    field && `set spec.${field.join('.')}: true and the annotation ${SCHEDULER_ANNOTATION}: ${SCHEDULER}`
  );
}

export interface Handover {
  readonly apiVersion: string;
  readonly key: ObjectKey;
  readonly paused: boolean;
  /** The edit that returns the schedule to its native scheduler. */
  readonly handBack: string;
}

/** The admission policy `hand-back` rejects the edit while one of a CronJob's scheduling annotations remains. */
function handBackAdvice(kind: ScheduleKind): string {
  const edit = `set spec.${nativeSuspendField(kind)?.join('.')}: false and remove the annotation ${SCHEDULER_ANNOTATION}`;
  if (!kind.rules.hasCalendars) return edit;
  return `${edit}, with any ${CRON_ANNOTATION}, ${EXCEPT_ANNOTATION} and ${AFTER_ANNOTATION}`;
}

/**
 * Describes a handed-over schedule, or returns undefined. A mistyped scheduler name counts, because the schedule
 * stays suspended.
 */
export function handoverOf(kind: ScheduleKind, object: KubeObject): Handover | undefined {
  if (!object.metadata.annotations?.[SCHEDULER_ANNOTATION] || !isNativelySuspended(kind, object))
    return undefined;
  return {
    apiVersion: object.apiVersion,
    key: keyOf(object),
    paused: object.metadata.annotations?.[SUSPEND_ANNOTATION] === 'true',
    handBack: handBackAdvice(kind),
  };
}

/** The status fields that a tick may write on this object. */
export function writableFields(kind: ScheduleKind, object: KubeObject): readonly string[] {
  const { statusFields, handover } = kind.rules;
  return isHandedOver(kind, object)
    ? statusFields.filter((field) => !handover?.nativeFields.includes(field))
    : statusFields;
}

function finding(severity: Finding['severity'], annotation: string, problem: string, fix: string): Finding[] {
  const path = ['metadata', 'annotations', annotation];
  return [{ code: 'InvalidHandover', severity, path, what: `the annotation ${annotation} ${problem}`, fix }];
}

function unknownValue(annotation: string, value: string, expected: string): Finding[] {
  const problem = `has the unknown value ${JSON.stringify(value.slice(0, 40))}`;
  return finding('error', annotation, problem, `use ${expected}, or remove the annotation`);
}

/** Checks the two annotations. An error means that Minutehand must not start runs. */
export function handoverFindings(kind: ScheduleKind, object: KubeObject): readonly Finding[] {
  const scheduler = object.metadata.annotations?.[SCHEDULER_ANNOTATION];
  const pause = object.metadata.annotations?.[SUSPEND_ANNOTATION];
  if (
    scheduler === undefined &&
    isNativelySuspended(kind, object) &&
    JSON.stringify(object.spec).includes(`"${SCHEDULER_ANNOTATION}"`)
  )
    return finding(
      'warning',
      SCHEDULER_ANNOTATION,
      'has no effect inside the spec',
      `move it to the metadata of the ${object.kind}`,
    );
  if (scheduler === undefined && pause === undefined) return [];
  const field = nativeSuspendField(kind)?.join('.');
  if (field === undefined) {
    const problem = `has no effect on a ${kind.resource.kind}, which has no suspend field`;
    return scheduler === undefined ? [] : finding('warning', SCHEDULER_ANNOTATION, problem, 'remove it');
  }
  if (scheduler === undefined) {
    const problem = 'has no effect, because the schedule is not handed over';
    return pause === 'false' ? [] : finding('warning', SUSPEND_ANNOTATION, problem, `use spec.${field}`);
  }
  if (scheduler !== SCHEDULER) return unknownValue(SCHEDULER_ANNOTATION, scheduler, SCHEDULER);
  if (!isHandedOver(kind, object))
    return finding(
      'error',
      SCHEDULER_ANNOTATION,
      `requires spec.${field}: true, because ${kind.rules.otherWriter} would also start runs`,
      `set spec.${field}: true to hand the schedule over, or remove the annotation to hand it back`,
    );
  return pause === undefined || pause === 'true' || pause === 'false'
    ? []
    : unknownValue(SUSPEND_ANNOTATION, pause, '"true" or "false"');
}

/** Describes a mistyped or misplaced key that was meant to hand the schedule over, or to pause it afterwards. */
export function mistypedHandover(
  kind: ScheduleKind,
  object: KubeObject,
  findings: readonly Finding[],
): string | undefined {
  if (!isNativelySuspended(kind, object)) return undefined;
  const meant = isHandedOver(kind, object) ? SUSPEND_ANNOTATION : SCHEDULER_ANNOTATION;
  const found = findings.find(({ code, path, resembles }) => {
    const key = path.at(-1);
    if (code === 'UnknownKey') return key === meant || resembles === meant;
    // A pause annotation without a handover does no harm, because the schedule is suspended anyway.
    return code === 'InvalidHandover' && (key === meant || key !== SUSPEND_ANNOTATION);
  });
  return found && `${found.what}; ${found.fix}`;
}

/**
 * Opens a handed-over schedule as an ordinary managed one. The kind sees the pause annotation in place of its
 * suspend field, and neither reads nor writes the status fields of the native controller.
 */
export function openHandedOver(kind: ScheduleKind, object: KubeObject, context: OpenContext): Opened {
  const fields = writableFields(kind, object);
  const writable = (status: JsonObject): JsonObject =>
    Object.fromEntries(Object.entries(status).filter(([field]) => fields.includes(field)));
  const isPaused = object.metadata.annotations?.[SUSPEND_ANNOTATION] === 'true';
  const edit = withSpecField(object, nativeSuspendField(kind) ?? [], isPaused);
  const view: KubeObject = {
    ...(edit.state === 'set' ? edit.object : object),
    metadata: object.metadata,
    ...(isObject(object.status) && { status: writable(object.status) }),
  };
  const writers = { ...context.settings.writers, [kind.id]: 'manage' } as const;
  const opened = kind.open(view, {
    ...context,
    settings: { ...context.settings, writers },
    handedOver: true,
    nativeStatus: object.status,
  });
  if (opened.state === 'invalid') return opened;
  const { schedule } = opened;
  return {
    state: 'open',
    schedule: {
      ...schedule,
      object,
      // A run gets its time to live only after its slot is recorded.
      findings: schedule.findings.filter(({ code }) => code !== 'ShortTimeToLive'),
      settle: (input) => {
        const settled = schedule.settle(input);
        return { ...settled, status: writable(settled.status) };
      },
      moveAnchor: (fresh, slot) => writable(schedule.moveAnchor(fresh, slot)),
    },
  };
}
