/** The restore of one application in progress, and the ways to take a step for its parts. */

import { HOUR } from '#core/time/units.ts';
import { awaitOtherBackups } from './backup-first.ts';
import { assertStillStopped, type Hold, owesStart } from './hold.ts';
import { isLive } from './live.ts';
import type { RestoreOptions, RestoreRequest } from './request.ts';
import { attempt, holdBack, isPlanned, type Planned, type Restore } from './steps.ts';
import { assertMayStillStart } from './submit.ts';

export interface Run {
  readonly hold: Hold;
  readonly options: RestoreOptions;
  parts: readonly Restore[];
}

export const plannedOf = ({ parts }: Run): readonly Planned[] => parts.filter(isPlanned);

/** Runs a step for one part. If that part ends without its data, so do the parts that are still planned. */
async function advance(run: Run, part: Planned, step: () => Promise<Restore>): Promise<void> {
  const { session } = run.hold;
  const next = await attempt(session, part, step);
  run.parts = holdBack(
    session,
    run.parts.map((one) => (one === part ? next : one)),
  );
}

export async function eachPart(run: Run, step: (part: Planned) => Promise<Restore>): Promise<void> {
  for (const index of run.parts.keys()) {
    const part = run.parts[index];
    if (part && isPlanned(part)) await advance(run, part, () => step(part));
  }
}

/** Runs a step for the whole application. Its failure is reported for the first part that is still planned. */
export async function forAll(run: Run, step: () => Promise<void>): Promise<void> {
  const [first] = plannedOf(run);
  if (first) await advance(run, first, () => step().then(() => first));
}

/** A command that has stopped a workload does not give up on a short `--wait`. */
export function patience({ hold, options: { waitSeconds = 0 } }: Run): number {
  return owesStart(hold) ? Math.max(waitSeconds, HOUR) : waitSeconds || HOUR;
}

/** Waits for a backup that a slot has started meanwhile, and checks that the next step may still be taken. */
export async function awaitTurn(run: Run, request: RestoreRequest): Promise<void> {
  const { hold, options } = run;
  if (isLive(hold.session) && !options.despiteRunning)
    await awaitOtherBackups(hold.session, request, patience(run));
  await assertMayStillStart(hold.session, request, options);
  await assertStillStopped(hold);
}
