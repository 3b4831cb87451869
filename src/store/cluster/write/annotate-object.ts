import type { KubeObject } from '#core/object/object.ts';
import { pointerOf } from '#core/object/pointer.ts';
import type { Session } from '#store/cluster/http/session.ts';
import type { WriteResult } from '#store/port.ts';
import { type PatchOperation, patchObject } from './patch-object.ts';
import { readWriteTarget, type WriteTarget } from './read-target.ts';

type Annotations = Readonly<Record<string, string | null>>;

interface AnnotationWrite extends WriteTarget {
  readonly annotations: Annotations;
}

function pointer(name: string): string {
  return pointerOf(['metadata', 'annotations', name]);
}

function present(live: KubeObject): Readonly<Record<string, string>> {
  return live.metadata.annotations ?? {};
}

function hasAnnotations(live: KubeObject, annotations: Annotations): boolean {
  const now = present(live);
  return Object.entries(annotations).every(([name, value]) =>
    value === null ? !Object.hasOwn(now, name) : Object.hasOwn(now, name) && now[name] === value,
  );
}

/** Builds the patch operations for the annotations. */
export function annotating(live: KubeObject, annotations: Annotations): readonly PatchOperation[] {
  const now = present(live);
  const all = Object.entries(annotations);
  const removed = all.filter(([name, value]) => value === null && Object.hasOwn(now, name));
  const added = all.filter((entry): entry is [string, string] => entry[1] !== null);
  const lacksMap = live.metadata.annotations === undefined && added.length > 0;
  return [
    ...(lacksMap ? [{ op: 'add' as const, path: '/metadata/annotations', value: {} }] : []),
    ...removed.map(([name]) => ({ op: 'remove' as const, path: pointer(name) })),
    ...added.map(([name, value]) => ({ op: 'add' as const, path: pointer(name), value })),
  ];
}

/** Patches annotations, unless they already match. The patch depends on whether the object has any. */
export async function annotateObject(session: Session, write: AnnotationWrite): Promise<WriteResult> {
  const { annotations } = write;
  const read = await readWriteTarget(session, write);
  if (!read.ok || hasAnnotations(read.object, annotations)) return read;
  const isDone = (live: KubeObject): boolean => hasAnnotations(live, annotations);
  return patchObject(session, write, annotating(read.object, annotations), isDone);
}
