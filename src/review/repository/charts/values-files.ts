/** Finds the values files of the charts in a repository by their content, and the order in which they are layered. */

import { posix } from 'node:path';
import { isValuesVariant } from '#review/repository/builders/helm.ts';
import {
  ancestors,
  type Checkout,
  chartOf,
  filesBelow,
  isTestData,
  isWithin,
  joinPaths,
} from '#review/repository/files/checkout.ts';
import { topLevelKeys, withoutComments } from '#review/repository/files/text-search.ts';
import { ENVIRONMENT_WORD } from '#review/repository/targets/clusters.ts';
import type { WalkContext } from '#review/repository/walk/walk.ts';
import { GIT_CRYPT } from '#source/objects/encrypted.ts';

type Context = Pick<WalkContext, 'checkout' | 'workspace' | 'isExcluded'>;

/** The paths in a chart that Helm reads by itself. */
const CHART_PART = /^(?:templates|charts|crds)\/|^(?:Chart|requirements|values)\.yaml$/;
/** A file that the environments in its directory share, such as `common.yaml` or `base/values.yaml`. */
const SHARED =
  /(?:^|\/)(?:(?:base|common|shared)\/[^/]+|(?:values[-._])?(?:base|common|shared|global|defaults?|values)(?:[-._]values)?\.ya?ml)$/;
/** The share of its top-level keys that a chart must know to own a file outside its directory. */
const MIN_KNOWN = 0.6;

export function templatesOf(chart: string, checkout: Checkout): string {
  return filesBelow(checkout, joinPaths(chart, 'templates')).map(checkout.text).join('\n');
}

/** The top-level keys that a chart has a default for, reads in a template or passes to a dependency. */
function knownKeys(chart: string, checkout: Checkout): ReadonlySet<string> {
  const text = (name: string): string => checkout.text(joinPaths(chart, name));
  const dependencies = /(?<=^[ -]+(?:name|alias): *["']?)[\w-]+/gm;
  return new Set([
    'global',
    ...topLevelKeys(text('values.yaml')),
    ...(withoutComments(templatesOf(chart, checkout)).match(/(?<=\.Values(?:\.| "))[\w-]+/g) ?? []),
    ...(`${text('Chart.yaml')}\n${text('requirements.yaml')}`.match(dependencies) ?? []),
  ]);
}

/** The charts that are not part of another one, without libraries. */
export function chartsIn(checkout: Checkout): readonly string[] {
  return checkout.files
    .filter((file) => posix.basename(file) === 'Chart.yaml' && !isTestData(file))
    .filter((file) => !/^type: *["']?library/m.test(checkout.text(file)))
    .map((file) => posix.dirname(file))
    .filter((chart) => chartOf(joinPaths(chart, 'Chart.yaml'), checkout) === chart);
}

/**
 * Returns a function that names the one chart that a file holds values for: the chart around it, or else the best
 * match by its path, by its keys and by distance.
 */
export function chartFinder(
  charts: readonly string[],
  checkout: Checkout,
  minKnown = MIN_KNOWN,
): (file: string) => string | undefined {
  const known = new Map<string, ReadonlySet<string>>();
  return (file) => {
    const [around, keys] = [chartOf(file, checkout), topLevelKeys(checkout.text(file))];
    const inner = around === undefined ? '' : posix.relative(around, file);
    if (isValuesVariant(inner)) return around;
    if (CHART_PART.test(inner) || (keys.includes('apiVersion') && keys.includes('kind'))) return undefined;
    const [best, second] = (around === undefined ? charts : [around])
      .flatMap((chart) => {
        const own = known.getOrInsertComputed(chart, () => knownKeys(chart, checkout));
        const share = keys.filter((key) => own.has(key)).length / keys.length;
        const isNamed = `/${file}`.replaceAll('.', '/').includes(`/${posix.basename(chart)}/`);
        const nearness = ancestors(chart).filter((one) => isWithin(one, file)).length / 1000;
        return share > 0 && share >= minKnown ? { chart, rank: Number(isNamed) + share + nearness } : [];
      })
      .sort((a, b) => b.rank - a.rank);
    return best?.rank === second?.rank ? undefined : best?.chart;
  };
}

function findOwners(checkout: Checkout): ReadonlyMap<string, string> {
  const find = chartFinder(chartsIn(checkout), checkout);
  const hidden = (path: string): string => /^(?:.*\/)?\.[^/]+/.exec(path)?.[0] ?? '';
  const owners = new Map<string, string>();
  for (const file of checkout.files.filter((one) => /\.ya?ml$/.test(one) && !isTestData(one))) {
    const chart = find(file);
    if (chart !== undefined && hidden(file) === hidden(chart)) owners.set(file, chart);
  }
  return owners;
}

function ownersBySide({ workspace }: Context): readonly ReadonlyMap<string, string>[] {
  return workspace.once('values files', () => workspace.sides.map(findOwners));
}

export function ownerOfValues(file: string, context: Context): string | undefined {
  return ownersBySide(context)
    .map((side) => side.get(file))
    .find((chart) => chart && context.checkout.has(joinPaths(chart, 'Chart.yaml')));
}

/** Both sides of a diff agree on the result, so that an edit of a file's keys neither adds nor removes a target. */
function valuesFilesOf(chart: string, context: Context): readonly string[] {
  return [...new Set(ownersBySide(context).flatMap((side) => [...side.keys()]))]
    .filter((file) => context.checkout.has(file) && ownerOfValues(file, context) === chart)
    .sort();
}

/** The settings in a chart's directory that have no effect unless a release names them. */
export function ignoredByHelm(chart: string, context: Context): readonly string[] {
  if (withoutComments(templatesOf(chart, context.checkout)).includes('.Files'))
    return valuesFilesOf(chart, context);
  return filesBelow(context.checkout, chart).filter(
    (file) => /\.(?:ya?ml|gotmpl)$/.test(file) && !CHART_PART.test(posix.relative(chart, file)),
  );
}

export function namesEnvironment(file: string): boolean {
  return file.search(ENVIRONMENT_WORD) >= 0;
}

/**
 * Whether a file with a shared name is an environment, such as a site called "base". It then states its name under the
 * same key as another environment does.
 */
function statesOwnName(file: string, files: readonly string[], { workspace }: Context): boolean {
  const keysWithName = (one: string): readonly string[] => {
    const name = posix.basename(one).replace(/^values[-._]|(?:[-._]values)?\.ya?ml$/g, '');
    return workspace.sides
      .flatMap(({ text }) => [...withoutComments(text(one)).matchAll(/^(\w+): *["']?([\w-]+)["']?\s*$/gm)])
      .flatMap(([, key = '', value]) => (value === name ? key : []));
  };
  const keys = keysWithName(file);
  if (keys.length === 0) return false;
  return files.some((other) => other !== file && keysWithName(other).some((key) => keys.includes(key)));
}

/** The values files of each environment of a chart: first those that it shares with others, and then its own. */
export function environmentsOf(chart: string, context: Context): readonly (readonly string[])[] {
  // Secrets and other overrides are only applied on top of an environment.
  const isOverride = (file: string, name = posix.basename(file)): boolean =>
    name.includes('secret') ||
    context.workspace.sides.some(({ text }) => text(file).startsWith(GIT_CRYPT)) ||
    (posix.dirname(file) === chart &&
      !name.includes('values') &&
      !SHARED.test(name) &&
      !namesEnvironment(name));
  const files = valuesFilesOf(chart, context).filter(
    (file) => !isOverride(file) && !context.isExcluded(file),
  );
  const sharedFiles = new Set(
    files.filter((file) => SHARED.test(file) && !statesOwnName(file, files, context)),
  );
  const scopeOf = (file: string): string => (sharedFiles.has(file) ? file.replace(SHARED, '') || '.' : file);
  const isBelow = (shared: string, file: string): boolean =>
    sharedFiles.has(shared) && scopeOf(shared) !== scopeOf(file) && isWithin(scopeOf(shared), file);
  return files
    .filter((file) => !files.some((other) => isBelow(file, other)))
    .map((file) => [
      ...files.filter((one) => isBelow(one, file)).sort((a, b) => scopeOf(a).length - scopeOf(b).length),
      file,
    ]);
}
