import type { RetentionChanges } from '#core/change/change-set.ts';
import { deleteRun } from '#core/decide/delete-run.ts';
import type { Finding, ScheduleKind, Settings } from '#core/kind/kind.ts';
import { otherStatusManager } from '#core/kind/writer.ts';
import { incompleteReason, listingOf, type Observed } from '#core/model/observed.ts';
import { OWNER_UID_ANNOTATION } from '#core/object/annotations.ts';
import { compareKeys, keyOf } from '#core/object/key.ts';
import type { KubeObject, SourcedObject } from '#core/object/object.ts';
import type { Retention } from '#core/run/history.ts';
import type { Instant } from '#core/time/instant.ts';

/** The slots whose runs are protected from pruning. */
export type ProtectedSlots = ReadonlySet<Instant> | 'all';

/** Keyed by schedule uid. */
export type ProtectedByOwner = ReadonlyMap<string, ProtectedSlots>;

export interface RetentionInput {
  readonly observed: Observed;
  readonly kinds: readonly ScheduleKind[];
  readonly settings: Settings;
  /** Returns the protected slots of these schedule uids. Called once, and only if there are runs to delete. */
  readonly spared: (owners: ReadonlySet<string>) => ProtectedByOwner;
  readonly isSelected?: (object: KubeObject) => boolean;
  /** The tick covers only some schedules. */
  readonly isPartial?: boolean;
}

export interface RetentionFinding {
  readonly source: SourcedObject;
  readonly finding: Finding;
}

export interface RetentionDecision {
  readonly changes: readonly RetentionChanges[];
  readonly findings: readonly RetentionFinding[];
}

const NOTHING: RetentionDecision = { changes: [], findings: [] };

/** Plans the deletes for each retention policy that Minutehand manages. */
export function decideRetention(input: RetentionInput): RetentionDecision {
  const decisions = input.kinds.map((kind) => forKind(kind, input));
  return {
    changes: decisions.flatMap(({ changes }) => changes).sort((a, b) => compareKeys(a.key, b.key)),
    findings: decisions.flatMap(({ findings }) => findings),
  };
}

interface PolicySurplus {
  readonly source: SourcedObject;
  readonly surplus: readonly KubeObject[];
}

function forKind(kind: ScheduleKind, input: RetentionInput): RetentionDecision {
  const { settings, isPartial = false } = input;
  const { retention } = kind;
  if (retention === undefined || settings.retention[retention.id] !== 'manage') return NOTHING;
  const surpluses = policySurpluses(kind, retention, input);
  if (surpluses.length === 0) return NOTHING;
  const spared = input.spared(
    new Set(surpluses.flatMap(({ surplus }) => surplus.flatMap((run) => ownerOf(run) ?? []))),
  );
  const changes: RetentionChanges[] = [];
  const findings: RetentionFinding[] = [];
  for (const { source, surplus: all } of surpluses) {
    const surplus = all.filter((run) => !isProtected(run, retention, { spared, isPartial }));
    if (surplus.length === 0) continue;
    const manager = otherStatusManager(source.object);
    if (manager === undefined) changes.push(deletes(kind, retention, source.object, surplus));
    else findings.push({ source, finding: leftTo(manager, surplus.length) });
  }
  return { changes, findings };
}

function policySurpluses(
  kind: ScheduleKind,
  retention: Retention,
  { observed, isSelected = () => true }: RetentionInput,
): readonly PolicySurplus[] {
  const owners = listingOf(observed, retention.resource);
  const runs = listingOf(observed, kind.run);
  const schedules = listingOf(observed, kind.resource);
  if (owners.state !== 'read' || runs.state !== 'read' || schedules.state !== 'read') return [];
  const governed = governedRuns(retention, runs.objects);
  return owners.objects.flatMap((source) => {
    const { namespace = '', name, deletionTimestamp } = source.object.metadata;
    const mine = governed.get(`${namespace}/${name}`);
    // An incomplete list may lack the newest runs.
    if (
      mine === undefined ||
      deletionTimestamp !== undefined ||
      incompleteReason(runs, namespace) !== undefined
    )
      return [];
    if (!isSelected(source.object) || incompleteReason(schedules, namespace) !== undefined) return [];
    const surplus = retention.surplus(source.object, mine);
    return surplus.length === 0 ? [] : [{ source, surplus }];
  });
}

function deletes(
  kind: ScheduleKind,
  retention: Retention,
  object: KubeObject,
  surplus: readonly KubeObject[],
): RetentionChanges {
  const { uid = '', resourceVersion = '' } = object.metadata;
  return {
    type: retention.resource,
    key: keyOf(object),
    uid,
    resourceVersion,
    changes: surplus.map((run) => {
      const slot = retention.slotOf(run);
      const change = deleteRun(
        kind,
        slot === undefined ? { object: run } : { object: run, slot },
        'Retention',
      );
      const owner = ownerOf(run);
      return owner === undefined ? change : { ...change, owner };
    }),
  };
}

/** The uid of the schedule that made a run. */
function ownerOf(run: KubeObject): string | undefined {
  return run.metadata.annotations?.[OWNER_UID_ANNOTATION];
}

/**
 * Protects runs of partly started slots, runs whose result is not recorded, and runs of schedules outside a
 * partial tick.
 */
function isProtected(
  run: KubeObject,
  { slotOf }: Retention,
  { spared, isPartial }: { readonly spared: ProtectedByOwner; readonly isPartial: boolean },
): boolean {
  const owner = ownerOf(run);
  if (owner === undefined) return false;
  const slots = spared.get(owner);
  if (slots === undefined) return isPartial;
  const own = slotOf(run);
  return slots === 'all' || (own !== undefined && slots.has(own));
}

function governedRuns(
  { governs }: Retention,
  sources: readonly SourcedObject[],
): ReadonlyMap<string, readonly KubeObject[]> {
  const governed = new Map<string, KubeObject[]>();
  for (const { object } of sources) {
    const owner = governs(object);
    if (owner === undefined) continue;
    const siblings = governed.get(owner);
    if (siblings === undefined) governed.set(owner, [object]);
    else siblings.push(object);
  }
  return governed;
}

function leftTo(manager: string, count: number): Finding {
  return {
    code: 'Observed',
    severity: 'note',
    path: ['spec', 'retention'],
    what: `${count} of its runs exceed its retention; ${manager} is responsible for deleting them`,
    why: 'another controller writes the status of this object and is responsible for its runs',
  };
}
