/**
 * Decides which entry points of Argo CD describe the same cluster. A remote destination identifies its cluster. The
 * in-cluster destination is relative to an Argo CD instance, so directories share it unless they are alternatives.
 */
import { compareText } from '#core/object/key.ts';

/** The objects that one entry point, or one group of them, sends to one destination. */
export interface Delivery {
  /** The path of the entry point. */
  readonly path: string;
  /** Empty for the cluster that runs Argo CD. */
  readonly destination: string;
  /** The IDs of the objects that a cluster can have only once. */
  readonly exclusive: readonly string[];
}

const ENVIRONMENT_DIRECTORY =
  /(?<=(?:^|\/)(?:clusters|envs|environments|overlays|stages|sites|regions)\/)[^/.]+/g;
export const ENVIRONMENT_WORD =
  /(?<![a-z])(?:(?:pre|non)?prod(?:uction)?|prd|stag(?:e|ing)|stg|dev|test(?:ing)?|qa|uat|sandbox)(?![a-z])/g;

export function targetName({ path, destination }: Pick<Delivery, 'path' | 'destination'>): string {
  return destination === '' ? path : `${path}@${destination}`;
}

/** The words of a path that name a cluster or stage, such as `east` in `clusters/east/apps`. */
export function environmentOf({ path, destination }: Pick<Delivery, 'path' | 'destination'>): string {
  if (destination !== '') return '';
  return [
    ...new Set([ENVIRONMENT_DIRECTORY, ENVIRONMENT_WORD].flatMap((one) => path.match(one) ?? [])),
  ].join();
}

/** Directories that name no environment join the others only if those all name the same one. */
function byEnvironment(deliveries: readonly Delivery[]): readonly (readonly Delivery[])[] {
  const groups = Map.groupBy(deliveries, environmentOf);
  return groups.size - Number(groups.has('')) > 1 ? [...groups.values()] : [deliveries];
}

function repeatedIds(groups: readonly (readonly Delivery[])[]): ReadonlySet<string> {
  const ids = groups.flatMap((group) => [...new Set(group.flatMap(({ exclusive }) => exclusive))]);
  return new Set([...Map.groupBy(ids, (id) => id)].filter(([, { length }]) => length > 1).map(([id]) => id));
}

/**
 * Sibling directories that define the same object are alternatives. If half of the siblings are, so are the rest.
 * Returns the entry points outside of any alternative first, which may be none, and then each alternative.
 */
function splitAlternatives(deliveries: readonly Delivery[], depth = 0): readonly (readonly Delivery[])[] {
  if (deliveries.length < 2) return [deliveries];
  const siblings = [...Map.groupBy(deliveries, ({ path }) => path.split('/')[depth]).values()];
  const repeated = repeatedIds(siblings);
  const rivals = siblings.filter((group) =>
    group.some(({ exclusive }) => exclusive.some((id) => repeated.has(id))),
  );
  const parts = siblings.map((group) => [
    ...(rivals.includes(group) || 2 * rivals.length >= siblings.length ? [[]] : []),
    ...splitAlternatives(group, depth + 1),
  ]);
  return [parts.flatMap(([common = []]) => common), ...parts.flatMap((part) => part.slice(1))];
}

/** The path segments that all entry points have: `apps/prod` and `infra/prod` give `prod`. */
function sharedPath(deliveries: readonly Delivery[]): string {
  const [first = [], ...others] = deliveries.map(({ path }) => path.split('/'));
  return first.filter((segment) => others.every((other) => other.includes(segment))).join('/') || '.';
}

/**
 * Maps the target name of each delivery to the name of its cluster.
 * @param deliveries at most one per path and destination
 * @param taken the names of the targets that Argo CD does not deploy
 */
export function nameClusters(
  deliveries: readonly Delivery[],
  taken: readonly string[],
): ReadonlyMap<string, string> {
  const sorted = deliveries.toSorted((a, b) => compareText(a.path, b.path));
  const used = new Set(taken);
  const clusters = [...Map.groupBy(sorted, ({ destination }) => destination).values()]
    .flatMap(byEnvironment)
    .flatMap((group) => splitAlternatives(group))
    .filter(({ length }) => length > 0);
  const names = new Map<string, string>();
  for (const cluster of clusters) {
    const members = cluster.map(targetName);
    const shared = targetName({ path: sharedPath(cluster), destination: cluster[0]?.destination ?? '' });
    const isFree =
      members.includes(shared) || !(used.has(shared) || sorted.some((one) => targetName(one) === shared));
    const name = isFree ? shared : (members[0] ?? shared);
    used.add(name);
    for (const member of members) names.set(member, name);
  }
  return names;
}
