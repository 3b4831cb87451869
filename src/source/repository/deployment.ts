/** Flux and Argo CD do not apply every change in Git. This module finds the changes that they leave out. */
import type { Undeployed } from '#core/model/undeployed.ts';
import { sameValue } from '#core/object/canonical.ts';
import { keyId, keyText } from '#core/object/key.ts';
import type { ObjectKey } from '#core/object/object.ts';
import { Application, ApplicationSet, Metadata } from './argo-cd/objects.ts';
import { fields, flag, parseAs, safeParseCached } from './declare.ts';
import { FluxDependencies, Kustomization } from './flux/objects.ts';
import type { PackagedChart, RenderedObject } from './rendered-object.ts';

export type GitOpsOwner = RenderedObject & { readonly packaged?: PackagedChart };
/** The Flux and Argo CD objects of one side of a diff, by cluster and ID. */
export type GitOpsOwners = ReadonlyMap<string, GitOpsOwner>;

export function gitOpsOwnerId({ cluster, key }: RenderedObject): string {
  return `${cluster} ${keyId(key)}`;
}

const SYNC_OPTIONS = 'argocd.argoproj.io/sync-options';
const Suspendable = fields({ suspend: flag });

function isSuspended(object: RenderedObject | undefined): boolean {
  return parseAs(Suspendable, object?.value['spec']).suspend === true;
}

/** Returns the keys in `spec.dependsOn`, and the GitRepository in `spec.sourceRef`. */
export function dependenciesOf({ key, value }: RenderedObject): readonly ObjectKey[] {
  const spec = key.group.endsWith('.toolkit.fluxcd.io')
    ? safeParseCached(FluxDependencies, value['spec']).data
    : undefined;
  if (spec === undefined) return [];
  const { kind, name } = spec.sourceRef;
  // The bootstrap creates flux-system, so it need not be in Git.
  const sources =
    kind === 'GitRepository' && name !== 'flux-system'
      ? [{ group: 'source.toolkit.fluxcd.io', ...spec.sourceRef }]
      : [];
  return [...spec.dependsOn, ...sources].map((one) => ({
    ...key,
    ...one,
    namespace: one.namespace || key.namespace,
  }));
}

function notPruned(why: string): Undeployed {
  return { reason: 'not-pruned', message: `it keeps running until someone deletes it: ${why}` };
}

function awaitsGarbageCollection(why: string): Undeployed {
  return { reason: 'awaits-prune', message: `it keeps running until someone syncs with pruning: ${why}` };
}

function marked({ key, value }: RenderedObject, name: string, pattern: RegExp): Undeployed | undefined {
  const { labels, annotations } = Metadata.safeParse(value['metadata']).data ?? {};
  const [mark] = pattern.exec(String(annotations?.[name] ?? labels?.[name] ?? '')) ?? [];
  return mark === undefined ? undefined : notPruned(`${keyText(key)} has ${name}: ${mark}`);
}

/**
 * Why the parent does not delete the child, if it does not.
 * @param isDeleted the parent is deleted itself; otherwise it only no longer lists the child
 */
type Retention = (
  parent: RenderedObject,
  child: RenderedObject,
  isDeleted: boolean,
) => Undeployed | undefined;

const RETENTION: Readonly<Record<string, Retention>> = {
  Kustomization: ({ key, value }, child, isDeleted) => {
    const { prune, deletionPolicy } = parseAs(Kustomization, value['spec']);
    const policy = (isDeleted && deletionPolicy) || 'MirrorPrune';
    if (policy === 'Orphan') return notPruned(`${keyText(key)} has deletionPolicy: Orphan`);
    if (policy === 'MirrorPrune' && prune === false) return notPruned(`${keyText(key)} has prune: false`);
    return marked(child, 'kustomize.toolkit.fluxcd.io/prune', /^disabled$/i);
  },
  HelmRelease: (_, child) => marked(child, 'helm.sh/resource-policy', /^keep$/),
  Application: (parent, child, isDeleted) => {
    const owner = keyText(parent.key);
    if (isDeleted && !cascades(parent)) return notPruned(`${owner} has no resources finalizer`);
    if (isDeleted) return marked(child, SYNC_OPTIONS, /\bDelete=false\b/);
    const { enabled, prune } = parseAs(Application, parent.value['spec']).syncPolicy.automated;
    return (
      marked(child, SYNC_OPTIONS, /\bPrune=false\b/) ??
      (prune && enabled !== false
        ? undefined
        : awaitsGarbageCollection(`${owner} does not prune automatically`))
    );
  },
};

/** An ApplicationSet adds the finalizer to Applications that have none, unless it preserves their resources. */
function cascades({ value, parent }: RenderedObject): boolean {
  const { finalizers = [] } = Metadata.safeParse(value['metadata']).data ?? {};
  return (
    finalizers.some((one) => one.startsWith('resources-finalizer.argocd.argoproj.io')) ||
    (finalizers.length === 0 &&
      parent?.key.kind === 'ApplicationSet' &&
      !parseAs(ApplicationSet, parent.value['spec']).syncPolicy.preserveResourcesOnDeletion)
  );
}

/**
 * Why an object that was removed from Git stays in the cluster. If several owners prevent pruning, the outermost
 * is reported.
 */
export function whyNotPruned(object: RenderedObject, head: GitOpsOwners): Undeployed | undefined {
  const { parent } = object;
  if (parent === undefined) return undefined;
  const remaining = head.get(gitOpsOwnerId(parent));
  if (remaining !== undefined) return RETENTION[parent.key.kind]?.(remaining, object, false);
  // It is not known how the outermost Application is deleted.
  if (parent.parent === undefined && parent.key.kind === 'Application') return undefined;
  return (
    whyNotPruned(parent, head) ??
    (isSuspended(parent)
      ? notPruned(`${keyText(parent.key)} is deleted while it is suspended`)
      : RETENTION[parent.key.kind]?.(parent, object, true))
  );
}

/** Why a change to an object is not applied on merge. */
export function whyNotAppliedOnMerge(
  { parent }: RenderedObject,
  base: GitOpsOwners,
  head: GitOpsOwners,
): Undeployed | undefined {
  if (parent === undefined) return undefined;
  const [before, after] = [base.get(gitOpsOwnerId(parent)), head.get(gitOpsOwnerId(parent))];
  const owner = keyText(parent.key);
  if (isSuspended(after))
    return { reason: 'suspended', message: `nothing changes until ${owner} is resumed` };
  const [old, fresh] = [before?.packaged, after?.packaged];
  if (old && fresh && old.version === fresh.version && old.files !== fresh.files) {
    const until = `until the version in ${fresh.file} changes, or ${owner} has reconcileStrategy: Revision`;
    return old.values === fresh.values
      ? { reason: 'chart-version', message: `nothing changes ${until}` }
      : { reason: 'partly-deployed', message: `the new values apply, but Flux keeps the old chart ${until}` };
  }
  // A suspended Kustomization further up does not stop the parent. It only delays edits of the parent itself.
  return sameValue(before?.value, after?.value) ? undefined : whyNotAppliedOnMerge(parent, base, head);
}
