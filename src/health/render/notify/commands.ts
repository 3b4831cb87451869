/** The commands with which the reader of an alert can act on it. */

import { shell } from '#core/text/shell-quote.ts';
import type { AlertEvent } from '#health/notify/event.ts';

export interface Subject extends Pick<AlertEvent, 'status' | 'reason'> {
  readonly group: string;
  readonly kind: string;
  readonly namespace: string;
  readonly name: string;
  readonly muteUntil?: string | undefined;
}

const WITH_LOGS: readonly string[] = ['CronJob.batch', 'Plan.backups.cozystack.io'];
const RUNNABLE: readonly string[] = [
  ...WITH_LOGS,
  'SnapshotSchedule.kopiur.home-operations.com',
  'EtcdDefragPolicy.etcd-operator.cozystack.io',
];
/** A successful run ends these alerts. */
const FAILED_RUN: readonly string[] = ['RunFailed', 'NoRecentSuccess'];
/** The placeholder for the kind of several schedules. */
const ANY_KIND = 'KIND';

function commandFor(verb: string, { group, kind, namespace, name }: Subject): string {
  // Several operators have a kind such as Schedule.
  const type = RUNNABLE.includes(`${kind}.${group}`) ? kind : `${kind}.${group}`;
  const command = shell`minutehand ${verb} ${kind === ANY_KIND ? kind : type.toLowerCase()}/${name}`;
  return namespace === '' ? command : command + shell` -n ${namespace}`;
}

function isAmong(kinds: readonly string[], { kind, group }: Subject): boolean {
  return kind === ANY_KIND || kinds.includes(`${kind}.${group}`);
}

export function rerunCommand(subject: Subject): string | undefined {
  const { status, reason } = subject;
  const hasFailed = (status === 'firing' || status === 'reminder') && FAILED_RUN.includes(reason);
  return hasFailed && isAmong(RUNNABLE, subject) ? commandFor('run', subject) : undefined;
}

export function muteCommand(subject: Subject): string | undefined {
  const { status, muteUntil } = subject;
  const end = muteUntil === undefined ? '--for 7d' : `--until ${muteUntil}`;
  return status === 'reminder' ? `${commandFor('mute', subject)} ${end}` : undefined;
}

export function latestLogCommand(subject: Subject): string | undefined {
  return isAmong(WITH_LOGS, subject) ? commandFor('logs', subject) : undefined;
}

/** The command with placeholders for whatever differs between the schedules. Undefined unless it works for each. */
export function anyCommand(
  subjects: readonly Subject[],
  command: (subject: Subject) => string | undefined,
): string | undefined {
  const [first] = subjects;
  if (first === undefined || subjects.some((one) => command(one) === undefined)) return undefined;
  const isShared = (field: keyof Subject): boolean => subjects.every((one) => one[field] === first[field]);
  return command({
    ...first,
    kind: isShared('kind') && isShared('group') ? first.kind : ANY_KIND,
    namespace: isShared('namespace') ? first.namespace : 'NAMESPACE',
    name: 'NAME',
    muteUntil: isShared('muteUntil') ? first.muteUntil : 'NEXT_SLOT',
  });
}
