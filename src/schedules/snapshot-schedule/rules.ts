import { deadlineWarnings } from '#core/checks/spec-warnings.ts';
import type { Finding, Settings } from '#core/kind/kind.ts';
import { isObject } from '#core/object/canonical.ts';
import type { FieldPath, Json, JsonObject } from '#core/object/object.ts';
import { textMember } from '#core/object/value-at.ts';
import { splitWords } from '#core/slot/blanks.ts';
import { formatDuration, parseJitter } from '#core/time/duration.ts';
import { DAY } from '#core/time/units.ts';
import { invalidField, pathText } from '#kubernetes/api/issue.ts';
import { readLabelSelector } from '#kubernetes/api/label-selector.ts';
import { ADVICE } from './advice.ts';
import { KIND_ID } from './resources.ts';

/** The spec fields with semantic rules. Each is checked even if another field is invalid. */
interface CheckableSpecFields {
  readonly policyRef?: { readonly namespace?: string | undefined } | undefined;
  readonly policySelector?: JsonObject | undefined;
  readonly schedule: {
    readonly cron?: string | undefined;
    readonly jitter?: string | undefined;
    readonly startingDeadlineSeconds?: number | undefined;
  };
  readonly deletion?: object | undefined;
}

const MAX_JITTER = DAY;
const JITTER_PATH = ['spec', 'schedule', 'jitter'];
const DEADLINE_PATH = ['spec', 'schedule', 'startingDeadlineSeconds'];

function durationFindings(text: string, path: FieldPath): Finding[] {
  if (parseJitter(text) !== undefined) return [];
  const what = `${pathText(path)} is ${JSON.stringify(text.slice(0, 40))}, which is not a duration`;
  return [invalidField(path, what, ADVICE.duration)];
}

function capFindings(text: string, path: FieldPath): Finding[] {
  const seconds = parseJitter(text);
  if (seconds === undefined || seconds <= MAX_JITTER) return [];
  const what = `${pathText(path)}: jitter of ${formatDuration(seconds)} exceeds the 24h maximum`;
  const why = 'jitter spreads runs within a period and is not meant to shift the schedule';
  return [{ ...invalidField(path, what, ADVICE.window), why }];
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
    return [invalidField(['spec'], 'spec.policyRef and spec.policySelector are both missing', fix)];
  const findings: Finding[] = [];
  if (policyRef !== undefined && policySelector !== undefined) {
    const what = 'spec.policySelector cannot be combined with spec.policyRef';
    findings.push(invalidField(['spec', 'policySelector'], what, fix));
  }
  const other = policyRef?.namespace;
  if (other !== undefined && other !== namespace) {
    const what = `spec.policyRef.namespace is ${JSON.stringify(other.slice(0, 60))}, which differs from the schedule's namespace`;
    const why = 'a schedule can only use policies in its own namespace';
    findings.push({ ...invalidField(['spec', 'policyRef', 'namespace'], what, ADVICE.namespace), why });
  }
  return findings;
}

function selectorFindings({ policySelector }: CheckableSpecFields): Finding[] {
  if (policySelector === undefined) return [];
  const { issues } = readLabelSelector(policySelector, ['spec', 'policySelector']);
  return issues.map(({ path, message, fix }) =>
    invalidField(path, `${pathText(path)}: ${message}`, fix ?? ADVICE.selector),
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
  const why = 'every slot is already past the deadline when it becomes due';
  return [{ ...invalidField(DEADLINE_PATH, what, ADVICE.deadline), why }];
}

function warning(path: FieldPath, what: string, why: string, fix: string): Finding {
  return { ...invalidField(path, `${pathText(path)} ${what}`, fix), severity: 'warning', why };
}

/** `spec.deletion` applies only to the Snapshots that the Kopiur operator creates. */
const UNUSED_DELETION = warning(
  ['spec', 'deletion'],
  'has no effect on the Snapshots that Minutehand creates',
  'they outlive their schedule; the setting still applies to those that the Kopiur operator created',
  'remove it, unless the Kopiur operator has run this schedule',
);

const HASHED_DATE = warning(
  ['spec', 'schedule', 'cron'],
  'has H as the day of the month or the month',
  "Kopiur's admission webhook rejects the schedule",
  'use a number there',
);

/** The only durations that Kopiur reads. */
const WHOLE_UNITS = /^\s*(?:\+?\d+[hms]?|(?:\d+[hms])+)\s*$/;

/** Warns about values that Minutehand can schedule but that Kopiur does not accept. */
function operatorFindings({ cron = '', jitter = '' }: CheckableSpecFields['schedule']): Finding[] {
  const findings = splitWords(cron).slice(2, 4).includes('H') ? [HASHED_DATE] : [];
  const seconds = WHOLE_UNITS.test(jitter) ? undefined : parseJitter(jitter);
  if (seconds === undefined) return findings;
  const why = 'Kopiur rejects or ignores the value, depending on its version';
  const fix = `use ${seconds % 60 === 0 ? `${seconds / 60}m` : `${seconds}s`}`;
  return [...findings, warning(JITTER_PATH, 'is not a whole number of hours, minutes or seconds', why, fix)];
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
    ...(isObserved || spec.deletion === undefined ? [] : [UNUSED_DELETION]),
  ];
}

/** Keeps the correctly typed values. Type errors are already reported. */
export function readableOf(value: Json): CheckableSpecFields | undefined {
  if (!isObject(value) || !isObject(value.schedule)) return undefined;
  const { policyRef, policySelector, schedule, deletion } = value;
  const deadline = schedule.startingDeadlineSeconds;
  return {
    // A policyRef or policySelector of the wrong type still counts as set.
    policyRef: policyRef === undefined ? undefined : { namespace: textMember(policyRef, 'namespace') },
    policySelector: policySelector === undefined || isObject(policySelector) ? policySelector : {},
    schedule: {
      jitter: textMember(schedule, 'jitter'),
      startingDeadlineSeconds: typeof deadline === 'number' ? deadline : undefined,
    },
    deletion: isObject(deletion) ? deletion : undefined,
  };
}
