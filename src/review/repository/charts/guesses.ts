/** A pipeline may install a chart with other values than those that were found. Comparing both sides limits the doubt. */

import { posix } from 'node:path';
import { cronExpressionsIn } from '#core/text/cron-pattern.ts';
import { isFailed, type RenderedEntryPoint } from '#review/repository/discovery/entry-point.ts';
import { withoutComments } from '#review/repository/files/text-search.ts';
import type { RenderedVersion } from '#review/repository/targets/targets.ts';
import type { UnrenderedFile } from '#review/repository/unrendered/unreached.ts';
import { fingerprints, isFileChanged } from '#review/repository/walk/documents.ts';
import { idOf } from '#review/repository/walk/rendered-object.ts';
import { namesEnvironment } from './values-files.ts';

/** Marks the failed builds below an entry point, such as a chart of Applications, that the change repairs. */
function withRepairedBuilds(
  root: RenderedEntryPoint,
  head: RenderedEntryPoint | undefined,
): RenderedEntryPoint {
  if (head === undefined || !root.mayLackValues) return root;
  const rendered = new Set(head.manifests.map(idOf));
  for (const { id } of head.unresolvedRenders) rendered.delete(id);
  const unresolvedRenders = root.unresolvedRenders.map((one) =>
    rendered.has(one.id) ? { ...one, hasAllValues: true } : one,
  );
  return { ...root, unresolvedRenders };
}

/**
 * A release that renders on one side lacks no values, so its failure on the other side is an error. One that never
 * renders is dropped if it was discovered, its file names no environment and the chart renders with another file.
 */
export function withoutWrongGuesses(versions: readonly RenderedVersion[]): readonly RenderedVersion[] {
  const working = versions.flatMap(({ roots }) => roots.filter((root) => root.isGuess && !isFailed(root)));
  const judge = (root: RenderedEntryPoint, isBase: boolean): RenderedEntryPoint | [] => {
    if (!isFailed(root)) {
      const head = versions[1]?.roots.find(({ name }) => name === root.name);
      return isBase ? withRepairedBuilds(root, head) : root;
    }
    if (!root.isGuess) return root;
    if (working.some(({ name }) => name === root.name)) {
      // A change that repairs the chart shows that no dependency was the cause.
      const unresolvedRenders = root.unresolvedRenders.map((one) =>
        isBase ? { ...one, reason: 'build-failed' as const } : one,
      );
      return { ...root, unresolvedRenders, mayLackValues: false };
    }
    const isNeeded =
      !root.mayLackValues ||
      namesEnvironment(posix.relative(root.chart ?? '.', root.name)) ||
      !working.some(({ chart, isFallback }) => chart === root.chart && !isFallback);
    return isNeeded ? root : [];
  };
  return versions.map((one, index) => ({
    ...one,
    roots: one.roots.flatMap((root) => judge(root, index === 0)),
  }));
}

function shows({ manifests, unresolvedRenders }: RenderedEntryPoint, cron: string): boolean {
  return (
    manifests.some(
      ({ document }) => document.text.includes(cron) && withoutComments(document.text).includes(cron),
    ) || unresolvedRenders.some(({ content }) => JSON.stringify(content).includes(cron))
  );
}

/** The items that are more frequent in the first list than in the second. */
function surplus(items: readonly string[], others: readonly string[]): readonly string[] {
  const count = (all: readonly string[], item: string): number => all.filter((one) => one === item).length;
  return items.filter((item) => count(items, item) > count(others, item));
}

/**
 * The changed files with a new cron expression that their releases do not show, so that it may belong to a schedule
 * that the pipeline turns on. It trips a guard if it replaces another one and no release at all shows it.
 * @returns one list per side
 */
export function findEditsWithoutEffect(
  before: RenderedVersion,
  after: RenderedVersion,
): readonly (readonly UnrenderedFile[])[] {
  const { workspace } = after.context;
  const read = new Set(after.roots.flatMap(({ isGuess, used }) => (isGuess ? [...used] : [])));
  const edits = [...read]
    .filter((file) => /\.(?:ya?ml|tpl)$/.test(file) && isFileChanged(file, workspace))
    .flatMap((file) => {
      const [old = [], fresh = []] = [before, after].map(({ context }) =>
        cronExpressionsIn(withoutComments(context.checkout.text(file))),
      );
      const hidden = surplus(fresh, old).filter(
        (cron) => !after.roots.some((root) => root.used.has(file) && shows(root, cron)),
      );
      const trips =
        surplus(old, fresh).length > 0 &&
        hidden.some((cron) => !after.roots.some((root) => shows(root, cron)));
      return hidden.length === 0 ? [] : { file, cron: hidden[0], trips };
    });
  return [before, after].map(({ context, shown }) =>
    edits.map(({ file, cron, trips }) => ({
      id: file,
      isUnlisted: false,
      ...(!trips && { use: 'optional' }),
      reason: 'unknown-values',
      message: `"${cron}" has no effect with the values files that were found; list those that the pipeline passes in the repository.charts setting`,
      file: shown(file),
      line: 1,
      content: fingerprints([file], context.checkout, workspace),
    })),
  );
}
