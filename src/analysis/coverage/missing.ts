/**
 * Decides whether an absent reference is a mistake. Many Secrets, classes and operators are created outside Git, so
 * that takes evidence.
 */
import {
  type BackupCaveat,
  type BackupReference,
  CLAIM,
  type Inventory,
  missingObjectCaveat,
} from '#core/kind/backup-rules.ts';
import { leavesOf } from '#core/model/unresolved.ts';
import { keyId } from '#core/object/key.ts';
import type { ObjectKey } from '#core/object/object.ts';
import { nearestName } from '#core/text/nearest-name.ts';
import type { Coverage, JudgedReference } from './coverage.ts';
import { isReferenceTo, likelyCreates, type UnrenderedInput } from './unrendered.ts';

interface Context {
  readonly inventory: Inventory;
  readonly hidden: readonly UnrenderedInput[];
  /** The base of a diff. */
  readonly base: Coverage | undefined;
}

/** What the manifests say about one absent target. `isMissing` is undefined if they say nothing. */
interface Evidence {
  readonly isMissing?: boolean;
  readonly suggestion?: string | undefined;
}

type Judgement = Omit<JudgedReference, keyof BackupReference> & BackupCaveat;

/** Most objects of these kinds have nothing to do with backups. */
const COMMON_KINDS = ['Secret', 'Service'];
const BACKUP_WORD = /backup|restic|kopia|volsync|barman|velero|k8up/;
/** The StorageClasses that come with common Kubernetes distributions. */
const PROVIDED_CLASS =
  /^(?:local-path|default|standard|(?:standard|premium)-rwo|gp[23]|managed-\w+|.*hostpath)$/;
/** A team keeps a kind in Git if at most one in this many of its other references is absent. */
const PEERS_PER_EXCEPTION = 10;

function groupedBy(
  references: readonly JudgedReference[],
  idOf: (reference: BackupReference) => string,
): (reference: BackupReference) => readonly JudgedReference[] {
  const groups = Map.groupBy(references, idOf);
  return (reference) => groups.get(idOf(reference)) ?? [];
}

/** Whether one name is the other with more words, as `wiki-config` is `wiki`. */
function differsByWords(a: string, b: string): boolean {
  return a !== b && (`-${a}-`.includes(`-${b}-`) || `-${b}-`.includes(`-${a}-`));
}

function scheduleId({ via: [schedule] }: BackupReference): string {
  return schedule ? keyId(schedule) : '';
}

function slotOf(reference: BackupReference): string {
  return [scheduleId(reference), reference.role, reference.key?.kind, reference.absence].join(' ');
}

function peerGroupOf({ role, key, absence }: BackupReference): string {
  return [role, key?.kind, absence === 'removal'].join(' ');
}

/** Whether a pod, a claim or a chart refers to the object too. */
function isUsed(key: ObjectKey, { inventory, hidden }: Context): boolean {
  const isVisible = (namespace: string | undefined): boolean =>
    [key.namespace, ''].includes(namespace ?? '') || !key.namespace;
  return (
    hidden.some((one) => isVisible(one.destination) && one.uses(key)) ||
    [...inventory.pods, ...inventory.list(CLAIM)].some(
      ({ metadata, spec }) =>
        isVisible(metadata.namespace) && leavesOf(spec ?? null).some(isReferenceTo(key)),
    )
  );
}

/** Whether the manifests suggest that a chart, a distribution or a person creates the object. */
function isCreatedElsewhere({ role, others }: BackupReference, key: ObjectKey, context: Context): boolean {
  if ((key.kind === 'StorageClass' && PROVIDED_CLASS.test(key.name)) || isUsed(key, context)) return true;
  const creators = role === 'source' ? [] : context.hidden.filter((one) => likelyCreates(one, key));
  // A storage chart has default classes, but a team that names one class of a driver usually names them all.
  const words = key.name.split('-').filter((word) => word !== 'csi');
  const namesClasses =
    key.kind.endsWith('Class') &&
    others.some(({ name }) => name.split('-').some((word) => words.includes(word)));
  return creators.some(({ leaves }) => !namesClasses || leaves.some(({ value }) => value === key.name));
}

/** Returns a function that adds a caveat to each reference that is missing. */
export function referenceJudge(
  all: readonly BackupReference[],
  context: Context,
): (reference: BackupReference) => JudgedReference {
  const { inventory, hidden, base } = context;
  const former = base?.schedules.flatMap(({ references }) => references) ?? [];
  const [formerById, formerBySlot] = [groupedBy(former, ({ id }) => id), groupedBy(former, slotOf)];
  const [byId, peersOf] = [groupedBy(all, ({ id }) => id), groupedBy(base ? former : all, peerGroupOf)];
  const inputId = ({ object, file }: Coverage['unresolved'][number]): string =>
    object ? keyId(object) : file;
  const formerInputs = new Set(base?.unresolved.map(inputId));
  const wasFound = ({ state }: BackupReference): boolean => state === 'found';

  /** Finds a declared object that nothing uses, and that the reference was probably meant to name. */
  const intended = (reference: BackupReference, key: ObjectKey): string | undefined => {
    const unused = reference.others
      .filter(({ namespace, name }) => name && (!namespace || namespace === key.namespace))
      .filter((other) => byId({ ...reference, id: keyId(other) }).length === 0)
      .filter((other) => !COMMON_KINDS.includes(key.kind) || !isUsed(other, context))
      .map(({ name }) => name);
    const isRelated = (name: string): boolean =>
      (key.kind === 'Secret' && BACKUP_WORD.test(name)) || differsByWords(key.name, name);
    // Classes often have similar names, and Services that differ by a suffix come from one operator.
    const needsTypo = /Class$|^Service$/.test(key.kind);
    return (
      nearestName(key.name, unused, needsTypo ? 5 : 3) ?? (needsTypo ? undefined : unused.find(isRelated))
    );
  };

  /** Finds a similar snapshot class that the base's backups use. It may be the default of a chart. */
  const knownClass = (reference: BackupReference, { name }: ObjectKey): readonly ObjectKey[] =>
    base && reference.role === 'snapshotClass'
      ? peersOf(reference).flatMap(({ key }) =>
          key && (differsByWords(name, key.name) || nearestName(name, [key.name], 5)) ? key : [],
        )
      : [];

  const belongsInGit = (reference: BackupReference, { kind, name }: ObjectKey): boolean => {
    const others = peersOf(reference).filter(({ id }) => id !== reference.id);
    const closest = others.filter(({ via }) => via[0]?.group === reference.via[0]?.group);
    const peers = closest.length > 0 ? closest : others;
    const [found = 0, absent = 0] = ['found', 'absent'].map(
      (wanted) => new Set(peers.flatMap(({ id, state }) => (state === wanted ? id : []))).size,
    );
    const isDeclared = reference.others.some((other) => !COMMON_KINDS.includes(kind) || other.name === name);
    const isShared = new Set(byId(reference).map(scheduleId)).size > 1;
    return !isShared && absent * PEERS_PER_EXCEPTION <= found && (found > 0 || isDeclared);
  };

  /** An agent that the operator's own chart installs is missing if the manifests have that operator without it. */
  const lacksAgent = (reference: BackupReference): boolean =>
    base !== undefined &&
    all.some((one) => one.role === 'operator' && wasFound(one) && scheduleId(one) === scheduleId(reference));

  const evidenceFor = (reference: BackupReference, key: ObjectKey): Evidence => {
    const known = knownClass(reference, key);
    if (isCreatedElsewhere({ ...reference, others: [...reference.others, ...known] }, key, context))
      return { isMissing: false };
    const suggestion = intended(reference, key) ?? known[0]?.name;
    return suggestion !== undefined || belongsInGit(reference, key) ? { isMissing: true, suggestion } : {};
  };
  // Many schedules name the same class, and the search reads every pod and chart.
  const evidence = new Map<string, Evidence>();

  const suspect = (reference: BackupReference): Judgement | undefined => {
    const { key, what } = reference;
    const text = `${what} is not in the manifests`;
    const caveat = base ? { obstacle: text, isNew: true } : { doubt: text };
    if (key === undefined) return lacksAgent(reference) ? caveat : undefined;
    const found = evidence.get(reference.id) ?? evidenceFor(reference, key);
    evidence.set(reference.id, found);
    const isSuspect = found.isMissing ?? formerBySlot(reference).some(wasFound);
    return isSuspect ? { ...caveat, isSuspect, suggestion: found.suggestion } : undefined;
  };

  const isMoved = ({ key }: BackupReference): boolean =>
    key !== undefined &&
    hidden.some((one) => !formerInputs.has(inputId(one.input)) && likelyCreates(one, key));

  const judgeAbsent = (reference: BackupReference): Judgement | undefined => {
    const { role, key, what, absence } = reference;
    const obstacle = `${what} is removed${key ? '' : ' or turned off'}`;
    const before = formerById(reference);
    // The rows report a removed source.
    if (before.some(wasFound) && role !== 'source')
      return isMoved(reference) ? undefined : { obstacle, isNew: true };
    const doubt = before.find((one) => one.doubt)?.doubt;
    if (doubt) return { doubt };
    if (before.length > 0 || absence === 'removal') return undefined;
    return inventory.isLive ? missingObjectCaveat(what, inventory) : suspect(reference);
  };

  return (reference) => {
    const { state, obstacle, absence, what } = reference;
    if (state !== 'absent') {
      const isNew = obstacle !== undefined && !formerById(reference).some((one) => one.obstacle === obstacle);
      return { ...reference, isNew };
    }
    const fallback = absence === 'always' ? missingObjectCaveat(what, inventory) : {};
    return { ...reference, ...(judgeAbsent(reference) ?? fallback) };
  };
}
