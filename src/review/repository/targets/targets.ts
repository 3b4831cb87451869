import type { Diagnostic } from '#core/model/diagnostic.ts';
import { leavesOf, type UnresolvedInput, type UnusedDeclaration } from '#core/model/unresolved.ts';
import { isObject, sameValue } from '#core/object/canonical.ts';
import { distinctBy } from '#core/object/distinct.ts';
import { compareText, keyText } from '#core/object/key.ts';
import type { FieldPath, ObjectKey, Place, SourcedObject } from '#core/object/object.ts';
import { fieldAt, objectAt } from '#core/object/value-at.ts';
import { registeredClusters } from '#review/repository/argo-cd/destination.ts';
import { isOwnChart } from '#review/repository/builders/own-chart.ts';
import { isFailed, type RenderedEntryPoint } from '#review/repository/discovery/entry-point.ts';
import { omit } from '#review/repository/fields/copies.ts';
import { createSourceLocator, type SourceLocator } from '#review/repository/files/source-locator.ts';
import { findUnusedDeclaration } from '#review/repository/unrendered/unused-declarations.ts';
import { idOf, ownerChainIds, type RenderedObject } from '#review/repository/walk/rendered-object.ts';
import type { UnresolvedRender } from '#review/repository/walk/unresolved-render.ts';
import type { WalkContext } from '#review/repository/walk/walk.ts';
import { readObject } from '#source/objects/read-object.ts';
import type { CollectedObject } from '#source/rendered-target.ts';
import { type Delivery, environmentOf, nameClusters, targetName } from './clusters.ts';

export interface HasOwnerChain {
  /**
   * The IDs of the object and its owners. If the other side of a diff could not render one, the object does not
   * count as removed.
   */
  readonly lineage: readonly string[];
}

export interface Collected extends CollectedObject, HasOwnerChain {}

export interface TargetObject extends SourcedObject, HasOwnerChain {
  readonly rendered: RenderedObject;
  readonly isSchedule: boolean;
}

/** One cluster or overlay. Object names are unique within it. */
export interface Target {
  readonly name: string;
  /** The names that its entry points would have as separate targets. */
  readonly aliases: readonly string[];
  /** Each file is named as reports show it. */
  readonly entryPoints?: readonly Pick<RenderedEntryPoint, 'name' | 'file' | 'isCluster'>[];
  /** It consists of a chart whose values files were chosen by their layout. */
  readonly isGuess?: boolean;
  /** Set if it is only a guess that something deploys the target: the file of its entry point. */
  readonly guessedFrom?: string | undefined;
  readonly objects: readonly TargetObject[];
  readonly collected: () => readonly Collected[];
  /** In a diff, the collected objects that are left out because the other side could not render them. */
  readonly uncompared?: () => readonly Collected[];
  /** In a diff, the unrendered charts that leave Git but stay installed. */
  readonly leftInstalled?: readonly UnresolvedInput[];
  /** The schedules that have an unknown value. In a diff, also those that have one on the other side. */
  readonly unevaluated?: readonly SourcedObject[];
  /** The objects of all kinds. */
  readonly manifests: readonly RenderedObject[];
  readonly locate: (object: RenderedObject, path: FieldPath) => Place | undefined;
  /** Finds the file that declares an object which the user needs, and which its build does not render. */
  readonly findUnused?: (user: RenderedObject, key: ObjectKey) => UnusedDeclaration | undefined;
  readonly unresolved: readonly (UnresolvedInput & HasOwnerChain)[];
  /** In a diff, the releases that were rendered without their secret values. */
  readonly partlyRendered?: readonly UnresolvedInput[];
  readonly diagnostics: readonly Diagnostic[];
}

interface Context extends WalkContext {
  readonly places: SourceLocator;
  readonly roots: readonly RenderedEntryPoint[];
  readonly shown: (file: string) => string;
}

/** The objects that one entry point deploys to one cluster. */
interface TargetShare {
  readonly root: RenderedEntryPoint;
  readonly cluster: string;
  readonly objects: readonly RenderedObject[];
  readonly unresolvedRenders: readonly UnresolvedRender[];
}

interface PlacedShare extends TargetShare {
  /** The entry point or its group. */
  readonly path: string;
}

interface Side {
  readonly context: Context;
  readonly groups: ReadonlyMap<string, readonly PlacedShare[]>;
}

/** One version of the repository, rendered. */
export interface RenderedVersion extends Pick<Context, 'roots' | 'shown'> {
  readonly context: WalkContext;
}

function isSchedule({ key }: RenderedObject, { workspace }: Context): boolean {
  return workspace.scheduleTypes.some(({ group, kind }) => group === key.group && kind === key.kind);
}

function sharesOf(root: RenderedEntryPoint): readonly TargetShare[] {
  const objects = Map.groupBy(root.objects, ({ cluster }) => cluster);
  const unresolvedRenders = Map.groupBy(root.unresolvedRenders, ({ owner }) => owner?.cluster ?? '');
  return [
    ...new Set([
      '',
      ...objects.keys(),
      ...unresolvedRenders.keys(),
      ...root.manifests.map(({ cluster }) => cluster),
      ...root.partialRenders.map(({ cluster }) => cluster),
    ]),
  ].map((cluster) => ({
    root,
    cluster,
    objects: objects.get(cluster) ?? [],
    unresolvedRenders: unresolvedRenders.get(cluster) ?? [],
  }));
}

/** The shares that have an ID in common with another one. */
function colliding(
  shares: readonly PlacedShare[],
  idsOf: (share: TargetShare) => readonly string[],
): readonly PlacedShare[] {
  const entries = shares.flatMap((share) => [...new Set(idsOf(share))].map((id) => ({ id, share })));
  const repeated = [...Map.groupBy(entries, ({ id }) => id).values()].filter(({ length }) => length > 1);
  return [...new Set(repeated.flat().map(({ share }) => share))];
}

/**
 * Whether entry points that define the same schedule are alternatives. Applications that share a cluster on the other
 * side of a diff are not, unless something else shows it: one of their schedules would replace the other.
 * @param joined the shares that the other side has in their group
 */
function areAlternatives(rivals: readonly PlacedShare[], joined: readonly PlacedShare[]): boolean {
  const wasJoined = (share: PlacedShare): boolean => joined.some(({ root }) => root.name === share.root.name);
  if (!rivals.every((one) => isArgoCd(one) && wasJoined(one))) return true;
  const environments = rivals.map(({ root, cluster }) =>
    environmentOf({ path: root.name, destination: cluster }),
  );
  return new Set(environments).size > 1 || colliding(rivals, workloadIds).length > 0;
}

/** Groups the shares by entry point and destination. Entry points of one group are joined unless they are alternatives. */
function groupShares(context: Context, other: Side['groups'] | undefined): Side['groups'] {
  const placed = (share: TargetShare, path: string): PlacedShare => ({ ...share, path });
  const byName = (shares: readonly PlacedShare[]) =>
    Map.groupBy(shares, ({ path, cluster }) => targetName({ path, destination: cluster }));
  const groups = byName(
    context.roots.flatMap(sharesOf).map((one) => placed(one, one.root.group ?? one.root.name)),
  );
  return byName(
    [...groups].flatMap(([name, shares]) => {
      const rivals = colliding(shares, (one) => scheduleIds(one, context));
      if (!areAlternatives(rivals, other?.get(name) ?? [])) return shares;
      return shares.map((one) => placed(one, one.root.name));
    }),
  );
}

function isArgoCd({ root }: TargetShare): boolean {
  const has = (group: string, kind: string): boolean =>
    root.manifests.some(({ key }) => key.group === group && key.kind.startsWith(kind));
  return has('argoproj.io', 'Application') && !has('kustomize.toolkit.fluxcd.io', 'Kustomization');
}

function scheduleIds({ objects }: TargetShare, context: Context): readonly string[] {
  return objects.filter((one) => isSchedule(one, context)).map(idOf);
}

function workloadIds({ root, cluster }: TargetShare): readonly string[] {
  const isExclusive = (one: RenderedObject): boolean =>
    one.cluster === cluster &&
    /^(?:Application(?:Set)?|Deployment|StatefulSet|PersistentVolumeClaim)$/.test(one.key.kind);
  return root.manifests.filter(isExclusive).map(idOf);
}

/** Two entry points that both define one of these objects are alternatives. Namespaces and settings are often repeated. */
function exclusiveIds(share: TargetShare, context: Context): readonly string[] {
  return [...scheduleIds(share, context), ...workloadIds(share)];
}

/** The head's groups, without the entry points that lose a schedule. A conflict in the base must not hide a removal. */
function groupsWithoutRemovals(base: Context, head: Context): Side['groups'] {
  const count = ({ objects }: RenderedEntryPoint): number =>
    objects.filter((one) => isSchedule(one, head)).length;
  const before = new Map(base.roots.map((root) => [root.name, count(root)]));
  const roots = head.roots.filter((root) => count(root) >= (before.get(root.name) ?? 0));
  return groupShares({ ...head, roots }, undefined);
}

/** Finds the clusters of all sides together, so that a diff compares targets with the same entry points. */
function clustersOf(sides: readonly Side[]): ReadonlyMap<string, string> {
  const deliveries = new Map<string, Delivery>();
  for (const [index, { groups, context }] of sides.entries())
    for (const [name, shares] of groups) {
      const share = shares.find(isArgoCd);
      if (share === undefined) continue;
      // An object that moves to another directory is no collision.
      const own = shares.flatMap((one) => exclusiveIds(one, context)).map((id) => `${index} ${id}`);
      const exclusive = [...(deliveries.get(name)?.exclusive ?? []), ...own];
      deliveries.set(name, { path: share.path, destination: share.cluster, exclusive });
    }
  const others = sides.flatMap(({ groups }) => [...groups.keys()]).filter((name) => !deliveries.has(name));
  return nameClusters([...deliveries.values()], others);
}

function refersTo({ key, value }: RenderedObject, other: RenderedObject): boolean {
  if (key.group !== other.key.group || key.kind === other.key.kind) return false;
  const leaves = leavesOf(value['spec'] ?? null);
  const isVisible =
    [key.namespace, ''].includes(other.key.namespace) ||
    leaves.some((leaf) => leaf.value === other.key.namespace);
  return (
    isVisible &&
    leaves.some((leaf) =>
      /policySelector/.test(leaf.label)
        ? /Policy$/.test(other.key.kind)
        : leaf.value === other.key.name && /(?:Ref|repository|Class)\.?name$/i.test(leaf.label),
    )
  );
}

/** A schedule can inherit its zone and jitter, so it is unknown if an object that it refers to is. */
function withoutDependents(share: TargetShare): TargetShare {
  const unresolvedRenders = [...share.unresolvedRenders];
  const objects = new Set(share.objects);
  for (const { owner: unknown, reason } of unresolvedRenders) {
    if (unknown === undefined || reason !== 'unknown-variable') continue;
    for (const owner of [...objects].filter((one) => refersTo(one, unknown))) {
      objects.delete(owner);
      unresolvedRenders.push({
        id: idOf(owner),
        owner,
        reason,
        message: `it depends on ${keyText(unknown.key)}, which is unresolved`,
        content: owner.value,
      });
    }
  }
  return { ...share, objects: [...objects], unresolvedRenders };
}

/** Returns the referents that only other overlays define, because overlays often share a cluster. */
function sharedReferents(
  own: readonly RenderedObject[],
  shared: readonly RenderedObject[],
): readonly RenderedObject[] {
  const all = new Map(own.map((one) => [idOf(one), one]));
  const { size } = all;
  const others = shared.filter((one) => !all.has(idOf(one)));
  for (const object of all.values())
    for (const other of others) if (refersTo(object, other)) all.set(idOf(other), other);
  return [...all.values()].slice(size);
}

function locate(
  object: RenderedObject | undefined,
  path: FieldPath,
  root: string,
  { places, shown }: Context,
): Place {
  const { file, line, column } = (object && places.ofField(object, path)) ?? {
    file: root,
    line: 1,
    column: 1,
  };
  return { file: shown(file), line, column };
}

const PIPELINE_ADVICE = 'if the pipeline passes more values, add them to the repository.charts setting';

function toUnresolved(
  item: UnresolvedRender,
  { file: root, mayLackValues, isGuess }: RenderedEntryPoint,
  context: Context,
): UnresolvedInput & HasOwnerChain {
  const { id, owner, message } = item;
  const lacksValues = item.reason === 'build-failed' && mayLackValues && !item.hasAllValues;
  // Changes to files that another entry point renders are evaluated there.
  const isRenderedElsewhere = (file: string): boolean =>
    context.roots.some((one) => one.file !== root && !isFailed(one) && one.used.has(file));
  const content =
    lacksValues && !isGuess && isObject(item.content)
      ? omit(item.content, ...Object.keys(item.content).filter(isRenderedElsewhere))
      : item.content;
  const { file, line } =
    item.file === undefined
      ? locate(owner, [], root, context)
      : { file: context.shown(item.file), line: item.line ?? 1 };
  const placeOf = (path: FieldPath): Place | undefined => {
    const [first, ...rest] = path;
    if (fieldAt(owner?.value, ...path) !== undefined) return locate(owner, path, root, context);
    const place = context.checkout.has(String(first))
      ? context.places.inFile(String(first), rest)
      : undefined;
    return place && { ...place, file: context.shown(place.file) };
  };
  const reason = lacksValues ? 'unknown-values' : item.reason;
  return {
    id,
    reason,
    message: lacksValues && isGuess ? `${message}; ${PIPELINE_ADVICE}` : message,
    chart: item.chart,
    content,
    file,
    line,
    placeOf,
    needsRenderer: item.reason === 'not-rendered' && item.file?.endsWith('.jsonnet') === true,
    holdsSchedule: owner !== undefined && (isSchedule(owner, context) || isOwnChart(objectAt(content))),
    lineage: ownerChainIds(owner),
    ...(owner && { object: owner.key }),
  };
}

/** If several sources of one Application render the same object, the last one wins. */
function withoutOverridden(copies: readonly RenderedObject[]): readonly RenderedObject[] {
  return copies.filter(
    ({ parent, inputs }, index) =>
      parent?.key.kind !== 'Application' ||
      !copies.slice(index + 1).some((later) => later.parent === parent && later.inputs !== inputs),
  );
}

function toTarget(
  name: string,
  shares: readonly TargetShare[],
  shared: readonly RenderedObject[],
  context: Context,
): Omit<Target, 'aliases'> {
  const own = shares.flatMap(({ objects }) => objects);
  const root = shares[0]?.root.file ?? name;
  const all = shares.some((share) => share.root.isCluster) ? own : [...own, ...sharedReferents(own, shared)];
  // Keep one copy of shared objects such as Namespaces. Conflicting schedules stay, to be reported as duplicates.
  const distinct = [...Map.groupBy(all, idOf).values()]
    .map(withoutOverridden)
    .flatMap((copies) =>
      copies.filter(
        (one, index) =>
          index === 0 ||
          (isSchedule(one, context) && !sameValue(one.value['spec'], copies[0]?.value['spec'])),
      ),
    );
  const diagnostics: Diagnostic[] = [];
  const objects = distinct.flatMap((one) => {
    const placeOf = (path: FieldPath): Place => locate(one, path, root, context);
    const reading = readObject(one.value);
    if ('object' in reading)
      return {
        object: reading.object,
        placeOf,
        lineage: ownerChainIds(one),
        rendered: one,
        isSchedule: isSchedule(one, context),
      };
    if (context.workspace.types.some(({ kind }) => kind === one.key.kind))
      for (const fault of reading.faults)
        diagnostics.push({ ...fault, severity: 'error', object: one.key, place: placeOf(fault.path) });
    return [];
  });
  const unresolved = shares.flatMap((share) =>
    share.unresolvedRenders
      .filter(({ file }) => file === undefined || !context.isExcluded(file))
      .map((item) => toUnresolved(item, share.root, context)),
  );
  const partlyRendered = shares.flatMap((share) =>
    share.root.partialRenders
      .filter(({ cluster }) => cluster === share.cluster)
      .map((item) => toUnresolved(item, share.root, context)),
  );
  const unevaluated = shares
    .flatMap((share) => share.unresolvedRenders)
    .flatMap(({ owner, reason }): SourcedObject | [] => {
      const reading =
        owner && reason === 'unknown-variable' && isSchedule(owner, context) && readObject(owner.value);
      return reading && 'object' in reading
        ? { object: reading.object, placeOf: (path) => locate(owner, path, root, context) }
        : [];
    });
  const manifests = shares.flatMap((share) =>
    share.root.manifests.filter(({ cluster }) => cluster === share.cluster),
  );
  const found = shares.flatMap((share) =>
    share.root.collected.filter(({ cluster }) => cluster === share.cluster),
  );
  const collected = distinctBy(found, idOf).map(
    (one): Collected => ({
      key: one.key,
      value: one.value,
      placeOf: (path) => locate(one, path, root, context),
      get lineage() {
        return ownerChainIds(one);
      },
    }),
  );
  return {
    name,
    entryPoints: shares.map(({ root }) => ({
      name: root.name,
      file: context.shown(root.file),
      isCluster: root.isCluster === true,
    })),
    isGuess: shares.every(({ root }) => root.isGuess),
    guessedFrom: shares.every((share) => share.root.mayLackValues || share.root.isGuess) ? root : undefined,
    objects,
    unevaluated,
    collected: () => collected,
    manifests,
    locate: (object, path) => locate(object, path, root, context),
    findUnused: (user, key) =>
      findUnusedDeclaration(user, key, context.checkout, (file) =>
        context.roots.some(({ used }) => used.has(file)),
      ),
    unresolved,
    partlyRendered,
    diagnostics,
  };
}

/** A remote destination can be selected by its server too. */
function withServerAlias(name: string, context: Context): readonly string[] {
  const servers = name.includes('@') ? [...registeredClusters(context)] : [];
  return [
    name,
    ...servers.flatMap(([server, one]) =>
      name.endsWith(`@${one}`) ? name.slice(0, -one.length) + server : [],
    ),
  ];
}

function targetsOf({ context, groups }: Side, clusters: ReadonlyMap<string, string>): readonly Target[] {
  const { roots } = context;
  const referents = roots.flatMap(({ objects, isCluster }) =>
    isCluster ? [] : objects.filter(({ key }) => key.group.includes('.')),
  );
  const shared = [...Map.groupBy(referents, idOf).values()].flatMap(([first, ...others]) =>
    first !== undefined && others.every(({ value }) => sameValue(value['spec'], first.value['spec']))
      ? [first]
      : [],
  );
  const aliases = Map.groupBy(clusters.keys(), (name) => clusters.get(name));
  return [...Map.groupBy(groups, ([name]) => clusters.get(name) ?? name)]
    .sort(([a], [b]) => compareText(a, b))
    .map(([name, members]) => ({
      ...toTarget(
        name,
        members.flatMap(([, shares]) => shares.map(withoutDependents)),
        shared,
        context,
      ),
      aliases: (aliases.get(name) ?? [name]).flatMap((alias) => withServerAlias(alias, context)),
    }));
}

/** Groups the rendered objects of all entry points into clusters and overlays. Returns one list per version, the base first. */
export function groupIntoTargets(versions: readonly RenderedVersion[]): readonly (readonly Target[])[] {
  const contexts = versions.map(({ context, roots, shown }) => ({
    ...context,
    roots,
    shown,
    places: createSourceLocator(context.checkout),
  }));
  const [base, head] = contexts;
  const sides: Side[] = [];
  let other = base && head && groupsWithoutRemovals(base, head);
  for (const context of contexts) {
    other = groupShares(context, other);
    sides.push({ context, groups: other });
  }
  const clusters = clustersOf(sides);
  return sides.map((side) => targetsOf(side, clusters));
}
