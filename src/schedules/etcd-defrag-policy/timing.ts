import type { TimingSource } from '#core/model/timing-source.ts';
import type { KubeObject } from '#core/object/object.ts';
import { memberAt, textMember } from '#core/object/value-at.ts';
import { DIALECTS } from '#core/slot/dialect.ts';
import type { PolicySpec } from './schema.ts';

const STRING_PATH = ['spec', 'schedule'];
const CRON_PATH = [...STRING_PATH, 'cron'];
const ZONE_PATH = [...STRING_PATH, 'timezone'];

/** Five fields or a macro such as `@daily`, in UTC unless a `CRON_TZ=` prefix names a zone. */
function stringTiming(expression: string): TimingSource {
  const dialect = DIALECTS.defrag;
  return { expression, expressionPath: STRING_PATH, dialect, zone: 'UTC', zonePath: STRING_PATH };
}

/** Only five fields. An absent or empty zone is UTC. */
function releasedTiming(expression: string, timezone: string | undefined): TimingSource {
  const dialect = DIALECTS.releasedDefrag;
  return { expression, expressionPath: CRON_PATH, dialect, zone: timezone || 'UTC', zonePath: ZONE_PATH };
}

export function timingOf({ schedule }: PolicySpec): TimingSource {
  return typeof schedule === 'string'
    ? stringTiming(schedule)
    : releasedTiming(schedule.cron, schedule.timezone);
}

/** Lets the schedule be checked even if other fields are invalid. */
export function readableTiming({ spec }: KubeObject): { readonly timing?: TimingSource } {
  const expression = textMember(spec, 'schedule');
  if (expression) return { timing: stringTiming(expression) };
  const schedule = memberAt(spec, 'schedule');
  const cron = textMember(schedule, 'cron');
  return cron ? { timing: releasedTiming(cron, textMember(schedule, 'timezone')) } : {};
}
