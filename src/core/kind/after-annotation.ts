/** Checks `minutehand.dev/after` on its own object. `#core/after` looks at the schedule that it names. */

import { afterText, canFollow, predecessorNamedBy } from '#core/object/after.ts';
import { AFTER_ANNOTATION } from '#core/object/annotations.ts';
import { handoverAdvice } from './handover.ts';
import type { Finding, Opened, Schedule, ScheduleKind, Settings } from './kind.ts';
import { writerOf } from './writer.ts';

const MAX_SHOWN_CHARACTERS = 80;
const path = ['metadata', 'annotations', AFTER_ANNOTATION];

/** @param text its `what` continues the annotation's name */
export function afterFinding(
  severity: Finding['severity'],
  text: Pick<Finding, 'what' | 'why' | 'fix'>,
): Finding {
  const what = `the annotation ${AFTER_ANNOTATION} ${text.what}`;
  return { code: 'InvalidField', severity, path, ...text, what };
}

/** Any misconfiguration stops a Plan's deletions, because its author's intent is in doubt. Its backups continue. */
const ON_A_PLAN = afterFinding('warning', {
  what: 'has no effect on a Plan, because a failed job must not stop backups',
  why: 'nothing is deleted for this Plan until it is fixed',
  fix: 'remove it; for that order, use a concurrency group and a later time',
});

/** Reports the annotation on a kind that cannot wait. */
function unsupportedKind({ object: { kind }, backups }: Schedule): Finding {
  if (backups !== undefined) return ON_A_PLAN;
  return afterFinding('warning', {
    what: `has no effect on the kind ${kind}`,
    fix: 'remove it; only a CronJob can wait for a success',
  });
}

function notHandedOver(kind: ScheduleKind, actor: string): Finding {
  return afterFinding('warning', {
    what: `has no effect, because ${actor} runs the schedule`,
    fix: `${handoverAdvice(kind)}, or remove the annotation`,
  });
}

function invalidName(text: string): Finding {
  return afterFinding('error', {
    what: `has the invalid value ${JSON.stringify(text.slice(0, MAX_SHOWN_CHARACTERS))}`,
    why: 'a CronJob can wait for one CronJob or Plan in its own namespace',
    fix: 'use one name, such as extract or plan/orders-db; to wait for several, put them in a chain',
  });
}

/** Keeps the schedule running, and adds the finding in place of any other about this annotation. */
function misconfigured(schedule: Schedule, finding: Finding): Opened {
  const others = schedule.findings.filter((one) => one.path.join() !== path.join());
  const misconfiguration = (): string => `${finding.what}; ${finding.fix}`;
  return { state: 'open', schedule: { ...schedule, findings: [...others, finding], misconfiguration } };
}

/** An annotation that has no effect gives a warning. An invalid name makes the schedule invalid. */
export function withAfterAnnotation(kind: ScheduleKind, opened: Opened, settings: Settings): Opened {
  if (opened.state === 'invalid') return opened;
  const { schedule } = opened;
  const { object, findings, timing } = schedule;
  const text = afterText(object);
  if (text === undefined) return opened;
  if (!canFollow(object)) return misconfigured(schedule, unsupportedKind(schedule));
  const writer = writerOf(kind, object, settings);
  if (writer.state === 'observed') return misconfigured(schedule, notHandedOver(kind, writer.actor));
  if (predecessorNamedBy(object) !== undefined) return opened;
  return { state: 'invalid', findings: [invalidName(text), ...findings], timing };
}

/**
 * Whether `withAfterAnnotation` has warned that the annotation has no effect, as on a Plan or a CronJob that Kubernetes
 * runs. Pass a schedule as it was opened: a tick later adds findings about broken links, which have the same path.
 */
export function ignoresAfter({ findings }: Schedule): boolean {
  return findings.some((finding) => finding.code === 'InvalidField' && finding.path.join() === path.join());
}
