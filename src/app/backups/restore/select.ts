/** Turns the arguments of `restore` into one selection for each Plan or named Backup. */

import { findReadyBackup, importAdvice } from '#app/backups/find-backup.ts';
import { withVerdicts } from '#app/health/status/backup-verdicts.ts';
import { hasGaps, inNamespacesOf, listTypes, objectsIn } from '#app/session/load/list.ts';
import { isSelected } from '#app/session/load/select.ts';
import type { Session } from '#app/session/load/session.ts';
import { didYouMean, invalidOptions, MinutehandError, notice } from '#app/session/result.ts';
import { checkContextNamespace, preferContextNamespace } from '#app/tick/select/context-namespace.ts';
import { ambiguousName, kindAndName, matchesType } from '#app/tick/select/object-ref.ts';
import { isOfSameApplication, knownBackupsOf } from '#backups/api/plan-backups.ts';
import { applicationIn } from '#backups/api/reference.ts';
import { BACKUP, PLAN, RESTORE_JOB } from '#backups/api/resources.ts';
import { newerTwinBackup } from '#backups/restore/newer-twin.ts';
import {
  type ChoiceFilter,
  chooseBackup,
  type RestoreChoice,
  unresolvedLosses,
} from '#backups/restore/restore-choice.ts';
import type { RestorePoint } from '#backups/restore/restore-point.ts';
import { compareRestorePoints, restorePointOf } from '#backups/restore/restore-point.ts';
import { holdSeparateData } from '#backups/restore/separate-data.ts';
import { survivalOf } from '#backups/restore/survival.ts';
import { unknownEarlierBackups } from '#backups/storage/earlier-backups.ts';
import type { DriverInput } from '#core/kind/driver.ts';
import { type Referents, referentsOf } from '#core/model/referents.ts';
import { canonicalJson, sameValue } from '#core/object/canonical.ts';
import { connectedGroups } from '#core/object/connected.ts';
import { compareText, keyOf, keyText } from '#core/object/key.ts';
import type { KubeObject } from '#core/object/object.ts';
import { shell } from '#core/text/shell-quote.ts';
import { formatInstant } from '#core/time/instant.ts';
import { decideLost, type Skip } from './lost.ts';
import type { Doubt } from './lost-doubts.ts';
import { tiesOf } from './ties.ts';

/**
 * References of the form `plan/NAME` or `backup/NAME`, or all Plans, or those that still need a restore after a rebuild.
 * A named Backup replaces the choice for its Plan.
 */
export type RestoreSubjects =
  | readonly string[]
  | { readonly all: true; readonly backups?: readonly string[] | undefined }
  | { readonly lost: true; readonly backups?: readonly string[] | undefined };

export interface Subjects {
  readonly plans: readonly string[] | 'all' | 'lost';
  readonly backups: readonly string[];
}

export interface Selected extends RestoreChoice {
  readonly namespace: string;
  readonly plan: string | undefined;
  /** Why no Backup can be chosen. */
  readonly problem?: string;
  readonly skip?: Skip;
  readonly doubt?: Doubt;
  readonly earlierDoubt?: Doubt | undefined;
  /** The user has named the Backup. */
  readonly isNamed?: boolean;
  /** `lost` has selected the application, so it is restored only if its undo Backup shows a loss. */
  readonly isPresumedLost?: boolean;
  readonly showsLoss?: boolean;
  /** A good Backup of the same data in another store. */
  readonly newer?: RestorePoint | undefined;
}

export function parseSubjects(given: RestoreSubjects): Subjects {
  if ('all' in given) return { plans: 'all', backups: [...new Set(given.backups)] };
  if ('lost' in given) return { plans: 'lost', backups: [...new Set(given.backups)] };
  const plans = new Set<string>();
  const backups = new Set<string>();
  for (const text of given) {
    const [kind, name] = kindAndName(text);
    if (matchesType(kind, PLAN)) plans.add(name);
    else if (matchesType(kind, BACKUP)) backups.add(name);
    else throw invalidOptions(`"${text}" cannot be restored: use plan/NAME or backup/NAME`);
  }
  return { plans: [...plans], backups: [...backups] };
}

function planNamed(session: Session, plans: readonly KubeObject[], name: string): KubeObject {
  const named = plans.filter(({ metadata }) => metadata.name === name);
  const matches = preferContextNamespace(
    session,
    named.map((plan) => ({ key: keyOf(plan), plan })),
  );
  const [match] = matches;
  if (match === undefined) {
    const hint = didYouMean(
      name,
      plans.map(({ metadata }) => metadata.name),
    );
    const advice =
      hint ||
      `; check the namespace, or name a Backup as backup/NAME; ${importAdvice(session.options.namespace)}`;
    throw new MinutehandError('NotFound', `no Plan named ${name} was found${advice}`);
  }
  if (matches.length > 1) throw ambiguousName(matches, 'Plans');
  return match.plan;
}

async function findPlans(session: Session, names: Subjects['plans']): Promise<readonly KubeObject[]> {
  if (typeof names !== 'string' && names.length === 0) return [];
  const listing = await session.store.list(PLAN);
  if (listing.state === 'unreadable')
    throw new MinutehandError('Unavailable', `plans could not be read: ${listing.reason}`);
  const plans = objectsIn(listing).filter((one) => isSelected(one, session.selection));
  if (typeof names !== 'string') return names.map((name) => planNamed(session, plans, name));
  if (hasGaps(listing))
    throw new MinutehandError(
      'Unavailable',
      'some Plans could not be read; name the Plans, or use `namespace`',
    );
  if (plans.length === 0) throw new MinutehandError('NotFound', 'no Plan was found; apply your Plans first');
  return plans.sort((a, b) => compareText(keyText(keyOf(a)), keyText(keyOf(b))));
}

const NO_CHOICE: RestoreChoice = { backup: undefined, candidates: [], passedOver: [] };

function noBackupText(
  { passedOver }: RestoreChoice,
  namespace: string,
  { before, writer, database }: ChoiceFilter,
): string {
  if (passedOver.length > 0)
    return 'no Backup is fit to restore; to use a Ready one anyway, name it as backup/NAME';
  const ofWriter = writer === undefined ? '' : ` of the writer ${writer}`;
  const withDatabase = database === undefined ? '' : ` with the database ${database}`;
  const fromBefore = before === undefined ? '' : ` from before ${formatInstant(before)}`;
  const command = shell`minutehand import backups -n ${namespace}`;
  return `it has no Backup${ofWriter}${withDatabase}${fromBefore}; to look for more in the storage, run ${command}`;
}

function readProblem(referents: Referents, namespace: string): string | undefined {
  for (const type of [BACKUP, RESTORE_JOB]) {
    const listed = referents.inNamespace(type, namespace);
    if (listed.state !== 'read') return `${type.plural} could not be read: ${listed.reason}`;
  }
  return undefined;
}

export function selectForPlan(
  plan: KubeObject,
  { settings, now }: Session,
  referents: Referents,
  filter: ChoiceFilter,
): Selected {
  const { namespace = '', name } = plan.metadata;
  const subject = { namespace, plan: name };
  const unread = readProblem(referents, namespace);
  if (unread !== undefined) return { ...subject, ...NO_CHOICE, problem: unread };
  if (unknownEarlierBackups(plan, knownBackupsOf(referents, namespace, name))) {
    const command = shell`minutehand import backups -n ${namespace}`;
    const problem = `its storage has earlier Backups that this cluster does not know; first run ${command}`;
    return { ...subject, ...NO_CHOICE, problem };
  }
  const input = { referents, settings, now };
  const choice = chooseBackup(plan, input, filter);
  const best = choice.backup ?? choice.candidates[0]?.backup;
  if (best) return { ...subject, ...choice, newer: newerTwinBackup(plan, best, input, filter) };
  return { ...subject, ...choice, problem: noBackupText(choice, namespace, filter) };
}

/** Marks a selection of `all`, or skips one of `lost`. That includes a named Backup, so that a repeat is harmless. */
function withLoss(
  selected: Selected,
  plans: readonly KubeObject[],
  scope: Subjects['plans'],
  input: Omit<DriverInput, 'observed'>,
  filter: ChoiceFilter,
): Selected {
  if (typeof scope !== 'string') return selected;
  const { namespace, plan: name, backup } = selected;
  const plan = plans
    .filter(({ metadata }) => (metadata.namespace ?? '') === namespace && metadata.name === name)
    .find((one) => backup === undefined || isOfSameApplication(one, backup.object));
  const problem = plan
    ? readProblem(input.referents, namespace)
    : `Backup ${backup?.key.name} has no Plan; restore it without \`lost\``;
  if (problem !== undefined && scope === 'lost') return { ...selected, problem };
  if (problem !== undefined || plan === undefined) return selected;
  const { skip, doubt, earlierDoubt } = scope === 'lost' ? decideLost(plan, selected, input, filter) : {};
  if (doubt) return { namespace, plan: name, ...NO_CHOICE, doubt };
  if (skip) return { namespace, plan: name, ...NO_CHOICE, skip };
  if (selected.problem !== undefined) return selected;
  const isPresumedLost = scope === 'lost';
  return { ...selected, isPresumedLost, earlierDoubt, showsLoss: unresolvedLosses(plan, input).length > 0 };
}

function applicationId(object: KubeObject): string {
  return canonicalJson([object.metadata.namespace, applicationIn(object)]);
}

function areAlternatives(
  a: RestorePoint | undefined,
  b: RestorePoint | undefined,
  referents: Referents,
): boolean {
  if (a === undefined || b === undefined) return false;
  return applicationId(a.object) === applicationId(b.object) && !holdSeparateData(a, b, referents);
}

/**
 * Copies of the same data in several stores count once, so `lost` takes the newest. Undefined if anything suggests that
 * they differ: a twin that began after a loss has only Backups without the data, and takes them for good.
 */
function newestCopy(group: readonly Selected[], referents: Referents): Selected | undefined {
  const backups = group.flatMap((one) => (one.isPresumedLost && !one.isNamed && one.backup) || []);
  const [newest, ...others] = backups.sort(compareRestorePoints);
  if (newest === undefined || backups.length < group.length) return undefined;
  const { twins } = tiesOf(newest.key.namespace, newest.plan, referents);
  const isCopy = (other: RestorePoint): boolean =>
    twins.includes(other.plan ?? '') &&
    sameValue([other.writer, other.contents?.databases], [newest.writer, newest.contents?.databases]) &&
    !['lost', 'shrunk'].includes(survivalOf(other, newest).verdict);
  return others.every(isCopy) ? group.find(({ backup }) => backup === newest) : undefined;
}

/** One restore would overwrite the other's data, so a person chooses between them. */
function withoutAlternatives(all: readonly Selected[], referents: Referents): readonly Selected[] {
  const groups = connectedGroups(all, (a, b) => areAlternatives(a.backup, b.backup, referents));
  return groups.flatMap((group) => {
    if (group.length <= 1) return group;
    const newest = newestCopy(group, referents);
    const skip = { reason: `Plan ${newest?.plan} has the newest Backup of the same data` };
    if (newest)
      return group.map((one) =>
        one === newest ? one : { namespace: one.namespace, plan: one.plan, ...NO_CHOICE, skip },
      );
    const backups = group.flatMap(({ backup }) => backup ?? []);
    const candidates = backups.map((backup) => ({
      backup,
      reason: `overwrites ${backup.application.kind} ${backup.application.name}, which takes one restore at a time`,
    }));
    return [{ ...(group[0] as Selected), ...NO_CHOICE, newer: undefined, candidates }];
  });
}

/** Whether a named Backup replaces the choice for a Plan. */
function settles(backup: RestorePoint, plan: KubeObject, referents: Referents): boolean {
  if (applicationId(backup.object) !== applicationId(plan)) return false;
  const own = knownBackupsOf(referents, backup.key.namespace, plan.metadata.name).map(restorePointOf);
  return own.length === 0 || !own.every((one) => holdSeparateData(backup, one, referents));
}

/** Warns if a named Backup may lack data. `prepareRestore` reports missing files and failed tests. */
function warnOfVerdicts(session: Session, named: readonly RestorePoint[], referents: Referents): void {
  const { settings, now, notices } = session;
  const keys = named.map(({ key }) => key);
  const found = keys.map(({ namespace, name }) => referents.find(BACKUP, namespace, name));
  const current = found.flatMap((one) => (one.state === 'found' ? restorePointOf(one.object) : []));
  for (const { key, verdict, objection } of withVerdicts(current, { referents, settings, now }))
    if (verdict === 'after-loss' || verdict === 'after-rebuild' || verdict === 'half-restored')
      notices.push(notice(`${key.name} ${objection}`, 'warning'));
}

export interface Selection {
  readonly selected: readonly Selected[];
  /** The Plans, Backups and RestoreJobs of their namespaces. */
  readonly referents: Referents;
}

export async function selectBackups(
  session: Session,
  subjects: Subjects,
  filter: ChoiceFilter,
): Promise<Selection> {
  const named: Selected[] = [];
  for (const name of subjects.backups) {
    const backup = await findReadyBackup(session, name);
    named.push({ ...NO_CHOICE, namespace: backup.key.namespace, plan: backup.plan, backup, isNamed: true });
  }
  const namedBackups = named.flatMap(({ backup }) => backup ?? []);
  const allPlans = await findPlans(session, subjects.plans);
  const namedPlans = typeof subjects.plans === 'string' ? [] : allPlans;
  checkContextNamespace(session, [...namedBackups.map(({ key }) => key), ...namedPlans.map(keyOf)]);
  const near = inNamespacesOf([...namedBackups.map(({ key }) => key), ...allPlans.map(keyOf)]);
  const referents = referentsOf(await listTypes(session, [PLAN, BACKUP, RESTORE_JOB], () => near));
  warnOfVerdicts(session, namedBackups, referents);
  const plans = allPlans.filter((plan) => !namedBackups.some((one) => settles(one, plan, referents)));
  const chosen = plans.map((plan) => selectForPlan(plan, session, referents, filter));
  const hasBackup = ({ metadata }: KubeObject): boolean =>
    knownBackupsOf(referents, metadata.namespace ?? '', metadata.name).length > 0;
  // After a failed import, `lost` would skip every Plan and succeed. Each reports its missing Backups instead.
  if (named.length === 0 && !plans.some(hasBackup)) return { selected: chosen, referents };
  const input = { referents, settings: session.settings, now: session.now };
  const judged = [...named, ...chosen].map((one) => withLoss(one, allPlans, subjects.plans, input, filter));
  return { selected: withoutAlternatives(judged, referents), referents };
}
