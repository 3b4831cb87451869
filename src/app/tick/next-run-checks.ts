/** Limits what a tick spends on checking the next runs. */

import type { OpenSchedule } from '#analysis/next-run/next-run.ts';
import { mayRun, rehearsingDriver } from '#analysis/next-run/next-run.ts';
import { exclusionOf } from '#analysis/next-run/scheduler.ts';
import type { Session } from '#app/load/session.ts';
import type { NextRunOptions } from '#app/next-run/read-next-runs.ts';
import { readOwnScheduler } from '#app/next-run/read-scheduler.ts';
import { decidedEntries } from '#core/forecast/entries.ts';
import { fnv1a64 } from '#core/object/fnv64.ts';
import { keyId, keyOf } from '#core/object/key.ts';
import type { TickResult } from './report.ts';

/** Every schedule's Job is rendered once in this many minutes. */
const ROUND_MINUTES = 15;
/** Few slots are due in this minute of a round. */
const QUIET_MINUTE = 13;
const JOBS_PER_TURN = 50;
/** Up to this many applications are read in every tick. */
const FEW_APPLICATIONS = 10;

export async function nextRunChecks(
  session: Session,
  { reconciliation }: TickResult,
): Promise<NextRunOptions & { readonly isExcluded: (entry: OpenSchedule) => boolean }> {
  const {
    history,
    now,
    settings,
    ports: { drivers },
  } = session;
  const isOwn = (entry: OpenSchedule): boolean => mayRun(entry, { drivers, settings });
  const entries = decidedEntries(reconciliation);
  const ownScheduler = entries.some(isOwn) ? await readOwnScheduler(session) : {};
  const applications = entries.filter(({ kind }) => rehearsingDriver(kind, drivers)).length;
  // Few Plans share one turn, so that the other ticks do not load the template language.
  const turns = Math.ceil(applications / JOBS_PER_TURN);
  const isTurn = (id: string): boolean =>
    ((Number.parseInt(fnv1a64(id).slice(-4), 16) % turns) + Math.floor(now / 60)) % ROUND_MINUTES ===
    QUIET_MINUTE;
  return {
    ownScheduler,
    isExcluded: (entry) =>
      !!ownScheduler.permissions &&
      !!exclusionOf({ kind: entry.kind, object: entry.schedule.object }, ownScheduler) &&
      isOwn(entry),
    depthOf: (schedule) => {
      if (applications === 0) return 'lists';
      const id = keyId(keyOf(schedule));
      const stored = history?.get(id, schedule.metadata.uid);
      // A new or unhealthy schedule is checked in full, so that an alert ends only when its cause does.
      if (!(stored?.version || stored?.unknownSince) || isTurn(id)) return 'job';
      return applications <= FEW_APPLICATIONS ? 'application' : 'lists';
    },
  };
}
