import { compareSources } from '#core/object/key.ts';
import type { KubeObject } from '#core/object/object.ts';
import { apiVersionOf } from '#core/object/resource.ts';
import { type Answer, badRequest, failure, RequestRejected } from '#test/fakes/api-server/answer.ts';
import { selectorOf } from '#test/fakes/api-server/field-selector.ts';
import { labelSelectorOf } from '#test/fakes/api-server/label-selector.ts';
import {
  findObject,
  isBuiltIn,
  type ParsedRequest,
  type ServerState,
  type Snapshot,
} from '#test/fakes/api-server/scene.ts';
import { applyDefaultNamespace, entriesOf } from '#test/fakes/memory-world.ts';

export function readObject(scene: ServerState, call: ParsedRequest): Answer {
  applyDefaultNamespace(scene.world, call.kind.type);
  return { code: 200, body: findObject(scene, call) };
}

/** A decoded continue token. It has no `id` if its list snapshot has expired. */
interface Token {
  readonly id?: string;
  readonly start: number;
}

function tokenText(token: Token): string {
  return Buffer.from(JSON.stringify(token)).toString('base64url');
}

function tokenOf(text: string): Token {
  try {
    const token: Token = JSON.parse(Buffer.from(text, 'base64url').toString());
    if (Number.isSafeInteger(token.start)) return token;
  } catch {
    // Falls through to the error below.
  }
  throw new RequestRejected(badRequest('invalid continue token: continue key is not valid'));
}

const EXPIRED =
  'The provided continue parameter is too old to display a consistent list result. You can start a new list ' +
  'without the continue parameter, or use the continue token in this response to retrieve the remainder of the ' +
  'results. Continuing with the provided token results in an inconsistent list - objects that were created, ' +
  'modified, or deleted between the time the first chunk was returned and now may show up in the list.';

/** A 410 whose token continues in a newer snapshot, so the result may be inconsistent. */
function expiredList(start: number): Answer {
  const metadata = { continue: tokenText({ start }) };
  return failure({ code: 410, reason: 'Expired', message: EXPIRED, metadata });
}

function select({ world }: ServerState, { kind, access, query }: ParsedRequest): Snapshot {
  const { type } = kind;
  applyDefaultNamespace(world, type);
  const isSelected = selectorOf(kind, query.get('fieldSelector') ?? '');
  const isLabelled = labelSelectorOf(query.get('labelSelector') ?? '');
  const items = entriesOf(world, type)
    .sort(compareSources)
    .map(({ object }) => object)
    .filter((object) => {
      const isHere = access.namespace === '' || access.namespace === object.metadata.namespace;
      return isHere && isSelected(object) && isLabelled(object);
    });
  return { items, version: String(world.version) };
}

function snapshotOf(scene: ServerState, call: ParsedRequest, token: Token): Snapshot {
  if (token.id === undefined) return select(scene, call);
  const snapshot = scene.snapshots.get(token.id);
  if (snapshot === undefined) throw new RequestRejected(expiredList(token.start));
  return snapshot;
}

function limitOf({ options }: ServerState, { query }: ParsedRequest): number {
  const asked = Number(query.get('limit') ?? '0');
  const wanted = asked > 0 ? asked : Number.POSITIVE_INFINITY;
  return Math.min(wanted, options.pageSize ?? Number.POSITIVE_INFINITY);
}

/** List items of built-in types have no `kind` or `apiVersion`. */
function itemOf(object: KubeObject): unknown {
  const { apiVersion: _version, kind: _kind, ...item } = object;
  return item;
}

/** Lists in pages from one snapshot, regardless of writes between the pages. */
export function listObjects(scene: ServerState, call: ParsedRequest): Answer {
  const { type } = call.kind;
  const text = call.query.get('continue') ?? '';
  const token: Token = text === '' ? { start: 0 } : tokenOf(text);
  const snapshot = snapshotOf(scene, call, token);
  const end = Math.min(token.start + limitOf(scene, call), snapshot.items.length);
  const remaining = snapshot.items.length - end;
  const id = token.id ?? scene.newId();
  if (remaining > 0) scene.snapshots.set(id, snapshot);
  else scene.snapshots.delete(id);
  const page = snapshot.items.slice(token.start, end);
  return {
    code: 200,
    body: {
      kind: `${type.kind}List`,
      apiVersion: apiVersionOf(type),
      metadata: {
        resourceVersion: snapshot.version,
        ...(remaining > 0 ? { continue: tokenText({ id, start: end }), remainingItemCount: remaining } : {}),
      },
      items: isBuiltIn(type) ? page.map(itemOf) : page,
    },
  };
}
