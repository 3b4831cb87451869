import { readVerifySchedule } from '#backups/restore-test/verify-schedule.ts';
import { keyFindings } from '#core/kind/key-findings.ts';
import type { Finding, KindSetting, Settings } from '#core/kind/kind.ts';
import { ANNOTATION_PREFIX, DST_ANNOTATION, SUSPEND_ANNOTATION } from '#core/object/annotations.ts';
import { PLAN_ANNOTATIONS } from '#core/object/known-keys.ts';
import type { KubeObject } from '#core/object/object.ts';
import { textAt } from '#core/object/value-at.ts';
import { type GfsRule, keepsNothing } from '#core/run/gfs.ts';
import { nearestName } from '#core/text/nearest-name.ts';
import { readTime } from '#core/time/written-time.ts';
import { intendedName } from './annotations.ts';
import { readWriters, STOP_ANNOTATION } from './stop-annotation.ts';

export const PLAN_KIND_ID = 'backup-plan';

const KEEP_ALL = 'keep-all';
const PERIODS = new Map<string, keyof GfsRule>([
  ['latest', 'keepLatest'],
  ['hourly', 'keepHourly'],
  ['daily', 'keepDaily'],
  ['weekly', 'keepWeekly'],
  ['monthly', 'keepMonthly'],
  ['yearly', 'keepAnnual'],
]);

function readCount(text: string): number {
  if (!/^\d{1,9}$/.test(text)) throw new Error('is not a whole number of 0 or more');
  return Number(text);
}

function readLimit(text: string): number | undefined {
  return text === KEEP_ALL ? undefined : readCount(text);
}

function readRetention(text: string): GfsRule | undefined {
  if (text === KEEP_ALL) return undefined;
  const rule: Partial<Record<keyof GfsRule, number>> = {};
  for (const part of text.split(',')) {
    const [, period = '', count] = /^\s*(\w+)\s*=\s*(\d{1,9})\s*$/.exec(part) ?? [];
    const field = PERIODS.get(period);
    if (field === undefined)
      throw new Error(`is not a list of PERIOD=COUNT with the periods ${[...PERIODS.keys()].join(', ')}`);
    if (field in rule) throw new Error(`sets ${period} twice`);
    rule[field] = Number(count);
  }
  if (keepsNothing(rule)) throw new Error('keeps nothing');
  return rule;
}

function oneOf<const T extends string>(...values: readonly T[]): (text: string) => T {
  return (text) => {
    const value = values.find((one) => one === text);
    if (value === undefined) throw new Error(`is not ${values.join(' or ')}`);
    return value;
  };
}

/** The settings that have a default in the `plan` section of the configuration. */
export const PLAN_DEFAULTS = {
  concurrencyPolicy: {
    annotation: 'minutehand.dev/concurrency-policy',
    description: 'Allow or Forbid a backup while an earlier one of the Plan is unfinished (default: Allow)',
    example: 'Forbid',
    read: oneOf('Allow', 'Forbid'),
  },
  retention: {
    annotation: 'minutehand.dev/retention',
    description: 'Backups to keep per Plan, such as latest=3,daily=7 (default: keep-all)',
    example: 'latest=3,daily=7',
    read: readRetention,
  },
  successfulHistoryLimit: {
    annotation: 'minutehand.dev/successful-history-limit',
    description: 'Succeeded BackupJobs to keep per Plan (default: all)',
    example: 3,
    read: readLimit,
  },
  failedHistoryLimit: {
    annotation: 'minutehand.dev/failed-history-limit',
    description: 'Failed BackupJobs to keep per Plan (default: all)',
    example: 3,
    read: readLimit,
  },
  restoreHistoryLimit: {
    annotation: 'minutehand.dev/restore-history-limit',
    description: 'Finished RestoreJobs to keep per Plan (default: all)',
    example: 3,
    read: readLimit,
  },
} satisfies Record<string, KindSetting & { annotation: string }>;

const SETTINGS = {
  ...PLAN_DEFAULTS,
  suspend: { annotation: SUSPEND_ANNOTATION, example: 'true', read: oneOf('true', 'false') },
  dst: { annotation: DST_ANNOTATION, example: 'safe', read: oneOf('safe', 'clean') },
  deadline: { annotation: 'minutehand.dev/starting-deadline-seconds', example: 3600, read: readCount },
  verify: { annotation: 'minutehand.dev/verify', example: 'each', read: readVerifySchedule },
  verifyCheck: { annotation: 'minutehand.dev/verify-check', example: 'select true', read: String },
  stop: { annotation: STOP_ANNOTATION, example: 'deployment/web', read: readWriters },
  acceptSize: {
    annotation: 'minutehand.dev/accept-size',
    example: '2026-11-29T03:00:00Z',
    read: (text: string) => readTime(text),
  },
};
type Name = keyof typeof SETTINGS;
type Values = { readonly [N in Name]?: ReturnType<(typeof SETTINGS)[N]['read']> | undefined };

const TIMING: readonly string[] = ['suspend', 'deadline', 'concurrencyPolicy'] satisfies Name[];
const SHORT_NAMES = Object.values(SETTINGS).map(({ annotation }) =>
  annotation.slice(ANNOTATION_PREFIX.length),
);
const NO_CLEANUP = 'nothing is deleted for this Plan until it is fixed';

export interface PlanSettings extends Values {
  /** Invalid or unknown settings. While there are any, no deletion may start or be retried. */
  readonly findings: readonly Finding[];
  /** A setting that decides when backups start is invalid. */
  readonly isInvalid: boolean;
}

function annotationError(key: string, text: Pick<Finding, 'what' | 'why' | 'fix'>): Finding {
  return { code: 'InvalidField', severity: 'error', path: ['metadata', 'annotations', key], ...text };
}

/** A misspelled annotation would let a shorter default retention apply. */
function misspellings(keys: readonly string[]): Finding[] {
  return keys.flatMap((key) => {
    const name = intendedName(key);
    if (name === undefined) return [];
    // A tick reads a Plan's settings many times, and the search for a near name is slow.
    if (key === ANNOTATION_PREFIX + name && SHORT_NAMES.includes(name)) return [];
    const meant =
      nearestName(name, SHORT_NAMES) ?? (/^(keep|retention)/.test(name) ? 'retention' : undefined);
    if (meant === undefined || key === ANNOTATION_PREFIX + meant) return [];
    const fix = `did you mean ${ANNOTATION_PREFIX}${meant}?`;
    return [annotationError(key, { what: `unknown annotation ${key}`, why: NO_CLEANUP, fix })];
  });
}

/** A setting as it is written in the Plan's annotation, or else in its spec or the configuration. */
export function planSettingText(
  plan: KubeObject | undefined,
  settings: Pick<Settings, 'kindDefaults'>,
  name: Name,
): string | undefined {
  // Cozystack's CRD fills in Allow, which must not override the configuration.
  const forbids = name === 'concurrencyPolicy' && textAt(plan?.spec, name) === 'Forbid';
  const fallback = forbids ? 'Forbid' : settings.kindDefaults?.[PLAN_KIND_ID]?.[name];
  return plan?.metadata.annotations?.[SETTINGS[name].annotation] ?? fallback;
}

/** Reads a Plan's annotations over the configured defaults. Any finding turns off retention and history limits. */
export function planSettings(
  plan: KubeObject | undefined,
  settings: Pick<Settings, 'kindDefaults' | 'deadlines'>,
): PlanSettings {
  const annotations = plan?.metadata.annotations ?? {};
  const findings = misspellings(Object.keys(annotations));
  const values: Record<string, unknown> = { deadline: settings.deadlines?.[PLAN_KIND_ID] };
  let isInvalid = false;
  for (const [name, { annotation, example, read }] of Object.entries(SETTINGS)) {
    const text = planSettingText(plan, settings, name as Name);
    if (text === undefined) continue;
    try {
      values[name] = read(text);
    } catch (error) {
      isInvalid ||= TIMING.includes(name);
      findings.push(
        annotationError(annotation, {
          what: `the annotation ${annotation} is ${JSON.stringify(text).slice(0, 80)}, which ${(error as Error).message}`,
          why: TIMING.includes(name) ? 'no backup starts until it is fixed' : NO_CLEANUP,
          fix: `use a value such as "${example}"`,
        }),
      );
    }
  }
  if (plan !== undefined)
    findings.push(
      ...keyFindings(plan, findings, PLAN_ANNOTATIONS).map((one) => ({ ...one, why: NO_CLEANUP })),
    );
  const { suspend, dst, deadline, concurrencyPolicy, verify, verifyCheck, acceptSize, stop, ...cleanup } =
    values as Values;
  return {
    suspend,
    dst,
    deadline,
    concurrencyPolicy,
    verify,
    verifyCheck,
    acceptSize,
    stop,
    ...(findings.length === 0 && cleanup),
    findings,
    isInvalid,
  };
}
