/** Decides which sinks get the alerts of a schedule. A route is one sink's filter of namespaces and labels. */

import type { Config, SinkSettings } from '#app/session/config/config.ts';
import { readSelector } from '#app/session/config/parsers.ts';
import { keyOf } from '#core/object/key.ts';
import { lazy } from '#core/object/lazy.ts';
import type { KubeObject } from '#core/object/object.ts';
import { matchesGlob } from '#core/text/name-glob.ts';
import type { HealthObservation } from '#health/notify/observation.ts';

type Notifications = Config['notifications'];
type Routable = Pick<HealthObservation, 'key' | 'labels'>;
type Route = (schedule: Routable) => boolean;

function matchesAny(globs: readonly string[] | undefined, namespace: string): boolean {
  return globs?.some((glob) => matchesGlob(glob, namespace)) === true;
}

/**
 * A sink's own exclusions come first. If it lists `namespaces`, that list decides, and
 * `notifications.excludeNamespaces` does not apply.
 */
function getsNamespace(namespace: string, sink: SinkSettings, notifications: Notifications): boolean {
  if (matchesAny(sink.excludeNamespaces, namespace)) return false;
  if (sink.namespaces) return sink.namespaces.includes(namespace);
  return !matchesAny(notifications?.excludeNamespaces, namespace);
}

/** Returns a test for whether the sink gets the alerts of a schedule. */
export function routeOf(sink: SinkSettings, notifications: Notifications): Route {
  const matchesLabels = sink.selector === undefined ? () => true : readSelector(sink.selector);
  return ({ key, labels }) => getsNamespace(key.namespace, sink, notifications) && matchesLabels(labels);
}

function routesOf(notifications: Notifications): readonly Route[] {
  return (notifications?.sinks ?? []).map((sink) => routeOf(sink, notifications));
}

/**
 * Whether the sink gets every alert of this namespace without a list of namespaces or a selector of its own. Such a
 * sink still delivers the alerts while the namespace's own sink is down.
 */
export function isFallbackFor(namespace: string, sink: SinkSettings, notifications: Notifications): boolean {
  return !sink.namespaces && !sink.selector && getsNamespace(namespace, sink, notifications);
}

/**
 * `routed`: a sink gets the schedule's alerts. `excluded`: none does, and `excludeNamespaces` shows that this is
 * intended. `none`: none does, for another reason.
 */
export type Audience = 'routed' | 'excluded' | 'none';

/** Returns a function that tells whether any sink gets a schedule's alerts, and if not, whether that is intended. */
export function audienceTest(notifications: Notifications): (schedule: Routable) => Audience {
  const routes = routesOf(notifications);
  const excludedBySinks = (notifications?.sinks ?? []).flatMap((sink) => sink.excludeNamespaces ?? []);
  const excludedGlobs = [...(notifications?.excludeNamespaces ?? []), ...excludedBySinks];
  return (schedule) => {
    if (routes.some((route) => route(schedule))) return 'routed';
    return matchesAny(excludedGlobs, schedule.key.namespace) ? 'excluded' : 'none';
  };
}

export function toRoutable(schedule: KubeObject): Routable {
  return { key: keyOf(schedule), labels: schedule.metadata.labels ?? {} };
}

/**
 * Returns a test for whether a sink of a follower also gets the alerts of its predecessor. If so, the predecessor's
 * alert already tells why the follower waits. It is also true for a follower without a sink, which has nobody to tell.
 */
export function sharedSinkTest(
  notifications: Notifications,
): (follower: KubeObject, predecessor: KubeObject) => boolean {
  const routes = lazy(() => routesOf(notifications));
  return (follower, predecessor) => {
    const followerRoutes = routes().filter((route) => route(toRoutable(follower)));
    return followerRoutes.length === 0 || followerRoutes.some((route) => route(toRoutable(predecessor)));
  };
}
