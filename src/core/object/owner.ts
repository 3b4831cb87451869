import { OWNER_UID_ANNOTATION, UNRECORDED_ANNOTATION } from './annotations.ts';
import type { KubeObject, OwnerReference } from './object.ts';

const NO_KEYS: readonly string[] = [];

/** Returns the owner reference with `controller: true`, if any. */
export function controllerOf({ metadata }: Pick<KubeObject, 'metadata'>): OwnerReference | undefined {
  return metadata.ownerReferences?.find((reference) => reference.controller === true);
}

/** Falls back to the owner annotation for an unrecorded run, whose controller flag may be cleared. */
function controllerUid(object: KubeObject): string | undefined {
  const { annotations } = object.metadata;
  const marked = annotations?.[UNRECORDED_ANNOTATION] && annotations[OWNER_UID_ANNOTATION];
  return controllerOf(object)?.uid ?? marked;
}

/** Compares uids, because names and labels can be reused. */
export function isControlledBy(object: KubeObject, uid: string | undefined): boolean {
  return uid !== undefined && controllerUid(object) === uid;
}

/** A reference that makes the owner the controller, so that deleting the owner deletes the object. */
export function controllerReference(owner: KubeObject): OwnerReference {
  return {
    apiVersion: owner.apiVersion,
    kind: owner.kind,
    name: owner.metadata.name,
    uid: owner.metadata.uid ?? '',
    controller: true,
    blockOwnerDeletion: true,
  };
}

/** Indexes a run by its controller's uid. */
export function controllerKeys(run: KubeObject): readonly string[] {
  const uid = controllerUid(run);
  return uid === undefined ? NO_KEYS : [uid];
}

const NO_OTHER_RUNS = {
  otherKeys: () => NO_KEYS,
  readOther: () => undefined,
  readManualRun: () => undefined,
  retainedBy: (): readonly never[] => [],
};

/** The run lookup for a schedule that is its runs' controller. It ignores other runs and has no external retention. */
export function controlledRunLookup({ metadata: { uid } }: KubeObject) {
  return { ownKeys: uid === undefined ? NO_KEYS : [uid], ...NO_OTHER_RUNS };
}
