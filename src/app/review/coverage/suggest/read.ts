/** Reads what `coverage --suggest` needs beyond the coverage itself. */

import { listCoverageObjects } from '#app/health/next-run/coverage-objects.ts';
import { indexDeclared } from '#app/health/next-run/declared-next-runs.ts';
import { liveReader } from '#app/health/next-run/live-reader.ts';
import { schedulerOf } from '#app/health/next-run/read-scheduler.ts';
import { isSelected } from '#app/session/load/select.ts';
import { installationOf, type Session } from '#app/session/load/session.ts';
import { BACKUP_CLASS } from '#backups/api/resources.ts';
import { POSTGRES_DATABASE } from '#backups/database/operators/cloudnative-pg.ts';
import { operatedServer } from '#backups/database/operators/index.ts';
import { objectsOf } from '#core/model/observed.ts';
import { keyId, keyOf } from '#core/object/key.ts';
import type { KubeObject, ObjectKey, SourcedObject } from '#core/object/object.ts';
import { DEPLOYMENT, resourceType, STATEFUL_SET } from '#core/object/resource.ts';
import { withInstallCommand } from '#core/text/install-advice.ts';
import { POD } from '#kubernetes/api/resources.ts';
import { CRON_JOB } from '#review/coverage/annotations.ts';
import type { CoverageRow, Suggestion } from '#review/coverage/coverage.ts';
import { WORKLOAD_TYPES } from '#review/coverage/inventory.ts';
import { whyUnread } from '#review/coverage/links.ts';
import { type ReferenceInput, resolveBackups } from '#review/coverage/resolve-backups.ts';
import { type Timetable, timetable } from './plans.ts';
import { suggestPlans } from './suggest.ts';
import type { SuggestInput } from './suggestion.ts';

/** On a cluster, the pods show the workloads of other kinds. */
const LIVE_WORKLOADS = [DEPLOYMENT, STATEFUL_SET, CRON_JOB, POD];

function inDefaultNamespace(source: SourcedObject): SourcedObject {
  const { object } = source;
  const metadata = { ...object.metadata, namespace: object.metadata.namespace || 'default' };
  return { ...source, object: { ...object, metadata } };
}

const DATABASE = resourceType(POSTGRES_DATABASE.group, 'v1', POSTGRES_DATABASE.kind, 'databases');

/** What a repository's target adds. */
export interface TargetFacts {
  /** The objects whose namespace the repository does not state. */
  readonly withoutNamespace: readonly ObjectKey[];
  /** All targets share it. */
  readonly timetable: Timetable;
}

/** @param manifests empty on a cluster */
export async function readSuggestions(
  session: Session,
  rows: readonly CoverageRow[],
  given: ReferenceInput,
  manifests: readonly SourcedObject[],
  target?: TargetFacts,
): Promise<readonly Suggestion[]> {
  const { store, selection } = session;
  const { kinds, isLive } = given;
  const observed = isLive
    ? await listCoverageObjects(store, kinds, given.observed, [...LIVE_WORKLOADS, BACKUP_CLASS, DATABASE])
    : given.observed;
  const { inventory, hidden } = resolveBackups({ ...given, observed });
  const types = isLive ? LIVE_WORKLOADS : [...WORKLOAD_TYPES, CRON_JOB, POD];
  const declared = manifests.map(inDefaultNamespace);
  const workloads: readonly KubeObject[] = [
    ...types.flatMap((type) => objectsOf(observed, type)),
    ...declared.filter(({ object }) => operatedServer(object)),
  ].map(({ object }) => object);
  const unstated =
    target?.withoutNamespace ??
    manifests
      .filter(({ object }) => !object.metadata.namespace)
      .map((one) => keyOf(inDefaultNamespace(one).object));
  const unstatedIds = new Set(unstated.map(keyId));
  const reader = liveReader(store);
  const input: SuggestInput = {
    inventory,
    charts: hidden,
    workloads,
    databases: objectsOf(observed, DATABASE).map(({ object }) => object),
    lacksNamespace: (key) => unstatedIds.has(keyId(key)),
    whyIncomplete: (namespace) =>
      isLive ? types.map((type) => whyUnread(observed, type, namespace)).find(Boolean) : undefined,
    lookUp: isLive ? reader.live.object : indexDeclared(declared).find,
    scheduler: schedulerOf(await installationOf(session)),
    isSelected: (object) => isSelected(object, selection),
  };
  // A pass notes the objects that it needs, and the next one has them. A repository needs only one pass.
  const pass = (): readonly Suggestion[] => suggestPlans(rows, input, target?.timetable ?? timetable());
  let suggestions = pass();
  while (reader.pending() > 0) {
    await reader.read();
    suggestions = pass();
  }
  return suggestions.map((one) => ({
    ...one,
    comments: one.comments.map((text) => withInstallCommand(text, input.scheduler.installer, one.namespace)),
  }));
}
