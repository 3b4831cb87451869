import * as z from 'zod/mini';
import { OTHER_WRITER_ANNOTATION } from '#backups/api/annotations.ts';
import { StoredTime } from '#backups/restore-test/verification.ts';
import { canonicalJson } from '#core/object/canonical.ts';
import type { KubeObject } from '#core/object/object.ts';
import { parseJson } from '#core/object/parse-json.ts';
import { formatInstant, type Instant, instant } from '#core/time/instant.ts';
import { DAY } from '#core/time/units.ts';

/** A daily writer's next record is stored within one day, and seen within another. */
const LIVE_SECONDS = 2 * DAY;

/** Another cluster that has stored a Backup in the same directory after this cluster did. The name can be empty. */
export const OtherWriter = z.object({ id: z.string(), name: z.string(), at: StoredTime });
export type OtherWriter = z.infer<typeof OtherWriter>;

/** The other writer that a Backup records, unless it has stopped. */
export function liveOtherWriter({ metadata }: KubeObject, now: Instant): OtherWriter | undefined {
  const text = metadata.annotations?.[OTHER_WRITER_ANNOTATION];
  const other = text === undefined ? undefined : OtherWriter.safeParse(parseJson(text)).data;
  return other && now - other.at < LIVE_SECONDS ? other : undefined;
}

/** Limits the time, which is from another cluster's clock, to the period in which the record has appeared. */
export function seenBetween(other: OtherWriter, from: Instant | undefined, to: Instant): OtherWriter {
  return { ...other, at: instant(Math.min(to, Math.max(from ?? 0, other.at))) };
}

export function otherWriterText(other: OtherWriter): string {
  return canonicalJson({ ...other, at: formatInstant(other.at) });
}
