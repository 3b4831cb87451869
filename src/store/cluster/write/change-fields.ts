import type { Json, KubeObject } from '#core/object/object.ts';
import { withSpecField } from '#core/object/spec-field.ts';
import { pointerOf } from '#core/object/value-at.ts';
import { readObject } from '#store/cluster/http/read-object.ts';
import type { Session } from '#store/cluster/http/session.ts';
import { getObject } from '#store/cluster/read/get-object.ts';
import type { WriteResult } from '#store/port.ts';
import {
  type PatchOperation,
  patchObject,
  readWriteTarget,
  sendPatch,
  type WriteTarget,
} from './patch-object.ts';
import { failedWrite, patchFailure } from './write-result.ts';

/** Annotations or labels to set. Null removes one. */
type Marks = Readonly<Record<string, string | null>>;
type MarkField = 'annotations' | 'labels';

function hasMarks(live: KubeObject, field: MarkField, marks: Marks): boolean {
  const now = live.metadata[field] ?? {};
  return Object.entries(marks).every(([name, value]) =>
    value === null ? !Object.hasOwn(now, name) : Object.hasOwn(now, name) && now[name] === value,
  );
}

/** Builds the patch operations for annotations, or for labels. */
export function annotating(
  live: KubeObject,
  marks: Marks,
  field: MarkField = 'annotations',
): readonly PatchOperation[] {
  const pointer = (name: string): string => pointerOf(['metadata', field, name]);
  const now = live.metadata[field] ?? {};
  const all = Object.entries(marks);
  const removed = all.filter(([name, value]) => value === null && Object.hasOwn(now, name));
  const added = all.filter((entry): entry is [string, string] => entry[1] !== null);
  const lacksMap = live.metadata[field] === undefined && added.length > 0;
  return [
    ...(lacksMap ? [{ op: 'add' as const, path: `/metadata/${field}`, value: {} }] : []),
    ...removed.map(([name]) => ({ op: 'remove' as const, path: pointer(name) })),
    ...added.map(([name, value]) => ({ op: 'add' as const, path: pointer(name), value })),
  ];
}

/** Patches annotations and labels, unless they already match. The patch depends on whether the object has any. */
export async function annotateObject(
  session: Session,
  target: WriteTarget,
  annotations: Marks,
  labels: Marks = {},
): Promise<WriteResult> {
  const isDone = (live: KubeObject): boolean =>
    hasMarks(live, 'annotations', annotations) && hasMarks(live, 'labels', labels);
  const read = await readWriteTarget(session, target);
  if (!read.ok || isDone(read.object)) return read;
  const operations = [...annotating(read.object, annotations), ...annotating(read.object, labels, 'labels')];
  return patchObject(session, target, operations, isDone);
}

/**
 * Skips no-op patches. A missing parent field is detected first, because the server would report it like a
 * failed test.
 */
export async function setSpecField(
  session: Session,
  target: WriteTarget,
  path: readonly string[],
  value: Json,
): Promise<WriteResult> {
  const read = await readWriteTarget(session, target);
  if (!read.ok) return read;
  const wanted = withSpecField(read.object, path, value);
  if (wanted.state === 'unchanged') return read;
  if (wanted.state === 'noHolder')
    return failedWrite('invalid', `${target.key.kind} ${target.key.name} has no ${wanted.holder}`);
  // `add` also replaces an existing value.
  const operation = { op: 'add', path: pointerOf(['spec', ...path]), value } as const;
  const isDone = (live: KubeObject): boolean => withSpecField(live, path, value).state === 'unchanged';
  return patchObject(session, target, [operation], isDone);
}

/** Removes the finalizers. Sends nothing if the object has none of them. */
export async function removeFinalizers(
  session: Session,
  target: WriteTarget,
  finalizers: readonly string[],
): Promise<WriteResult> {
  const { type, key, precondition } = target;
  const isDone = ({ metadata }: KubeObject): boolean =>
    !metadata.finalizers?.some((one) => finalizers.includes(one));
  const read = await readWriteTarget(session, target);
  if (!read.ok || isDone(read.object)) return read;
  // The patch's tests ensure that the list has not changed.
  const value = read.object.metadata.finalizers?.filter((one) => !finalizers.includes(one));
  const answer = await sendPatch(session, target, [{ op: 'replace', path: '/metadata/finalizers', value }]);
  // If removing the last finalizer deletes the object, some servers return only a Status.
  if (answer.state === 'ok') return { ok: true, object: readObject(answer.body, type) ?? read.object };
  // An earlier attempt may have succeeded without a response.
  const again = answer.mayHaveArrived ? await getObject(session, type, key) : undefined;
  if (again?.state === 'missing') return read;
  if (again?.state === 'found' && again.object.metadata.uid === precondition.uid && isDone(again.object))
    return { ok: true, object: again.object };
  return patchFailure(answer);
}
