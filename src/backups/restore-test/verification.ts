import * as z from 'zod/mini';
import {
  VERIFICATION_ANNOTATION,
  VERIFY_PARAMETERS_ANNOTATION,
  VERIFY_REQUEST_ANNOTATION,
} from '#backups/api/annotations.ts';
import type { FinishedTest } from '#core/kind/restore-evidence.ts';
import { fnv1a32 } from '#core/object/hash.ts';
import { truncateWithHash } from '#core/object/label-value.ts';
import type { KubeObject } from '#core/object/object.ts';
import { parseJson } from '#core/object/parse-json.ts';
import { type Instant, parseInstant } from '#core/time/instant.ts';

/** A time in an annotation's JSON. */
export const StoredTime = z.pipe(
  z.pipe(
    z.string(),
    z.transform((text) => parseInstant(text)),
  ),
  z.custom<Instant>((at) => at !== undefined),
);

const StoredVerification = z.object({
  requestedAt: StoredTime,
  result: z.enum(['Passed', 'Failed']),
  completedAt: StoredTime,
  restoreSeconds: z.optional(z.int().check(z.minimum(0))),
  message: z.optional(z.string()),
});
export type StoredVerification = z.input<typeof StoredVerification>;

export interface VerificationState {
  readonly verification: FinishedTest | undefined;
  /** The time of a request that has no result yet. */
  readonly verifyingSince: Instant | undefined;
}

/** Reads a Backup's restore test. An unreadable result counts as none, so the test runs again. */
export function verificationOf({ metadata: { name, annotations = {} } }: KubeObject): VerificationState {
  const { [VERIFICATION_ANNOTATION]: result, [VERIFY_REQUEST_ANNOTATION]: request } = annotations;
  const stored = result === undefined ? undefined : StoredVerification.safeParse(parseJson(result)).data;
  const requestedAt = request === undefined ? undefined : parseInstant(request);
  return {
    verification: stored && { ...stored, backup: name },
    verifyingSince: requestedAt === stored?.requestedAt ? undefined : requestedAt,
  };
}

const TestParameters = z.object({ requestedAt: StoredTime, parameters: z.record(z.string(), z.string()) });

/** The parameters that the request of this time overrides. Later requests do not inherit them. */
export function testParameters(
  { metadata }: KubeObject,
  requestedAt: Instant,
): Readonly<Record<string, string>> {
  const text = metadata.annotations?.[VERIFY_PARAMETERS_ANNOTATION] ?? '';
  const stored = TestParameters.safeParse(parseJson(text)).data;
  return stored?.requestedAt === requestedAt ? stored.parameters : {};
}

export function testJobName({ metadata: { name, uid } }: KubeObject, requestedAt: Instant): string {
  const suffix = `-${fnv1a32(`${uid} ${requestedAt}`)}-verify`;
  return truncateWithHash(name, 63 - suffix.length) + suffix;
}
