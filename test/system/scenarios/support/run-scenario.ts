import { applyChangeSet } from '#app/tick/apply/apply.ts';
import { type DriverReadResults, readForDrivers } from '#app/tick/read-for-drivers.ts';
import { hasChanges } from '#core/change/change-set.ts';
import { checkChangeSet } from '#core/change/check.ts';
import type { Settings } from '#core/kind/kind.ts';
import type { Observed } from '#core/model/observed.ts';
import { referentsOf } from '#core/model/referents.ts';
import { canonicalJson } from '#core/object/canonical.ts';
import type { KubeObject } from '#core/object/object.ts';
import { type Reconciliation, reconcile } from '#core/reconcile/reconcile.ts';
import { DRIVERS } from '#drivers.ts';
import { KINDS } from '#kinds.ts';
import type { Store } from '#store/port.ts';
import { crashSweep } from './crash-sweep.ts';
import { describeTick, type TickText } from './describe-tick.ts';
import type { Scenario, TickPlan } from './scenario.ts';
import { applyConcurrentEdits, openStore, readAll, reordered, withRejectedWrites } from './scenario-store.ts';

/** One tick's description, and the invariants that it violated. */
export interface TickResult {
  readonly text: TickText;
  readonly broken: readonly string[];
}

/** Unlike the product's default, CronJobs are managed unless the scenario overrides that. */
function settingsOf({ graceSeconds, settings }: TickPlan): Settings {
  return {
    graceSeconds,
    defaultTimeZone: 'UTC',
    writers: { 'cron-job': 'manage' },
    retention: { 'snapshot-policy': 'manage' },
    ...settings,
  };
}

/** Decides a scenario's tick from the objects that were read. */
export function decide(observed: Observed, tick: TickPlan, beside: DriverReadResults = {}): Reconciliation {
  const { besides: _besides, ...forDrivers } = beside;
  return reconcile({
    ...forDrivers,
    drivers: DRIVERS,
    observed,
    kinds: KINDS,
    settings: settingsOf(tick),
    now: tick.now,
  });
}

/** Reads a tick's lists, and the extra objects that drivers need. */
async function look(
  store: Store,
  tick: TickPlan,
): Promise<Awaited<ReturnType<typeof readAll>> & { readonly beside: DriverReadResults }> {
  const read = await readAll(store);
  const { observed } = read;
  const beside = await readForDrivers(withRejectedWrites(store, tick.refuse), {
    observed,
    referents: referentsOf(observed),
    settings: settingsOf(tick),
    now: tick.now,
    drivers: DRIVERS,
  });
  return { ...read, beside };
}

async function decideOn(store: Store, tick: TickPlan): Promise<Reconciliation> {
  const { observed, beside } = await look(store, tick);
  return decide(observed, tick, beside);
}

/** Injects crashes only if the tick has no other faults and leaves nothing for later ticks. */
async function crashes(objects: readonly KubeObject[], tick: TickPlan): Promise<string[]> {
  const { maxCreates, maxDeletes } = tick.settings;
  const disturbed = Object.keys({ ...tick.refuse, ...tick.meanwhile }).length > 0;
  if (disturbed || maxCreates !== undefined || maxDeletes !== undefined) return [];
  return crashSweep({
    open: () => openStore(objects, tick),
    decide: (store) => decideOn(store, tick),
  });
}

/** Budgets can spread changes over several ticks. Without them, one tick is enough. */
const MOST_ROUNDS = 12;

async function unsettled(store: ReturnType<typeof openStore>, tick: TickPlan): Promise<string[]> {
  if (Object.keys({ ...tick.refuse, ...tick.meanwhile }).length > 0) return [];
  const { maxCreates, maxDeletes } = tick.settings;
  const rounds = maxCreates === undefined && maxDeletes === undefined ? 0 : MOST_ROUNDS;
  for (let round = 0; round <= rounds; round += 1) {
    const again = await decideOn(store, tick);
    if (!hasChanges(again.changeSet)) return [];
    if (rounds === 0)
      return [
        `a second decision still changes ${canonicalJson([again.changeSet.schedules, again.changeSet.works])}`,
      ];
    await applyChangeSet(store, again);
  }
  return ['the budgets never get done'];
}

async function runTick(
  objects: readonly KubeObject[],
  tick: TickPlan,
): Promise<{ readonly result: TickResult; readonly objects: readonly KubeObject[] }> {
  const store = openStore(objects, tick);
  const { observed, obsolete, beside } = await look(store, tick);
  const reconciliation = decide(observed, tick, beside);
  const { changeSet } = reconciliation;
  const problems = checkChangeSet(changeSet, {
    observed,
    kinds: KINDS,
    drivers: DRIVERS,
    settings: settingsOf(tick),
    besides: beside.besides ?? [],
  });
  const shuffled = decide(reordered(observed), tick, beside);
  applyConcurrentEdits(store, tick.meanwhile);
  const report = await applyChangeSet(withRejectedWrites(store, tick.refuse), reconciliation);
  const after = store.objects();
  const broken = [
    ...problems.map(({ what }) => what),
    ...(canonicalJson(shuffled.changeSet) === canonicalJson(changeSet) ? [] : ['the order of input counts']),
    ...(await unsettled(store, tick)),
    ...(await crashes(objects, tick)),
  ];
  return { result: { text: describeTick(changeSet, report, obsolete), broken }, objects: after };
}

/** Runs a scenario's ticks in order, each on the state that the previous one left. */
export async function runScenario(scenario: Scenario): Promise<readonly TickResult[]> {
  const results: TickResult[] = [];
  let objects = scenario.objects;
  for (const tick of scenario.ticks) {
    const done = await runTick(objects, tick);
    results.push(done.result);
    objects = done.objects;
  }
  return results;
}
