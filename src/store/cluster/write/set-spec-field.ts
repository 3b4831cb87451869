import type { Json, KubeObject } from '#core/object/object.ts';
import { pointerOf } from '#core/object/pointer.ts';
import { withSpecField } from '#core/object/spec-field.ts';
import type { Session } from '#store/cluster/http/session.ts';
import type { WriteResult } from '#store/port.ts';
import { patchObject } from './patch-object.ts';
import { readWriteTarget, type WriteTarget } from './read-target.ts';

interface FieldWrite extends WriteTarget {
  /** Relative to the spec. */
  readonly path: readonly string[];
  readonly value: Json;
}

/**
 * Skips no-op patches. A missing parent field is detected first, because the server would report it like a
 * failed test.
 */
export async function setSpecField(session: Session, write: FieldWrite): Promise<WriteResult> {
  const { key, path, value } = write;
  const read = await readWriteTarget(session, write);
  if (!read.ok) return read;
  const wanted = withSpecField(read.object, path, value);
  if (wanted.state === 'unchanged') return read;
  if (wanted.state === 'noHolder')
    return {
      ok: false,
      failure: { kind: 'invalid', message: `${key.kind} ${key.name} has no ${wanted.holder}` },
    };
  // `add` also replaces an existing value.
  const operation = { op: 'add', path: pointerOf(['spec', ...path]), value } as const;
  const isDone = (live: KubeObject): boolean => withSpecField(live, path, value).state === 'unchanged';
  return patchObject(session, write, [operation], isDone);
}
