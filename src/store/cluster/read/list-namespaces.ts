/**
 * Lists one type in several namespaces, and chooses how many requests run at once: many for short lists, and few for
 * long ones, which need much memory. If too little is known about the lists, a probe comes first: the first namespace
 * is listed alone, and its result decides the plan for the others.
 *
 * In a request, `without` is a field selector, and `allowance` is the number of objects above which the list is
 * abandoned.
 */

import type { ApiClient } from '#store/cluster/http/client.ts';
import { isBuiltIn } from '#store/cluster/http/served-kind.ts';
import { type GrowingLimit, mapLimited } from '#store/map-concurrently.ts';
import { listPages, type PagedListRequest, type PagedListResult } from './list-pages.ts';

export type TypeListRequest = Omit<PagedListRequest, 'namespace'>;

/** The request for each namespace, and how many namespaces are listed at once. */
interface ListPlan {
  readonly request: TypeListRequest;
  readonly atOnce: number | GrowingLimit;
}

/** Starts with `first` requests at once, and grows to `later` if the server is slow to answer. */
const LISTS_AT_ONCE: GrowingLimit = { first: 8, later: 32 };
/** Each long list holds up to two full pages in memory. */
const LONG_LISTS_AT_ONCE = 2;
/**
 * The most namespaces whose limited lists start without a probe. Each one requests a first page, so this
 * bounds what is downloaded in vain if the list is abandoned. The exact number is a choice, not a limit of the server.
 */
const MAX_UNPROBED_NAMESPACES = 16;
/** A nearby server gets these lists in turn. If it is slow to answer, all of them run at once. */
const UNPROBED_LISTS_AT_ONCE: GrowingLimit = { first: 1, later: MAX_UNPROBED_NAMESPACES };

/** A plain list has no field selector that the server could reject, and no allowance that it could exceed. */
function isPlain({ without, allowance }: TypeListRequest): boolean {
  return without === undefined && allowance === undefined;
}

/** `reduce` is a function that trims each page. A caller passes one only if it expects long lists. */
function plainPlan(request: TypeListRequest): ListPlan {
  return { request, atOnce: request.reduce ? LONG_LISTS_AT_ONCE : LISTS_AT_ONCE };
}

/** Whether a list with an allowance can start without knowing how long the lists are. */
function canSkipProbe(request: TypeListRequest, count: number): boolean {
  // A caller names namespaces when it lists the runs of schedules that it has found, so the server probably has the
  // type. Otherwise a probe must show that first.
  const hasCallerNamedNamespaces = request.namespaces !== undefined;
  // With an allowance, `listPages` prefetches no page, and stops once the lists are too long.
  const hasAllowance = request.allowance !== undefined;
  // Only a probe shows whether the server supports a field selector.
  const hasFieldSelector = request.without !== undefined;
  const hasFewNamespaces = count <= MAX_UNPROBED_NAMESPACES;
  return hasCallerNamedNamespaces && hasAllowance && !hasFieldSelector && hasFewNamespaces;
}

/** Returns undefined if the plan depends on what a probe finds. */
function planWithoutProbe(request: TypeListRequest, count: number): ListPlan | undefined {
  // Every server has a built-in type, such as Job, so a probe would show nothing.
  if (isPlain(request) && isBuiltIn(request.type)) return plainPlan(request);
  if (canSkipProbe(request, count)) return { request, atOnce: UNPROBED_LISTS_AT_ONCE };
  return undefined;
}

/**
 * Plans the `count` namespaces that remain after the probe. If the probe had 300 objects and 40 namespaces remain,
 * 12,000 more are expected. With an allowance of 5,000, the list will probably be abandoned, so few requests run at once.
 */
function planAfterProbe(request: TypeListRequest, probe: PagedListResult, count: number): ListPlan {
  if (isPlain(request)) return plainPlan(request);
  // `probe.without` is the field selector that the server has applied. If it has rejected the selector, it would do so
  // in each namespace, so the other requests leave it out.
  const wasUnfiltered = probe.state === 'read' && probe.without === undefined;
  const nextRequest = wasUnfiltered ? { ...request, without: undefined } : request;
  const expectedObjects = probe.state === 'read' ? probe.objects.length * count : 0;
  const mayExceed = request.allowance !== undefined && expectedObjects > request.allowance.left();
  const isLong = mayExceed || (wasUnfiltered && request.reduce !== undefined);
  return { request: nextRequest, atOnce: isLong ? LONG_LISTS_AT_ONCE : LISTS_AT_ONCE };
}

function listAll(
  client: ApiClient,
  { request, atOnce }: ListPlan,
  toList: readonly string[],
): Promise<readonly PagedListResult[]> {
  return mapLimited(toList, atOnce, (namespace) => listPages(client, { ...request, namespace }));
}

/**
 * Returns one result for each namespace, in their order. Most lists begin with a probe: one namespace alone, which shows
 * whether the server has the type, whether it supports the field selector, and how long the lists are.
 * @param toList the namespaces to read. `request.namespaces` has those that the store's caller asked for, if any.
 */
export async function listNamespaces(
  client: ApiClient,
  request: TypeListRequest,
  toList: readonly string[],
): Promise<readonly PagedListResult[]> {
  const [probed, ...others] = toList;
  if (probed === undefined) return [];
  const plan = planWithoutProbe(request, toList.length);
  if (plan !== undefined) return listAll(client, plan, toList);

  const probe = await listPages(client, { ...request, namespace: probed });
  // The server does not have the type, in any namespace.
  if (probe.state === 'absent') return toList.map(() => probe);
  const rest = await listAll(client, planAfterProbe(request, probe, others.length), others);
  return [probe, ...rest];
}
