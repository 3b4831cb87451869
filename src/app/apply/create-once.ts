import type { CreateChange, OrderCreate } from '#core/model/change.ts';
import type { KubeObject } from '#core/object/object.ts';
import type { WriteFailure } from '#store/port.ts';
import { failWrite, type Progress, recordChange, reportWriteProblem } from './apply-progress.ts';

type Creation =
  | { readonly state: 'created' | 'found'; readonly object: KubeObject }
  | { readonly state: 'taken'; readonly object: KubeObject; readonly message: string }
  | { readonly state: 'failed'; readonly failure: WriteFailure };

interface CreateOptions {
  /** Whether an existing object with this name is the intended one. */
  readonly isWanted: (existing: KubeObject) => boolean;
  /** Default: the object of the change. */
  readonly object?: KubeObject;
  readonly foundText?: string;
  readonly takenText?: string;
}

/** Creates an object and records the result. AlreadyExists is a success only if the existing object is the intended one. */
export async function createOnce(
  progress: Progress<unknown>,
  change: CreateChange | OrderCreate,
  {
    isWanted,
    object = change.object,
    foundText = 'already exists',
    takenText = 'has another owner',
  }: CreateOptions,
): Promise<Creation> {
  const { type, key } = change;
  const failed = (failure: WriteFailure): Creation => {
    failWrite(progress, change, failure);
    return { state: 'failed', failure };
  };
  const result = await progress.store.create(type, object);
  if (result.ok) {
    recordChange(progress, change, 'done');
    return { state: 'created', object: result.object };
  }
  if (result.failure.kind !== 'exists') return failed(result.failure);
  const read = await progress.store.get(type, key);
  if (read.state === 'failed') return failed({ kind: 'transient', message: read.message });
  if (read.state === 'missing')
    return failed({ kind: 'transient', message: `${key.name} was deleted during the create` });
  if (isWanted(read.object)) {
    recordChange(progress, change, 'unnecessary', foundText);
    return read;
  }
  const message = `${key.name} already exists and ${takenText}`;
  recordChange(progress, change, 'failed', message);
  reportWriteProblem(progress, change, 'NameTaken', { message });
  return { state: 'taken', object: read.object, message };
}
