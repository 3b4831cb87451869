import { pathText } from '#api/issue.ts';
import { readLabelSelector } from '#api/label-selector.ts';
import { zodFindings } from '#api/zod-findings.ts';
import { deadlineWarnings } from '#core/checks/spec-warnings.ts';
import type { Finding, Settings } from '#core/kind/kind.ts';
import { isObject, textMember } from '#core/object/canonical.ts';
import type { FieldPath, Json, JsonObject } from '#core/object/object.ts';
import { splitWords } from '#core/slot/blanks.ts';
import { formatDuration, parseDuration } from '#core/time/duration.ts';
import { ADVICE } from './advice.ts';
import { KIND_ID } from './resources.ts';
import { ScheduleSpec } from './schema.ts';

/** The spec fields with semantic rules. Each is checked even if another field is invalid. */
export interface CheckableSpecFields {
  readonly policyRef?: { readonly namespace?: string | undefined } | undefined;
  readonly policySelector?: JsonObject | undefined;
  readonly schedule: {
    readonly cron?: string | undefined;
    readonly jitter?: string | undefined;
    readonly startingDeadlineSeconds?: number | undefined;
  };
  readonly deletion?: object | undefined;
}

const MAX_JITTER = 86_400;
const JITTER_PATH = ['spec', 'schedule', 'jitter'];
const DEADLINE_PATH = ['spec', 'schedule', 'startingDeadlineSeconds'];

function invalid(path: FieldPath, what: string, fix: string): Finding {
  return { code: 'InvalidField', severity: 'error', path, what, fix };
}

function durationFindings(text: string, path: FieldPath): Finding[] {
  if (parseDuration(text) !== undefined) return [];
  const what = `${pathText(path)} is ${JSON.stringify(text.slice(0, 40))}, which is not a duration`;
  return [invalid(path, what, ADVICE.duration)];
}

function capFindings(text: string, path: FieldPath): Finding[] {
  const seconds = parseDuration(text);
  if (seconds === undefined || seconds <= MAX_JITTER) return [];
  const what = `${pathText(path)}: jitter of ${formatDuration(seconds)} exceeds the 24h maximum`;
  const why = 'jitter spreads runs within a period and is not meant to shift the schedule';
  return [{ ...invalid(path, what, ADVICE.window), why }];
}

export function jitterFindings(text: string, path: FieldPath): Finding[] {
  return [...durationFindings(text, path), ...capFindings(text, path)];
}

/** Requires exactly one of policyRef and policySelector, and rejects cross-namespace references. */
function policySelectionFindings(
  { policyRef, policySelector }: CheckableSpecFields,
  namespace: string | undefined,
): Finding[] {
  const fix = ADVICE.aim;
  if (policyRef === undefined && policySelector === undefined)
    return [invalid(['spec'], 'spec.policyRef and spec.policySelector are both missing', fix)];
  const findings =
    policyRef !== undefined && policySelector !== undefined
      ? [
          invalid(
            ['spec', 'policySelector'],
            'spec.policySelector cannot be combined with spec.policyRef',
            fix,
          ),
        ]
      : [];
  const other = policyRef?.namespace;
  if (other !== undefined && other !== namespace) {
    const what = `spec.policyRef.namespace is ${JSON.stringify(other.slice(0, 60))}, which differs from the schedule's namespace`;
    const path = ['spec', 'policyRef', 'namespace'];
    findings.push({
      ...invalid(path, what, ADVICE.namespace),
      why: 'a schedule can only use policies in its own namespace',
    });
  }
  return findings;
}

function selectorFindings({ policySelector }: CheckableSpecFields): Finding[] {
  if (policySelector === undefined) return [];
  const { issues } = readLabelSelector(policySelector, ['spec', 'policySelector']);
  return issues.map(({ path, message, fix }) =>
    invalid(path, `${pathText(path)}: ${message}`, fix ?? ADVICE.selector),
  );
}

/** Rules checked in every tick. The cron expression and zone are checked when slots are computed. */
export function specFindings(spec: CheckableSpecFields, namespace: string | undefined): Finding[] {
  const { jitter } = spec.schedule;
  return [
    ...policySelectionFindings(spec, namespace),
    ...selectorFindings(spec),
    ...(jitter === undefined ? [] : durationFindings(jitter, JITTER_PATH)),
  ];
}

function deadlineFindings(deadline: number | undefined, graceSeconds: number): Finding[] {
  if (deadline === undefined) return [];
  if (deadline >= 0) return deadlineWarnings(deadline, graceSeconds, DEADLINE_PATH);
  const what = `${pathText(DEADLINE_PATH)} is ${deadline}: misconfigured, a negative deadline skips every run`;
  return [
    {
      ...invalid(DEADLINE_PATH, what, ADVICE.deadline),
      why: 'every slot is already past the deadline when it becomes due',
    },
  ];
}

/** `spec.deletion` applies only to the Snapshots that the Kopiur operator creates. */
function deletionFindings({ deletion }: CheckableSpecFields): Finding[] {
  if (deletion === undefined) return [];
  return [
    {
      code: 'InvalidField',
      severity: 'warning',
      path: ['spec', 'deletion'],
      what: 'spec.deletion has no effect on the Snapshots that Minutehand creates',
      why: 'they outlive their schedule; the setting still applies to those that the Kopiur operator created',
      fix: 'remove it, unless the Kopiur operator has run this schedule',
    },
  ];
}

/** Warns about values that Minutehand can schedule but that Kopiur does not accept. */
function operatorFindings({ cron = '', jitter = '' }: CheckableSpecFields['schedule']): Finding[] {
  const warning = (path: FieldPath, what: string, why: string, fix: string): Finding => ({
    ...invalid(path, `${pathText(path)} ${what}`, fix),
    severity: 'warning',
    why,
  });
  const seconds = /[hms]\d/.test(jitter) ? parseDuration(jitter) : undefined;
  return [
    ...(splitWords(cron).slice(2, 4).includes('H')
      ? [
          warning(
            ['spec', 'schedule', 'cron'],
            'has H as the day of the month or the month',
            "Kopiur's admission webhook rejects the schedule",
            'use a number there',
          ),
        ]
      : []),
    ...(seconds === undefined
      ? []
      : [
          warning(
            JITTER_PATH,
            'has more than one unit',
            'Kopiur rejects or ignores the value, depending on its version',
            `use ${seconds % 60 === 0 ? `${seconds / 60}m` : `${seconds}s`}`,
          ),
        ]),
  ];
}

/** Rules enforced only at admission. A stored object that violates them is reported but still reconciled. */
export function admissionFindings(spec: CheckableSpecFields, { graceSeconds, writers }: Settings): Finding[] {
  // The Kopiur operator has no grace period, and it honours `spec.deletion`.
  const isObserved = writers[KIND_ID] === 'observe';
  const { jitter, startingDeadlineSeconds } = spec.schedule;
  return [
    ...(jitter === undefined ? [] : capFindings(jitter, JITTER_PATH)),
    ...deadlineFindings(startingDeadlineSeconds, isObserved ? 0 : graceSeconds),
    ...operatorFindings(spec.schedule),
    ...(isObserved ? [] : deletionFindings(spec)),
  ];
}

export type ParsedSpec =
  | { readonly ok: true; readonly spec: ScheduleSpec }
  /** `readable` holds the fields that can still be checked. */
  | {
      readonly ok: false;
      readonly findings: readonly Finding[];
      readonly readable: CheckableSpecFields | undefined;
    };

/** Keeps the correctly typed values. Type errors are already reported. */
function readableOf(value: Json): CheckableSpecFields | undefined {
  if (!isObject(value) || !isObject(value.schedule)) return undefined;
  const { policyRef, policySelector, schedule: timetable, deletion } = value;
  const deadline = timetable.startingDeadlineSeconds;
  const namespace = textMember(policyRef, 'namespace');
  return {
    // A policyRef of the wrong type still counts as set.
    ...(policyRef === undefined ? {} : { policyRef: namespace === undefined ? {} : { namespace } }),
    ...(policySelector === undefined
      ? {}
      : { policySelector: isObject(policySelector) ? policySelector : {} }),
    schedule: {
      jitter: textMember(timetable, 'jitter'),
      ...(typeof deadline === 'number' ? { startingDeadlineSeconds: deadline } : {}),
    },
    ...(isObject(deletion) ? { deletion } : {}),
  };
}

export function parseSpec(value: Json): ParsedSpec {
  const parsed = ScheduleSpec.safeParse(value);
  if (parsed.success) return { ok: true, spec: parsed.data };
  // A missing or non-object spec gets one finding, not one per required field.
  const issues = isObject(value) ? parsed.error.issues : parsed.error.issues.slice(0, 1);
  return { ok: false, findings: zodFindings(issues, value, ['spec']), readable: readableOf(value) };
}
