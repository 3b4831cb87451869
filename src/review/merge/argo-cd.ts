/**
 * The rules of Argo CD 3.4 and later. Sources: `autoSync` and `shouldBeDeleted` in its controller/appcontroller.go,
 * controller/sync.go, and applicationset/utils/policy.go.
 */

import type { Manifest } from '#core/model/manifest.ts';
import { PLACEHOLDER_PREFIX } from '#core/model/unresolved.ts';
import { builtInResource } from '#core/object/built-in-resources.ts';
import { keyText } from '#core/object/key.ts';
import type { Json } from '#core/object/object.ts';
import { memberAt, objectAt } from '#core/object/value-at.ts';
import { matchesGlob } from '#core/text/name-glob.ts';
import { changedChildren, fieldOf, hasSameContent, itemsOf, type Sides } from './inventory.ts';
import {
  type Condition,
  type Controller,
  ignoredFields,
  mark,
  markOf,
  type SyncFailure,
  setting,
  when,
} from './rule.ts';
import { isContents } from './unrendered.ts';

const SYNC_OPTIONS = 'argocd.argoproj.io/sync-options';
const HOOKS = [mark('argocd.argoproj.io/hook', /^(?!Skip$).+/), mark('helm.sh/hook', /^(?!crd-install$).+/)];
const SKIPPED = mark('argocd.argoproj.io/hook', /^Skip$/);

function optionsOf(application: Manifest): readonly string[] {
  return itemsOf(application, 'spec.syncPolicy.syncOptions').map(String);
}

/** The object's own option wins over the Application's. */
function option(wanted: string): Condition {
  const [name] = wanted.split('=');
  const isRecent = name === 'Prune' || name === 'Delete';
  const version = isRecent ? ', which applies to its objects from Argo CD 3.4' : '';
  return (owner, object) => {
    const ownOptions = markOf(object, SYNC_OPTIONS).split(/\s*,\s*/);
    const own = ownOptions.find((one) => one.startsWith(`${name}=`));
    if (own === wanted) return `${keyText(object.key)} has ${SYNC_OPTIONS}: ${own}`;
    if (own !== undefined || !optionsOf(owner).includes(wanted)) return undefined;
    return `${keyText(owner.key)} has the sync option ${wanted}${version}`;
  };
}

function waveOf(object: Manifest): number {
  return Number(markOf(object, 'argocd.argoproj.io/sync-wave')) || 0;
}

function isAutomated(application: Manifest): boolean {
  const automated = fieldOf(application, 'spec.syncPolicy.automated');
  return automated !== undefined && memberAt(automated, 'enabled') !== false;
}

function automates(application: Manifest, action: string): boolean {
  return isAutomated(application) && fieldOf(application, `spec.syncPolicy.automated.${action}`) === true;
}

const RESOURCES_FINALIZER = 'resources-finalizer.argocd.argoproj.io';
/** From `isPropagationPolicyFinalizer` in pkg/apis/application/v1alpha1/types.go. Any other spelling deletes nothing. */
const RESOURCES_FINALIZERS = ['', '/foreground', '/background'].map((policy) => RESOURCES_FINALIZER + policy);

function resourcesFinalizersAt(object: Manifest, path: string): readonly string[] {
  const finalizers = itemsOf(object, path).map(String);
  return finalizers.filter((one) => RESOURCES_FINALIZERS.includes(one));
}

function preservesResources(applicationSet: Manifest): boolean {
  return fieldOf(applicationSet, 'spec.syncPolicy.preserveResourcesOnDeletion') === true;
}

/** `argocd app delete` adds the finalizer before it deletes the Application. */
export function withResourcesFinalizer(application: Manifest): Manifest {
  const metadata = { ...objectAt(application.value, 'metadata'), finalizers: [RESOURCES_FINALIZER] };
  return { ...application, value: { ...application.value, metadata } };
}

/** An ApplicationSet adds the finalizer to Applications that have none, unless it preserves their resources. */
function cascades(application: Manifest): boolean {
  const finalizers = itemsOf(application, 'metadata.finalizers').map(String);
  const { parent } = application;
  if (finalizers.length === 0 && parent?.key.kind === 'ApplicationSet') return !preservesResources(parent);
  return finalizers.some((one) => RESOURCES_FINALIZERS.includes(one));
}

/** A rule without a group is for the core group. Any other field that it omits matches everything. */
function isRuleFor(rule: Json, { key }: Manifest): boolean {
  const fits = (field: keyof Manifest['key'], fallback: string): boolean => {
    const pattern = String(memberAt(rule, field) ?? fallback);
    return pattern === '*' || pattern === key[field];
  };
  return fits('group', '') && fits('kind', '*') && fits('namespace', '*') && fits('name', '*');
}

/** Paths that are given as jq expressions are not understood. */
function ignoredPointers(application: Manifest, object: Manifest): readonly string[] {
  const rules = itemsOf(application, 'spec.ignoreDifferences').filter((rule) => isRuleFor(rule, object));
  return rules.flatMap((rule) => memberAt(rule, 'jsonPointers') ?? []).map(String);
}

/** With `ApplyOutOfSyncOnly`, a sync leaves an unchanged object alone. */
function isLeftAlone(owner: Manifest, object: Manifest, { base }: Sides): boolean {
  if (!optionsOf(owner).includes('ApplyOutOfSyncOnly=true')) return false;
  const old = base.get(object);
  return old !== undefined && hasSameContent(old, object);
}

/** Only the object's own annotation can force a replacement. */
const forced = mark(SYNC_OPTIONS, /\bForce=true\b/);
const replaced = option('Replace=true');

const forcedReplace: Condition = (owner, object, sides) => {
  if (isLeftAlone(owner, object, sides) || !forced(owner, object, sides)) return undefined;
  return replaced(owner, object, sides);
};

const IGNORED = ignoredFields(ignoredPointers);
const EXTRANEOUS = mark('argocd.argoproj.io/compare-options', /\bIgnoreExtraneous\b/);

/** A change to a hook or an ignored field, or the removal of an ignored object, leaves an Application in sync. */
function startsSync(owner: Manifest, changed: Manifest, sides: Sides): boolean {
  if (HOOKS.some((isHook) => isHook(owner, changed, sides))) return false;
  const isIgnored = sides.head.get(changed) ? IGNORED : EXTRANEOUS;
  return !isIgnored(owner, changed, sides);
}

/** A change that starts no sync is applied only when another one does. */
function withoutSync(condition: Condition): Condition {
  return (owner, object, sides) => {
    const isNew = sides.base.get(owner) === undefined;
    if (isNew) return undefined;
    const why = condition(owner, object, sides);
    if (!why) return undefined;
    if (changedChildren(owner, sides).some((one) => startsSync(owner, one, sides))) return undefined;
    return `${why}, and no other change starts a sync`;
  };
}

const respected: Condition = (...args) =>
  option('RespectIgnoreDifferences=true')(...args) && IGNORED(...args);

/** The whole sync waits for the confirmation. */
const unconfirmed: Condition = (owner, _, sides) => {
  if (!automates(owner, 'prune')) return undefined;
  const removed = changedChildren(owner, sides).filter((one) => !sides.head.get(one));
  const reasons = removed.map((one) => option('Prune=confirm')(owner, one, sides));
  return reasons.find(Boolean);
};

/** A negation, a list of alternatives or a wildcard before the end. Such a pattern is taken to allow everything. */
const COMPLEX_PATTERN = /^!|[?[{]|\*./;

function permits(entries: readonly Json[], wanted: Readonly<Record<string, string>>): boolean {
  const allows = (entry: Json, [field, text]: readonly [string, string]): boolean => {
    const pattern = String(memberAt(entry, field) ?? '');
    return COMPLEX_PATTERN.test(pattern) || matchesGlob(pattern, text);
  };
  return entries.some((entry) => Object.entries(wanted).every((field) => allows(entry, field)));
}

function hasUnknownValue(object: Manifest): boolean {
  if (!object.text.includes(PLACEHOLDER_PREFIX)) return false;
  return JSON.stringify(object.value).includes(PLACEHOLDER_PREFIX);
}

/** Checks the namespaces and the cluster-scoped kinds that a project allows. Only built-in kinds have a known scope. */
function isInProject(project: Manifest, { key, lacksNamespace }: Manifest): boolean {
  const { group, kind, namespace } = key;
  const resource = builtInResource(group, kind);
  if (resource === undefined) return true;
  if (!resource.namespaced)
    return permits(itemsOf(project, 'spec.clusterResourceWhitelist'), { group, kind });
  return lacksNamespace || permits(itemsOf(project, 'spec.destinations'), { namespace });
}

const outsideProject: Condition = (owner, object, { head }) => {
  const name = String(fieldOf(owner, 'spec.project'));
  const project = head.get({ cluster: owner.cluster, key: { ...owner.key, kind: 'AppProject', name } });
  if (project === undefined || hasUnknownValue(project)) return undefined;
  if (isInProject(project, object)) return undefined;
  return `${keyText(project.key)} does not permit ${keyText(object.key)}`;
};

const becomesEmpty = when(
  (owner, _, { head }) =>
    !!head.get(owner) && head.childrenOf(owner).length === 0 && !automates(owner, 'allowEmpty'),
  'would be empty, and does not have allowEmpty: true',
);

function refusedWipe(owner: Manifest, sides: Sides): SyncFailure | undefined {
  if (sides.base.childrenOf(owner).length === 0 || !automates(owner, 'prune')) return undefined;
  const why = becomesEmpty(owner, owner, sides);
  if (!why) return undefined;
  return {
    what: `Argo CD refuses to sync, because ${why}`,
    fix: 'check its path; to delete its objects, remove the Application or set allowEmpty: true',
  };
}

/** A replacement would clear the volume name of a bound claim, which is immutable. */
function cannotBeReplaced(owner: Manifest, object: Manifest, sides: Sides): boolean {
  if (object.key.kind !== 'PersistentVolumeClaim' || !sides.base.get(object)) return false;
  if (!replaced(owner, object, sides) || forced(owner, object, sides)) return false;
  return !fieldOf(object, 'spec.volumeName') && !isLeftAlone(owner, object, sides);
}

function replacedClaim(owner: Manifest, sides: Sides): SyncFailure | undefined {
  const rejected = sides.head.childrenOf(owner).find((one) => cannotBeReplaced(owner, one, sides));
  if (rejected === undefined || changedChildren(owner, sides).length === 0) return undefined;
  return {
    what: `the sync fails, because Replace=true cannot replace ${keyText(rejected.key)} once it is bound`,
    fix: 'set Replace=true only on the objects that need it',
    rejected,
  };
}

/** The phases of a sync, in order. */
const PHASE = { before: -1, main: 0, after: 1 };

/** Argo CD maps Helm's hooks to its own. */
function phaseOf(object: Manifest): number {
  const hook = markOf(object, 'argocd.argoproj.io/hook') || markOf(object, 'helm.sh/hook');
  if (/PreSync|pre-(?:install|upgrade)/.test(hook)) return PHASE.before;
  if (hook === '' || /\bSync\b/.test(hook)) return PHASE.main;
  return PHASE.after;
}

function isSyncedBefore(first: Manifest, second: Manifest): boolean {
  if (phaseOf(first) !== phaseOf(second)) return phaseOf(first) < phaseOf(second);
  return waveOf(first) < waveOf(second);
}

/** A hook runs in every sync, and another Job only when it is created. */
const waitsForJob: NonNullable<Controller['waitsForJob']> = (job, object, _, sides) => {
  const isHook = HOOKS.some((hook) => hook(job, job, sides));
  if (!isHook && hasSameContent(sides.base.get(job), job)) return false;
  return phaseOf(job) !== PHASE.after && isSyncedBefore(job, object);
};

/** A sync finishes the wave in which an object fails. */
const continuesAfterRejection: Controller['continuesAfterRejection'] = (object, step, rejected, owner) => {
  if (waveOf(object) > waveOf(rejected)) return false;
  if (step !== 'prune') return true;
  const options = [...optionsOf(owner), markOf(object, SYNC_OPTIONS)];
  return !options.some((one) => one.includes('PruneLast=true'));
};

/** `preserveResourcesOnDeletion` only stops an ApplicationSet from adding the finalizer. One in its template stays. */
function preserve(applicationSet: Manifest): readonly string[] {
  const name = keyText(applicationSet.key);
  const finalizers = resourcesFinalizersAt(applicationSet, 'spec.template.metadata.finalizers');
  const removals = finalizers.map((one) => `remove the finalizer ${one} from the template of ${name}`);
  if (preservesResources(applicationSet)) return removals;
  return [...removals, `set syncPolicy.preserveResourcesOnDeletion: true on ${name}`];
}

/** The steps that keep an object when its Application is deleted. */
function keepOnDeletion(application: Manifest, { key }: Manifest): readonly string[] {
  const { parent } = application;
  if (parent?.key.kind === 'ApplicationSet') return preserve(parent);
  const finalizers = resourcesFinalizersAt(application, 'metadata.finalizers');
  if (finalizers.length > 0)
    return finalizers.map((one) => `remove the finalizer ${one} from ${keyText(application.key)}`);
  const subject = isContents(key) ? "the chart's claims" : keyText(key);
  return [`annotate ${subject} with ${SYNC_OPTIONS}: Delete=false`];
}

export const APPLICATION: Controller = {
  exceptions: [
    [
      ['sync'],
      'suspended',
      (owner, _, sides) => mark('argocd.argoproj.io/skip-reconcile', /^true$/)(owner, owner, sides),
    ],
    [['create', 'update'], 'skipped', SKIPPED],
    ...HOOKS.map((hook) => [['create', 'update'], 'skipped', withoutSync(hook)] as const),
    [['update'], 'skipped', respected],
    [['update'], 'skipped', withoutSync(IGNORED)],
    [['create', 'update'], 'awaits-sync', unconfirmed],
    [
      ['create', 'update'],
      'awaits-sync',
      when((owner) => !isAutomated(owner), 'does not sync automatically'),
    ],
    ...HOOKS.map((hook) => [['prune'], 'not-pruned', hook] as const),
    [['prune'], 'not-pruned', option('Prune=false')],
    [
      ['prune', 'delete'],
      'not-pruned',
      when((_, { key }) => key.kind === 'CustomResourceDefinition', 'deletes no CRD'),
    ],
    [['prune'], 'awaits-prune', option('Prune=confirm')],
    [['prune'], 'awaits-prune', withoutSync(EXTRANEOUS)],
    [['prune'], 'awaits-prune', when((owner) => !automates(owner, 'prune'), 'does not prune automatically')],
    [['prune'], 'awaits-prune', becomesEmpty],
    [['delete'], 'not-pruned', when((owner) => !cascades(owner), 'has no resources finalizer')],
    [['delete'], 'not-pruned', option('Delete=false')],
    [['delete'], 'not-pruned', mark('helm.sh/resource-policy', /^keep$/)],
    [['delete'], 'awaits-prune', option('Delete=confirm')],
  ],
  racesWithOwnSpec: true,
  forces: [forced],
  continuesAfterRejection,
  forbids: outsideProject,
  failsSync: (owner, sides) => refusedWipe(owner, sides) ?? replacedClaim(owner, sides),
  waitsForJob,
  ignores: SKIPPED,
  replaces: [forcedReplace, ...HOOKS],
  restores: (application) => automates(application, 'selfHeal'),
  createsNamespace: (application) =>
    optionsOf(application).includes('CreateNamespace=true')
      ? String(fieldOf(application, 'spec.destination.namespace'))
      : undefined,
  protection: (owner, object, step) => {
    if (step === 'prune') return `annotate ${keyText(object.key)} with ${SYNC_OPTIONS}: Prune=false`;
    return keepOnDeletion(owner, object);
  },
};

const POLICY = 'syncPolicy.applicationsSync';

export const APPLICATION_SET: Controller = {
  exceptions: [
    [['update'], 'skipped', setting(POLICY, 'create-only')],
    [['update'], 'skipped', setting(POLICY, 'create-delete')],
    [['prune'], 'not-pruned', setting(POLICY, 'create-only')],
    [['prune'], 'not-pruned', setting(POLICY, 'create-update')],
  ],
  racesWithOwnSpec: false,
  continuesAfterRejection: () => true,
  restores: () => true,
  protection: preserve,
};
