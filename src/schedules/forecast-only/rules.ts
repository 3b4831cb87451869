import { createHash } from 'node:crypto';
import type { ForecastSchedule, Trigger } from '#core/kind/forecast-kind.ts';
import type { Finding } from '#core/kind/kind.ts';
import { isObject } from '#core/object/canonical.ts';
import type { KubeObject } from '#core/object/object.ts';
import { splitWords } from '#core/slot/blanks.ts';
import { quote } from '#core/slot/problem.ts';
import { compileTiming } from '#core/slot/timing.ts';
import { parseGoDuration } from '#core/time/duration.ts';
import { DAY } from '#core/time/units.ts';
import { TRANSLATORS } from '#schedules/operators/forecast/dialects.ts';
import { readPath } from '#schedules/operators/forecast/paths.ts';

type Rule = (schedule: ForecastSchedule) => ForecastSchedule;

function checkEach(check: (trigger: Trigger) => Omit<Finding, 'path'> | undefined): Rule {
  return (schedule) => {
    const findings = schedule.triggers.flatMap((trigger) => {
      const finding = check(trigger);
      return finding === undefined ? [] : [{ ...finding, path: trigger.timing.expressionPath }];
    });
    return { ...schedule, findings: [...schedule.findings, ...findings] };
  };
}

export const warnAboutFiveFields: Rule = checkEach(({ written, seconds }) => {
  const fields = splitWords(written);
  if (seconds === undefined || fields.length !== 5) return undefined;
  const isHourly = /^\d+ \d+ \* \* \*$/.test(fields.join(' '));
  return {
    code: 'SecondsFieldFirst',
    severity: 'warning',
    what: `CloudNativePG reads the first field of ${quote(written)} as seconds${isHourly ? ', so it runs every hour' : ''}`,
    why: 'its five fields are second, minute, hour, day of month and month',
    fix: `use ${quote(`0 ${written}`)} for the usual cron meaning`,
  };
});

function veleroDifference({ written, timing }: Trigger): string | undefined {
  const old = compileTiming({ ...timing, ...TRANSLATORS.robfig3(written) });
  const translated = TRANSLATORS.netresearch(written);
  const isValidNow = translated.refused === undefined && compileTiming({ ...timing, ...translated }).ok;
  if (old.ok !== isValidNow) return `is valid only ${old.ok ? 'up to Velero 1.18.2' : 'from Velero 1.18.3'}`;
  return old.ok && old.timing.fields.either
    ? 'needs both day fields to match from Velero 1.18.3, and either of them in earlier versions'
    : undefined;
}

const warnAboutDifference: Rule = checkEach((trigger) => {
  const difference = veleroDifference(trigger);
  if (difference === undefined) return undefined;
  return {
    code: 'DependsOnVersion',
    severity: 'warning',
    what: `${quote(trigger.written)} ${difference}`,
    why: 'Velero 1.18.3 changed its cron library',
    fix: 'use an expression that both versions read alike; to forecast an earlier version, set its dialect to robfig3 under forecastKinds',
  };
});

/**
 * Warns if Velero versions read the expression differently. One that only old versions accept is forecast by their
 * rules.
 */
export const warnAboutVeleroVersion: Rule = (schedule) => {
  const triggers = schedule.triggers.map((trigger) => {
    const { refused, ...timing } = trigger.timing;
    const old = { ...timing, ...TRANSLATORS.robfig3(trigger.written) };
    return refused !== undefined && compileTiming(old).ok
      ? { ...trigger, timing: old, shiftsGap: false }
      : trigger;
  });
  return { ...warnAboutDifference(schedule), triggers };
};

export const VELERO_DEFAULT_TTL = 30 * DAY;

export const withVeleroTtl: Rule = (schedule) => ({
  ...schedule,
  keepsSeconds: parseGoDuration(String(readPath(schedule.object, 'spec.template.ttl'))) || VELERO_DEFAULT_TTL,
});

/**
 * The CRD accepts any text that starts with a macro or ends in five numeric fields. Matching backwards from the end
 * keeps backtracking bounded.
 */
const VOLSYNC_PATTERN =
  /^@(?:annually|yearly|monthly|weekly|daily|hourly)|$(?<=(?:(?:\*|\*\/\d+|\d+[-/]\d+|\d+(?:,\d+)*)\s?){5})/;

export const checkVolSyncPattern: Rule = checkEach(({ written, timing }) => {
  if (!compileTiming(timing).ok || VOLSYNC_PATTERN.test(written)) return undefined;
  return {
    code: 'InvalidSchedule',
    severity: 'error',
    what: `the VolSync CRD rejects ${quote(written)}`,
    why: 'each field must be `*`, `*/n`, `a-b`, `a/n` or a list of numbers',
    fix: 'use five numeric fields, such as `0 3 * * 0`',
  };
});

/** `spec.trigger.schedule` overrides the deprecated `spec.schedule`, whose default is 02:00. */
export function withKopiaMaintenanceSchedule(object: KubeObject): KubeObject {
  if (!isObject(object.spec)) return object;
  const { schedule = '0 2 * * *', ...spec } = object.spec;
  const isOverridden = readPath(object, 'spec.trigger.schedule') !== undefined;
  return { ...object, spec: isOverridden ? spec : { ...spec, schedule } };
}

/** The operator deletes the CronJob of a disabled or manual object, so only `suspend` leaves a slot to catch up on. */
export const checkKopiaMaintenance: Rule = (schedule) => {
  const { object, suspended } = schedule;
  const hasCronJob = readPath(object, 'spec.enabled') !== false && !readPath(object, 'spec.trigger.manual');
  return checkVolSyncPattern({ ...schedule, forgetsSlots: suspended && !hasCronJob });
};

/** K8up derives the time of `@daily-random` and similar macros from the object's name and the job type. */
export const expandK8upRandom: Rule = (schedule) => {
  const { namespace = 'default', name } = schedule.object.metadata;
  const triggers = schedule.triggers.map((trigger) => {
    const hash = BigInt(
      `0x${createHash('sha1').update(`${namespace}/${name}@${trigger.name}`).digest('hex')}`,
    );
    const time = `${hash % 60n} ${hash % 24n}`;
    const expression = new Map([
      ['@hourly-random', `${hash % 60n} * * * *`],
      ['@daily-random', `${time} * * *`],
      ['@weekly-random', `${time} * * ${hash % 6n}`],
      ['@monthly-random', `${time} ${1n + (hash % 27n)} * *`],
      ['@yearly-random', `${time} ${1n + (hash % 27n)} ${1n + (hash % 12n)} *`],
    ]).get(trigger.written);
    return expression === undefined ? trigger : { ...trigger, timing: { ...trigger.timing, expression } };
  });
  return { ...schedule, triggers };
};
