/**
 * Stores Minutehand's own code in the cluster, so that ticks need no image of it. Each part of the archive is one
 * immutable ConfigMap, whose name the chart's _program.tpl derives from the checksum.
 */

import { CONFIG_MAP } from '#app/session/load/installation.ts';
import { objectsIn } from '#app/session/load/list.ts';
import type { OpenedStore } from '#app/session/ports.ts';
import { MinutehandError } from '#app/session/result.ts';
import { sameValue } from '#core/object/canonical.ts';
import { keyOf } from '#core/object/key.ts';
import type { Json, KubeObject } from '#core/object/object.ts';
import { textAt } from '#core/object/value-at.ts';
import type { ProgramArchive } from '#source/program-archive.ts';
import type { WriteResult } from '#store/port.ts';
import { readIfExists } from './cluster.ts';
import { type Helm, RELEASE } from './helm.ts';
import { readRevisions, readValues } from './release.ts';

const PART_LABELS = { 'app.kubernetes.io/name': RELEASE, 'app.kubernetes.io/component': 'program' };

function namePrefix(sha256: string): string {
  return `${RELEASE}-program-${sha256.slice(0, 12)}-`;
}

/** `result` is undefined if the store lacks `mergePatch`. The cluster's store, which `install` uses, has it. */
function assertWritten(result: WriteResult | undefined, { metadata }: KubeObject): void {
  if (result === undefined || result.ok) return;
  const problem = `the ConfigMap ${metadata.name} cannot be written: ${result.failure.message}`;
  throw new MinutehandError('Unavailable', problem);
}

async function deletePart(store: OpenedStore, part: KubeObject): Promise<void> {
  const { uid = '', resourceVersion = '' } = part.metadata;
  const result = await store.delete(CONFIG_MAP, keyOf(part), { uid, resourceVersion });
  const wasAlreadyGone = !result.ok && result.failure.kind === 'gone';
  if (!wasAlreadyGone) assertWritten(result, part);
}

/** Creates the part, replaces it if its content differs, or else only updates its owner. */
async function storePart(store: OpenedStore, part: KubeObject): Promise<void> {
  const live = await readIfExists(store, CONFIG_MAP, part.metadata.name);
  // A part has only `binaryData`, so any `data` is a change by someone else.
  const isIntact = live && live['data'] === undefined && sameValue(live['binaryData'], part['binaryData']);
  if (!isIntact) {
    // An immutable ConfigMap can only be replaced.
    if (live) await deletePart(store, live);
    return assertWritten(await store.create(CONFIG_MAP, part), part);
  }
  const owners = part.metadata.ownerReferences;
  if (sameValue(live.metadata.ownerReferences, owners)) return;
  // In a merge patch, null removes the owners.
  const patch = { metadata: { ownerReferences: (owners ?? null) as Json } };
  const result = await store.mergePatch?.(CONFIG_MAP, keyOf(live), live.metadata.uid ?? '', patch);
  assertWritten(result, part);
}

/** Builds the ConfigMaps of the program. `metadata` is added to each. */
export function programParts(
  { sha256, parts }: ProgramArchive,
  metadata: Partial<KubeObject['metadata']>,
): readonly KubeObject[] {
  return parts.map((part, index) => ({
    apiVersion: 'v1',
    kind: CONFIG_MAP.kind,
    metadata: { name: namePrefix(sha256) + index, namespace: RELEASE, labels: PART_LABELS, ...metadata },
    immutable: true,
    binaryData: { [index]: part },
  }));
}

/**
 * Creates the missing parts, and replaces those that have changed. The release's ConfigMap owns them once it exists, so
 * that an uninstall removes them.
 */
export async function storeProgram(store: OpenedStore, program: ProgramArchive): Promise<void> {
  const uid = (await readIfExists(store, CONFIG_MAP, RELEASE))?.metadata.uid;
  const owner = { apiVersion: 'v1', kind: CONFIG_MAP.kind, name: RELEASE };
  const ownership = uid === undefined ? {} : { ownerReferences: [{ ...owner, uid }] };
  for (const part of programParts(program, ownership)) await storePart(store, part);
}

function withoutProgram(parts: readonly KubeObject[], sha256: string): readonly KubeObject[] {
  return parts.filter(({ metadata }) => !metadata.name.startsWith(namePrefix(sha256)));
}

/**
 * Deletes the parts that no revision in Helm's history names, so every `helm rollback` still finds its program.
 * @param deployed the program of the newest revision, if that is known without asking Helm
 */
export async function deleteUnusedPrograms(
  store: OpenedStore,
  helm: Helm,
  deployed: ProgramArchive | undefined,
): Promise<void> {
  const listing = await store.listLabelled({ type: CONFIG_MAP, namespace: RELEASE, labels: PART_LABELS });
  // Each revision takes its parts out of this list. Reading one runs Helm, so stop as soon as the list is empty.
  let unused = withoutProgram(objectsIn(listing), deployed?.sha256 ?? '');
  if (unused.length === 0) return;
  for (const revision of (await readRevisions(helm)).toReversed()) {
    unused = withoutProgram(unused, textAt(await readValues(helm, revision), 'program', 'sha256') ?? '');
    if (unused.length === 0) return;
  }
  for (const part of unused) await deletePart(store, part);
}
