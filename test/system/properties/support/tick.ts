import { runTick as runProductionTick } from '#app/reconcile/run-tick.ts';
import { NO_CONFIG } from '#app/session/config/config.ts';
import { NO_INPUT } from '#app/session/load/input.ts';
import type { ReadMode } from '#app/tick/read-mode.ts';
import { type Tick as DecidedTick, decideTick } from '#app/tick/tick.ts';
import type { ApplyReport } from '#core/change/applied.ts';
import type { ChangeSet } from '#core/change/change-set.ts';
import { checkChangeSet } from '#core/change/check.ts';
import type { Settings } from '#core/kind/kind.ts';
import type { Reconciliation } from '#core/reconcile/reconcile.ts';
import type { Shard } from '#core/reconcile/shard.ts';
import type { Instant } from '#core/time/instant.ts';
import { KINDS } from '#kinds.ts';
import type { Store } from '#store/port.ts';
import { CLUSTER_DRIVERS } from '#test/support/cluster-drivers.ts';

/** The default grace period for a cluster, with CronJobs managed. */
export const SETTINGS: Settings = {
  graceSeconds: 90,
  defaultTimeZone: 'UTC',
  writers: { 'cron-job': 'manage' },
  retention: {},
};

export interface Tick {
  readonly reconciliation: Reconciliation;
  readonly changeSet: ChangeSet;
  readonly report: ApplyReport;
}

/** Reads the store in the given mode and decides. */
export async function read(
  store: Store,
  now: Instant,
  settings: Settings,
  reading: ReadMode,
  shard?: Shard,
  drivers = CLUSTER_DRIVERS,
): Promise<DecidedTick> {
  const opened = { ...store, diagnostics: () => [] };
  const request = { settings, kinds: KINDS, drivers, selection: {}, now, reading };
  return decideTick(opened, { ...request, shard });
}

/** Decides without writing. Throws if the change set fails the self-check. */
export async function planTick(
  store: Store,
  now: Instant,
  settings = SETTINGS,
  reading: ReadMode = 'whole',
  shard?: Shard,
): Promise<Reconciliation> {
  const tick = await read(store, now, settings, reading, shard);
  const { changeSet } = tick.reconciliation;
  const problems = checkChangeSet(changeSet, tick);
  if (problems.length > 0) throw new Error(problems.map(({ what }) => what).join('; '));
  return tick.reconciliation;
}

/** Runs the production tick. Throws if its self-check fails. */
export async function runTick(
  store: Store,
  now: Instant,
  settings = SETTINGS,
  reading: ReadMode = 'whole',
  shard?: Shard,
  { lease, ...overrides }: Record<string, unknown> = {},
): Promise<Tick> {
  const session = {
    ports: { clock: () => 0, isStopped: () => false },
    ref: { kind: 'cluster' },
    store: { ...store, diagnostics: () => [] },
    kinds: KINDS,
    drivers: CLUSTER_DRIVERS,
    input: NO_INPUT,
    config: NO_CONFIG,
    options: {},
    selection: {},
    notices: [],
    settings,
    now,
    ...overrides,
  };
  const { reconciliation, outcome, diagnostics } = await runProductionTick(
    session,
    { reading, shard },
    { lease },
  );
  const problems = diagnostics.filter(({ code }) => code === 'SelfCheckFailed');
  if (problems.length > 0) throw new Error(problems.map(({ what }) => what).join('; '));
  await store.close();
  return { reconciliation, changeSet: outcome.changeSet, report: outcome.report };
}
