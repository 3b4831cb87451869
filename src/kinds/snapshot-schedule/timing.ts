import type { TimingSource } from '#core/model/timing-source.ts';
import { isObject, textMember } from '#core/object/canonical.ts';
import type { Json } from '#core/object/object.ts';
import { omitUndefined } from '#core/object/omit-undefined.ts';
import { DIALECTS } from '#core/slot/dialect.ts';
import type { Instant } from '#core/time/instant.ts';
import type { EffectiveTiming } from './defaults.ts';

const EXPRESSION_PATH = ['spec', 'schedule', 'cron'];
const ZONE_PATH = ['spec', 'schedule', 'timezone'];

const OFTEN = 'each slot creates at least one Snapshot object, which remains until retention deletes it';

export function timingOf(
  cron: string,
  { zone, zoneFrom, jitterSeconds, jitterFrom }: EffectiveTiming,
  seed: string,
  basesAfter: Instant | undefined,
): TimingSource {
  return omitUndefined({
    expression: cron,
    expressionPath: EXPRESSION_PATH,
    dialect: DIALECTS.kopiur,
    zone,
    zonePath: ZONE_PATH,
    seed,
    jitterSeconds,
    oftenBecause: OFTEN,
    zoneFrom,
    jitterFrom,
    basesAfter,
  });
}

/** Lets the schedule be checked even if other fields are invalid. */
export function readableTiming(spec: Json): { readonly timing?: TimingSource } {
  const timetable = isObject(spec) ? spec.schedule : undefined;
  const cron = textMember(timetable, 'cron') ?? '';
  if (cron === '') return {};
  const zone = textMember(timetable, 'timezone') ?? 'UTC';
  return { timing: timingOf(cron, { zone, zoneIsOwn: true, jitterSeconds: 0 }, '', undefined) };
}
