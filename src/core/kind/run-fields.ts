import { OWNER_UID_ANNOTATION, SLOT_ANNOTATION } from '#core/object/annotations.ts';
import { isObject } from '#core/object/canonical.ts';
import type { Json, KubeObject } from '#core/object/object.ts';
import { type Instant, instant } from '#core/time/instant.ts';

const MOST_SHOWN = 40;

/** Returns `status.phase`, or the status itself if it is not an object. */
export function phaseValue({ status }: KubeObject): Json {
  return (isObject(status) ? status.phase : status) ?? '';
}

/** Looks up `status.phase`. The empty name stands for a run that has no phase yet. */
export function phaseIn<Phase>(run: KubeObject, phases: Readonly<Record<string, Phase>>): Phase | 'unknown' {
  if (!isObject(run.status ?? {})) return 'unknown';
  const phase = phaseValue(run);
  return typeof phase === 'string' && Object.hasOwn(phases, phase) ? (phases[phase] ?? 'unknown') : 'unknown';
}

export function phaseText(run: KubeObject): string {
  const phase = phaseValue(run);
  return (typeof phase === 'string' ? phase : JSON.stringify(phase)).slice(0, MOST_SHOWN);
}

/** Returns the slot annotation, if Minutehand wrote it for this schedule. */
export function slotMark(
  { metadata: { annotations } }: KubeObject,
  schedule: KubeObject,
): string | undefined {
  const isOwn = annotations?.[OWNER_UID_ANNOTATION] === schedule.metadata.uid;
  return isOwn ? annotations?.[SLOT_ANNOTATION] : undefined;
}

/**
 * Uses the slot in Unix minutes, as Kubernetes and Cozystack do, so that a second create conflicts instead of
 * duplicating the run.
 */
export function minuteRunName(schedule: string, slot: Instant): string {
  return `${schedule}-${Math.floor(slot / 60)}`;
}

export function slotFromMinuteName(name: string, schedule: string): Instant | undefined {
  const suffix = name.startsWith(`${schedule}-`) ? name.slice(schedule.length + 1) : '';
  return /^\d{1,10}$/.test(suffix) ? instant(Number(suffix) * 60) : undefined;
}
