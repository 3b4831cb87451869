import { fnv1a32, fnv1a64 } from '#core/object/hash.ts';
import { formatInstant, type Instant, parseInstant } from '#core/time/instant.ts';

export interface RunNameParts {
  readonly schedule: string;
  /** Set only if the schedule uses policySelector. */
  readonly policy?: string | undefined;
  /** The slot, including its jitter. */
  readonly slot: Instant;
  /** A manual run requested at `slot`. Its name never collides with a scheduled run. */
  readonly byHand?: boolean;
  /** The PVC, for a policy whose source is a pvcSelector. */
  readonly claim?: { readonly namespace: string; readonly name: string } | undefined;
  /** For a policy with several repositories; the key is `Repository/billing/nas` or `ClusterRepository/offsite`. */
  readonly repository?: { readonly key: string; readonly name: string } | undefined;
  readonly policyNamespace: string;
}

/** Snapshot names must be valid label values, because their Jobs have the same name and put it in a pod label. */
const MAX_NAME = 63;
const HASH = 8;
/** What is left of a name beside a hash of 64 bits. */
const WIDE_HEAD = MAX_NAME - 17;

/** Shortens a name to a label value as Kopiur does, which selects a schedule's and a policy's Snapshots by it. */
export function nameLabel(name: string): string {
  return name.length <= MAX_NAME ? name : `${name.slice(0, WIDE_HEAD).replace(/-+$/, '')}-${fnv1a64(name)}`;
}

/** The name of a Snapshot's Job in Kopiur's own namespace. */
export function centralJobName(namespace: string, snapshot: string): string {
  return `${cut(snapshot, WIDE_HEAD)}-${fnv1a64(`${namespace}/${snapshot}`)}`;
}

interface NameSegments {
  readonly owner: string;
  /** Empty if there is no PVC. */
  readonly claim: string;
  readonly repository: string;
}

export function slotTimestamp(slot: Instant): string {
  return formatInstant(slot).replace(/\D/g, '');
}

export function isRunName(name: string, slot: Instant): boolean {
  return name.includes(slotTimestamp(slot));
}

/** Converts arbitrary text to a name segment without repeated dashes. */
function slug(text: string): string {
  return text
    .toLowerCase()
    .replace(/[^a-z0-9]/g, '-')
    .replace(/^-+|-+$/g, '');
}

function claimSlug({ claim, policyNamespace }: RunNameParts): string {
  if (claim === undefined) return '';
  return slug(claim.namespace === policyNamespace ? claim.name : `${claim.namespace}-${claim.name}`);
}

/** Disambiguates truncated slugs, and PVC `x` with repository `y` from a PVC named `x-repo-y`. */
function suffixHash(base: string, { claim, repository }: RunNameParts): string {
  const hashed = [base];
  if (claim !== undefined) hashed.push(`${claim.namespace}/${claim.name}`);
  if (repository !== undefined) hashed.push(repository.key);
  return hashed.length === 1 ? '' : fnv1a64(hashed.join('\n')).slice(-HASH);
}

function joined(parts: readonly string[]): string {
  return parts.filter((part) => part !== '').join('-');
}

function cut(segment: string, length: number): string {
  return segment.slice(0, length).replace(/[-.]+$/, '');
}

/** Divides the available length. Each slug gets a capped share, and the schedule and policy get the rest. */
function shared({ owner, claim, repository }: NameSegments, available: number): NameSegments {
  const ofRepository = cut(repository, Math.floor(available / 3));
  const forClaim =
    repository === '' ? Math.floor(available / 3) : Math.floor((available - ofRepository.length) / 2);
  const ofClaim = cut(claim, forClaim);
  return {
    owner: cut(owner, available - ofRepository.length - ofClaim.length),
    claim: ofClaim,
    repository: ofRepository,
  };
}

/**
 * Uses Kopiur's name if it fits, so that two controllers conflict instead of duplicating a slot. Longer names
 * are shortened, but unlike Kopiur's they keep the full timestamp.
 */
export function snapshotName(parts: RunNameParts): string {
  const stamp = slotTimestamp(parts.slot);
  const owner = parts.policy === undefined ? parts.schedule : `${parts.schedule}-${parts.policy}`;
  const tag = suffixHash(`${owner}-${stamp}`, parts);
  const assembled = (segments: NameSegments, hash: string): string =>
    joined([
      segments.owner,
      hash,
      stamp,
      parts.byHand === true ? 'manual' : '',
      parts.claim === undefined ? '' : 'pvc',
      segments.claim,
      parts.repository === undefined ? '' : 'repo',
      segments.repository,
      tag,
    ]);
  const whole: NameSegments = {
    owner,
    claim: claimSlug(parts),
    repository: slug(parts.repository?.name ?? ''),
  };
  const full = assembled(whole, '');
  if (full.length <= MAX_NAME) return full;
  const fixed = full.length - owner.length - whole.claim.length - whole.repository.length + 1 + HASH;
  return assembled(shared(whole, MAX_NAME - fixed), fnv1a32(full));
}

const GROUP_TAIL = '-grp';

/** Names a source's VolumeGroupSnapshot as Kopiur does, except that long names keep the full timestamp. */
export function groupName(
  parts: Pick<RunNameParts, 'schedule' | 'policy' | 'slot' | 'byHand' | 'repository'>,
  { namespace, sourceIndex }: { readonly namespace: string; readonly sourceIndex: number },
): string {
  const stamp = slotTimestamp(parts.slot);
  const owner = parts.policy === undefined ? parts.schedule : `${parts.schedule}-${parts.policy}`;
  const hashed = [namespace, String(sourceIndex)];
  if (parts.byHand === true) hashed.push('manual');
  if (parts.repository !== undefined) hashed.push(parts.repository.key);
  const tag = `-${fnv1a64(hashed.join('#')).slice(-HASH)}${GROUP_TAIL}`;
  const base = `${owner}-${stamp}`;
  const available = MAX_NAME - tag.length;
  if (base.length <= available) return base + tag;
  const kept = cut(owner, available - stamp.length - HASH - 2);
  return `${joined([kept, fnv1a32(base), stamp])}${tag}`;
}

const STAMPED = /-(\d{4})(\d{2})(\d{2})(\d{2})(\d{2})(\d{2})(?=-|$)/g;
/** Matches the text after the timestamp. Kopiur's truncation can leave a slug with a trailing dash. */
const SUFFIXES = /^(?:-(?:pvc|repo)(?:-.+)?-[0-9a-f]{8})?$/;
const CUT_OWNER = /^(.+)-[0-9a-f]{8}$/;

function leads(head: string, schedule: string): boolean {
  if (head === schedule || head.startsWith(`${schedule}-`)) return true;
  const kept = CUT_OWNER.exec(head)?.[1];
  return kept !== undefined && schedule.startsWith(kept);
}

/**
 * Parses the slot from a Snapshot name. A match does not prove ownership, because other schedules and
 * policies can produce similar names.
 * @returns undefined if the timestamp is truncated, invalid or ambiguous
 */
export function slotFromSnapshotName(name: string, schedule: string): Instant | undefined {
  const slots = new Set<Instant>();
  for (const match of name.matchAll(STAMPED)) {
    const [text, year, month, day, hour, minute, second] = match;
    if (!leads(name.slice(0, match.index), schedule)) continue;
    if (!SUFFIXES.test(name.slice(match.index + text.length))) continue;
    const slot = parseInstant(`${year}-${month}-${day}T${hour}:${minute}:${second}Z`);
    if (slot !== undefined) slots.add(slot);
  }
  const [slot] = slots;
  return slots.size === 1 ? slot : undefined;
}
