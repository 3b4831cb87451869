/**
 * Lists one type in several namespaces, with as many concurrent requests as the length of the lists allows. A probe is
 * the list of the first namespace, read alone. In a request, `without` is a field selector, and `allowance` is the
 * number of objects above which the list is abandoned.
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

const LISTS_AT_ONCE: GrowingLimit = { first: 8, later: 32 };
/** Each long list holds up to two full pages in memory. */
const LONG_LISTS_AT_ONCE = 2;
const FEW_LISTS = 16;

/** A plain list has no field selector that the server could reject, and no allowance that it could exceed. */
function isPlain({ without, allowance }: TypeListRequest): boolean {
  return without === undefined && allowance === undefined;
}

/** A caller passes `reduce` if it expects long lists. */
function plainPlan(request: TypeListRequest): ListPlan {
  return { request, atOnce: request.reduce ? LONG_LISTS_AT_ONCE : LISTS_AT_ONCE };
}

/** Whether the first pages are small enough to request together, without knowing how long the lists are. */
function startsSmall(request: TypeListRequest, count: number): boolean {
  // `namespaces` is set only for a list that is limited to the namespaces of its schedules. Any other list needs the
  // probe, because the server may not have its type.
  if (request.namespaces === undefined) return false;
  return request.allowance !== undefined && request.without === undefined && count <= FEW_LISTS;
}

/** Returns undefined if the plan depends on what a probe finds. */
function planWithoutProbe(request: TypeListRequest, count: number): ListPlan | undefined {
  if (isPlain(request) && isBuiltIn(request.type)) return plainPlan(request);
  if (startsSmall(request, count)) return { request, atOnce: { first: 1, later: FEW_LISTS } };
  return undefined;
}

/**
 * Plans the `count` namespaces that remain after the probe. If the probe had 300 objects and 40 namespaces remain,
 * 12,000 more are expected. With an allowance of 5,000, the list will probably be abandoned, so few requests run at once.
 */
function planAfterProbe(request: TypeListRequest, probe: PagedListResult, count: number): ListPlan {
  if (isPlain(request)) return plainPlan(request);
  // A server that has rejected the field selector would reject it in each namespace.
  const isUnfiltered = probe.state === 'read' && probe.without === undefined;
  const next = isUnfiltered ? { ...request, without: undefined } : request;
  const expected = probe.state === 'read' ? probe.objects.length * count : 0;
  const mayExceed = request.allowance !== undefined && expected > request.allowance.left();
  const isLong = mayExceed || (isUnfiltered && request.reduce !== undefined);
  return { request: next, atOnce: isLong ? LONG_LISTS_AT_ONCE : LISTS_AT_ONCE };
}

function listAll(
  client: ApiClient,
  { request, atOnce }: ListPlan,
  namespaces: readonly string[],
): Promise<readonly PagedListResult[]> {
  return mapLimited(namespaces, atOnce, (namespace) => listPages(client, { ...request, namespace }));
}

/**
 * Returns one result for each namespace, in their order. Most lists begin with a probe: one namespace alone, which shows
 * whether the server has the type, whether it supports the field selector, and how long the lists are.
 */
export async function listNamespaces(
  client: ApiClient,
  request: TypeListRequest,
  namespaces: readonly string[],
): Promise<readonly PagedListResult[]> {
  const [probed, ...others] = namespaces;
  if (probed === undefined) return [];
  const plan = planWithoutProbe(request, namespaces.length);
  if (plan !== undefined) return listAll(client, plan, namespaces);

  const probe = await listPages(client, { ...request, namespace: probed });
  if (probe.state === 'absent') return namespaces.map(() => probe);
  const rest = await listAll(client, planAfterProbe(request, probe, others.length), others);
  return [probe, ...rest];
}
