/** Reads the annotation `minutehand.dev/after`, in which a follower names its predecessor. */

import { AFTER_ANNOTATION } from './annotations.ts';
import type { KubeObject } from './object.ts';

/** The schedule that a follower waits for. It is in the follower's namespace. */
export interface PredecessorName {
  readonly kind: 'CronJob' | 'Plan';
  readonly name: string;
}

/** A name with an optional kind, such as `extract` or `plan/orders-db`. */
const REFERENCE = /^(?:([Cc]ron[Jj]ob|[Pp]lan)\/)?([a-z0-9](?:[a-z0-9.-]{0,251}[a-z0-9])?)$/;

export function canFollow({ kind }: KubeObject): boolean {
  return kind === 'CronJob';
}

/** An empty annotation, as a chart renders it for an unset value, names nothing. */
export function afterText({ metadata }: KubeObject): string | undefined {
  return metadata.annotations?.[AFTER_ANNOTATION]?.trim() || undefined;
}

/** A bare name is always a CronJob, so that a new Plan of that name changes nothing. */
export function predecessorNamedBy(follower: KubeObject): PredecessorName | undefined {
  const text = afterText(follower);
  if (text === undefined || !canFollow(follower)) return undefined;
  const [, kind, name] = REFERENCE.exec(text) ?? [];
  if (name === undefined) return undefined;
  return { kind: kind?.toLowerCase() === 'plan' ? 'Plan' : 'CronJob', name };
}

/** Such as `CronJob extract`. */
export function predecessorLabel({ kind, name }: PredecessorName): string {
  return `${kind} ${name}`;
}
