/**
 * The rules of Argo CD 3.4 and later. Sources: `autoSync` and `shouldBeDeleted` in its controller/appcontroller.go,
 * controller/sync.go, and applicationset/utils/policy.go.
 */

import type { Manifest } from '#core/model/manifest.ts';
import { PLACEHOLDER_PREFIX } from '#core/model/unresolved.ts';
import { builtInResource } from '#core/object/built-in-resources.ts';
import { keyText } from '#core/object/key.ts';
import type { Json } from '#core/object/object.ts';
import { memberAt } from '#core/object/value-at.ts';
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

const SYNC_OPTIONS = 'argocd.argoproj.io/sync-options';
const HOOKS = [mark('argocd.argoproj.io/hook', /^(?!Skip$).+/), mark('helm.sh/hook', /^(?!crd-install$).+/)];
const SKIPPED = mark('argocd.argoproj.io/hook', /^Skip$/);

function optionsOf(application: Manifest): readonly string[] {
  return itemsOf(application, 'spec.syncPolicy.syncOptions').map(String);
}

/** The object's own option wins over the Application's. */
function option(wanted: string): Condition {
  const prefix = wanted.replace(/(?<==).*/, '');
  return (owner, object) => {
    const own = markOf(object, SYNC_OPTIONS)
      .split(/\s*,\s*/)
      .find((one) => one.startsWith(prefix));
    if (own !== undefined)
      return own === wanted ? `${keyText(object.key)} has ${SYNC_OPTIONS}: ${own}` : undefined;
    const version = /^(?:Prune|Delete)=/.test(wanted)
      ? ', which applies to its objects from Argo CD 3.4'
      : '';
    return optionsOf(owner).includes(wanted)
      ? `${keyText(owner.key)} has the sync option ${wanted}${version}`
      : undefined;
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

/** An ApplicationSet adds the finalizer to Applications that have none, unless it preserves their resources. */
function cascades(application: Manifest): boolean {
  const finalizers = itemsOf(application, 'metadata.finalizers').map(String);
  const { parent } = application;
  return finalizers.length === 0 && parent?.key.kind === 'ApplicationSet'
    ? fieldOf(parent, 'spec.syncPolicy.preserveResourcesOnDeletion') !== true
    : finalizers.some((one) => one.startsWith('resources-finalizer.argocd.argoproj.io'));
}

/** Paths that are given as jq expressions are not understood. */
function ignoredPointers(application: Manifest, { key }: Manifest): readonly string[] {
  return itemsOf(application, 'spec.ignoreDifferences').flatMap((rule) => {
    const isTarget = (['group', 'kind', 'namespace', 'name'] as const).every((field) =>
      ['*', key[field]].includes(String(memberAt(rule, field) ?? (field === 'group' ? '' : '*'))),
    );
    return isTarget ? [memberAt(rule, 'jsonPointers') ?? []].flat().map(String) : [];
  });
}

/** Only the object's own annotation can force a replacement. */
const forced = mark(SYNC_OPTIONS, /\bForce=true\b/);

const forcedReplace: Condition = (owner, object, sides) => {
  const old = sides.base.get(object);
  const isLeft = optionsOf(owner).includes('ApplyOutOfSyncOnly=true') && old && hasSameContent(old, object);
  return !isLeft && forced(owner, object, sides) ? option('Replace=true')(owner, object, sides) : undefined;
};

const IGNORED = ignoredFields(ignoredPointers);
const EXTRANEOUS = mark('argocd.argoproj.io/compare-options', /\bIgnoreExtraneous\b/);

/** Some changes do not make an Application out of sync. They are applied only when another one starts a sync. */
function withoutSync(condition: Condition): Condition {
  return (owner, object, sides) => {
    const why = sides.base.get(owner) && condition(owner, object, sides);
    const isQuiet = (one: Manifest): boolean =>
      [...HOOKS, sides.head.get(one) ? IGNORED : EXTRANEOUS].some((quiet) => quiet(owner, one, sides));
    return why && changedChildren(owner, sides).every(isQuiet)
      ? `${why}, and no other change starts a sync`
      : undefined;
  };
}

const respected: Condition = (...args) =>
  option('RespectIgnoreDifferences=true')(...args) && IGNORED(...args);

/** The whole sync waits for the confirmation. */
const unconfirmed: Condition = (owner, _, sides) =>
  (automates(owner, 'prune') ? changedChildren(owner, sides) : [])
    .map((one) => (sides.head.get(one) ? undefined : option('Prune=confirm')(owner, one, sides)))
    .find(Boolean);

function permits(patterns: readonly Json[], wanted: Readonly<Record<string, string>>): boolean {
  const fits = (pattern: string, text: string): boolean =>
    /^!|[?[{]|\*./.test(pattern) ||
    (pattern.endsWith('*') ? text.startsWith(pattern.slice(0, -1)) : pattern === text);
  return patterns.some((one) =>
    Object.entries(wanted).every(([field, text]) => fits(String(memberAt(one, field) ?? ''), text)),
  );
}

function hasUnknownValue(object: Manifest): boolean {
  if (!object.text.includes(PLACEHOLDER_PREFIX)) return false;
  return JSON.stringify(object.value).includes(PLACEHOLDER_PREFIX);
}

/** Checks the namespaces and the cluster-scoped kinds that a project allows. Complex patterns allow everything. */
const outsideProject: Condition = (owner, { key, lacksNamespace }, { head }) => {
  const name = String(fieldOf(owner, 'spec.project'));
  const project = head.get({ cluster: owner.cluster, key: { ...owner.key, kind: 'AppProject', name } });
  if (project === undefined || hasUnknownValue(project)) return undefined;
  const { group, kind, namespace } = key;
  const scope = builtInResource(group, kind);
  const isPermitted = scope?.namespaced
    ? lacksNamespace || permits(itemsOf(project, 'spec.destinations'), { namespace })
    : !scope || permits(itemsOf(project, 'spec.clusterResourceWhitelist'), { group, kind });
  return isPermitted ? undefined : `${keyText(project.key)} does not permit ${keyText(key)}`;
};

const becomesEmpty = when(
  (owner, _, { head }) =>
    !!head.get(owner) && head.childrenOf(owner).length === 0 && !automates(owner, 'allowEmpty'),
  'would be empty, and does not have allowEmpty: true',
);

function refusedWipe(owner: Manifest, sides: Sides): SyncFailure | undefined {
  const why = sides.base.childrenOf(owner).length > 0 && becomesEmpty(owner, owner, sides);
  return why && automates(owner, 'prune')
    ? {
        what: `Argo CD refuses to sync, because ${why}`,
        fix: 'remove the Application, or set allowEmpty: true',
      }
    : undefined;
}

/** A replacement would clear the volume name of a bound claim, which is immutable. */
function replacedClaim(owner: Manifest, sides: Sides): SyncFailure | undefined {
  const rejected = sides.head
    .childrenOf(owner)
    .find(
      (one) =>
        one.key.kind === 'PersistentVolumeClaim' &&
        sides.base.get(one) &&
        option('Replace=true')(owner, one, sides) &&
        !forced(owner, one, sides) &&
        !fieldOf(one, 'spec.volumeName') &&
        !(optionsOf(owner).includes('ApplyOutOfSyncOnly=true') && hasSameContent(sides.base.get(one), one)),
    );
  if (rejected === undefined || changedChildren(owner, sides).length === 0) return undefined;
  return {
    what: `the sync fails, because Replace=true cannot replace ${keyText(rejected.key)} once it is bound`,
    fix: 'set Replace=true only on the objects that need it',
    rejected,
  };
}

/** The phase of a sync: before, with or after the ordinary objects. Argo CD maps Helm's hooks to its own. */
function phaseOf(object: Manifest): number {
  const hook = markOf(object, 'argocd.argoproj.io/hook') || markOf(object, 'helm.sh/hook');
  if (/PreSync|pre-(?:install|upgrade)/.test(hook)) return -1;
  return /^$|\bSync\b/.test(hook) ? 0 : 1;
}

/** A hook runs in every sync, and another Job only when it is created. */
const waitsForJob: NonNullable<Controller['waitsForJob']> = (job, object, _, sides) =>
  (HOOKS.some((hook) => hook(job, job, sides)) || !hasSameContent(sides.base.get(job), job)) &&
  phaseOf(job) <= 0 &&
  (phaseOf(job) - phaseOf(object) || waveOf(job) - waveOf(object)) < 0;

function preserve({ key }: Manifest): string {
  return `set syncPolicy.preserveResourcesOnDeletion: true on ${keyText(key)}`;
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
  // A sync finishes the wave in which an object fails.
  continuesAfterRejection: (object, step, rejected, owner) =>
    waveOf(object) <= waveOf(rejected) &&
    !(step === 'prune' && `${optionsOf(owner)} ${markOf(object, SYNC_OPTIONS)}`.includes('PruneLast=true')),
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
    const { parent } = owner;
    return parent?.key.kind === 'ApplicationSet' &&
      fieldOf(parent, 'spec.template.metadata.finalizers') === undefined
      ? preserve(parent)
      : `remove the resources finalizer from ${keyText(owner.key)}`;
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
