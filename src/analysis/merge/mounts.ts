/** Finds the claims and Secrets that a change leaves a workload without. Its pods then never start. */

import type { Manifest } from '#core/model/manifest.ts';
import { leavesOf, PLACEHOLDER_PREFIX } from '#core/model/unresolved.ts';
import { distinctBy } from '#core/object/distinct.ts';
import type { FieldPath, ObjectKey } from '#core/object/object.ts';
import { nearestName } from '#core/text/nearest-name.ts';
import type { Fate } from './deletions.ts';
import { fieldOf, hasSameContent, type Inventory, type Sides } from './inventory.ts';
import { buildProblem, type Problem } from './problem.ts';

export interface MountInput extends Sides {
  readonly fateOf: (old: Manifest) => Fate;
  /** Whether the base could not render the place that an object of the head comes from. */
  readonly wasHidden: (fresh: Manifest) => boolean;
  /** Whether a chart or another input that was not rendered may create the object. */
  readonly mayCreate: (key: ObjectKey) => boolean;
}

interface Mount {
  readonly key: ObjectKey;
  readonly path: FieldPath;
}

const CLAIM = 'PersistentVolumeClaim';
const WORKLOADS = ['Deployment', 'StatefulSet', 'DaemonSet', 'CronJob', 'HelmRelease'];
const SECRET_SOURCES = ['Secret', 'ExternalSecret', 'SealedSecret', 'Certificate'];
const CLAIM_FIELD = /\.(?:persistentVolumeClaim\.claimName|existingClaim)$/;
const SECRET_FIELD = /\.(?:secret(?:Key)?Ref\.name|secret\.secretName|existingSecret)$/;
/** The claims that StatefulSets, database operators and VolSync create. */
const GENERATED_CLAIM = /-\d+(?:-wal)?$|^volsync-/;

/** The name of the claim or Secret that an object is, or is the source of. */
function provided(object: Manifest): Pick<ObjectKey, 'kind' | 'name'> | undefined {
  const { kind, name } = object.key;
  if (kind === CLAIM || kind === 'Secret') return { kind, name };
  if (!SECRET_SOURCES.includes(kind)) return undefined;
  return {
    kind: 'Secret',
    name: String(fieldOf(object, 'spec.target.name') ?? fieldOf(object, 'spec.secretName') ?? name),
  };
}

/** Secrets count only for scheduled work, where a pod that cannot start goes unnoticed. */
function mountsOf(workload: Manifest): readonly Mount[] {
  const namespace = String(fieldOf(workload, 'spec.targetNamespace') ?? workload.key.namespace);
  const isScheduled = /cron|schedule\b/i.test(workload.text);
  const leaves = leavesOf(workload.value);
  const unused = leaves
    .filter(
      ({ label, value }) =>
        label.endsWith(value === true ? '.optional' : '.enabled') && typeof value === 'boolean',
    )
    .map(({ label }) => label.replace(/\w+$/, ''));
  return leaves.flatMap(({ label, path, value }) => {
    const kind = CLAIM_FIELD.test(label) ? CLAIM : isScheduled && SECRET_FIELD.test(label) && 'Secret';
    const name = String(value).replace(
      /\{\{ *\.Release\.Name *\}\}/,
      String(fieldOf(workload, 'spec.releaseName') ?? workload.key.name),
    );
    const isKnown =
      typeof value === 'string' &&
      /^[a-z\d][a-z\d.-]*$/.test(name) &&
      !(name + namespace).includes(PLACEHOLDER_PREFIX);
    return kind && isKnown && !unused.some((block) => label.startsWith(block))
      ? { key: { group: '', kind, namespace, name }, path }
      : [];
  });
}

function namesIn(side: Inventory, cluster: string, { kind, namespace }: ObjectKey): readonly string[] {
  return side.all.flatMap((one) => {
    const found = one.cluster === cluster && one.key.namespace === namespace && provided(one);
    return found && found.kind === kind ? found.name : [];
  });
}

/** The names of the claims and Secrets that the change may delete. */
function removedNames({ base, head, fateOf }: MountInput): readonly string[] {
  return base.all.flatMap((old) => {
    if (old.key.kind !== CLAIM && !SECRET_SOURCES.includes(old.key.kind)) return [];
    const fresh = head.get(old);
    const isGone = fresh
      ? !hasSameContent(old, fresh) && provided(old)?.name !== provided(fresh)?.name
      : fateOf(old).deletion;
    return (isGone && provided(old)?.name) || [];
  });
}

/** A name that the base uses without declaring it is created outside of the repository. */
function wasUsed({ kind, namespace, name }: ObjectKey, base: Inventory): boolean {
  return base.all.some(
    (one) =>
      WORKLOADS.includes(one.key.kind) &&
      (one.text.includes(name) || name.includes(one.key.name)) &&
      mountsOf(one).some(({ key }) => key.kind === kind && key.namespace === namespace && key.name === name),
  );
}

function problemOf(
  workload: Manifest,
  { key, path }: Mount,
  removed: readonly string[],
  input: MountInput,
): Problem | [] {
  const { base, head, mayCreate } = input;
  const { kind, name } = key;
  const declared = namesIn(head, workload.cluster, key);
  if (declared.includes(name)) return [];
  const former = namesIn(base, workload.cluster, key);
  const isRemoved = removed.includes(name) && former.includes(name);
  const nearest = nearestName(name, declared, 5);
  // Operators create many Secrets, and a chart or overlay may be one part of a cluster. There, only a typo counts.
  const belongsInGit =
    kind === CLAIM && workload.parent
      ? !GENERATED_CLAIM.test(name) && base.all.some((one) => one.key.kind === CLAIM)
      : nearest !== undefined;
  const isNew = belongsInGit && !former.includes(name) && !wasUsed(key, base);
  if (!(isRemoved || isNew) || mayCreate(key)) return [];
  const what = `it needs the ${kind} ${name}, which ${isRemoved ? 'this change removes' : 'nothing in the repository declares'}`;
  const fix = nearest
    ? `did you mean ${nearest}?`
    : `${isRemoved ? 'keep' : 'add'} the ${kind}, or correct the name`;
  return buildProblem(workload, what, fix, { code: 'MissingReference', severity: 'warning', path });
}

export function missingMounts(input: MountInput): readonly Problem[] {
  const { base, head } = input;
  const removed = removedNames(input);
  const problems = head.all
    .filter(({ key }) => WORKLOADS.includes(key.kind))
    .filter((one) => !hasSameContent(base.get(one), one) || removed.some((name) => one.text.includes(name)))
    .filter((one) => base.get(one) || !input.wasHidden(one))
    .flatMap((one) => mountsOf(one).flatMap((mount) => problemOf(one, mount, removed, input)));
  // A release and the workloads of its chart name the same object.
  return distinctBy(problems, (one) => `${one.object.key.namespace} ${one.what}`);
}
