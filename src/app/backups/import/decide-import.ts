/** Decides what an import does with each artifact of a directory. */

import { IMPORTED_ANNOTATION, RECOVERED_ANNOTATION } from '#backups/api/annotations.ts';
import { type RestorePoint, restorePointOf } from '#backups/restore/restore-point.ts';
import { artifactDirectory } from '#backups/storage/artifact-uri.ts';
import { NO_WRITER } from '#backups/storage/writers.ts';
import type { KubeObject } from '#core/object/object.ts';
import { formatInstant } from '#core/time/instant.ts';
import { annotated, copyNamed } from './annotated.ts';
import type { Destination } from './destinations.ts';
import type { Artifact, Directory } from './directory.ts';
import { relocated, withPlan } from './follow-backup.ts';
import type { ImportRow } from './import-document.ts';
import { isFromPredecessor } from './recovered.ts';
import type { CompleteBackup } from './stored-backups.ts';
import { planChange } from './successor.ts';

export interface ImportStep {
  readonly artifact: Artifact;
  /** `imported`, `owned` and `moved` need a write. */
  readonly state: ImportRow['state'];
  /** The Backup after the step. */
  readonly backup?: KubeObject | undefined;
  /** For `moved`: the object to replace, and a second Backup of the same artifact to remove. */
  readonly old?: KubeObject;
  readonly duplicate?: KubeObject | undefined;
  readonly message?: string | undefined;
}

function destinationOf(plan: string | undefined, { destinations }: Directory): Destination | undefined {
  return destinations.find((one) => one.plan === plan);
}

/** A Backup stays where it is while its own Plan uses another directory. */
function newStorage(old: RestorePoint, { stored }: Artifact, directory: Directory): Destination | undefined {
  // Only a Backup that already reads another namespace's directory follows that directory.
  const fitting = directory.destinations
    .filter(
      ({ isForeign, fromNamespace }) =>
        !isForeign || (old.imported && artifactDirectory(old.uri).endsWith(`/${fromNamespace}/`)),
    )
    .filter(({ extension }) => stored.uri.endsWith(extension));
  return directory.plans.has(old.plan ?? '') ? fitting.find(({ plan }) => plan === old.plan) : fitting[0];
}

/** Earlier releases imported a moved artifact a second time. Its pins and test results count too. */
function mergedWith(old: RestorePoint, duplicate: RestorePoint | undefined): RestorePoint {
  if (duplicate === undefined) return old;
  const { metadata } = old.object;
  const other = annotated(duplicate.object, { [IMPORTED_ANNOTATION]: undefined }).metadata;
  const labels = { ...other.labels, ...metadata.labels };
  const annotations = { ...other.annotations, ...metadata.annotations };
  return { ...old, object: { ...old.object, metadata: { ...metadata, labels, annotations } } };
}

/** Says why these Backups cannot be replaced now. */
function obstacle(
  backups: readonly RestorePoint[],
  { restoring }: Directory,
): Pick<ImportStep, 'state' | 'message'> | undefined {
  if (restoring === undefined)
    return { state: 'failed', message: 'moving it needs the permission to list RestoreJobs' };
  if (backups.some(({ object }) => object.metadata.deletionTimestamp)) return { state: 'in-progress' };
  if (!backups.some(({ key }) => restoring.has(key.name))) return undefined;
  return { state: 'in-progress', message: 'an unfinished RestoreJob uses it; import again afterwards' };
}

function decideKnown(artifact: Artifact, known: RestorePoint, directory: Directory): ImportStep {
  const { stored, here, elsewhere } = artifact;
  const storage = elsewhere && newStorage(elsewhere, artifact, directory);
  const old = elsewhere && storage ? elsewhere : known;
  const { successor, message } = storage || here ? planChange(old, artifact, directory) : {};
  const destination = successor ?? storage;
  if (destination === undefined) return { artifact, state: 'exists', backup: old.object, message };
  const duplicate = storage && here;
  const blocked = obstacle(duplicate ? [old, duplicate] : [old], directory);
  if (blocked) return { artifact, backup: old.object, ...blocked };
  const isFromOtherNamespace = successor !== undefined && old.plan === undefined;
  const marks = isFromOtherNamespace ? { [RECOVERED_ANNOTATION]: formatInstant(directory.now) } : {};
  const moved = annotated(relocated(mergedWith(old, duplicate), stored.uri, destination), marks);
  return {
    artifact,
    state: 'moved',
    backup: successor ? withPlan(moved, successor.plan, directory.now) : moved,
    old: old.object,
    duplicate: duplicate?.object,
    message: [storage && `from ${artifactDirectory(old.uri)}`, message].filter(Boolean).join(', '),
  };
}

function decideNew(artifact: Artifact, stored: CompleteBackup, directory: Directory): ImportStep {
  const point = restorePointOf(stored.backup);
  const { successor, message = stored.message } = planChange(point, artifact, directory);
  const backup = successor ? withPlan(stored.backup, successor.plan, directory.now) : stored.backup;
  const { planObject, isForeign } = successor ?? stored.destination;
  const isMarked = !isForeign && isFromPredecessor(point, stored.planUID, planObject, directory);
  const marks = isMarked ? { [RECOVERED_ANNOTATION]: formatInstant(directory.now) } : {};
  return { artifact, state: 'imported', backup: annotated(backup, marks), message };
}

function decideArtifact(artifact: Artifact, directory: Directory): ImportStep {
  const { stored, here, elsewhere } = artifact;
  const isRunning = directory.running.some((name) => stored.uri.includes(`/${name}.`));
  const hasChanged = directory.before.has(stored.uri) !== (here !== undefined);
  if (here?.phase === 'Deleting' || isRunning || hasChanged) return { artifact, state: 'in-progress' };
  const { state, message } = stored;
  if (state === 'no-artifact' || state === 'damaged')
    return { artifact, state, message, backup: here?.object };
  const known = here ?? elsewhere;
  if (known !== undefined) return decideKnown(artifact, known, directory);
  return stored.state === 'complete'
    ? decideNew(artifact, stored, directory)
    : { artifact, state: stored.state, message };
}

/** Plans can share a directory. Without a Backup or record, the file name decides. */
function isOfSelectedPlan(
  { artifact: { stored, point }, backup }: ImportStep,
  directory: Directory,
): boolean {
  if (stored.state === 'complete' && stored.destination.isForeign) return stored.destination.isSelected;
  const described = backup ? restorePointOf(backup) : point;
  if (described) return destinationOf(described.plan, directory)?.isSelected === true;
  return directory.destinations.some(
    (one) => one.isSelected && stored.uri.startsWith(`${one.directory}${one.plan}-`),
  );
}

/** A new Backup whose name is taken gets the name of its file, which has a uid. */
function withFreeNames(steps: readonly ImportStep[], { backups }: Directory): readonly ImportStep[] {
  const names = new Set(backups.map(({ key }) => key.name));
  return steps.map((step) => {
    const { stored } = step.artifact;
    if (step.state !== 'imported' || step.backup === undefined || stored.state !== 'complete') return step;
    const name = names.has(step.backup.metadata.name) ? stored.stem : step.backup.metadata.name;
    names.add(name);
    return { ...step, backup: copyNamed(step.backup, name) };
  });
}

export function decideImport(
  directory: Directory,
  { selector, writer }: { readonly selector?: string | undefined; readonly writer?: string | undefined },
): readonly ImportStep[] {
  const steps = directory.artifacts
    // An artifact whose record cannot be used may be that writer's.
    .filter(
      ({ point }) => writer === undefined || point === undefined || (point.writer ?? NO_WRITER) === writer,
    )
    .map((artifact) => decideArtifact(artifact, directory))
    .filter((step) => selector === undefined || isOfSelectedPlan(step, directory));
  return withFreeNames(steps, directory);
}
