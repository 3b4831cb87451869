/** A name that nothing declares may be created outside of the repository. These rules find evidence that it is not. */

import { isReferenceTo } from '#analysis/coverage/unrendered.ts';
import { fieldOf, isSameObject, type Sides } from '#analysis/merge/inventory.ts';
import type { Manifest } from '#core/model/manifest.ts';
import { leavesOf } from '#core/model/unresolved.ts';
import type { ObjectKey } from '#core/object/object.ts';
import { textAt } from '#core/object/value-at.ts';
import { misspelledName } from '#core/text/nearest-name.ts';
import type { Declaration, Declarations } from './declarations.ts';
import { CLAIM } from './workload-needs.ts';

/** A declaration in a file that is not deployed. */
export interface UnusedDeclaration {
  readonly file: string;
  readonly reason: 'unlisted' | 'switched-off';
}

export interface Absence extends Sides {
  readonly user: Manifest;
  readonly key: ObjectKey;
  readonly before: Declarations;
  readonly after: Declarations;
  readonly findUnused: (user: Manifest, key: ObjectKey) => UnusedDeclaration | undefined;
  /** Whether the values of a chart that was not rendered refer to the object. */
  readonly isUsedByChart: (key: ObjectKey) => boolean;
}

export interface Evidence {
  /** Follows "which" in a sentence about the object. */
  readonly clause: string;
  readonly fix: string;
  /** It counts even if the name shares a word with a chart that was not rendered. */
  readonly isStrong?: boolean;
}

type Rule = (absence: Absence) => Evidence | undefined;

const UNDECLARED = 'nothing in the repository declares';
/** The claims that StatefulSets, database operators and VolSync create. */
const GENERATED_CLAIM = /-\d+(?:-wal)?$|^volsync-/;
/** Kubernetes or OpenShift creates these accounts. */
const BUILT_IN_ACCOUNTS = ['default', 'builder', 'deployer', 'pipeline'];
/** Fewer accounts than this do not show that the repository declares all of them. */
const ENOUGH_ACCOUNTS = 2;

/** Removes the suffix that a generator of kustomize adds. */
export function withoutHash(name: string): string {
  return name.replace(/-[245-9bcdfghkmt]{10}$/, '');
}

function didYouMean(name: string | undefined): Evidence | undefined {
  return name === undefined ? undefined : { clause: UNDECLARED, fix: `did you mean ${name}?` };
}

function notDeclared({ kind }: ObjectKey): Evidence {
  return { clause: UNDECLARED, fix: `add the ${kind}, or correct the name` };
}

function mentions(user: Manifest, name: string): boolean {
  if (!user.text.includes(name)) return false;
  return leavesOf(user.value['spec'] ?? null).some(({ value }) => value === name);
}

function isOfSameBuild({ source }: Declaration, user: Manifest): boolean {
  return source.output === user.output || isSameObject(source.parent, user.parent);
}

const misspelled: Rule = ({ user, key, after }) => {
  const names = after.visible(user, key).map((one) => one.key.name);
  return didYouMean(misspelledName(key.name, names, 5));
};

/** A chart or an overlay may be only one part of a cluster, so this needs Flux or Argo CD. */
const claimOutsideGit: Rule = ({ user, key, before }) => {
  if (key.kind !== CLAIM || user.parent === undefined || GENERATED_CLAIM.test(key.name)) return undefined;
  return before.ofKind(user.cluster, CLAIM).length > 0 ? notDeclared(key) : undefined;
};

/** Whether the longer name is the shorter one with a prefix or a suffix that the user's own name has too. */
function addsAffix(longer: string, shorter: string, { key: { name } }: Manifest): boolean {
  if (longer.endsWith(`-${shorter}`)) return `${name}-`.startsWith(longer.slice(0, -shorter.length));
  if (longer.startsWith(`${shorter}-`)) return name.endsWith(longer.slice(shorter.length));
  return false;
}

const lacksAffix: Rule = ({ user, key, after }) => {
  const found = after.visible(user, key).find((one) => {
    const name = withoutHash(one.key.name);
    if (name === withoutHash(key.name)) return true;
    if (!isOfSameBuild(one, user) || mentions(user, one.key.name)) return false;
    return addsAffix(name, key.name, user) || addsAffix(key.name, name, user);
  });
  return didYouMean(found?.key.name);
};

/** Whether the declared name has at least half of the words of the wanted one. */
function isRelated(declared: string, wanted: string): boolean {
  const words = wanted.split('-');
  const shared = declared.split('-').filter((word) => words.includes(word));
  return shared.length * 2 >= words.length;
}

function isReferredTo(key: ObjectKey, { head, isUsedByChart }: Absence): boolean {
  const candidates = head.all.filter(({ text }) => text.includes(key.name));
  const refers = ({ value }: Manifest): boolean => leavesOf(value['spec'] ?? null).some(isReferenceTo(key));
  return candidates.some(refers) || isUsedByChart(key);
}

/** Programs often read a ConfigMap or a Secret that no pod names, but an account exists for pods to run as. */
const unusedAccount: Rule = (absence) => {
  const { user, key, base, after } = absence;
  if (key.kind !== 'ServiceAccount' || BUILT_IN_ACCOUNTS.includes(key.name)) return undefined;
  const found = after
    .visible(user, key)
    .filter((one) => isOfSameBuild(one, user) && isRelated(one.key.name, key.name))
    .find((one) => !isReferredTo(one.key, absence));
  if (found === undefined) return undefined;
  const isAdded = base.get(found.source) === undefined;
  return { clause: UNDECLARED, fix: `did you mean ${found.key.name}?`, isStrong: isAdded };
};

/** The change adds an object with a related name next to the user, and nothing uses that object. */
const addedUnderOtherName: Rule = ({ user, key, base, after }) => {
  const found = after.visible(user, key).find((one) => {
    if (base.get(one.source) || !isOfSameBuild(one, user)) return false;
    if (!isRelated(one.key.name, key.name)) return false;
    return !after.users.some((other) => mentions(other, one.key.name));
  });
  return didYouMean(found?.key.name);
};

const inOtherNamespace: Rule = ({ user, key, base, after }) => {
  const found = after.ofKind(user.cluster, key.kind).find((one) => {
    if (one.key.name !== key.name) return false;
    // Secrets are often copied between namespaces by hand.
    return key.kind !== 'Secret' || !base.get(one.source) || isOfSameBuild(one, user);
  });
  if (found === undefined) return undefined;
  return {
    clause: `is declared only in the namespace ${found.key.namespace}`,
    fix: `declare it in the namespace ${key.namespace}`,
  };
};

const inUnusedFile: Rule = ({ user, key, findUnused }) => {
  const found = findUnused(user, key);
  if (found === undefined) return undefined;
  if (found.reason === 'unlisted')
    return { clause: `is declared only in ${found.file}`, fix: 'list that file in a kustomization' };
  return { clause: `${found.file} does not render with these values`, fix: 'turn that template on' };
};

function accountOf(user: Manifest, declarations: Declarations): string | undefined {
  const needed = declarations.needsOf(user).find(({ kind }) => kind === 'ServiceAccount');
  return needed?.names[0] ?? textAt(fieldOf(user, 'spec.template.spec'), 'serviceAccountName');
}

const onlyUndeclaredAccount: Rule = ({ user, key, before }) => {
  if (key.kind !== 'ServiceAccount' || BUILT_IN_ACCOUNTS.includes(key.name)) return undefined;
  const accounts = new Set<string>();
  for (const other of before.users.filter(({ cluster }) => cluster === user.cluster)) {
    const name = accountOf(other, before);
    if (!name || BUILT_IN_ACCOUNTS.includes(name)) continue;
    if (before.find(other, { ...key, namespace: other.key.namespace, name }).length === 0) return undefined;
    accounts.add(name);
  }
  if (accounts.size < ENOUGH_ACCOUNTS) return undefined;
  return { ...notDeclared(key), clause: `${UNDECLARED}, unlike the accounts of all other pods` };
};

const WORKLOAD_RULES: readonly Rule[] = [misspelled, claimOutsideGit];
const SCHEDULE_RULES: readonly Rule[] = [
  inUnusedFile,
  misspelled,
  lacksAffix,
  inOtherNamespace,
  unusedAccount,
  addedUnderOtherName,
  claimOutsideGit,
  onlyUndeclaredAccount,
];

export function evidenceOfAbsence(absence: Absence, isSchedule: boolean): Evidence | undefined {
  const rules = isSchedule ? SCHEDULE_RULES : WORKLOAD_RULES;
  const found = rules.flatMap((rule) => rule(absence) ?? []);
  return found.find(({ isStrong }) => isStrong) ?? found[0];
}
