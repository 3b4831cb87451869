import { toKeyDocument } from '#core/change/key-document.ts';
import { maskText, newMask } from '#core/mask/mask.ts';
import { omitUndefined } from '#core/object/omit-undefined.ts';
import { formatInstant, formatOrNull, type Instant } from '#core/time/instant.ts';
import { awaitsAnnotation, type CoverageReport, type CoverageRow, countCoverage } from './coverage.ts';
import type { CoverageDocument, CoverageRowDocument } from './coverage-schema.ts';

export function toCoverageRowDocument(row: CoverageRow, now: Instant): CoverageRowDocument {
  const { key, volume, target, place, claims, state, reason, message, lastSuccess } = row;
  const possible = awaitsAnnotation(row) ? row.jobs : undefined;
  return omitUndefined({
    ...toKeyDocument(key),
    volume,
    target,
    place,
    claims,
    coverage: state,
    reason,
    message: maskText(message, newMask()),
    backups: (possible ?? row.backups).map(({ schedule, obstacle, doubt, gapSeconds, lastSuccess: at }) => {
      const text = obstacle ?? doubt;
      return {
        ...toKeyDocument(schedule),
        protects: obstacle ? 'no' : doubt ? 'unknown' : 'yes',
        ...(text && { message: maskText(text, newMask()) }),
        longestGapSeconds: gapSeconds ?? null,
        lastSuccess: formatOrNull(at),
      } as const;
    }),
    longestGapSeconds: row.gapSeconds ?? null,
    maxGapSeconds: row.maxGapSeconds ?? null,
    lastSuccess: formatOrNull(lastSuccess),
    lastSuccessAgeSeconds: lastSuccess === undefined ? null : now - lastSuccess,
  });
}

export function toCoverageDocument(report: CoverageReport): CoverageDocument {
  const { rows, missingSources, unresolved, now, complete, suggestions } = report;
  return {
    formatVersion: 1,
    now: formatInstant(now),
    complete,
    counts: countCoverage(rows),
    data: rows.map((row) => toCoverageRowDocument(row, now)),
    missingSources: missingSources.map(({ schedule, source, target, place }) =>
      omitUndefined({ schedule: toKeyDocument(schedule), source: toKeyDocument(source), target, place }),
    ),
    unresolved: unresolved.map(({ object, ...rest }) =>
      omitUndefined({ ...rest, object: object && toKeyDocument(object) }),
    ),
    ...(suggestions && {
      suggestions: suggestions.map(({ comments, plan, ...rest }) =>
        omitUndefined({
          ...rest,
          comments: comments.map((one) => maskText(one, newMask())),
          plan: plan && { ...plan },
        }),
      ),
    }),
  };
}
