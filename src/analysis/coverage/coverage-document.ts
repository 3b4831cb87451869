import { type KeyDocument, toKeyDocument } from '#core/change/key-document.ts';
import { maskText, newMask } from '#core/change/mask.ts';
import type { Unresolved } from '#core/model/unresolved.ts';
import type { Place } from '#core/object/object.ts';
import { formatInstant, type Instant } from '#core/time/instant.ts';
import { type CoverageReport, type CoverageRow, type CoverageState, countCoverage } from './coverage.ts';

interface Located {
  readonly target?: string;
  readonly place?: Place;
}

export interface CoverageRowDocument extends KeyDocument, Located {
  readonly volume?: string;
  readonly claims: readonly string[];
  readonly coverage: CoverageState;
  readonly reason: string;
  readonly message: string;
  readonly backups: readonly (KeyDocument & {
    readonly protects: 'yes' | 'no' | 'unknown';
    readonly message?: string;
    readonly longestGapSeconds: number | null;
    readonly lastSuccess: string | null;
  })[];
  readonly longestGapSeconds: number | null;
  readonly maxGapSeconds: number | null;
  readonly lastSuccess: string | null;
  readonly lastSuccessAgeSeconds: number | null;
}

/** The JSON output of `coverage`. */
export interface CoverageDocument {
  readonly formatVersion: 1;
  readonly now: string;
  readonly complete: boolean;
  readonly counts: Readonly<Record<CoverageState, number>>;
  readonly data: readonly CoverageRowDocument[];
  readonly missingSources: readonly (Located & {
    readonly schedule: KeyDocument;
    readonly source: KeyDocument;
  })[];
  readonly unresolved: readonly (Omit<Unresolved, 'object'> & { readonly object?: KeyDocument })[];
}

function located({ target, place }: Pick<CoverageRow, 'target' | 'place'>): Located {
  return { ...(target !== undefined && { target }), ...(place && { place }) };
}

function timeText(at: Instant | undefined): string | null {
  return at === undefined ? null : formatInstant(at);
}

export function toRowDocument(row: CoverageRow, now: Instant): CoverageRowDocument {
  const { key, volume, claims, state, reason, message, lastSuccess } = row;
  return {
    ...toKeyDocument(key),
    ...(volume !== undefined && { volume }),
    ...located(row),
    claims,
    coverage: state,
    reason,
    message: maskText(message, newMask()),
    backups: row.backups.map(({ schedule, obstacle, doubt, gapSeconds, lastSuccess: at }) => {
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
    data: rows.map((row) => toRowDocument(row, now)),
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
