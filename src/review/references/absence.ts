/**
 * Decides whether a reference to an object that no manifest declares is a mistake. Many Secrets, classes and claims are
 * created outside Git, so that takes evidence. `validate`, `diff`, `coverage` and `status` all use these rules.
 */

import type { UnusedDeclaration } from '#core/model/unresolved.ts';
import type { ObjectKey } from '#core/object/object.ts';
import { mayBeTypoOf, misspelledName } from '#core/text/nearest-name.ts';
import type { UnrenderedInput } from '#review/coverage/unrendered.ts';
import { type NameIndex, withoutHash } from './name-index.ts';
import { createsByDefault, createsStorage, isProvided, takesOver } from './other-creators.ts';
import { CLAIM } from './workload-needs.ts';

/**
 * What the object is needed for.
 * - `run`: the pod of a schedule.
 * - `workload`: a pod that runs all the time, whose failure is noticed at once.
 * - `source`: the subject of a backup or restore, or its class or strategy.
 * - `storage`: the destination of a backup, or the means to get there.
 */
export type Purpose = 'run' | 'workload' | 'source' | 'storage';

/** A declared object of the wanted kind. */
export interface Sibling {
  /** An empty namespace matches all. */
  readonly key: ObjectKey;
  /** The reference could name it, because it is in the right namespace. */
  readonly isVisible: boolean;
  readonly isUsed: () => boolean;
  /** The change adds it. */
  readonly isAdded?: boolean;
  /** It is rendered or deployed together with the user. */
  readonly isOfSameBuild?: boolean;
  /** The user refers to it too. */
  readonly isNamedByUser?: () => boolean;
}

type NameTest = (name: string) => boolean;
/** Looks up all names that a rule can match, so that the others need no test. */
type Shortlist = (index: NameIndex) => readonly string[];

/** Counts the other objects that are needed for the same purpose. */
export interface Peers {
  readonly declared: number;
  readonly undeclared: number;
  /** Another user needs the wanted object too. */
  readonly isShared: boolean;
}

/** What the manifests show about one reference to an undeclared object. */
export interface Absence {
  readonly key: ObjectKey;
  readonly userName: string;
  readonly purpose: Purpose;
  /**
   * There can be thousands, so each rule selects them by name first. Those that are not visible, or not on the
   * shortlist, may be left out.
   */
  readonly siblings: (accepts: NameTest, shortlist?: Shortlist) => readonly Sibling[];
  /** The siblings that have the wanted name, in any namespace. */
  readonly namesakes: () => readonly Sibling[];
  /** The manifests declare an object of this kind, in any namespace. */
  readonly isKindDeclared: boolean;
  readonly peers: () => Peers;
  /** Something that already runs uses the object, or another part of the repository declares it. */
  readonly existsElsewhere: () => boolean;
  readonly unrendered: () => readonly UnrenderedInput[];
  /** Flux or Argo CD deploys the user. A chart or an overlay alone may be only one part of a cluster. */
  readonly isWholeCluster?: boolean;
  readonly findUnused?: () => UnusedDeclaration | undefined;
  /** A change adds the reference, so it has never worked. */
  readonly isNew?: boolean;
  /** Before the change, the same field of a backup named a declared object. */
  readonly replacesDeclared?: boolean;
  /** The snapshot classes that backups used before the change. They may be defaults of a chart. */
  readonly classesInUse?: readonly string[];
}

/** The evidence that a reference is a mistake. */
export interface Mistake {
  /** Follows "which" in a sentence about the object. */
  readonly clause: string;
  readonly fix: string;
  /** It counts even if the name shares a word with a chart that was not rendered. */
  readonly isStrong?: boolean;
}

type Rule = (absence: Absence) => Mistake | undefined;

const UNDECLARED = 'nothing in the repository declares';
/** The claims that StatefulSets, database operators and VolSync create. */
const GENERATED_CLAIM = /-\d+(?:-wal)?$|^volsync-/;
const BACKUP_WORD = /backup|restic|kopia|volsync|barman|velero|k8up/;
/** Classes often have similar names, and Services that differ by a suffix come from one operator. */
const HAS_SIMILAR_NAMES = /Class$|^Service$/;
/** Most objects of these kinds have nothing to do with backups. */
const COMMON_KINDS = ['Secret', 'Service'];
/** A team keeps a kind in Git if at most one in this many of its other references is undeclared. */
const PEERS_PER_EXCEPTION = 10;
/** Fewer accounts than this do not show that the repository declares all of them. */
const ENOUGH_ACCOUNTS = 2;

/** Whether one name is the other with more words, as `wiki-config` is `wiki`. */
function differsByWords(a: string, b: string): boolean {
  const [longer, shorter] = a.length > b.length ? [a, b] : [b, a];
  // Few names pass the first search, which builds no string.
  return a !== b && longer.includes(shorter) && `-${longer}-`.includes(`-${shorter}-`);
}

/** Whether the declared name has at least half of the words of the wanted one. */
function sharesHalfOfWords(declared: string, wanted: string): boolean {
  const words = wanted.split('-');
  const shared = declared.split('-').filter((word) => words.includes(word));
  return shared.length * 2 >= words.length;
}

/** Whether the longer name is the shorter one with a prefix or a suffix that the user's own name has too. */
function addsAffix(longer: string, shorter: string, userName: string): boolean {
  if (longer.endsWith(`-${shorter}`)) return `${userName}-`.startsWith(longer.slice(0, -shorter.length));
  if (longer.startsWith(`${shorter}-`)) return userName.endsWith(longer.slice(shorter.length));
  return false;
}

/** Splits a name at each hyphen: `a-b-c` gives `a` and `b-c`, and `a-b` and `c`. */
function splitsOf(name: string): readonly (readonly [start: string, end: string])[] {
  return [...name.matchAll(/-/g)].map(({ index }) => [name.slice(0, index), name.slice(index + 1)]);
}

/** Includes every name that `addsAffix` accepts as a longer or a shorter form of this one. */
function affixVariants(name: string, userName: string): readonly string[] {
  const longer = splitsOf(userName).flatMap(([start, end]) => [`${start}-${name}`, `${name}-${end}`]);
  const shorter = splitsOf(name).flat();
  return [`${userName}-${name}`, ...longer, ...shorter];
}

function didYouMean(name: string | undefined): Mistake | undefined {
  return name === undefined ? undefined : { clause: UNDECLARED, fix: `did you mean ${name}?` };
}

function notDeclared({ kind }: ObjectKey): Mistake {
  return { clause: UNDECLARED, fix: `add the ${kind}, or correct the name` };
}

function isOfBackup({ purpose }: Absence): boolean {
  return purpose === 'source' || purpose === 'storage';
}

function visibleSiblings(
  { siblings }: Absence,
  accepts: NameTest,
  shortlist?: Shortlist,
): readonly Sibling[] {
  return siblings(accepts, shortlist).filter(({ isVisible }) => isVisible);
}

/** Whether this is the only reference of its sort that the manifests leave open, apart from rare exceptions. */
function isException(absence: Absence): boolean {
  if (!isOfBackup(absence) && !absence.isWholeCluster && !absence.isNew) return false;
  const { declared, undeclared, isShared } = absence.peers();
  return !isShared && undeclared * PEERS_PER_EXCEPTION <= declared;
}

const inUnusedFile: Rule = ({ findUnused }) => {
  const found = findUnused?.();
  if (found === undefined) return undefined;
  if (found.reason === 'unlisted')
    return { clause: `is declared only in ${found.file}`, fix: 'list that file in a kustomization' };
  return { clause: `${found.file} does not render with these values`, fix: 'turn that template on' };
};

const misspelled: Rule = (absence) => {
  const similar = visibleSiblings(
    absence,
    (name) => mayBeTypoOf(absence.key.name, name),
    (index) => index.near(absence.key.name),
  );
  const names = similar.map(({ key }) => key.name);
  return didYouMean(misspelledName(absence.key.name, names));
};

const resemblesClassInUse: Rule = ({ key, classesInUse = [] }) => {
  const longerOrShorter = classesInUse.find((name) => differsByWords(key.name, name));
  return didYouMean(misspelledName(key.name, classesInUse) ?? longerOrShorter);
};

/** Kustomize and Helm add a hash, a prefix or a suffix to names, but not to every reference. */
const lacksAffix: Rule = (absence) => {
  const { key, userName } = absence;
  const wanted = withoutHash(key.name);
  const overlaps: NameTest = (name) => name.includes(wanted) || key.name.includes(withoutHash(name));
  const shortlist: Shortlist = (index) =>
    [wanted, ...affixVariants(key.name, userName)].flatMap(index.withAnyHash);
  const found = visibleSiblings(absence, overlaps, shortlist).find((one) => {
    const name = withoutHash(one.key.name);
    if (name === wanted) return true;
    if (!one.isOfSameBuild || one.isNamedByUser?.()) return false;
    return addsAffix(name, key.name, userName) || addsAffix(key.name, name, userName);
  });
  return didYouMean(found?.key.name);
};

const inOtherNamespace: Rule = (absence) => {
  const { key, namesakes, isNew } = absence;
  if (!isNew && !isException(absence)) return undefined;
  // The Secrets of pods are often copied between namespaces by hand.
  const mayBeCopied = ({ isAdded, isOfSameBuild }: Sibling): boolean =>
    key.kind === 'Secret' && !isOfBackup(absence) && !isAdded && !isOfSameBuild;
  const found = namesakes().find((one) => !mayBeCopied(one));
  if (found === undefined) return undefined;
  return {
    clause: `is declared only in the namespace ${found.key.namespace}`,
    fix: `declare it in the namespace ${key.namespace}`,
  };
};

function relativesOf(absence: Absence): readonly Sibling[] {
  const { key, isNew } = absence;
  if (isOfBackup(absence)) {
    if (HAS_SIMILAR_NAMES.test(key.kind)) return [];
    const isRelated: NameTest = (name) =>
      differsByWords(key.name, name) || (key.kind === 'Secret' && BACKUP_WORD.test(name));
    return visibleSiblings(absence, isRelated);
  }
  // Programs often read a ConfigMap or a Secret that no pod names, but an account exists for pods to run as.
  const isSuspectAccount = key.kind === 'ServiceAccount' && (isNew || isException(absence));
  if (!isNew && !isSuspectAccount) return [];
  const similar = visibleSiblings(absence, (name) => sharesHalfOfWords(name, key.name));
  return similar.filter(({ isOfSameBuild, isAdded }) => isOfSameBuild && (isAdded || isSuspectAccount));
}

/** The manifests declare an object with a related name, and nothing uses that object. */
const unusedRelative: Rule = (absence) => {
  const found = relativesOf(absence).find((one) => !one.isUsed());
  const mistake = didYouMean(found?.key.name);
  const isNewAccount = found?.isAdded === true && found.key.kind === 'ServiceAccount';
  return mistake && { ...mistake, isStrong: isNewAccount };
};

/** Whether the declared objects suggest that the team keeps this kind in Git. */
function declaresKind(absence: Absence): boolean {
  const { key, isKindDeclared, peers, isWholeCluster = false } = absence;
  if (isOfBackup(absence))
    return (isKindDeclared && !COMMON_KINDS.includes(key.kind)) || peers().declared > 0;
  if (key.kind === CLAIM) return isWholeCluster && isKindDeclared && !GENERATED_CLAIM.test(key.name);
  return key.kind === 'ServiceAccount' && peers().declared >= ENOUGH_ACCOUNTS;
}

const belongsInGit: Rule = (absence) => {
  if (!declaresKind(absence) || !isException(absence)) return undefined;
  const mistake = notDeclared(absence.key);
  if (absence.key.kind !== 'ServiceAccount') return mistake;
  return { ...mistake, clause: `${UNDECLARED}, unlike the accounts of other pods` };
};

const replacesDeclaredObject: Rule = ({ key, replacesDeclared }) =>
  replacesDeclared ? notDeclared(key) : undefined;

const WORKLOAD_RULES: readonly Rule[] = [misspelled, belongsInGit];
/** The first rule that applies gives the advice. */
const RULES: readonly Rule[] = [
  inUnusedFile,
  misspelled,
  resemblesClassInUse,
  lacksAffix,
  inOtherNamespace,
  unusedRelative,
  belongsInGit,
  replacesDeclaredObject,
];

function mayBeInUnrendered(absence: Absence, { isStrong }: Mistake): boolean {
  const { key, purpose, siblings, namesakes, classesInUse = [] } = absence;
  const inputs = absence.unrendered();
  if (isStrong) return inputs.some((one) => takesOver(one, key));
  if (purpose !== 'storage') return inputs.some((one) => createsByDefault(one, key));
  const declared = [...siblings(() => true), ...namesakes()];
  const knownNames = [...declared.map((one) => one.key.name), ...classesInUse];
  return inputs.some((one) => createsStorage(one, key, knownNames));
}

/** Returns undefined if the object may well exist in the cluster. */
export function findMistake(absence: Absence): Mistake | undefined {
  if (isProvided(absence.key)) return undefined;
  const rules = absence.purpose === 'workload' ? WORKLOAD_RULES : RULES;
  const found = rules.flatMap((rule) => rule(absence) ?? []);
  const mistake = found.find(({ isStrong }) => isStrong) ?? found[0];
  if (mistake === undefined || absence.existsElsewhere()) return undefined;
  return mayBeInUnrendered(absence, mistake) ? undefined : mistake;
}
