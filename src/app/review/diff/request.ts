/** Checks the options of `diff`, and loads its inputs. */

import { kindsNeededForCoverage } from '#app/health/next-run/coverage-objects.ts';
import type { ValidateOptions } from '#app/review/validate/validate.ts';
import { isConfigGiven, readSettings, type TickSettings } from '#app/session/config/settings.ts';
import { findInstallation } from '#app/session/load/cluster-installation.ts';
import type { Installation } from '#app/session/load/installation.ts';
import { usableFor } from '#app/session/load/installed-settings.ts';
import { listTypes } from '#app/session/load/list.ts';
import { openCapture } from '#app/session/load/open-capture.ts';
import {
  localTypes,
  namespaceOf,
  narrowedSelection,
  type Selection,
  selectionOf,
} from '#app/session/load/select.ts';
import {
  type ClusterStoreRef,
  connectCluster,
  type DirectoryStoreRef,
  resolveNow,
  type StoreRef,
} from '#app/session/load/session.ts';
import type { CommonOptions, Optional } from '#app/session/options.ts';
import type { Ports } from '#app/session/ports.ts';
import { diagnosticError, invalidOptions } from '#app/session/result.ts';
import { observeForecastKinds } from '#app/tick/read-forecast-kinds.ts';
import { scheduleKinds, typesOf } from '#core/kind/types-of.ts';
import type { Observed } from '#core/model/observed.ts';
import { unreadLists } from '#core/reconcile/unread-lists.ts';
import type { Instant } from '#core/time/instant.ts';
import type { Guard, GuardPreset } from '#review/diff/diff.ts';
import type { Acknowledgement } from '#review/diff/guards/acknowledgement.ts';
import { expandGuards } from '#review/diff/guards/guard.ts';
import type { SideSource } from './side.ts';

/** Where the status and runs of the schedules come from. */
export type StatusSource =
  Exclude<StoreRef, DirectoryStoreRef> | { readonly kind: 'state'; readonly state: string };

export type DiffOptions = ValidateOptions &
  Optional<{
    /** A cluster base supplies its own. Without any, every past slot is assumed to have run. */
    statuses: StatusSource;
    /** Default: 7 days. */
    windowSeconds: number;
    /** With a cluster base, treats schedules that are missing from the head as removed. */
    prune: boolean;
    guards: readonly (Guard | GuardPreset)[];
    acknowledge: readonly Acknowledgement[];
    /** Another revision whose commits since the base are searched for trailers, such as a branch before a squash. */
    trailersFrom: string;
  }>;

const REMOVAL_GUARDS: readonly string[] = ['stops', 'deletes-data', 'loses-data'];

/** The context that both sides share. */
export interface DiffRequest {
  readonly ports: Ports;
  readonly options: Omit<DiffOptions, 'guards'>;
  /** Without presets. */
  readonly guards: readonly Guard[];
  /** A guard against removals is named, so the objects of a target that is no longer found count as removed. */
  readonly countsLostTargets: boolean;
  readonly read: TickSettings & { readonly collect: readonly string[] };
  readonly now: Instant;
  readonly selection: Selection;
  readonly statuses: StatusSource | undefined;
  readonly state: string | undefined;
  /** @param namespaces the only ones whose runs matter, if the change cannot affect others */
  readonly readLive: (namespaces: readonly string[] | undefined) => Promise<Live | undefined>;
}

/** The cluster or capture that supplies the statuses. */
interface Live {
  readonly observed: Observed;
  readonly installation?: Installation;
}

async function readCluster(
  ports: Ports,
  ref: ClusterStoreRef,
  options: CommonOptions,
  { config, kinds, drivers, forecastKinds }: TickSettings,
  namespaces: readonly string[] | undefined,
): Promise<Live> {
  const store = await connectCluster(ports, ref, options, config);
  try {
    const types = localTypes({ kinds, drivers }).filter(
      (type) => !kinds.some((one) => one.resource === type),
    );
    const reads = namespaces && namespaceOf(options) === undefined ? { local: { types, namespaces } } : {};
    const observed = await listTypes({ store, reads }, typesOf(kinds, drivers));
    if ([...observed.values()].every(({ state }) => state === 'unreadable'))
      throw diagnosticError('Unavailable', [
        ...store.diagnostics(),
        ...unreadLists(observed, kinds, drivers),
      ]);
    const optional = await observeForecastKinds({ store }, forecastKinds, observed);
    return {
      // A kind that is not installed yet is compared from its manifests.
      observed: new Map([...observed, ...[...optional].filter(([, { state }]) => state !== 'absent')]),
      installation: usableFor(await findInstallation(ports, store, namespaceOf(options)), 'forecast'),
    };
  } finally {
    await store.close();
  }
}

export async function loadDiffRequest(
  ports: Ports,
  base: SideSource,
  options: DiffOptions,
): Promise<DiffRequest> {
  const statuses = base.kind === 'cluster' ? base : options.statuses;
  const state = statuses?.kind === 'state' ? statuses.state : undefined;
  // Guards would pass if a mistyped path counted as an empty history.
  if (state !== undefined && !(await ports.isDirectory(state)))
    throw invalidOptions(`\`state\`: directory ${state} does not exist`);
  const captured = statuses?.kind === 'capture' ? await openCapture(ports, statuses.file) : undefined;
  const origin = statuses?.kind === 'capture' ? captured?.capture.origin : statuses?.kind;
  const read = await readSettings(
    ports,
    options,
    origin ?? 'manifests',
    captured && { ...captured.config, repository: undefined },
  );
  const now = resolveNow(ports, options, captured);
  return {
    ports,
    options,
    guards: expandGuards(options.guards ?? []),
    countsLostTargets: (options.guards ?? []).some(({ name }) => REMOVAL_GUARDS.includes(name)),
    read: {
      ...read,
      collect: kindsNeededForCoverage(scheduleKinds(read)),
    },
    now,
    selection: (isConfigGiven(options, read.config) ? selectionOf : narrowedSelection)(options, read.config),
    statuses,
    state,
    readLive: async (namespaces) =>
      statuses?.kind === 'cluster'
        ? readCluster(ports, statuses, options, read, namespaces)
        : captured && { observed: await listTypes(captured, typesOf(read.kinds, read.drivers)) },
  };
}
