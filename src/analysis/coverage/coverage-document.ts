import { toKeyDocument } from '#core/change/key-document.ts';
import { maskText, newMask } from '#core/change/mask.ts';
import { formatInstant, type Instant } from '#core/time/instant.ts';
import { awaitsAnnotation, type CoverageReport, type CoverageRow, countCoverage } from './coverage.ts';
import type { CoverageDocument, CoverageRowDocument } from './coverage-schema.ts';

function located({
  target,
  place,
}: Pick<CoverageRow, 'target' | 'place'>): Pick<CoverageRowDocument, 'target' | 'place'> {
  return { ...(target !== undefined && { target }), ...(place && { place }) };
}

function timeText(at: Instant | undefined): string | null {
  return at === undefined ? null : formatInstant(at);
}

export function toCoverageRowDocument(row: CoverageRow, now: Instant): CoverageRowDocument {
  const { key, volume, claims, state, reason, message, lastSuccess } = row;
  const possible = awaitsAnnotation(row) ? row.jobs : undefined;
  return {
    ...toKeyDocument(key),
    ...(volume !== undefined && { volume }),
    ...located(row),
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
        lastSuccess: timeText(at),
      };
    }),
    longestGapSeconds: row.gapSeconds ?? null,
    maxGapSeconds: row.maxGapSeconds ?? null,
    lastSuccess: timeText(lastSuccess),
    lastSuccessAgeSeconds: lastSuccess === undefined ? null : now - lastSuccess,
  };
}

export function toCoverageDocument(report: CoverageReport): CoverageDocument {
  const { rows, missingSources, unresolved, now, complete } = report;
  return {
    formatVersion: 1,
    now: formatInstant(now),
    complete,
    counts: countCoverage(rows),
    data: rows.map((row) => toCoverageRowDocument(row, now)),
    missingSources: missingSources.map((one) => ({
      schedule: toKeyDocument(one.schedule),
      source: toKeyDocument(one.source),
      ...located(one),
    })),
    unresolved: unresolved.map(({ object, ...rest }) => ({
      ...rest,
      ...(object && { object: toKeyDocument(object) }),
    })),
  };
}
