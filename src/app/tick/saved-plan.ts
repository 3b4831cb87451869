import type { Loaded } from '#app/load/session.ts';
import type { Ports } from '#app/ports.ts';
import { invalidOptions, MinutehandError } from '#app/result.ts';
import type { ChangeSetDocument } from '#core/change/change-set-schema.ts';
import { toChangeSetDocument } from '#core/change/document.ts';
import {
  parseSavedPlan,
  planDifferences,
  planOutline,
  type SavedPlan,
  type StatusOf,
  wasApplied,
} from '#core/change/saved-plan.ts';
import type { Observed } from '#core/model/observed.ts';
import { canonicalJson } from '#core/object/canonical.ts';
import { keyOf } from '#core/object/key.ts';
import type { Json, JsonObject } from '#core/object/object.ts';
import { parseJson } from '#core/object/parse-json.ts';
import { formatDuration } from '#core/time/duration.ts';
import { formatInstant } from '#core/time/instant.ts';
import { unreadable } from '#source/files/file-diagnostics.ts';
import type { Evaluation } from './evaluate.ts';

const MAX_DIFFERENCES = 10;

export interface PlanFile extends SavedPlan {
  readonly file: string;
}

function stalePlan(file: string, reason: string, details: readonly string[] = []): MinutehandError {
  return new MinutehandError('StalePlan', `stale plan ${file}, nothing was applied: ${reason}`, [], details);
}

async function readPlanFile(ports: Ports, path: string): Promise<{ file: string; value: unknown }> {
  const file = path === '-' ? 'standard input' : path;
  try {
    return {
      file,
      value: parseJson(
        path === '-' ? new TextDecoder().decode(await ports.readStdin()) : await ports.readText(path),
      ),
    };
  } catch (error) {
    throw invalidOptions(`\`savedPlan\`: ${unreadable(file, error).what}`);
  }
}

/** Reads a saved plan, and checks its format and age. */
export async function loadSavedPlan(
  { ports, now }: Loaded,
  source: string | ChangeSetDocument | undefined,
  maxAge = 600,
): Promise<PlanFile | undefined> {
  if (source === undefined) return undefined;
  const { file, value } =
    typeof source === 'string' ? await readPlanFile(ports, source) : { file: 'document', value: source };
  if (value === undefined)
    throw invalidOptions(`\`savedPlan\`: ${file} is not JSON: create it with plan -o json`);
  const read = parseSavedPlan(value);
  if (read.state === 'noPlan')
    throw invalidOptions(`\`savedPlan\`: ${file} is not a saved plan: ${read.what}`);
  if (read.state === 'otherFormat')
    throw stalePlan(file, `its format is ${read.version}, which this version does not support`);
  const age = now - read.plan.now;
  const made = `it was made for ${formatInstant(read.plan.now)}`;
  if (age < 0) throw stalePlan(file, `${made}, which is in the future`);
  if (age > maxAge)
    throw stalePlan(
      file,
      `${made}, ${formatDuration(age)} ago, and \`planMaxAgeSeconds\` is ${formatDuration(maxAge)}`,
    );
  return { ...read.plan, file };
}

/** Looks up the current status of a plan entry. */
function statusesIn(observed: Observed): StatusOf {
  const idOf = (...words: readonly (Json | undefined)[]): string => words.join(' ');
  const statuses = new Map(
    [...observed.values()].flatMap((listing) =>
      listing.state !== 'read'
        ? []
        : listing.objects.map(({ object }) => {
            const { kind, namespace, name } = keyOf(object);
            return [idOf(object.apiVersion, kind, namespace, name), object.status] as const;
          }),
    ),
  );
  return ({ apiVersion, kind, namespace = '', name }) =>
    statuses.get(idOf(apiVersion, kind, namespace, name));
}

/**
 * Throws unless the new decision matches the saved plan. A saved plan has masked secrets, so it is only compared.
 * @param ignoreVersions set once a state directory has assigned UIDs and resource versions
 */
export function assertPlanIsCurrent(
  { file, document }: PlanFile,
  { tick, changeSet }: Evaluation,
  ignoreVersions: boolean,
): void {
  const current: JsonObject = JSON.parse(canonicalJson(toChangeSetDocument(changeSet)));
  const differences = ignoreVersions
    ? planDifferences(planOutline(document), planOutline(current))
    : planDifferences(document, current);
  if (differences.length === 0) return;
  if (wasApplied(document, current, statusesIn(tick.observed)))
    throw stalePlan(file, 'it has already been applied');
  const details = differences.slice(0, MAX_DIFFERENCES);
  if (differences.length > MAX_DIFFERENCES) details.push(`and ${differences.length - MAX_DIFFERENCES} more`);
  throw stalePlan(file, 'the result has changed; use the same flags as for plan, or plan again', details);
}
