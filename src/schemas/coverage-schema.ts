import * as z from 'zod/mini';
import { COVERAGE_STATES } from '#analysis/coverage/coverage.ts';
import { count, objectKey, place, time } from './schema-parts.ts';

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

export function coverageJsonSchema(): object {
  const document = z.strictObject({
    formatVersion: z.literal(1),
    now: time(),
    complete: z.boolean(),
    counts: z.record(z.enum(COVERAGE_STATES), count()),
    data: z.array(z.strictObject(coverageRowShape())),
    missingSources: z.array(z.strictObject({ schedule: objectKey(), source: objectKey(), ...located() })),
    unresolved: z.array(
      z.strictObject({
        reason: z.string(),
        message: z.string(),
        file: z.string(),
        line: z.int(),
        object: z.optional(objectKey()),
        target: z.optional(z.string()),
      }),
    ),
  });
  const { $schema, ...schema } = z.toJSONSchema(document, { target: 'draft-2020-12' });
  return {
    $schema,
    $id: 'https://minutehand.dev/schemas/coverage-v1.json',
    title: 'Minutehand coverage, format 1',
    ...schema,
  };
}
