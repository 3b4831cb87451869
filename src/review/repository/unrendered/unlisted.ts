/** Finds the new files and directories that their author meant to deploy, but that no build picks up. */

import { posix } from 'node:path';
import type { Diagnostic } from '#core/model/diagnostic.ts';
import { keyText } from '#core/object/key.ts';
import { scalarTextsAt } from '#core/object/value-at.ts';
import {
  findKustomizationFile,
  isKustomizationFile,
} from '#review/repository/builders/kustomization-file.ts';
import { innermostChart, isPartial, scheduleKindsIn } from '#review/repository/charts/chart-templates.ts';
import { templatesOf } from '#review/repository/charts/values-files.ts';
import type { RenderedEntryPoint } from '#review/repository/discovery/entry-point.ts';
import { mayDeployUnrenderedFiles } from '#review/repository/discovery/entry-points.ts';
import {
  ancestors,
  type Checkout,
  filesBelow,
  isTestData,
  isWithin,
  joinPaths,
} from '#review/repository/files/checkout.ts';
import { formerPath, isOnlyMoved } from '#review/repository/files/moved-files.ts';
import {
  declaredKinds,
  definedTemplates,
  namesIn,
  valuePathsIn,
  withoutComments,
} from '#review/repository/files/text-search.ts';
import type { RenderedVersion } from '#review/repository/targets/targets.ts';
import type { WalkContext } from '#review/repository/walk/walk.ts';
import { parseIfYaml } from '#source/comparable.ts';
import { NOT_FOR_DEPLOYMENT } from './unused-declarations.ts';

const DATA_KINDS = ['Secret', 'ExternalSecret', 'SealedSecret', 'PersistentVolumeClaim'];
const MANIFEST = /\.(?:ya?ml|json)$/;

type Side = Pick<RenderedVersion, 'context' | 'roots'>;

interface Omission {
  readonly cause: string;
  readonly fix: string;
}

/** Coverage reads these kinds only to see which claims are in use. */
function isOnlyUserOfData(kind: string): boolean {
  return /^(?:Pod|Job|Deployment|DaemonSet|Service|Namespace)$/.test(kind);
}

/** Includes the files with a misspelled extension, or none. */
export function mayBeManifest(file: string): boolean {
  return /\.(?:y[aml]{1,4}|json)$|(?:^|\/)[^./]+$/i.test(file);
}

function isUsed(file: string, { roots }: Side): boolean {
  return roots.some(({ used }) => used.has(file));
}

export function resourcesOf(kustomization: string, checkout: Checkout): readonly string[] {
  const value = parseIfYaml(checkout.text(kustomization));
  return ['resources', 'bases']
    .flatMap((field) => scalarTextsAt(value, field))
    .map((reference) => joinPaths(posix.dirname(kustomization), reference));
}

/** A kustomization can name a file in a comment, to say that it is left out on purpose. */
function isNamedIn(directory: string, path: string, checkout: Checkout): boolean {
  return checkout.children(directory).some((other) => {
    if (other === path || !(MANIFEST.test(other) || isKustomizationFile(other))) return false;
    const text = checkout.text(other);
    return namesIn(isKustomizationFile(other) ? text : withoutComments(text)).includes(posix.basename(path));
  });
}

function omittedFile(file: string, side: Side): Omission | undefined {
  const { checkout } = side.context;
  const directory = posix.dirname(file);
  const kustomization = findKustomizationFile(directory, checkout);
  if (!kustomization || !isUsed(kustomization, side) || isNamedIn(directory, file, checkout))
    return undefined;
  return {
    cause: `${posix.basename(kustomization)} does not list it`,
    fix: `add ${posix.basename(file)} to its resources`,
  };
}

/** The file is in a new directory, and the kustomization above that lists most of the directories next to it. */
function omittedDirectory(file: string, before: Checkout, side: Side): Omission | undefined {
  const { checkout } = side.context;
  const directory = ancestors(file).findLast((one) => !before.has(one));
  if (directory === undefined || NOT_FOR_DEPLOYMENT.test(posix.basename(directory))) return undefined;
  const parent = posix.dirname(directory);
  const kustomization = findKustomizationFile(parent, checkout);
  if (!kustomization || !isUsed(kustomization, side) || isNamedIn(parent, directory, checkout))
    return undefined;
  const resources = resourcesOf(kustomization, checkout);
  const siblings = checkout.children(parent).filter((one) => checkout.isDirectory(one) && before.has(one));
  const listed = siblings.filter((one) => resources.some((resource) => isWithin(one, resource)));
  if (2 * listed.length <= siblings.length) return undefined;
  // An overlay of what the kustomization deploys is an alternative to it.
  const isOverlay = filesBelow(checkout, directory)
    .filter(isKustomizationFile)
    .flatMap((one) => resourcesOf(one, checkout))
    .some((one) => one === parent || resources.includes(one));
  if (isOverlay) return undefined;
  const name = posix.basename(directory);
  return {
    cause: `${kustomization} does not list the directory ${name}`,
    fix: `add ${name} to its resources`,
  };
}

function misplacedTemplate(file: string, { context: { checkout } }: Side): Omission | undefined {
  const chart = innermostChart(file, checkout);
  const text = checkout.text(file);
  if (chart === undefined || valuePathsIn(text).length === 0) return undefined;
  const others = templatesOf(chart, checkout);
  if (others.includes('.Files') || others.includes(posix.basename(file))) return undefined;
  const templates = joinPaths(chart, 'templates');
  if (!isWithin(templates, file))
    return { cause: `Helm only renders the files in ${templates}`, fix: 'move it there' };
  if (!isPartial(file) || definedTemplates(text).length > 0) return undefined;
  return { cause: 'Helm renders no objects from a file of this name', fix: 'rename it' };
}

function skippedInDirectory(file: string, side: Side): Omission | undefined {
  const { roots, context } = side;
  const { checkout } = context;
  const directory = ancestors(file).find((one) => roots.some(({ deployed }) => deployed.has(one)));
  if (directory === undefined || mayDeployUnrenderedFiles(roots)) return undefined;
  const isBuilt = (one: string): boolean =>
    findKustomizationFile(one, checkout) !== undefined || checkout.has(joinPaths(one, 'Chart.yaml'));
  if (ancestors(file).some((one) => isWithin(directory, one) && isBuilt(one))) return undefined;
  if (!MANIFEST.test(file))
    return { cause: `only YAML and JSON files are read from ${directory}`, fix: 'end its name with .yaml' };
  const hasDeployedSubdirectory = checkout
    .children(directory)
    .filter(checkout.isDirectory)
    .some((one) => filesBelow(checkout, one).some((other) => isUsed(other, side)));
  if (posix.dirname(file) === directory || hasDeployedSubdirectory) return undefined;
  return {
    cause: `no subdirectory of ${directory} is read`,
    fix: 'move it up, or set directory.recurse in the Application',
  };
}

/** The file is in a new directory, and the same change points an Application at a path that does not exist. */
function missedByApplication(file: string, base: Side, head: Side): Omission | undefined {
  if (base.context.checkout.has(posix.dirname(file))) return undefined;
  const missingIn = ({ roots }: Side) =>
    roots
      .flatMap(({ unresolvedRenders }) => unresolvedRenders)
      .filter(({ reason }) => reason === 'missing-path');
  const known = new Set(missingIn(base).map(({ id }) => id));
  const { owner, message } = missingIn(head).find(({ id }) => !known.has(id)) ?? {};
  if (owner === undefined) return undefined;
  return {
    cause: `${keyText(owner.key)} names another path: ${message}`,
    fix: 'correct the path, or move the directory there',
  };
}

/** An example that gets an ordinary name is meant to be deployed, so it counts as new. */
function isMoved(file: string, { workspace }: WalkContext): boolean {
  const formerName = posix.basename(formerPath(file, workspace));
  return !NOT_FOR_DEPLOYMENT.test(formerName) && isOnlyMoved(file, workspace);
}

/** Drops the overlays with a schedule that are entry points only because the kustomization above them omits them. */
export function withoutForgotten(
  roots: readonly RenderedEntryPoint[],
  context: WalkContext,
): readonly RenderedEntryPoint[] {
  const { checkout, workspace } = context;
  const [before = checkout] = workspace.sides;
  return roots.filter(({ file, objects }) => {
    if (before.has(file) || !isKustomizationFile(file) || isMoved(file, context)) return true;
    const hasSchedule = objects.some(({ key }) =>
      workspace.scheduleTypes.some(({ kind }) => kind === key.kind),
    );
    return !hasSchedule || omittedDirectory(file, before, { roots, context }) === undefined;
  });
}

/**
 * Reports the new files with a schedule, or with something that a backup needs, that are left out by mistake.
 * @param withSchedules the unused kustomizations that render a schedule by themselves
 */
export function findUnlistedFiles(
  base: RenderedVersion,
  head: RenderedVersion,
  withSchedules: ReadonlySet<string>,
): readonly Diagnostic[] {
  const before = base.context.checkout;
  const { context, shown } = head;
  const { checkout, workspace } = context;
  const isData = (kind: string): boolean =>
    DATA_KINDS.includes(kind) || (workspace.collect?.includes(kind) === true && !isOnlyUserOfData(kind));
  const added = checkout.files
    .filter((file) => !before.has(file) && mayBeManifest(file) && !checkout.isLink(file))
    .filter((file) => !/(?:^|\/)\./.test(file) && !isTestData(file) && !context.isExcluded(file))
    .filter((file) => !NOT_FOR_DEPLOYMENT.test(posix.basename(file)));
  const omissionOf = (file: string, hasSchedule: boolean): Omission | undefined => {
    const misplaced = hasSchedule ? misplacedTemplate(file, head) : undefined;
    if (misplaced !== undefined || isUsed(file, head)) return misplaced;
    const omitted = omittedFile(file, head);
    if (omitted !== undefined || !hasSchedule) return omitted;
    return (
      omittedDirectory(file, before, head) ??
      skippedInDirectory(file, head) ??
      missedByApplication(file, base, head)
    );
  };
  return added.flatMap((file): Diagnostic | [] => {
    const text = checkout.text(file);
    const schedule = scheduleKindsIn(text, context)[0] ?? (withSchedules.has(file) ? 'schedule' : undefined);
    const kind = schedule ?? declaredKinds(text).find(isData);
    const omission = kind === undefined ? undefined : omissionOf(file, schedule !== undefined);
    if (omission === undefined || isMoved(file, context)) return [];
    return {
      code: 'UnlistedFile',
      severity: 'warning',
      place: { file: shown(file), line: 1, column: 1 },
      what: `the ${kind} in this new file is not deployed, because ${omission.cause}`,
      fix: omission.fix,
    };
  });
}
