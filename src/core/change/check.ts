import type { Settings } from '#core/kind/kind.ts';
import { openSchedule } from '#core/kind/open-schedule.ts';
import { type Diagnostic, diagnosticsByObject } from '#core/model/diagnostic.ts';
import { sameValue } from '#core/object/canonical.ts';
import { keyId, keyOf, keyText } from '#core/object/key.ts';
import type { ObjectKey } from '#core/object/object.ts';
import { type ChangeOwner, type ChangeSet, countChanges, deletedKeyIds } from './change-set.ts';
import { checkContextOf, type SelfCheckContext, type SelfCheckInput } from './check-facts.ts';
import { checkGroups } from './check-groups.ts';
import { checkOrderChanges } from './check-order.ts';
import { predecessorChecker } from './check-predecessors.ts';
import { checkRetention, checkSchedule } from './check-schedule.ts';

/** Reports lanes that exceed the per-lane create budget. */
function checkLanes({ schedules, now }: ChangeSet, facts: SelfCheckContext): SelfCheckViolation[] {
  const { settings, referents } = facts;
  const budget = settings.maxCreatesPerLane;
  if (budget === undefined) return [];
  const lanes = schedules.flatMap((schedule) => {
    const creates = schedule.changes.filter((change) => change.verb === 'create');
    if (creates.length === 0) return [];
    const [kind, object] = [facts.kindOf(schedule), facts.find(schedule.key, schedule.uid)];
    const opened = kind && object && openSchedule(kind, { object }, { settings, now, referents });
    return opened?.state === 'open' ? creates.flatMap((create) => opened.schedule.lanes(create.object)) : [];
  });
  return [...Map.groupBy(lanes, keyId).values()].flatMap((uses) => {
    const [lane] = uses;
    if (lane === undefined || uses.length <= budget) return [];
    return { what: `${uses.length} creates for ${keyText(lane)}, the budget is ${budget}` };
  });
}

interface SelfCheckViolation {
  readonly key?: ObjectKey;
  /** The `keyId` of each schedule or order that caused the violation. Omitted for totals, such as a budget. */
  readonly owners?: readonly string[];
  readonly what: string;
}

function problemOf(key: ObjectKey, what: string): SelfCheckViolation {
  return { key, owners: [keyId(key)], what };
}

/** Recounts the changes instead of trusting the reported counts. */
function checkCounts(set: ChangeSet, { maxCreates, maxDeletes }: Settings): SelfCheckViolation[] {
  // Orders that failed in earlier ticks are not in the change set, so their count is taken as reported.
  const counts = countChanges(set.schedules, set.retention, set.works, set.counts.works?.failedEarlier);
  const problems: SelfCheckViolation[] = [];
  if (!sameValue(counts, set.counts)) problems.push({ what: 'counts that do not add up' });
  if (maxCreates !== undefined && counts.creates > maxCreates)
    problems.push({ what: `${counts.creates} creates, the budget is ${maxCreates}` });
  if (maxDeletes !== undefined && counts.deletes > maxDeletes)
    problems.push({ what: `${counts.deletes} deletes, the budget is ${maxDeletes}` });
  return problems;
}

/** Detects duplicate writes to an object, across all schedules. */
function checkDuplicates(set: ChangeSet): SelfCheckViolation[] {
  const seen = new Map<string, string>();
  const problems: SelfCheckViolation[] = [];
  function see(id: string, owner: string, key: ObjectKey, what: string): void {
    const first = seen.get(id);
    if (first !== undefined) problems.push({ key, owners: [first, owner], what });
    seen.set(id, owner);
  }
  for (const { key, changes } of [...set.schedules, ...set.retention, ...set.works]) {
    const owner = keyId(key);
    see(`owner ${owner}`, owner, key, 'a duplicate schedule');
    for (const change of changes) {
      if (change.verb !== 'apply' && change.reason !== 'Recorded')
        see(`${change.verb} ${keyId(change.key)}`, owner, change.key, `a second ${change.verb}`);
    }
  }
  return problems;
}

/** An order that is deleted in this tick must have no other changes. */
function checkDeleted({ schedules, retention, works }: ChangeSet): SelfCheckViolation[] {
  const deleted = deletedKeyIds([...schedules, ...retention]);
  const served = works.filter(({ key, changes }) => changes.length > 0 && deleted.has(keyId(key)));
  return served.map(({ key }) => problemOf(key, 'writes for a job that it deletes'));
}

/** Every invalid order needs an error diagnostic, for the log and `--fail-on invalid`. */
function checkReported({ works, diagnostics }: ChangeSet): SelfCheckViolation[] {
  const invalid = works.filter(({ state }) => state === 'invalid');
  if (invalid.length === 0) return [];
  const errors = diagnosticsByObject(diagnostics.filter(({ severity }) => severity === 'error'));
  const unreported = invalid.filter(({ key }) => !errors.has(keyId(key)));
  return unreported.map(({ key }) => problemOf(key, 'an invalid job without an error diagnostic'));
}

/** Checks the Backups marked for deletion. If one mark is wrong, all orders that set a mark are blamed. */
function checkExpiries({ works, now }: ChangeSet, facts: SelfCheckContext): SelfCheckViolation[] {
  const marking = works.filter(({ changes }) =>
    changes.some(({ verb, reason }) => verb === 'annotate' && reason === 'Retention'),
  );
  const owners = marking.map(({ key }) => keyId(key));
  return facts.drivers.flatMap(({ id, checkExpiry }) => {
    const objects = marking
      .filter(({ driver }) => driver === id)
      .flatMap(({ key, uid }) => facts.find(key, uid) ?? []);
    return [...(checkExpiry?.(objects, { ...facts, now }) ?? [])].map(([object, what]) => ({
      key: keyOf(object),
      owners,
      what: `a deletion of ${what}`,
    }));
  });
}

function violationDiagnostic(
  { key, what }: SelfCheckViolation,
  why = 'none of the changes are applied',
): Diagnostic {
  return {
    code: 'SelfCheckFailed',
    severity: 'error',
    ...(key === undefined ? {} : { object: key }),
    what: `the change set has ${what}${key === undefined ? '' : ` (${keyText(key)})`}`,
    why,
  };
}

function findViolations(set: ChangeSet, input: SelfCheckInput): readonly SelfCheckViolation[] {
  const facts = checkContextOf(input);
  const blame = ({ key }: ChangeOwner, problems: readonly string[]) =>
    problems.map((what) => problemOf(key, what));
  const checkFirst = predecessorChecker(set, input, facts);
  return [
    ...set.schedules.flatMap((one) => blame(one, checkSchedule(one, set.now, facts))),
    ...set.schedules.flatMap((one) => blame(one, checkFirst(one))),
    ...set.retention.flatMap((one) => blame(one, checkRetention(one, facts))),
    ...set.works.flatMap((one) => blame(one, checkOrderChanges(one, facts))),
    ...checkLanes(set, facts),
    ...checkGroups(set, input, facts).map(({ schedule, what }) => problemOf(schedule.key, what)),
    ...checkReported(set),
    ...checkDeleted(set),
    ...checkDuplicates(set),
    ...checkExpiries(set, facts),
    ...checkCounts(set, input.settings),
  ];
}

/** The self-check that runs before every apply. Any problem is a bug in Minutehand. */
export function checkChangeSet(set: ChangeSet, input: SelfCheckInput): readonly Diagnostic[] {
  return findViolations(set, input).map((problem) => violationDiagnostic(problem));
}

export interface SafeChanges {
  /** Undefined if nothing may be applied. */
  readonly changeSet: ChangeSet | undefined;
  readonly problems: readonly Diagnostic[];
}

const OTHERS_GO_ON =
  'this is a bug in Minutehand; the changes for this object are skipped, and other objects are not affected';

/**
 * Drops the changes of the blamed objects. It also drops all retention deletes, because a run may be the only
 * evidence of a slot that was not recorded.
 */
function withoutBlamed(set: ChangeSet, blamed: ReadonlySet<string>): ChangeSet {
  const verdict = { code: 'failed', detail: 'its changes failed the self-check' } as const;
  const schedules = set.schedules.map((one) =>
    blamed.has(keyId(one.key)) ? { ...one, verdict, changes: [] } : one,
  );
  const works = set.works.filter(({ key }) => !blamed.has(keyId(key)));
  const counts = countChanges(schedules, [], works, set.counts.works?.failedEarlier);
  return { ...set, schedules, retention: [], works, counts };
}

/**
 * Removes the schedules and orders that fail the self-check, so that the others can proceed. Nothing is
 * applied if a problem has no owner or the remainder still fails.
 */
export function dropUnsafeChanges(set: ChangeSet, input: SelfCheckInput): SafeChanges {
  const problems = findViolations(set, input);
  if (problems.length === 0) return { changeSet: set, problems: [] };
  const blamed = new Set(problems.flatMap(({ owners = [] }) => owners));
  const rest = withoutBlamed(set, blamed);
  const isApart =
    problems.every(({ owners }) => owners !== undefined) && findViolations(rest, input).length === 0;
  return isApart
    ? { changeSet: rest, problems: problems.map((one) => violationDiagnostic(one, OTHERS_GO_ON)) }
    : { changeSet: undefined, problems: problems.map((one) => violationDiagnostic(one)) };
}
