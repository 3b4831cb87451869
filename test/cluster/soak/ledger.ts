import { BACKUP_JOB } from '#backups/api/resources.ts';
import { JOB } from '#kubernetes/api/resources.ts';
import { DEFRAG } from '#schedules/etcd-defrag-policy/resources.ts';
import { SNAPSHOT } from '#schedules/snapshot-schedule/resources.ts';
import type { AuditEntry } from '#test/cluster/support/audit-log.ts';
import { isOurs, isWrite } from '#test/cluster/world/sent.ts';
import { runId, runNamespace, type ScheduleModel } from './books/book.ts';

const RUN_TYPES = [JOB, DEFRAG, SNAPSHOT, BACKUP_JOB];

/** The effects of one minute's requests according to the audit log, even if the client lost the response. */
export interface AuditedWrites {
  readonly created: readonly string[];
  readonly deleted: readonly string[];
  readonly requests: number;
  readonly writes: number;
}

function runOf({ objectRef = {} }: AuditEntry): string | undefined {
  const { apiGroup = '', resource, namespace = '', name = '', subresource } = objectRef;
  const type = RUN_TYPES.find(({ group, plural }) => group === apiGroup && plural === resource);
  return type === undefined || subresource !== undefined ? undefined : runId(type, namespace, name);
}

function isDone({ responseStatus = {} }: AuditEntry): boolean {
  return (responseStatus.code ?? 0) < 300;
}

export function auditedWritesOf(entries: readonly AuditEntry[]): AuditedWrites {
  const ours = entries.filter(isOurs);
  const done = (verb: string): readonly string[] =>
    ours.flatMap((entry) => (entry.verb === verb && isDone(entry) ? (runOf(entry) ?? []) : []));
  return {
    created: done('create'),
    deleted: done('delete'),
    requests: ours.length,
    // Every tick writes its Lease, so those writes do not count.
    writes: ours.filter((entry) => isWrite(entry) && isDone(entry) && entry.objectRef?.resource !== 'leases')
      .length,
  };
}

/** Checks every create against the models. */
export interface RunChecker {
  readonly created: () => number;
  /** @returns the problems found in this minute, if any */
  settle(now: number, deeds: AuditedWrites): readonly string[];
  /** The ids of runs that a history limit, time to live or retention should have deleted. */
  overdue(now: number): readonly string[];
}

function idsOf(book: ScheduleModel, names: readonly string[]): readonly string[] {
  return names.map((name) => runId(book.runType, runNamespace(book), name));
}

function missingFrom(some: readonly string[], others: ReadonlySet<string>): readonly string[] {
  return some.filter((id) => !others.has(id));
}

export function newRunChecker(books: readonly ScheduleModel[]): RunChecker {
  const ever = new Set<string>();
  return {
    created: () => ever.size,
    settle: (now, { created, deleted }) => {
      const allowed = new Set(books.flatMap((book) => idsOf(book, book.outdated(now))));
      const fates = books.map((book) => ({ book, ...book.settle(now) }));
      const wanted = fates.flatMap(({ book, creates }) =>
        idsOf(
          book,
          creates.map(({ metadata }) => metadata.name),
        ),
      );
      const victims = fates.flatMap((fate) => idsOf(fate.book, fate.victims));
      const twice = created.filter((id, index) => ever.has(id) || created.indexOf(id) !== index);
      for (const id of created) ever.add(id);
      const gone = new Set(deleted);
      forget(books, gone);
      const tell = (what: string, ids: readonly string[]): readonly string[] =>
        ids.map((id) => `${what}: ${id}`);
      return [
        ...tell('created a second time', twice),
        ...tell('not created', missingFrom(wanted, new Set(created))),
        ...tell('created, and not expected', missingFrom(created, new Set(wanted))),
        ...tell('not replaced', missingFrom(victims, gone)),
        ...tell('deleted without need', missingFrom(deleted, new Set([...victims, ...allowed]))),
      ];
    },
    overdue: (now) => books.flatMap((book) => idsOf(book, book.outdated(now))),
  };
}

function forget(books: readonly ScheduleModel[], gone: ReadonlySet<string>): void {
  for (const book of books) {
    const names = [...book.runs.keys()];
    for (const name of names) {
      if (gone.has(runId(book.runType, runNamespace(book), name))) book.runs.delete(name);
    }
  }
}
