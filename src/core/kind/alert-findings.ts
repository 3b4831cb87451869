/** Checks the annotations that tune health and alerts. */

import {
  ALERT_AFTER_ANNOTATION,
  MAX_BACKUP_GAP_ANNOTATION,
  MAX_DURATION_ANNOTATION,
} from '#core/object/annotations.ts';
import { MUTE_ANNOTATION, mutedUntil } from '#core/object/mute.ts';
import type { KubeObject } from '#core/object/object.ts';
import { MAX_SUCCESS_GAP_ANNOTATION } from '#core/object/success-gap.ts';
import { parseDuration, unitAdvice } from '#core/time/duration.ts';
import { TIME_EXAMPLES } from '#core/time/written-time.ts';
import type { Finding } from './kind.ts';

type Problem = Pick<Finding, 'what' | 'fix'> & Partial<Pick<Finding, 'code'>>;
type Check = (value: string, key: string) => Problem | undefined;

function duration(examples: string, least: number): Check {
  return (value, key) => {
    if ((parseDuration(value) ?? -1) >= least) return undefined;
    const fix = unitAdvice(value);
    if (fix)
      return { code: 'MissingUnit', what: `the annotation ${key} has no unit, so it has no effect`, fix };
    const what = `the annotation ${key} is not a duration, so it has no effect`;
    return { what, fix: `use a value such as ${examples}` };
  };
}

const mute: Check = (value, key) =>
  mutedUntil(value) === undefined
    ? {
        what: `the value of ${key} is not valid, so the schedule is not muted`,
        fix: `use "true", "false", or a time such as ${TIME_EXAMPLES}`,
      }
    : undefined;

const CHECKS: Readonly<Record<string, Check>> = {
  [MAX_DURATION_ANNOTATION]: duration('90m or 36h', 1),
  [ALERT_AFTER_ANNOTATION]: duration('0s, 2h or 3d', 0),
  [MAX_SUCCESS_GAP_ANNOTATION]: duration('90m or 26h', 1),
  [MAX_BACKUP_GAP_ANNOTATION]: duration('90m or 26h', 1),
  [MUTE_ANNOTATION]: mute,
};

/** Warns about values that have no effect. They never stop a Plan's deletions. */
export function alertValueFindings({ annotations = {} }: KubeObject['metadata']): Finding[] {
  return Object.entries(CHECKS).flatMap(([key, check]) => {
    const value = annotations[key];
    const problem = value === undefined ? undefined : check(value, key);
    const path = ['metadata', 'annotations', key];
    return problem ? [{ code: 'InvalidField', severity: 'warning', path, ...problem }] : [];
  });
}
