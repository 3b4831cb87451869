/** Decides which sinks get the alerts of a schedule. A route is one sink's filter of namespaces and labels. */

import type { Config, SinkSettings } from '#app/config/config.ts';
import { readSelector } from '#app/config/parsers.ts';
import { keyOf } from '#core/object/key.ts';
import { lazy } from '#core/object/memoized.ts';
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

/** Whether the sink is a general one, and gets every alert of this namespace. */
export function isFallbackFor(namespace: string, sink: SinkSettings, notifications: Notifications): boolean {
  return !sink.namespaces && !sink.selector && getsNamespace(namespace, sink, notifications);
}

/**
 * `routed`: a sink gets the schedule's alerts. `excluded`: none does, and `excludeNamespaces` shows that this is
 * intended. `none`: none does, for another reason.
 */
export type Audience = 'routed' | 'excluded' | 'none';

export function audienceTest(notifications: Notifications): (schedule: Routable) => Audience {
  const routes = routesOf(notifications);
  const settings = [notifications, ...(notifications?.sinks ?? [])];
  const globs = settings.flatMap((one) => one?.excludeNamespaces ?? []);
  return (schedule) => {
    if (routes.some((route) => route(schedule))) return 'routed';
    return matchesAny(globs, schedule.key.namespace) ? 'excluded' : 'none';
  };
}

export function toRoutable(schedule: KubeObject): Routable {
  return { key: keyOf(schedule), labels: schedule.metadata.labels ?? {} };
}

/** Returns a test for whether a sink of a follower also gets the alerts of its predecessor. A follower without a sink passes. */
export function sharedSinkTest(
  notifications: Notifications,
): (follower: KubeObject, predecessor: KubeObject) => boolean {
  const routes = lazy(() => routesOf(notifications));
  return (follower, predecessor) => {
    const own = routes().filter((route) => route(toRoutable(follower)));
    return own.length === 0 || own.some((route) => route(toRoutable(predecessor)));
  };
}
