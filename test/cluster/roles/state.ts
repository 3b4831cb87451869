import { BACKUP_JOB, PLAN } from '#backups/api/resources.ts';
import { isObject } from '#core/object/canonical.ts';
import type { Json, OwnerReference } from '#core/object/object.ts';
import { EVENT } from '#core/object/resource.ts';
import { textMember } from '#core/object/value-at.ts';
import { formatInstant } from '#core/time/instant.ts';
import { JOB } from '#kubernetes/api/resources.ts';
import { CRON_JOB } from '#schedules/cron-job/resources.ts';
import { DEFRAG, POLICY } from '#schedules/etcd-defrag-policy/resources.ts';
import { PRUNED_BY, SCHEDULE, SNAPSHOT } from '#schedules/snapshot-schedule/resources.ts';
import type { ApiBody } from '#test/cluster/support/request.ts';
import { listAll } from '#test/cluster/world/api.ts';
import { NOW, type TestNamespace } from './place.ts';

/** The state after a tick, as one sorted line per object. */
export interface State {
  /** `Kind name`, followed by the owner if the reference blocks its deletion, and by any deletion reason. */
  readonly runs: readonly string[];
  /** `name last`, or `name last > next` where the next slot is recorded. */
  readonly settled: readonly string[];
  /** `Reason name` for each event of this tick. */
  readonly told: readonly string[];
}

/** Matches the hash of a PersistentVolumeClaim's namespace and name. */
const HASH = /(-pvc-.+)-[0-9a-f]{8}$/;
const RUNS = [DEFRAG, SNAPSHOT, JOB, BACKUP_JOB];
const SCHEDULES = [POLICY, SCHEDULE, CRON_JOB, PLAN];

function runLine({ kind }: { readonly kind: string }, { metadata }: ApiBody): string {
  const {
    name = '',
    ownerReferences = [],
    annotations = {},
  } = (metadata ?? {}) as {
    readonly name?: string;
    readonly ownerReferences?: readonly OwnerReference[];
    readonly annotations?: Readonly<Record<string, string>>;
  };
  const owner = ownerReferences.find(
    ({ controller, blockOwnerDeletion }) => controller && blockOwnerDeletion,
  );
  const mark = annotations[PRUNED_BY];
  const parts = [
    kind,
    name.replace(HASH, '$1'),
    ...(owner === undefined ? [] : ['of', owner.name]),
    ...(mark === undefined ? [] : ['marked', mark]),
  ];
  return parts.join(' ');
}

function slotText(status: Json | undefined, field: string): string | undefined {
  const slot = isObject(status) ? status[field] : undefined;
  return textMember(slot, 'at');
}

function settledLine({ metadata, status }: ApiBody): string {
  const told = status as Json | undefined;
  const last = textMember(told, 'lastScheduleTime') ?? slotText(told, 'lastSchedule') ?? 'never';
  const next = slotText(told, 'nextSchedule');
  return `${metadata?.name} ${last}${next === undefined ? '' : ` > ${next}`}`;
}

function toldLine({ reason, regarding }: ApiBody): string {
  return `${reason} ${textMember(regarding as Json, 'name')}`;
}

export async function stateOf({ server, namespace }: TestNamespace): Promise<State> {
  const runs = Promise.all(
    RUNS.map(async (type) => (await listAll(server, type, namespace)).map((one) => runLine(type, one))),
  );
  const schedules = Promise.all(SCHEDULES.map((type) => listAll(server, type, namespace)));
  const events = await listAll(server, EVENT, namespace);
  const time = formatInstant(NOW).replace('Z', '.000000Z');
  return {
    runs: (await runs).flat().sort(),
    settled: (await schedules).flat().map(settledLine).sort(),
    told: events
      .filter(({ eventTime }) => eventTime === time)
      .map(toldLine)
      .sort(),
  };
}
