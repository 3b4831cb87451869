/** Gives the moved files of an unresolved entry their new paths. Otherwise each of their values seems removed and added. */

import type { UnresolvedInput, UnresolvedReason } from '#core/model/unresolved.ts';
import { isObject } from '#core/object/canonical.ts';
import { compareText } from '#core/object/key.ts';

/** Maps the old paths to the new ones. */
type FindMoves = (
  removed: readonly string[],
  added: readonly string[],
) => ReadonlyMap<string, string | undefined>;

const CHART_FILE = 'Chart.yaml';

function nameOf(file: string): string {
  return file.slice(file.lastIndexOf('/') + 1);
}

function dataFilesByName(files: readonly string[]): readonly string[] {
  return files
    .filter((file) => /\.(?:ya?ml|json)$/.test(file))
    .sort((a, b) => compareText(nameOf(a), nameOf(b)));
}

/** The path of a values file or an input provider has no effect. */
const movedDataFiles: FindMoves = (removed, added) => {
  const from = dataFilesByName(removed);
  const to = dataFilesByName(added);
  if (from.length !== to.length) return new Map();
  return new Map(from.map((file, index) => [file, to[index]]));
};

/** The directory of the outermost chart, with its final slash. */
function chartPrefix(files: readonly string[]): string | undefined {
  const [outermost] = files.filter((file) => nameOf(file) === CHART_FILE).sort((a, b) => a.length - b.length);
  return outermost?.slice(0, -CHART_FILE.length);
}

/** Only a whole chart can move without effect. A file that leaves `templates`, for example, is no longer deployed. */
const movedChart: FindMoves = (removed, added) => {
  const from = chartPrefix(removed);
  const to = chartPrefix(added);
  if (from === undefined || to === undefined) return new Map();
  const files = removed.filter((file) => file.startsWith(from));
  return new Map(files.map((file) => [file, to + file.slice(from.length)]));
};

/** For other reasons, such as a plugin or a failed build, the result may depend on any path. */
const MOVES_BY_REASON: Partial<Record<UnresolvedReason, FindMoves>> = {
  'resource-set': movedDataFiles,
  'remote-chart': movedDataFiles,
  'unknown-values': movedChart,
};

export function withMovedFiles(
  before: UnresolvedInput | undefined,
  after: UnresolvedInput | undefined,
): UnresolvedInput | undefined {
  if (before === undefined) return undefined;
  const findMoves = MOVES_BY_REASON[before.reason];
  const old = before.content;
  const fresh = after?.content;
  if (findMoves === undefined || !isObject(old) || !isObject(fresh)) return before;
  const removed = Object.keys(old).filter((key) => !(key in fresh));
  const added = Object.keys(fresh).filter((key) => !(key in old));
  const moves = findMoves(removed, added);
  const entries = Object.entries(old).map(([key, value]) => [moves.get(key) ?? key, value]);
  return { ...before, content: Object.fromEntries(entries) };
}
