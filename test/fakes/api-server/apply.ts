import { FIELD_MANAGER } from '#core/kind/writer.ts';
import { isObject } from '#core/object/canonical.ts';
import { keyId } from '#core/object/key.ts';
import type { JsonObject, KubeObject, ManagedFieldsEntry } from '#core/object/object.ts';
import { apiVersionOf } from '#core/object/resource.ts';
import { applyOwnedStatus } from '#store/directory/owned-status.ts';
import {
  type Answer,
  badRequest,
  conflict,
  failure,
  invalid,
  MODIFIED,
  notFound,
  notImplemented,
  RequestRejected,
} from '#test/fakes/api-server/answer.ts';
import { duplicateKey, objectOf } from '#test/fakes/api-server/body.ts';
import { objectToStore } from '#test/fakes/api-server/create.ts';
import {
  bareEntries,
  dropFields,
  entriesOf,
  stampEntries,
  withEntries,
  withFirstEntry,
} from '#test/fakes/api-server/managed-fields.ts';
import {
  admit,
  findObject,
  isBuiltIn,
  keyOfCall,
  type ParsedRequest,
  type ServerState,
} from '#test/fakes/api-server/scene.ts';
import { unknownFields } from '#test/fakes/api-server/schema.ts';
import { save } from '#test/fakes/memory-world.ts';

interface FieldConflict {
  readonly manager: string;
  readonly field: string;
}

/** `applyOwnedStatus` knows only Minutehand's field manager, so this swaps the two managers' names. */
function asOurs(object: KubeObject, manager: string): KubeObject {
  if (manager === FIELD_MANAGER) return object;
  const swapped = new Map([
    [manager, FIELD_MANAGER],
    [FIELD_MANAGER, manager],
  ]);
  const entries = entriesOf(object).map((entry): ManagedFieldsEntry => {
    const name = swapped.get(entry.manager ?? '');
    return name === undefined ? entry : { ...entry, manager: name };
  });
  return withEntries(object, entries);
}

interface Sent {
  readonly fields: JsonObject;
  readonly annotations: Readonly<Record<string, string>>;
}

interface Applied {
  readonly object: KubeObject;
  readonly conflicts: readonly FieldConflict[];
  readonly changed: boolean;
}

/** Applies the fields with force, and returns every conflict that was overridden. */
function applyFields(live: KubeObject, { fields, annotations }: Sent, manager: string): Applied {
  const conflicts: FieldConflict[] = [];
  let object = asOurs(withEntries(live, bareEntries(entriesOf(live))), manager);
  for (;;) {
    const result = applyOwnedStatus(object, fields, annotations);
    if (result.state !== 'conflict') {
      const changed = result.state === 'applied' || conflicts.length > 0;
      return {
        object: asOurs(result.state === 'applied' ? result.object : object, manager),
        conflicts,
        changed,
      };
    }
    conflicts.push({ manager: result.manager, field: result.field });
    const path = ['f:status', `f:${result.field.slice('.status.'.length)}`];
    const entries = entriesOf(object).flatMap((entry) =>
      entry.manager === result.manager ? dropFields([entry], [path]) : [entry],
    );
    object = withEntries(object, entries);
  }
}

function conflictAnswer(live: KubeObject, conflicts: readonly FieldConflict[]): Answer {
  const causes = conflicts.map(({ manager, field }) => {
    const entry = entriesOf(live).find((one) => one.manager === manager);
    const part = entry?.subresource === undefined ? '' : ` with subresource "${entry.subresource}"`;
    const how = entry?.operation === 'Update' ? ` using ${live.apiVersion}` : '';
    return { reason: 'FieldManagerConflict', message: `conflict with "${manager}"${part}${how}`, field };
  });
  const managers = [...new Set(causes.map(({ message }) => message))].sort();
  const lines = managers.flatMap((manager) => [
    `${manager.replace('conflict', 'conflicts')}:`,
    ...causes.filter(({ message }) => message === manager).map(({ field }) => `- ${field}`),
  ]);
  const [first] = causes;
  const message =
    first !== undefined && causes.length === 1
      ? `Apply failed with 1 conflict: ${first.message}: ${first.field}`
      : `Apply failed with ${causes.length} conflicts: ${lines.join('\n')}`;
  return failure({ code: 409, reason: 'Conflict', message, details: { causes } });
}

/** The API server reports an undeclared field as an internal error without a reason. */
function checkSchema({ kind }: ParsedRequest, body: KubeObject): void {
  const [unknown] = unknownFields(kind, body);
  if (unknown === undefined) return;
  const { type } = kind;
  const { namespace = '', name } = body.metadata;
  const what = `(${namespace}/${name}; ${apiVersionOf(type)}, Kind=${type.kind})`;
  const message = `failed to create typed patch object ${what}: .${unknown}: field not declared in schema`;
  throw new RequestRejected(failure({ code: 500, message }));
}

function checkApply({ query, body }: ParsedRequest): void {
  if ((query.get('fieldManager') ?? '') === '') {
    const message =
      'PatchOptions.meta.k8s.io "" is invalid: fieldManager: Required value: is required for apply patch';
    throw new RequestRejected(failure({ code: 422, reason: 'Invalid', message }));
  }
  const twice = query.get('fieldValidation') === 'Strict' ? duplicateKey(body) : undefined;
  if (twice !== undefined) {
    const message = `error strict decoding YAML: error converting YAML to JSON: ${twice}`;
    throw new RequestRejected(badRequest(message));
  }
}

/** Applies a manager's complete set of fields to `/status`. */
function applyStatus(scene: ServerState, call: ParsedRequest, body: KubeObject): Answer {
  const { type } = call.kind;
  const stored = findObject(scene, call);
  const { name, uid, resourceVersion } = stored.metadata;
  const live = withFirstEntry(stored);
  const fields = isObject(body.status) ? body.status : {};
  // The status endpoint of a custom resource ignores annotations.
  const annotations = isBuiltIn(type) ? (body.metadata.annotations ?? {}) : {};
  const { object, conflicts, changed } = applyFields(live, { fields, annotations }, call.manager);
  if (conflicts.length > 0 && call.query.get('force') !== 'true')
    throw new RequestRejected(conflictAnswer(live, conflicts));
  // Field conflicts take precedence, because the server merges before it checks the version.
  const { resourceVersion: version = '', uid: sentUid = '' } = body.metadata;
  if (version !== '' && version !== resourceVersion)
    throw new RequestRejected(conflict(type, name, MODIFIED));
  if (sentUid !== '' && sentUid !== uid && isBuiltIn(type)) {
    const problem = `Invalid value: "${sentUid}": field is immutable`;
    throw new RequestRejected(invalid(type, name, 'metadata.uid', problem));
  }
  if (!changed) return { code: 200, body: stored };
  const stamped = stampEntries(entriesOf(stored), object, scene.world.now);
  admit(scene, call, stamped);
  return { code: 200, body: save(scene.world, stamped) };
}

/** Applies to the main resource. The status is ignored, and an existing object is never changed. */
function applyMain(
  scene: ServerState,
  call: ParsedRequest,
  { status: _status, ...body }: KubeObject,
): Answer {
  const { type } = call.kind;
  const live = scene.world.entries.get(keyId(keyOfCall(call)))?.object;
  const { name, uid = '', resourceVersion = '' } = body.metadata;
  if (live === undefined) {
    if (uid !== '') {
      const why = `uid mismatch: the provided object specified uid ${uid}, and no existing object was found`;
      throw new RequestRejected(conflict(type, name, why));
    }
    const object = objectToStore(scene, call, body, 'Apply');
    admit(scene, call, object);
    return { code: 201, body: save(scene.world, object) };
  }
  if (resourceVersion !== '' && resourceVersion !== live.metadata.resourceVersion)
    throw new RequestRejected(conflict(type, name, MODIFIED));
  const { labels, annotations, finalizers, ownerReferences } = body.metadata;
  const wanted = [labels, annotations, finalizers, ownerReferences, body.spec];
  if (wanted.some((part) => part !== undefined))
    throw new RequestRejected(notImplemented('an apply of anything but the status of an object that exists'));
  return { code: 200, body: live };
}

export function applyObject(scene: ServerState, call: ParsedRequest): Answer {
  checkApply(call);
  const body = objectOf(call);
  if (body.metadata.managedFields !== undefined)
    throw new RequestRejected(badRequest('metadata.managedFields must be nil'));
  if (!call.onStatus) return applyMain(scene, call, body);
  if (!scene.world.entries.has(keyId(keyOfCall(call))))
    throw new RequestRejected(notFound(call.kind.type, call.access.name));
  checkSchema(call, body);
  return applyStatus(scene, call, body);
}
