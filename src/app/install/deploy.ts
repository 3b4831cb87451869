/**
 * Writes the revision that prepare.ts has computed to the cluster, for `minutehand install`. The program is
 * Minutehand's own code, which the ticks load from ConfigMaps. The order ensures that no tick lacks it:
 * 1. Create the namespace, and store the new program.
 * 2. Run `helm upgrade --install`.
 * 3. Delete the programs that no revision uses, even if Helm has failed.
 */

import { MinutehandError, notice } from '#app/session/result.ts';
import type { Json } from '#core/object/object.ts';
import { memberAt, textAt } from '#core/object/value-at.ts';
import { BUILT_CHART } from '#source/program-archive.ts';
import { createNamespace } from './cluster.ts';
import { conflictArguments, helmError, RELEASE } from './helm.ts';
import type { InstallSession, NextRevision } from './prepare.ts';
import { isChanging, type Revision, readRevisions } from './release.ts';
import { deleteUnusedPrograms, storeProgram } from './stored-program.ts';
import { undoAdvice } from './way-back.ts';

const REPEAT_ADVICE = 'to continue, repeat the command';
/** Helm 4's error for a field that another manager has changed, such as `suspend` after a kubectl patch. */
const FIELD_CONFLICT = /\bconflicts? with "/;

interface DeployOptions {
  /** From `--force-conflicts`. */
  readonly forcesConflicts: boolean;
  /** Called before the first change. From then on, Ctrl-C must let the current step finish. */
  readonly onFirstWrite: () => void;
}

export interface Deployment {
  readonly revision: number;
  /** The chart's notes. */
  readonly notes: string;
}

/**
 * Gives the program's ConfigMaps their owner, and deletes unused ones. A failure is only a warning, because left-over
 * ConfigMaps harm nothing and the next install tries again.
 */
async function cleanUp(
  { ports, store, helm }: InstallSession,
  { program }: NextRevision,
  isDeployed: boolean,
): Promise<void> {
  try {
    // Storing the program again sets the owner. That is the release's ConfigMap, which in a first installation did not
    // exist before Helm ran.
    if (program) await storeProgram(store, program);
    await deleteUnusedPrograms(store, helm, isDeployed ? program : undefined);
  } catch (error) {
    if (!(error instanceof MinutehandError)) throw error;
    ports.announce?.(notice(`the program's ConfigMaps were not cleaned up: ${error.message}`, 'warning'));
  }
}

function interruptionBeforeChange({ earlier }: InstallSession): MinutehandError {
  const left = earlier
    ? 'the release is unchanged'
    : `there is no release, but the namespace ${RELEASE} and CRDs may remain`;
  return new MinutehandError('Rejected', `the command was interrupted: ${left}`, [], [REPEAT_ADVICE]);
}

/** The next step for the user after Helm has failed in the middle of a revision. */
function fixOf({ ports }: InstallSession, problem: string, latest: Revision): string {
  if (isChanging(latest)) return 'to continue, undo the change, and then repeat the command';
  if (ports.isStopped()) return REPEAT_ADVICE;
  if (!FIELD_CONFLICT.test(problem)) return 'fix: correct that, and repeat the command';
  return 'fix: to overwrite the changes of others, such as a pause of the ticks, repeat the command with --force-conflicts';
}

/**
 * Builds the error for a failed upgrade. If Helm has recorded a new revision, objects may have changed, so the error
 * says how to undo that.
 * @param latestBefore the newest revision before Helm ran
 */
async function failureOf(
  session: InstallSession,
  problem: string,
  latestBefore: Revision | undefined,
): Promise<MinutehandError> {
  const isStopped = session.ports.isStopped();
  const summary = `Helm ${isStopped ? 'was interrupted' : 'failed'}, and may have changed some objects`;
  const revisions = await readRevisions(session.helm).catch(() => undefined);
  if (revisions === undefined) return helmError('Rejected', summary, problem, [REPEAT_ADVICE]);
  const latest = revisions.at(-1);
  const hasNewRevision = latest !== undefined && latest.number !== latestBefore?.number;
  if (!hasNewRevision)
    return isStopped
      ? interruptionBeforeChange(session)
      : helmError('Rejected', 'Helm changed nothing', problem);
  const undo = await undoAdvice(session, 'to undo it', latest);
  return helmError('Rejected', summary, problem, [fixOf(session, problem, latest), ...undo]);
}

/** Parses Helm's JSON output. If Ctrl-C arrives just as Helm ends, the output also has a line of text. */
function deploymentOf(output: string): Deployment {
  const json = output.replace(/^Release \S+ has been cancelled\.$/m, '');
  const release = JSON.parse(json) as Json;
  return { revision: Number(memberAt(release, 'version')), notes: textAt(release, 'info', 'notes') ?? '' };
}

export async function deploy(
  session: InstallSession,
  next: NextRevision,
  { forcesConflicts, onFirstWrite }: DeployOptions,
): Promise<Deployment> {
  const { ports, store, helm } = session;
  const latestBefore = (await readRevisions(helm)).at(-1);
  const flags = [
    '--install',
    // `next.values` already has the earlier values that stay, so Helm must not bring back the removed ones.
    '--reset-values',
    '--output=json',
    // Helm would parse an OpenAPI document for each object, only to learn that the server does the validation.
    '--disable-openapi-validation',
    ...(forcesConflicts ? await conflictArguments(helm) : []),
  ];
  onFirstWrite();
  await createNamespace(store);
  if (next.program) await storeProgram(store, next.program);
  const upgrade = ['upgrade', RELEASE, BUILT_CHART, ...flags, ...next.args];
  // Undefined if the user has interrupted the command before Helm could start.
  const result = ports.isStopped() ? undefined : await helm.attempt(upgrade, next.values);
  await cleanUp(session, next, result?.ok === true);
  if (result === undefined) throw interruptionBeforeChange(session);
  if (!result.ok) throw await failureOf(session, result.problem, latestBefore);
  return deploymentOf(result.output);
}
