/** Follows the declared references of a backup schedule. */

import {
  type BackupCaveat,
  type BackupReference,
  type Chart,
  type Inventory,
  isChart,
  isUncertain,
  mayEqual,
} from '#core/kind/backup-rules.ts';
import { keyId, keyIn, keyOf, keyText } from '#core/object/key.ts';
import type { FieldPath, Json, KubeObject, ObjectKey } from '#core/object/object.ts';
import { memberAt, textMember } from '#core/object/value-at.ts';
import { readLabelSelector } from '#kubernetes/api/label-selector.ts';
import { fieldsAt, matchesAnyTest, readPath } from '#schedules/operators/forecast/paths.ts';
import type { BackupSettings } from '#schedules/operators/forecast/record.ts';
import { endpointReferences, mentionedHosts } from './endpoints.ts';
import { firstOutage, type OutageRule } from './outage.ts';
import { candidatesFor, fieldsOf, type Provider, providersOf, type Target } from './providers.ts';

/** A reference as the configuration declares it, with the further settings of the built-in kinds. */
export type ReferenceRule = BackupSettings['references'][number] &
  Target & {
    /** Names a target without a name in messages. */
    readonly what?: string;
    /** Says in a message what `unusable` tests. */
    readonly whyUnusable?: string;
    readonly outage?: OutageRule;
    /** Other ways to provide the target. */
    readonly or?: readonly Target[];
    /** The path of a label selector for the targets. */
    readonly selector?: string;
    /** Limits a path that walks a map to the keys with this prefix. */
    readonly keyPrefix?: string;
    /** The target is a block of settings at one of these paths. */
    readonly fields?: readonly string[];
    /** The target must be in the schedule's namespace, whatever the reference says. */
    readonly isLocal?: boolean;
    readonly absence?: BackupReference['absence'];
    /** A condition that depends on other objects. */
    readonly applies?: (schedule: KubeObject, inventory: Inventory) => boolean;
  };

interface Context {
  readonly rules: readonly ReferenceRule[];
  readonly inventory: Inventory;
  readonly schedule: KubeObject;
  /** The schedule, and then the objects that lead to `holder`. */
  readonly chain: readonly KubeObject[];
  readonly holder: KubeObject;
}

/** A reference without a key accepts any provider. */
interface Wanted {
  readonly key?: ObjectKey;
  readonly path: FieldPath;
}

const SECRET = { group: '', kind: 'Secret' };
const SECRET_FIELD = /secret|credential|valuesFrom/i;

function wantedBy(rule: ReferenceRule, { holder, schedule, inventory }: Context): readonly Wanted[] {
  const { group = '', kind = '', namespaced = true, selector } = rule;
  const home = holder.metadata.namespace ?? '';
  if (selector !== undefined) {
    const { matches } = readLabelSelector(readPath(holder, selector), []);
    return (inventory.declared({ group, kind }) ?? [])
      .filter(({ metadata }) => metadata.namespace === home && matches(metadata.labels ?? {}))
      .map((one) => ({ key: keyOf(one), path: selector.split('.') }));
  }
  if (rule.path === undefined) return [{ path: [] }];
  return fieldsAt(holder, rule.path).flatMap(({ path, value }) => {
    const name = typeof value === 'string' ? value : textMember(value, 'name');
    const isSkipped =
      memberAt(value, 'optional') === true || !String(path.at(-1)).startsWith(rule.keyPrefix ?? '');
    if (!name || isSkipped) return [];
    // By convention, the kind ClusterRepository is the cluster-scoped form of Repository.
    if (textMember(value, 'kind') === `Cluster${kind}`)
      return { key: keyIn({ group, kind: `Cluster${kind}` }, '', name), path };
    const namespace = rule.isLocal ? schedule.metadata.namespace : textMember(value, 'namespace') || home;
    return { key: keyIn({ group, kind }, namespaced ? namespace : '', name), path };
  });
}

/** Checks a list of namespaces, or an object with `all`, `list` or `selector`. */
function admission(allowed: Json, what: string, { schedule, inventory }: Context): BackupCaveat {
  const { namespace = '' } = schedule.metadata;
  const [list, selector] = [
    Array.isArray(allowed) ? allowed : memberAt(allowed, 'list'),
    memberAt(allowed, 'selector'),
  ];
  const obstacle = `${what} does not allow the namespace ${namespace}`;
  if (memberAt(allowed, 'all') === true || [list].flat().includes(namespace)) return {};
  if (isUncertain([allowed, namespace]))
    return { doubt: `the namespaces of ${what} have an unknown variable` };
  if (selector === undefined) return { obstacle };
  const namespaces = inventory.declared({ group: '', kind: 'Namespace' });
  const own = namespaces?.find(({ metadata }) => metadata.name === namespace);
  if (
    readLabelSelector(selector, []).matches({
      ...own?.metadata.labels,
      'kubernetes.io/metadata.name': namespace,
    })
  )
    return {};
  if (own) return { obstacle };
  // On a cluster, the health of the schedule shows a rejection.
  return namespaces
    ? { doubt: `${what} selects namespaces by label, and ${namespace} is not in the manifests` }
    : {};
}

function usability(rule: ReferenceRule, { source }: Provider, context: Context): BackupCaveat {
  if (isChart(source)) return {};
  const what = `${source.kind} ${source.metadata.name}`;
  if (matchesAnyTest(source, rule.unusable))
    return { obstacle: `${what} ${rule.whyUnusable ?? 'is unusable'}` };
  const allowed = readPath(source, rule.allowedNamespaces);
  return allowed === undefined ? {} : admission(allowed, what, context);
}

/** Returns the targets that the schedule uses. A reference without a name finds all objects of the kind. */
function usedTargets(
  { outage }: ReferenceRule,
  { key }: Wanted,
  found: readonly Provider[],
  { schedule, holder, inventory }: Context,
): readonly KubeObject[] {
  const objects = found.flatMap(({ source }) => (isChart(source) ? [] : source));
  if (key) return objects;
  const local = objects.filter(({ metadata }) => metadata.namespace === holder.metadata.namespace);
  return local.length > 1 ? (outage?.choose?.(local, schedule, inventory) ?? []) : local;
}

function fits(pattern: string, text: string): boolean {
  return !pattern || !text || mayEqual(pattern, text);
}

function provides({ key: own }: Provider, key: ObjectKey | undefined): boolean {
  return key === undefined || (fits(own.name, key.name) && fits(own.namespace, key.namespace));
}

const mentions = new WeakMap<KubeObject | Chart, readonly string[]>();

/** Finds the Secrets that a program or a setting seems to name. Embedded YAML is searched line by line. */
function mentionedSecrets(
  source: KubeObject | Chart,
  { inventory, chain }: Context,
): readonly BackupReference[] {
  const names =
    mentions.get(source) ??
    fieldsOf(source)
      .flatMap(({ label, value }) =>
        String(value)
          .split('\n')
          .filter((line) => typeof value === 'string' && SECRET_FIELD.test(label + line)),
      )
      .flatMap((line) => /([\w.-]+)["']?\s*$/.exec(line.slice(-300))?.[1] ?? []);
  mentions.set(source, names);
  const [holder, namespace] = isChart(source)
    ? [source.name, source.destination]
    : [keyText(keyOf(source)), source.metadata.namespace];
  const all = providersOf(SECRET, inventory);
  return [...new Set(all ? names : [])].flatMap((name) => {
    const key = keyIn(SECRET, namespace, name);
    const found = all?.find((one) => provides(one, key));
    const what = `the Secret ${name} of ${holder}`;
    const via = chain.map(keyOf);
    const state = found ? 'found' : 'absent';
    return [
      { role: 'secret', id: keyId(key), what, key, state, via, path: [], absence: 'removal', others: [] },
      ...(found ? mentionedHosts(found.source, via, inventory) : []),
    ];
  });
}

function referencesOf(
  { source }: Provider,
  { role, kind }: ReferenceRule,
  context: Context,
): readonly BackupReference[] {
  const { rules, chain, inventory } = context;
  const via = chain.map(keyOf);
  const isDeclared = !isChart(source) && rules.some((rule) => rule.in?.includes(source.kind));
  const declared =
    isDeclared && !chain.includes(source)
      ? follow({ ...context, chain: [...chain, source], holder: source })
      : [];
  if (role === 'secret')
    return [...declared, ...(kind === SECRET.kind ? mentionedHosts(source, via, inventory) : [])];
  if (isDeclared || role === 'source' || role.endsWith('Class')) return declared;
  const isProgram = role === 'operator' || role === 'agent';
  return [...mentionedSecrets(source, context), ...(isProgram ? [] : mentionedHosts(source, via, inventory))];
}

/** Describes a reference before its target is looked up. */
function describe(
  rule: ReferenceRule,
  { key, path }: Wanted,
  { inventory, schedule, chain, holder }: Context,
): Omit<BackupReference, 'state'> {
  const { role, program } = rule;
  const common = { role, key, path, via: chain.map(keyOf), others: [] };
  if (key) {
    const name = key.namespace === holder.metadata.namespace ? `${key.kind} ${key.name}` : keyText(key);
    const what =
      holder === schedule ? `its ${name}` : `the ${name} of ${holder.kind} ${holder.metadata.name}`;
    return { ...common, id: keyId(key), what, absence: rule.absence ?? 'evidence' };
  }
  const what = `its ${rule.what ?? rule.kind ?? `${role} ${program}`}`;
  const mayBeInValues = inventory.program(program ?? '').some((one) => isChart(one) && one.hasHiddenValues);
  const id = `${rule.fields ? keyId(keyOf(holder)) : keyOf(schedule).group} ${what}`;
  return { ...common, id, what, absence: (!mayBeInValues && rule.absence) || 'removal' };
}

/** Thousands of references can have the same `others`, so they share one list. */
const othersByProviders = new WeakMap<object, Map<ReferenceRule, readonly ObjectKey[]>>();

function resolve(rule: ReferenceRule, wanted: Wanted, context: Context): readonly BackupReference[] {
  const { fields, or = [] } = rule;
  const { inventory, holder } = context;
  const { key } = wanted;
  const common = describe(rule, wanted, context);
  if (fields) return [{ ...common, state: fields.some((one) => readPath(holder, one)) ? 'found' : 'absent' }];
  const target = key && key.kind !== rule.kind ? { ...key, namespaced: false } : rule;
  const lists = [target, ...or].map((one) => providersOf(one, inventory));
  const found = lists.flatMap((list = []) => candidatesFor(list, key)).filter((one) => provides(one, key));
  const [first] = found;
  if (first === undefined) {
    const isKnown = !lists.includes(undefined) && !isUncertain(common.id);
    const byRule = othersByProviders.getOrInsertComputed(lists[0] ?? inventory, () => new Map());
    const others = byRule.getOrInsertComputed(rule, () =>
      lists.flatMap((list = []) => list.map((one) => one.key)),
    );
    return [{ ...common, state: isKnown ? 'absent' : 'unknown', others }];
  }
  const usable = found.filter((one) => usability(rule, one, context).obstacle === undefined);
  const chosen = usable[0] ?? first;
  const outage =
    rule.outage && firstOutage(rule.outage, usedTargets(rule, wanted, found, context), context.schedule);
  const own = key ?? (chosen.key.kind ? chosen.key : undefined);
  return [
    {
      ...common,
      key: own,
      state: 'found',
      ...usability(rule, chosen, context),
      ...(outage && { outage }),
    },
    ...referencesOf(chosen, rule, context),
  ];
}

function follow(context: Context): readonly BackupReference[] {
  const { rules, inventory, schedule, chain, holder } = context;
  const holds = (tests: ReferenceRule['when']): boolean => chain.some((one) => matchesAnyTest(one, tests));
  return rules
    .filter((rule) => (holder === schedule ? rule.in === undefined : rule.in?.includes(holder.kind)))
    .filter(({ when, unless }) => (when === undefined || holds(when)) && !holds(unless))
    .filter(({ applies }) => applies?.(schedule, inventory) !== false)
    .flatMap((rule) =>
      rule.role === 'endpoint'
        ? fieldsAt(holder, rule.path).flatMap(({ path, value }) =>
            endpointReferences(String(value), { via: chain.map(keyOf), path }, inventory),
          )
        : wantedBy(rule, context).flatMap((wanted) => resolve(rule, wanted, context)),
    );
}

export function resolveReferences(
  rules: readonly ReferenceRule[],
  schedule: KubeObject,
  inventory: Inventory,
): readonly BackupReference[] {
  return follow({ rules, inventory, schedule, chain: [schedule], holder: schedule });
}
