import * as z from 'zod/mini';
import {
  count,
  type DocumentOf,
  objectKey,
  openEnum,
  place,
  published,
  time,
} from '#core/change/schema-parts.ts';
import type { Unresolved } from '#core/model/unresolved.ts';
import { COVERAGE_STATES } from './coverage.ts';

function located() {
  return { target: z.optional(z.string()), place: z.optional(place()) };
}

export function coverageRowShape() {
  const facts = { longestGapSeconds: z.nullable(count()), lastSuccess: z.nullable(time()) };
  return {
    ...objectKey().shape,
    volume: z.optional(z.string()),
    ...located(),
    claims: z.array(z.string()),
    coverage: z.enum(COVERAGE_STATES),
    // Not an enum, because later releases add reasons.
    reason: z.string(),
    message: z.string(),
    backups: z.array(
      z.strictObject({
        ...objectKey().shape,
        protects: z.enum(['yes', 'no', 'unknown']),
        message: z.optional(z.string()),
        ...facts,
      }),
    ),
    ...facts,
    maxGapSeconds: z.nullable(count()),
    lastSuccessAgeSeconds: z.nullable(z.int()),
  };
}

function coverageSchema() {
  return z.strictObject({
    formatVersion: z.literal(1),
    now: time(),
    complete: z.boolean(),
    counts: z.record(z.enum(COVERAGE_STATES), count()),
    data: z.array(z.strictObject(coverageRowShape())),
    missingSources: z.array(z.strictObject({ schedule: objectKey(), source: objectKey(), ...located() })),
    unresolved: z.array(
      z.strictObject({
        reason: openEnum<Unresolved['reason']>(),
        message: z.string(),
        file: z.string(),
        line: z.int(),
        object: z.optional(objectKey()),
        target: z.optional(z.string()),
      }),
    ),
    suggestions: z.optional(
      z.array(
        z.strictObject({
          namespace: z.string(),
          target: z.optional(z.string()),
          comments: z.array(z.string()),
          plan: z.optional(z.record(z.string(), z.unknown())),
        }),
      ),
    ),
  });
}

export function coverageJsonSchema(): object {
  return published(coverageSchema(), 'coverage');
}

export type CoverageDocument = DocumentOf<typeof coverageSchema>;
export type CoverageRowDocument = CoverageDocument['data'][number];
