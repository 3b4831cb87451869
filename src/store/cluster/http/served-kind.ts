import { isObject, textMember } from '#core/object/canonical.ts';
import type { Json, JsonObject } from '#core/object/object.ts';
import { apiVersionOf, type ResourceType } from '#core/object/resource.ts';
import type { DiscoveryResponse, Session } from './session.ts';

/** The result of discovering a kind. */
export type KindDiscoveryResult =
  | { readonly state: 'served'; readonly type: ResourceType }
  | { readonly state: 'unserved' }
  | { readonly state: 'failed'; readonly reason: string };

async function ask({ client }: Session, path: string): Promise<DiscoveryResponse> {
  const answer = await client.send({ method: 'GET', path });
  if (answer.state === 'ok') return { state: 'read', body: answer.body };
  if (answer.state === 'refused' && answer.status === 404) return { state: 'absent' };
  return { state: 'failed', reason: `API discovery of ${path} failed: ${answer.message}` };
}

/** Caches failures too, so that an unavailable API delays a tick only once. */
function discover(session: Session, path: string): Promise<DiscoveryResponse> {
  const known = session.discovered.get(path) ?? ask(session, path);
  session.discovered.set(path, known);
  return known;
}

function versionText(value: Json | undefined): readonly string[] {
  const version = isObject(value) ? value['version'] : undefined;
  return typeof version === 'string' ? [version] : [];
}

/** Returns a group's versions, preferred first. */
function versionsOf({ preferredVersion, versions }: JsonObject): readonly string[] {
  const others = Array.isArray(versions) ? versions.flatMap(versionText) : [];
  return [...new Set([...versionText(preferredVersion), ...others])];
}

/** Returns the plural of a readable namespaced kind, skipping subresources. */
function pluralIn({ resources }: JsonObject, kind: string): string | undefined {
  const all = Array.isArray(resources) ? resources.filter(isObject) : [];
  const found = all.find(({ kind: served, name, namespaced, verbs }) => {
    const isReadable = Array.isArray(verbs) && verbs.includes('get');
    return (
      served === kind && namespaced === true && isReadable && typeof name === 'string' && !name.includes('/')
    );
  });
  return typeof found?.['name'] === 'string' ? found['name'] : undefined;
}

interface Versions {
  readonly root: string;
  readonly versions: readonly string[];
}

async function versionsServed(
  session: Session,
  group: string,
): Promise<Versions | Exclude<KindDiscoveryResult, { state: 'served' }>> {
  // The core group has its own path and only one version.
  if (group === '') return { root: '/api', versions: ['v1'] };
  const root = `/apis/${encodeURIComponent(group)}`;
  const found = await discover(session, root);
  if (found.state === 'failed') return found;
  return found.state === 'absent' ? { state: 'unserved' } : { root, versions: versionsOf(found.body) };
}

/**
 * Discovers a namespaced kind, trying the preferred version first. A failed lookup is an error, because that
 * version may have the kind.
 */
export async function discoverKind(
  session: Session,
  group: string,
  kind: string,
): Promise<KindDiscoveryResult> {
  const found = await versionsServed(session, group);
  if ('state' in found) return found;
  for (const version of found.versions) {
    const list = await discover(session, `${found.root}/${encodeURIComponent(version)}`);
    if (list.state === 'failed') return list;
    const plural = list.state === 'read' ? pluralIn(list.body, kind) : undefined;
    if (plural === undefined) continue;
    const singular = kind.toLowerCase();
    const type = { group, version, kind, plural, singular, shortNames: [], namespaced: true };
    return { state: 'served', type };
  }
  return { state: 'unserved' };
}

/** Whether the server lacks the API group. This uses discovery, because a list answers 403 either way. */
export async function isGroupAbsent(session: Session, { group }: ResourceType): Promise<boolean> {
  const found = await versionsServed(session, group);
  return 'state' in found && found.state === 'unserved';
}

/** Like `isGroupAbsent`, for a group that several projects share. */
export async function isTypeAbsent(session: Session, type: ResourceType): Promise<boolean> {
  if (type.group === '') return false;
  const found = await discover(session, `/apis/${apiVersionOf(type)}`);
  if (found.state !== 'read') return found.state === 'absent';
  const { resources } = found.body;
  return Array.isArray(resources) && !resources.some((one) => textMember(one, 'name') === type.plural);
}
