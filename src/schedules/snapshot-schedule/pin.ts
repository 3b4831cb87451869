import { isObject } from '#core/object/canonical.ts';
import type { Json, JsonObject, KubeObject } from '#core/object/object.ts';
import { omitUndefined } from '#core/object/omit-undefined.ts';
import { readTimeValue, type TimeField, timeOf } from '#core/object/time-field.ts';
import { textMember } from '#core/object/value-at.ts';
import type { SlotProgress } from '#core/slot/due-window.ts';
import { parseJitter } from '#core/time/duration.ts';
import { formatIfSet, formatInstant, type Instant } from '#core/time/instant.ts';
import type { EffectiveTiming } from './timing.ts';

/** A slot recorded in the status. Only the pin has `cron`, `timezone` and `jitter`. */
export interface SlotField {
  readonly at: TimeField;
  readonly cron?: string | undefined;
  readonly timezone?: string | undefined;
  readonly jitter?: string | undefined;
  /** Base slots up to this time do not run again. */
  readonly basesAfter?: Instant | undefined;
  readonly value: JsonObject;
}

type SlotName = 'lastSchedule' | 'nextSchedule' | 'lastSuccessfulSchedule' | 'lastFailedSchedule';

/** Returns undefined for a missing or null field. `scheduledAt` is an alias for `at`. */
export function slotField(status: Json | undefined, name: SlotName): SlotField | undefined {
  const value = isObject(status) ? status[name] : undefined;
  if (value === undefined || value === null) return undefined;
  if (!isObject(value)) return { at: readTimeValue(value), value: {} };
  return {
    at: readTimeValue(value.at ?? value.scheduledAt),
    cron: textMember(value, 'cron'),
    timezone: textMember(value, 'timezone'),
    jitter: textMember(value, 'jitter'),
    basesAfter: timeOf(readTimeValue(value['basesAfter'])),
    value,
  };
}

/** A parsed schedule with its references resolved. */
export interface ResolvedSchedule {
  readonly schedule: KubeObject;
  readonly cron: string;
  readonly suspended: boolean;
  readonly handedOver: boolean;
  readonly deadlineSeconds: number | undefined;
  readonly effective: EffectiveTiming;
  readonly progress: SlotProgress;
  /** The pin is missing or invalidated, so it must be recomputed. */
  readonly needsNewPin: boolean;
  /** Why a target policy is unusable, if one is. */
  readonly missing: string | undefined;
  /** The setting whose change invalidated the pin. */
  readonly voidedBy: 'cron' | 'timezone' | 'jitter' | undefined;
  /** The message to report if no policy matches the selector. */
  readonly unmatched: string | undefined;
  /** The target policies could be determined. */
  readonly targetsKnown: boolean;
  /** The schedule uses policyRef. */
  readonly single: boolean;
  /** Set if Kopiur counts the results of a handed-over schedule: the last slot that it has counted. */
  readonly kopiurCount: { readonly upTo: Instant | undefined } | undefined;
  /** The number of failed slots that makes `Ready` false, if `spec.readiness` asks for that. */
  readonly failureThreshold: number | undefined;
}

export function instantOf(field: SlotField | undefined): Instant | undefined {
  return field && timeOf(field.at);
}

/** Normalizes whitespace and leaves H unresolved. */
function recordedCron(cron: string): string {
  return cron.trim().split(/\s+/).join(' ');
}

/** Returns the setting whose change invalidates the pin. Unrecorded settings count as unchanged. */
export function changedPinSetting(
  pin: SlotField,
  cron: string,
  effective: EffectiveTiming,
): 'cron' | 'timezone' | 'jitter' | undefined {
  if (pin.cron !== undefined && recordedCron(pin.cron) !== recordedCron(cron)) return 'cron';
  if (pin.timezone !== undefined && pin.timezone !== effective.zone) return 'timezone';
  const window = pin.jitter === undefined ? undefined : parseJitter(pin.jitter);
  return window !== undefined && window !== effective.jitterSeconds ? 'jitter' : undefined;
}

/** Records the pin with the settings that can invalidate it. */
export function pinRecord(
  at: Instant,
  cron: string,
  { zone, jitter }: EffectiveTiming,
  basesAfter: Instant | undefined,
): JsonObject {
  return omitUndefined({
    at: formatInstant(at),
    cron: recordedCron(cron),
    timezone: zone,
    jitter,
    basesAfter: formatIfSet(basesAfter),
  });
}

/** Whether the schedule has never pinned or started a slot. Only then does runOnCreate apply. */
export function hasNeverScheduled(object: KubeObject): boolean {
  return (
    slotField(object.status, 'nextSchedule') === undefined &&
    slotField(object.status, 'lastSchedule') === undefined
  );
}
