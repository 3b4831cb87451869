/** Says what each reference of a backup means for that backup, and collects the evidence about the absent ones. */

import {
  type BackupCaveat,
  type BackupReference,
  type Inventory,
  missingObjectCaveat,
} from '#core/kind/backup-rules.ts';
import { leavesOf } from '#core/model/unresolved.ts';
import { keyId } from '#core/object/key.ts';
import type { ObjectKey } from '#core/object/object.ts';
import { CLAIM } from '#core/object/resource.ts';
import {
  type Absence,
  findMistake,
  type Mistake,
  type Peers,
  type Sibling,
} from '#review/references/absence.ts';
import type { Coverage, JudgedReference } from './coverage.ts';
import { type DeclaredKeys, indexKeys, type PeerCounter, peerCounter } from './reference-indexes.ts';
import { isReferenceTo, likelyCreates, type UnrenderedInput } from './unrendered.ts';

interface Context {
  readonly inventory: Inventory;
  readonly hidden: readonly UnrenderedInput[];
  /** The base of a diff. */
  readonly base: Coverage | undefined;
}

type Judgement = Omit<JudgedReference, keyof BackupReference> & BackupCaveat;

function groupedBy(
  references: readonly JudgedReference[],
  idOf: (reference: BackupReference) => string,
): (reference: BackupReference) => readonly JudgedReference[] {
  const groups = Map.groupBy(references, idOf);
  return (reference) => groups.get(idOf(reference)) ?? [];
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

  const counters = new Map<string, PeerCounter>();
  const countPeers = (reference: BackupReference): Peers => {
    const count = counters.getOrInsertComputed(peerGroupOf(reference), () => peerCounter(peersOf(reference)));
    return { ...count(reference), isShared: new Set(byId(reference).map(scheduleId)).size > 1 };
  };

  const indexes = new Map<readonly ObjectKey[], DeclaredKeys>();
  const absenceOf = (reference: BackupReference, key: ObjectKey, replacesDeclared: boolean): Absence => {
    const { role, via, others } = reference;
    const declared = indexes.getOrInsertComputed(others, () => indexKeys(others));
    const toSibling = (other: ObjectKey): Sibling => ({
      key: other,
      isVisible: other.namespace === '' || other.namespace === key.namespace,
      // A claim or a database that a pod uses may still lack a backup.
      isUsed: () =>
        byId({ ...reference, id: keyId(other) }).length > 0 || (role === 'secret' && isUsed(other, context)),
    });
    const siblings: Absence['siblings'] = (accepts, shortlist) => {
      const candidates = shortlist ? declared.named(shortlist(declared.names)) : declared.all;
      return candidates.filter(({ name }) => accepts(name)).map(toSibling);
    };
    const formerClasses = base && role === 'snapshotClass' ? peersOf(reference) : [];
    return {
      key,
      siblings,
      namesakes: () => declared.named([key.name]).map(toSibling),
      replacesDeclared,
      isKindDeclared: declared.all.length > 0,
      userName: via[0]?.name ?? '',
      purpose: role === 'source' ? 'source' : 'storage',
      classesInUse: formerClasses.flatMap((one) => one.key?.name ?? []),
      peers: () => countPeers(reference),
      existsElsewhere: () => isUsed(key, context),
      // A source that an unrendered input may create does not count as absent.
      unrendered: () => (role === 'source' ? [] : hidden),
    };
  };

  // Many schedules name the same class, and the search reads every pod and chart.
  const mistakes = new Map<string, { readonly mistake: Mistake | undefined }>();
  const mistakeOf = (reference: BackupReference, key: ObjectKey): Mistake | undefined => {
    const replacesDeclared = formerBySlot(reference).some(wasFound);
    const judge = () => ({ mistake: findMistake(absenceOf(reference, key, replacesDeclared)) });
    return mistakes.getOrInsertComputed(`${reference.id} ${replacesDeclared}`, judge).mistake;
  };

  /** An agent that the operator's own chart installs is missing if the manifests have that operator without it. */
  const lacksAgent = (reference: BackupReference): boolean =>
    base !== undefined &&
    all.some((one) => one.role === 'operator' && wasFound(one) && scheduleId(one) === scheduleId(reference));

  const suspect = (reference: BackupReference): Judgement | undefined => {
    const { key, what } = reference;
    const text = `${what} is not in the manifests`;
    const caveat = base ? { obstacle: text, isNew: true } : { doubt: text };
    if (key === undefined) return lacksAgent(reference) ? caveat : undefined;
    const mistake = mistakeOf(reference, key);
    return mistake && { ...caveat, mistake };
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
