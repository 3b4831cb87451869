/** Applies a call's namespaces and selector to the loaded objects. */

import type { Config } from '#app/session/config/config.ts';
import { type LabelPredicate, readNamespace, readSelector } from '#app/session/config/parsers.ts';
import type { CommonOptions } from '#app/session/options.ts';
import type { ClusterReadScope } from '#app/session/ports.ts';
import { type Notice, notice, parseOption } from '#app/session/result.ts';
import type { ScheduleChanges } from '#core/change/change-set.ts';
import type { BaseKind } from '#core/kind/kind.ts';
import { filterListing, type Observed, objectsOf, typeId } from '#core/model/observed.ts';
import { referentsOf } from '#core/model/referents.ts';
import { OWNER_UID_ANNOTATION } from '#core/object/annotations.ts';
import { keyOf, keyText } from '#core/object/key.ts';
import type { KubeObject, ObjectKey } from '#core/object/object.ts';
import { controllerOf } from '#core/object/owner.ts';
import { EVENT, type ResourceType } from '#core/object/resource.ts';
import { textAt } from '#core/object/value-at.ts';
import { type KindsAndDrivers, runTypes } from '#core/read-plan/reading.ts';
import { listed, plural } from '#core/text/plural.ts';
import { JOB } from '#kubernetes/api/resources.ts';

/** Filters for schedules. An undefined filter matches everything. */
export interface Selection {
  readonly namespaces?: readonly string[] | undefined;
  readonly selector?: LabelPredicate | undefined;
  /** Whether nothing runs a schedule, because the installed ticks do not read it. */
  readonly isIgnored?: ((schedule: KubeObject) => boolean) | undefined;
  /** The configured selector, if the `selector` option narrows it. */
  readonly narrowedSelector?: string | undefined;
}

/** The options take precedence over the configured namespaces and selector. */
export function selectionOf(
  { namespace, selector, allNamespaces }: CommonOptions,
  config: Pick<Config, 'namespaces' | 'selector'>,
): Selection {
  const named =
    namespace === undefined
      ? config.namespaces
      : [parseOption('`namespace`', () => readNamespace(namespace))];
  return {
    namespaces: allNamespaces ? undefined : named,
    selector:
      selector === undefined ? config.selector : parseOption('`selector`', () => readSelector(selector)),
  };
}

/** The namespace that the options ask for, if any. */
export function namespaceOf({ namespace, allNamespaces }: CommonOptions): string | undefined {
  return allNamespaces ? undefined : namespace;
}

/** Rewrites the options so that they add to the configured selector, and do not lift the configured namespaces. */
export function narrowingOptions<Options extends CommonOptions>(options: Options, { data }: Config): Options {
  const selectors = [textAt(data, 'selector'), options.selector];
  const selector = selectors.filter((one) => one?.trim()).join(',') || undefined;
  return { ...options, namespace: namespaceOf(options), allNamespaces: false, selector };
}

/** Selects what both the options and the configuration select. Only the caller's own configuration can be widened. */
export function narrowedSelection(options: CommonOptions, config: Config): Selection {
  const { namespaces, selector } = selectionOf(narrowingOptions(options, config), config);
  return {
    namespaces: namespaces?.filter((name) => coversNamespace(config, name)),
    selector,
    narrowedSelector: options.selector === undefined ? undefined : textAt(config.data, 'selector'),
  };
}

export function coversNamespace({ namespaces }: Pick<Selection, 'namespaces'>, name: string): boolean {
  return namespaces === undefined || namespaces.includes(name);
}

/** The types that are numerous, and whose objects in other namespaces a schedule cannot refer to. */
export function localTypes({ kinds, drivers }: KindsAndDrivers): readonly ResourceType[] {
  return [
    ...kinds.flatMap((kind) => [...runTypes(kind), ...(kind.run === JOB ? [kind.resource] : [])]),
    ...drivers.flatMap(({ orders }) => orders),
    EVENT,
  ];
}

/**
 * The `namespace` option alone limits only the lists of `localTypes`, because a schedule can refer to other namespaces.
 * The other lists fall back to that namespace if RBAC forbids cluster-wide lists.
 */
export function namespacesToRead(
  { namespace, allNamespaces }: CommonOptions,
  { namespaces = [] }: Pick<Config, 'namespaces'>,
): ClusterReadScope {
  if (allNamespaces) return { namespaces: [], fallback: [] };
  if (namespace === undefined) return { namespaces, fallback: [] };
  return namespaces.length === 0
    ? { namespaces: [], fallback: [namespace] }
    : { namespaces: [namespace], fallback: [] };
}

export function hasFilters({ namespaces, selector }: Selection): boolean {
  return namespaces !== undefined || selector !== undefined;
}

/** Whether the options leave out no configured schedule. */
export function selectsAllConfigured(options: CommonOptions, config: Pick<Config, 'namespaces'>): boolean {
  const chosen = selectionOf(options, {});
  if (!hasFilters(chosen)) return true;
  if (chosen.selector !== undefined || config.namespaces === undefined) return false;
  return config.namespaces.every((name) => coversNamespace(chosen, name));
}

/** Whether the tick acts on an object. Referents are read either way. */
export function isSelected(object: KubeObject, { namespaces, selector, isIgnored }: Selection): boolean {
  const { metadata } = object;
  if (isIgnored?.(object) || namespaces?.includes(metadata.namespace ?? '') === false) return false;
  return selector === undefined || selector(metadata.labels ?? {});
}

/** The schedules that were read and are not selected. */
export function unselectedSchedules(
  observed: Observed,
  kinds: readonly BaseKind[],
  selection: Selection,
): readonly ObjectKey[] {
  if (!hasFilters(selection) && !selection.isIgnored) return [];
  return kinds
    .flatMap(({ resource }) => objectsOf(observed, resource))
    .flatMap(({ object }) => (isSelected(object, selection) ? [] : [keyOf(object)]));
}

/** Filters the schedule lists. Runs are never filtered: a hidden run could be started twice. */
export function selectSchedules(
  observed: Observed,
  kinds: readonly BaseKind[],
  selection: Selection,
): Observed {
  const isWanted = (object: KubeObject): boolean => isSelected(object, selection);
  const schedules = new Set(kinds.map(({ resource }) => typeId(resource)));
  return new Map(
    [...observed].map(([id, listing]) => [
      id,
      schedules.has(id) ? filterListing(listing, isWanted) : listing,
    ]),
  );
}

/**
 * Returns the test for whether an order is selected. Runs do not carry the labels of their schedule, so an order is
 * selected with its schedule. Its own labels count only for keys that the schedule does not set.
 * @param observed all objects, including schedules that are not selected
 */
export function orderFilter(
  observed: Observed,
  { kinds, drivers }: KindsAndDrivers,
  selection: Selection,
): (order: KubeObject) => boolean {
  const { namespaces, selector } = selection;
  if (selector === undefined) return (order) => isSelected(order, selection);
  const referents = referentsOf(observed);
  const listed = kinds.flatMap(({ resource }) => objectsOf(observed, resource));
  const byUid = new Map(listed.map(({ object }) => [object.metadata.uid, object]));
  function schedulesOf(order: KubeObject): readonly KubeObject[] | undefined {
    const uid = controllerOf(order)?.uid ?? order.metadata.annotations?.[OWNER_UID_ANNOTATION];
    const owner = uid === undefined ? undefined : byUid.get(uid);
    if (owner !== undefined) return [owner];
    const type = typeId(keyOf(order));
    return drivers.find(({ orders }) => orders.map(typeId).includes(type))?.schedulesOf?.(order, referents);
  }
  return (order) => {
    if (!isSelected(order, { namespaces })) return false;
    const own = order.metadata.labels ?? {};
    const schedules = schedulesOf(order);
    if (schedules === undefined) return selector(own);
    // An unlabelled order whose schedule is gone would be stranded, so every selector takes it.
    if (schedules.length === 0) return Object.keys(own).length === 0 || selector(own);
    return schedules.some(
      ({ metadata: { labels = {} } }) => selector(labels) || selector({ ...own, ...labels }),
    );
  };
}

const WIDEN = 'pass `config` to go beyond it';

export function unselectedCountText(leftOut: readonly ObjectKey[]): string {
  return leftOut.length === 0
    ? ''
    : `; ${plural(leftOut.length, 'schedule was', 'schedules were')} not selected`;
}

/** Reports a selection that matches nothing, so that a typo does not look like an idle cluster. */
export function emptySelectionNotices(
  { namespaces, selector, isIgnored, narrowedSelector }: Selection,
  schedules: readonly ScheduleChanges[],
  leftOut: readonly ObjectKey[],
): Notice[] {
  if (namespaces?.length === 0)
    return [
      notice(`nothing is selected, because the configuration excludes the namespace; ${WIDEN}`, 'warning'),
    ];
  if (narrowedSelector !== undefined && schedules.length === 0) {
    const why = `\`selector\` only narrows the configured selector ${narrowedSelector}`;
    return [notice(`no schedule is selected, because ${why}; ${WIDEN}`, 'warning')];
  }
  if (isIgnored && leftOut.length > 0 && !hasFilters({ namespaces, selector }))
    return [
      notice(`the configuration leaves out ${listed(leftOut.map(keyText))}; minutehand status says why`),
    ];
  const found = new Set(schedules.map(({ key }) => key.namespace));
  const empty = namespaces?.filter((name) => !found.has(name)) ?? [];
  const none = `no schedules${selector === undefined ? '' : ' with these labels'} were found`;
  const where = empty.length === 1 ? 'namespace' : 'namespaces';
  if (empty.length > 0)
    return [notice(`${none} in ${where} ${listed(empty)}${unselectedCountText(leftOut)}`)];
  return schedules.length === 0 && leftOut.length > 0 ? [notice(none + unselectedCountText(leftOut))] : [];
}
