/** Checks `minutehand.dev/concurrency-group`, and applies what it means for the schedule itself. */

import { GROUP_ANNOTATION } from '#core/object/annotations.ts';
import { annotatedGroupName, canJoinGroup, groupIdOf } from '#core/object/group.ts';
import type { KubeObject } from '#core/object/object.ts';
import { handoverAdvice } from './handover.ts';
import type { Finding, Opened, Schedule, ScheduleKind, Settings } from './kind.ts';
import { writerOf } from './writer.ts';

/** The syntax of a label value. It rules out lists of groups, limits and other namespaces. */
const GROUP_NAME = /^[A-Za-z0-9]([\w.-]{0,61}[A-Za-z0-9])?$/;
const MOST_SHOWN = 80;
const path = ['metadata', 'annotations', GROUP_ANNOTATION];

const REPLACE_IGNORED: Finding = {
  code: 'InvalidField',
  severity: 'warning',
  path,
  what: 'the concurrency policy Replace acts as Forbid in a concurrency group',
  why: 'a run that is always replaced by the next one would never give the other members a turn',
  fix: 'use Forbid, and end long runs with activeDeadlineSeconds',
};

function invalidName(name: string): Finding {
  return {
    code: 'InvalidField',
    severity: 'error',
    path,
    what: `the annotation ${GROUP_ANNOTATION} has the invalid name ${JSON.stringify(name.slice(0, MOST_SHOWN))}`,
    why: 'a schedule can join one group, which lets one member in its namespace run at a time',
    fix: 'use one name of up to 63 letters, digits, "-", "_" and ".", such as orders-db',
  };
}

function unsupportedKind({ kind }: KubeObject): Finding {
  return {
    code: 'InvalidField',
    severity: 'warning',
    path,
    what: `the annotation ${GROUP_ANNOTATION} has no effect on the kind ${kind}`,
    fix: 'remove it; only CronJobs and Plans can join a group',
  };
}

function misconfigured(schedule: Schedule, finding: Finding): Opened {
  const findings = [...schedule.findings, finding];
  return { state: 'open', schedule: { ...schedule, findings, misconfiguration: () => finding.what } };
}

export function withGroupAnnotation(kind: ScheduleKind, opened: Opened, settings: Settings): Opened {
  if (opened.state === 'invalid') return opened;
  const { schedule } = opened;
  const { object, findings, timing } = schedule;
  const name = annotatedGroupName(object);
  if (name === undefined) return opened;
  if (!canJoinGroup(object)) return misconfigured(schedule, unsupportedKind(object));
  const problem = GROUP_NAME.test(name) ? undefined : invalidName(name);
  if (writerOf(kind, object, settings).state === 'observed')
    return problem === undefined ? opened : misconfigured(schedule, problem);
  if (problem !== undefined) return { state: 'invalid', findings: [problem, ...findings], timing };
  const all = schedule.concurrency === 'Replace' ? [...findings, REPLACE_IGNORED] : findings;
  return { state: 'open', schedule: { ...schedule, concurrency: 'Forbid', findings: all } };
}

/** Notes that a member which another controller runs takes no turns itself. */
export function observedMemberNotes(
  kind: ScheduleKind,
  object: KubeObject,
  settings: Settings,
): readonly Finding[] {
  if (groupIdOf(object) === undefined) return [];
  const writer = writerOf(kind, object, settings);
  if (writer.state === 'ours') return [];
  const note: Finding = {
    code: 'Observed',
    severity: 'note',
    path,
    what: `this ${object.kind} holds up the other members of its concurrency group, but never waits for them`,
    why: `${writer.actor} starts its runs, and does not know the group`,
    fix: `to make it wait too, ${handoverAdvice(kind) ?? 'let Minutehand schedule it'}`,
  };
  return [note];
}
