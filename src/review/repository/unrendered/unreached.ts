/** A file that no build read, but that may affect schedules. A diff lists it as unresolved. */

import { posix } from 'node:path';
import type { UnresolvedInput } from '#core/model/unresolved.ts';
import {
  findKustomizationFile,
  isKustomizationFile,
} from '#review/repository/builders/kustomization-file.ts';
import type { RenderedEntryPoint } from '#review/repository/discovery/entry-point.ts';
import {
  manifestFiles,
  mayDeployUnrenderedFiles,
  rendersOrDeploysFile,
} from '#review/repository/discovery/entry-points.ts';
import {
  ancestors,
  type Checkout,
  chartOf,
  filesBelow,
  isTestData,
  isWithin,
  joinPaths,
} from '#review/repository/files/checkout.ts';
import { exportsIn } from '#review/repository/files/exports.ts';
import { mentionsFluxKustomization, withoutComments } from '#review/repository/files/text-search.ts';
import {
  canAffectSchedules,
  fingerprints,
  isFileChanged,
  mentionsCron,
} from '#review/repository/walk/documents.ts';
import type { UnresolvedRender } from '#review/repository/walk/unresolved-render.ts';
import type { WalkContext } from '#review/repository/walk/walk.ts';
import { KINDS_WITHOUT_RUNS } from '#source/comparable.ts';
import { kindsMentionedIn } from '#source/objects/unrelated.ts';
import { HELMFILE, rendererAdvice } from './renderer-advice.ts';

export interface UnrenderedFile extends UnresolvedInput {
  /** The kustomization next to it was rendered and does not list it. */
  readonly isUnlisted: boolean;
}

const CONFIGURATION = /\.(?:ya?ml|json|jsonnet|libsonnet|gotmpl|cue|j2)$/;
const TEST_CODE = /(?:^|\/)test_[^/]+$|[._](?:test|spec)\.\w+$/;

function looksLikeSchedule(
  file: string,
  mayBeDeployed: boolean,
  { checkout, workspace }: WalkContext,
): boolean {
  if (!CONFIGURATION.test(file)) return false;
  if (mayBeDeployed && HELMFILE.test(file)) return true;
  const text = checkout.text(file);
  // A dependency can hold schedules that no file here mentions.
  if (mayBeDeployed && posix.basename(file) === 'Chart.yaml' && /^dependencies:/m.test(text)) return true;
  const stated = kindsMentionedIn(withoutComments(text));
  // CI workflows and other tools' settings have cron expressions too.
  if (/\.json$|(?:^|\/)\./.test(file) && stated.length === 0) return false;
  return (
    stated.some((kind) => workspace.scheduleTypes.some((type) => type.kind === kind)) ||
    (mentionsCron(text) && !stated.some((kind) => KINDS_WITHOUT_RUNS.includes(kind)))
  );
}

/** Whether a build that read this file could change a schedule through it. */
function canFeedBuild(file: string, hasUnfollowed: boolean, { checkout, workspace }: WalkContext): boolean {
  if (/(?:^|\/)\.argocd-source[^/]*$|(?:^|\/)\.sourceignore$/.test(file)) return true;
  if (/(?:^|\/)\.|\.(?:md|png|jpe?g|svg|gif)$/.test(file)) return false;
  if (TEST_CODE.test(file) && !CONFIGURATION.test(file)) return false;
  if (isKustomizationFile(file) || chartOf(file, checkout) !== undefined) return true;
  const text = withoutComments(checkout.text(file));
  const stated = text.includes('apiVersion') ? kindsMentionedIn(text) : [];
  if (stated.length > 0)
    return /\bbuiltin\b/.test(text) || stated.some((kind) => canAffectSchedules(kind, text, workspace));
  // Patches, values and generator inputs have no kind. Next to an application's source, JSON is rarely one of them.
  const isInput = file.endsWith('.json') ? hasUnfollowed || mentionsCron(text) : CONFIGURATION.test(file);
  return isInput || ancestors(file).some((one) => findKustomizationFile(one, checkout));
}

/** Whether the unresolved input could refer to files of this repository that were not read. */
function hidesFiles({ reason, owner, file }: UnresolvedRender): boolean {
  if (['unsupported-kind', 'unset-variable', 'missing-path', 'remote-chart'].includes(reason)) return false;
  // An unavailable remote chart or base hides no local files, and neither does an unresolved schedule.
  if (file !== undefined) return reason === 'build-failed';
  return owner === undefined || /^(?:Kustomization|ResourceSet|Application(?:Set)?)$/.test(owner.key.kind);
}

/** A build stops at its first error, so its Applications are unknown. They are usually in a directory beside their files. */
function mayDeployThrough({ inputs = [] }: UnresolvedRender, file: string): boolean {
  const parents = inputs.map((input) => posix.dirname(posix.dirname(input)));
  return parents.some((parent) => parent === '.' || file.startsWith(`${parent}/`));
}

function isInComponent(file: string, { checkout }: WalkContext): boolean {
  const kustomization = findKustomizationFile(posix.dirname(file), checkout);
  return kustomization !== undefined && kindsMentionedIn(checkout.text(kustomization)).includes('Component');
}

/** Whether the rendered kustomization next to the file lists it only in a comment. */
function isCommentedOut(file: string, used: ReadonlySet<string>, { checkout }: WalkContext): boolean {
  const kustomization = findKustomizationFile(posix.dirname(file), checkout);
  if (kustomization === undefined || !used.has(kustomization)) return false;
  const name = posix.basename(file);
  const lines = checkout
    .text(kustomization)
    .split('\n')
    .filter((line) => line.split(/[\s"',[\]]/).some((word) => word === name || word === `./${name}`));
  return lines.length > 0 && lines.every((line) => /^\s*#[\s#]*-\s/.test(line));
}

function leadsTo(link: string, path: string, checkout: Checkout): boolean {
  try {
    return isWithin(checkout.resolve('.', link), path);
  } catch {
    return false;
  }
}

function adviceFor(path: string, checkout: Checkout): string {
  const link = checkout.files.find((one) => checkout.isLink(one) && leadsTo(one, path, checkout));
  if (link !== undefined)
    return `Flux leaves out the symbolic link ${link}, so list its target in a kustomization`;
  const isManifest = checkout.text(path).includes('apiVersion') || isKustomizationFile(path);
  const advice = isManifest
    ? 'list it in a kustomization or Application, or pass --entry'
    : 'if it is a chart or a values file, list it in the repository.charts setting';
  return rendererAdvice(path, checkout) ?? advice;
}

function whyUnrendered(
  path: string,
  failedBuild: UnresolvedRender | undefined,
  { checkout, workspace }: WalkContext,
): string {
  if (failedBuild)
    return `a build that may deploy it fails: ${failedBuild.message}; fix that build, or pass --entry`;
  const cause = 'nothing was found that deploys it';
  const isRemoved = workspace.sides.at(-1)?.has(path) === false;
  return isRemoved ? cause : `${cause}; ${adviceFor(path, checkout)}`;
}

/**
 * The unread files that look like schedules. If some Flux or Argo CD object was not followed, every changed file that
 * could feed a build is included too.
 * @param isScoped the user named the entry points, so the rest of the repository does not count
 */
export function findUnrenderedFiles(
  roots: readonly RenderedEntryPoint[],
  context: WalkContext,
  shown: (file: string) => string,
  isScoped: boolean,
): readonly UnrenderedFile[] {
  const { checkout, workspace } = context;
  const used = new Set(roots.flatMap((root) => [...root.used]));
  const unread = checkout.files.filter(
    (file) => !used.has(file) && !checkout.isLink(file) && !context.isExcluded(file) && !isTestData(file),
  );
  const unresolvedRenders = roots.flatMap((root) => root.unresolvedRenders);
  const mayBeDeployed = mayDeployUnrenderedFiles(roots);
  const isUndiscovered = (file: string): boolean =>
    !roots.some((root) => rendersOrDeploysFile(root, file)) && mentionsFluxKustomization(checkout.text(file));
  const hasUnfollowed =
    unresolvedRenders.some(hidesFiles) ||
    roots.some(({ otherRepositories }) => otherRepositories.size > 0) ||
    (!isScoped && manifestFiles(context).some(isUndiscovered));
  const isIncomplete = hasUnfollowed || (!isScoped && mayBeDeployed);
  const listsSchedules = !isScoped || unresolvedRenders.some(({ reason }) => reason === 'generator');
  // They have a check of their own.
  const exportValues = exportsIn(context, () => true, isScoped).map(({ file }) => file);
  const files = unread.filter((file) => {
    if (exportValues.includes(file)) return false;
    return (
      (isIncomplete && isFileChanged(file, workspace) && canFeedBuild(file, hasUnfollowed, context)) ||
      (listsSchedules && looksLikeSchedule(file, mayBeDeployed, context))
    );
  });
  // A chart that is never rendered counts as a whole.
  const units = files.map((file) => {
    const chart = chartOf(file, checkout);
    return chart === undefined || used.has(joinPaths(chart, 'Chart.yaml')) ? file : chart;
  });
  const failedBuilds = unresolvedRenders.filter((one) => one.reason === 'build-failed' && hidesFiles(one));
  // An unresolved release lists the changes to its values files itself, and knows which of them are secret.
  const releaseValues = new Set(
    unresolvedRenders.flatMap(({ reason, inputs = [] }) => (reason === 'unknown-values' ? inputs : [])),
  );
  return [...new Set(units)].map((path): UnrenderedFile => {
    const isUnlisted = used.has(findKustomizationFile(posix.dirname(path), checkout) ?? '');
    const failedBuild = isUnlisted ? undefined : failedBuilds.find((one) => mayDeployThrough(one, path));
    const ownFiles = filesBelow(checkout, path).filter((file) => !releaseValues.has(file));
    return {
      id: path,
      isUnlisted,
      ...(!isScoped && isCommentedOut(path, used, context) && { use: 'unused' }),
      ...(!isIncomplete && !isScoped && { use: isInComponent(path, context) ? 'optional' : 'unused' }),
      ...(failedBuild && { isBehindFailedBuild: true }),
      reason: 'not-rendered',
      message: `${path} may hold a schedule, but ${whyUnrendered(path, failedBuild, context)}`,
      file: shown(checkout.isDirectory(path) ? joinPaths(path, 'Chart.yaml') : path),
      line: 1,
      needsRenderer: rendererAdvice(path, checkout) !== undefined,
      content: fingerprints(ownFiles, checkout, workspace),
    };
  });
}
