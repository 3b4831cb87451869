/** Removes the future times that a wrong clock has left in a schedule, its runs and its Backups. */

import type { Session } from '#app/session/load/session.ts';
import { referred } from '#app/tick/read-for-drivers.ts';
import type { Evaluation } from '#app/tick/tick.ts';
import { BACKUP, BACKUP_JOB } from '#backups/api/resources.ts';
import { backupCorrections } from '#backups/retention/future-backups.ts';
import { isFutureRun } from '#core/decide/future-anchor.ts';
import type { Entry } from '#core/decide/settle.ts';
import { writableFields } from '#core/kind/handover.ts';
import { FIELD_MANAGER, fieldOwners, ownedStatus } from '#core/kind/writer.ts';
import { typeId } from '#core/model/observed.ts';
import { referentsOf } from '#core/model/referents.ts';
import type { JsonObject, KubeObject } from '#core/object/object.ts';
import { omitUndefined } from '#core/object/omit-undefined.ts';
import { asObject, memberAt } from '#core/object/value-at.ts';
import { type Instant, instant, later } from '#core/time/instant.ts';
import { backupRepairs, detachRepairs } from './backups.ts';
import { applyRepair, type Repair, type RepairWrite } from './repair.ts';
import { futureStatusEdits } from './status-edits.ts';

/** With a local clock that is behind, real runs would look like future ones. */
function presentTime({ store, now }: Session): Instant {
  return later(now, instant((store.serverClock?.()?.timeMs ?? 0) / 1000));
}

function runRepair({ store }: Session, { kind }: Entry, object: KubeObject): Repair {
  const { run: type, rules } = kind;
  const keepData = Object.entries(rules.specToKeepData ?? {}).map(
    ([field, value]): RepairWrite =>
      (key, version) =>
        store.setSpecField(type, key, version, [field], value),
  );
  const remove: RepairWrite = (key, version) => store.delete(type, key, version);
  return { text: `delete ${type.kind} ${object.metadata.name}`, type, object, writes: [...keepData, remove] };
}

function statusRepairs({ store }: Session, entry: Entry, now: Instant): readonly Repair[] {
  const { kind, schedule } = entry;
  const { resource: type, rules } = kind;
  const { object } = schedule;
  const edits = futureStatusEdits(entry, asObject(object.status), now);
  const fields = Object.keys(edits);
  if (fields.length === 0) return [];

  // An apply removes only the fields that have no other manager, and a handed-over schedule shares some.
  const takeFields: RepairWrite = async (key, version, fresh) => {
    const isShared = fieldOwners(fresh, fields).some(({ managers }) => managers.join() !== FIELD_MANAGER);
    const taking = isShared ? store.takeStatus?.(type, key, version, writableFields(kind, fresh)) : undefined;
    return taking ?? { ok: true, object: fresh };
  };
  const writeAnnotations: RepairWrite = async (key, version, fresh) => {
    const annotations: Record<string, string | null> = {};
    for (const field of fields) {
      const isAnchor = field === rules.anchorAnnotation?.field;
      const name = isAnchor ? rules.anchorAnnotation?.annotation : rules.statusAnnotations?.[field];
      if (name && fresh.metadata.annotations?.[name]) annotations[name] = edits[field]?.toString() ?? null;
    }
    if (Object.keys(annotations).length === 0) return { ok: true, object: fresh };
    return store.annotate(type, key, version, annotations);
  };
  const writeStatus: RepairWrite = (key, version, fresh) => {
    const status = omitUndefined({ ...ownedStatus(fresh), ...edits }) as JsonObject;
    return store.applyStatus(type, key, version, status, undefined, true);
  };

  const texts = Object.entries(edits).map(([field, value]) =>
    value === undefined
      ? `remove status.${field}`
      : `set status.${field} to ${memberAt(value, 'at') ?? value}`,
  );
  return [{ text: texts.join(', '), type, object, writes: [takeFields, writeAnnotations, writeStatus] }];
}

/** Returns the Backups in a Plan's namespace, or the reason why they are unknown. */
async function readBackups(
  { store, tick }: Evaluation,
  namespace: string,
): Promise<readonly KubeObject[] | string> {
  const known = referentsOf(tick.observed).inNamespace(BACKUP, namespace);
  if (known.state === 'read' && tick.observed.has(typeId(BACKUP))) return known.objects;
  const reference = { type: BACKUP, namespace, labels: {} };
  const listing = await store.listLabelled(reference);
  if (listing.state === 'absent') return [];
  const listed = referred(listing, reference);
  return listed.state === 'read' ? listed.objects : `cannot list ${BACKUP.plural}: ${listed.reason}`;
}

/** The status comes last, so that a schedule stays unhealthy until all repairs are done. */
function planRepairs(session: Session, entry: Entry, backups: readonly KubeObject[]): readonly Repair[] {
  const { object: schedule } = entry.schedule;
  const now = presentTime(session);
  const runs = entry.runs.filter((run) => isFutureRun(run, now)).map(({ object }) => object);
  return [
    ...detachRepairs(session, backups, runs),
    ...runs.map((run) => runRepair(session, entry, run)),
    ...backupCorrections(schedule, backups, now).flatMap((one) => backupRepairs(session, one)),
    ...statusRepairs(session, entry, now),
  ];
}

interface AnchorReset {
  /** What was done, or would be done in a dry run. */
  readonly repairs: readonly string[];
  readonly problem?: string;
}

export async function resetAnchor(evaluation: Evaluation, entry: Entry): Promise<AnchorReset> {
  const { store, options } = evaluation;
  const { namespace = '' } = entry.schedule.object.metadata;
  const backups = entry.kind.run === BACKUP_JOB ? await readBackups(evaluation, namespace) : [];
  if (typeof backups === 'string') return { repairs: [], problem: backups };
  const repairs: string[] = [];
  for (const repair of planRepairs(evaluation, entry, backups)) {
    const problem = options.dryRun === 'client' ? undefined : await applyRepair(store, repair);
    if (problem !== undefined) return { repairs, problem };
    repairs.push(repair.text);
  }
  return { repairs };
}
