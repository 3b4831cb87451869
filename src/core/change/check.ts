import type { Schedule, Settings } from '#core/kind/kind.ts';
import { openSchedule } from '#core/kind/open-schedule.ts';
import { type Diagnostic, diagnosticsByObject } from '#core/model/diagnostic.ts';
import type { Observed } from '#core/model/observed.ts';
import { type Referents, referentsOf } from '#core/model/referents.ts';
import { sameValue } from '#core/object/canonical.ts';
import { keyId, keyOf, keyText } from '#core/object/key.ts';
import type { ObjectKey } from '#core/object/object.ts';
import { type ChangeSet, countChanges, deletedKeyIds, type ScheduleChanges } from './change-set.ts';
import { checkContextOf, type SelfCheckContext, type SelfCheckInput } from './check-facts.ts';
import { checkOrderChanges } from './check-order.ts';
import { checkRetention, checkSchedule } from './check-schedule.ts';

interface Opening {
  readonly facts: SelfCheckContext;
  readonly set: ChangeSet;
  readonly referents: Referents;
}

function opened(changes: ScheduleChanges, { facts, set, referents }: Opening): Schedule | undefined {
  const kind = facts.kindOf(changes);
  const object = facts.schedule(changes.key, changes.uid);
  if (kind === undefined || object === undefined) return undefined;
  const { settings } = facts;
  const read = openSchedule(kind, { object }, { settings, now: set.now, referents });
  return read.state === 'open' ? read.schedule : undefined;
}

/** Reports lanes that exceed the per-lane create budget. */
function checkLanes(
  set: ChangeSet,
  facts: SelfCheckContext,
  { observed, settings: { maxCreatesPerLane } }: { readonly observed: Observed; readonly settings: Settings },
): readonly string[] {
  if (maxCreatesPerLane === undefined) return [];
  const opening = { facts, set, referents: referentsOf(observed) };
  const counts = new Map<string, { readonly lane: ObjectKey; readonly creates: number }>();
  for (const changes of set.schedules) {
    const creates = changes.changes.flatMap((change) => (change.verb === 'create' ? [change.object] : []));
    const schedule = creates.length === 0 ? undefined : opened(changes, opening);
    for (const lane of creates.flatMap((object) => schedule?.lanes(object) ?? [])) {
      const id = keyId(lane);
      counts.set(id, { lane, creates: (counts.get(id)?.creates ?? 0) + 1 });
    }
  }
  return [...counts.values()]
    .filter(({ creates }) => creates > maxCreatesPerLane)
    .map(
      ({ lane, creates }) => `${creates} creates for ${keyText(lane)}, the budget is ${maxCreatesPerLane}`,
    );
}

export interface SelfCheckViolation {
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
  const { failedEarlier } = set.counts.works ?? {};
  const counts = countChanges(set.schedules, set.retention, set.works, failedEarlier);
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
      .flatMap(({ key, uid }) => facts.run(key, uid) ?? []);
    return [...(checkExpiry?.(objects, { ...facts, now }) ?? [])].map(([object, what]) => ({
      key: keyOf(object),
      owners,
      what: `a deletion of ${what}`,
    }));
  });
}

export function violationDiagnostic(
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

export function findViolations(set: ChangeSet, input: SelfCheckInput): readonly SelfCheckViolation[] {
  const facts = checkContextOf(input);
  const problems = set.schedules.flatMap((schedule) =>
    checkSchedule(schedule, set.now, facts).map((what) => problemOf(schedule.key, what)),
  );
  for (const one of set.retention)
    problems.push(...checkRetention(one, facts).map((what) => problemOf(one.key, what)));
  for (const one of set.works)
    problems.push(...checkOrderChanges(one, facts).map((what) => problemOf(one.key, what)));
  problems.push(...checkLanes(set, facts, input).map((what): SelfCheckViolation => ({ what })));
  problems.push(
    ...checkReported(set),
    ...checkDeleted(set),
    ...checkDuplicates(set),
    ...checkExpiries(set, facts),
  );
  return [...problems, ...checkCounts(set, input.settings)];
}

/** The self-check that runs before every apply. Any problem is a bug in Minutehand. */
export function checkChangeSet(set: ChangeSet, input: SelfCheckInput): readonly Diagnostic[] {
  return findViolations(set, input).map((problem) => violationDiagnostic(problem));
}
