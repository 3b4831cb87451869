/** Renders a manifest or a kustomization that no build read. */

import { posix } from 'node:path';
import type { Diagnostic } from '#core/model/diagnostic.ts';
import {
  findKustomizationFile,
  isKustomizationFile,
} from '#review/repository/builders/kustomization-file.ts';
import {
  filesEntry,
  findOverlays,
  manifestFiles,
  overlayEntry,
} from '#review/repository/discovery/entry-points.ts';
import { RepositoryError } from '#review/repository/errors.ts';
import { ancestors } from '#review/repository/files/checkout.ts';
import { formerPath } from '#review/repository/files/moved-files.ts';
import { withoutComments } from '#review/repository/files/text-search.ts';
import type { RenderedVersion } from '#review/repository/targets/targets.ts';
import { resourcesOf } from '#review/repository/unrendered/unlisted.ts';
import { NOT_FOR_DEPLOYMENT } from '#review/repository/unrendered/unused-declarations.ts';
import { findSyntaxError } from '#review/repository/walk/documents.ts';
import {
  type Attempt,
  attempt,
  NO_ATTEMPT,
  notChecked,
  type Trial,
  toSourced,
  type Versions,
} from './trial.ts';

/** The outermost kustomization that includes the file, because only that completes a base or a patch. */
async function overlayOf(file: string, { context }: RenderedVersion): Promise<string | undefined> {
  const side = context.workspace.sides.indexOf(context.checkout);
  const overlays = await context.workspace.once(`overlays of side ${side}`, () =>
    findOverlays(manifestFiles(context), context),
  );
  return overlays.topLevel.includes(file) ? file : overlays.including(file)?.[0];
}

/** A repository that has no kustomization in use must not need kustomize. */
function withoutProgram(error: unknown): Attempt {
  if (error instanceof RepositoryError) return NO_ATTEMPT;
  throw error;
}

/** Whether a kustomization lists the file as whole objects, and not as a patch. */
function isResource(file: string, [, { context }]: Versions): boolean {
  return ancestors(file)
    .flatMap((directory) => findKustomizationFile(directory, context.checkout) ?? [])
    .some((kustomization) => resourcesOf(kustomization, context.checkout).includes(file));
}

/** A new syntax error is a problem, unless the file is a template for another tool. */
function unrendered(file: string, versions: Versions): Trial {
  const [base, head] = versions;
  const { checkout, workspace } = head.context;
  const old = findSyntaxError(formerPath(file, workspace), base.context.checkout, workspace);
  const fresh = findSyntaxError(file, checkout, workspace);
  const isTemplate = /\{[{%]|<%|^\s*\$[{(]/m.test(withoutComments(checkout.text(file)));
  if (fresh === undefined || isTemplate || !/\.ya?ml$/.test(file))
    return notChecked(file, 'it does not render by itself', versions);
  const trial = notChecked(file, 'it is not valid YAML', versions);
  if (old !== undefined) return trial;
  const place = { ...trial.place, line: fresh.line ?? 1 };
  const problem: Diagnostic = { code: 'BuildFailed', severity: 'error', place, what: fresh.message };
  return { ...trial, problems: [problem] };
}

/** Without an overlay, the file is rendered alone. */
async function attemptWith(
  overlay: string | undefined,
  file: string,
  version: RenderedVersion,
): Promise<Attempt> {
  if (!version.context.checkout.has(overlay ?? file)) return NO_ATTEMPT;
  const { render } =
    overlay === undefined ? filesEntry(file, [file], '.') : overlayEntry(overlay, version.context);
  return attempt(render, version).catch(withoutProgram);
}

/** A moved file is rendered at its old path, with the overlay that it had there. */
async function attemptInBase(
  overlay: string | undefined,
  file: string,
  base: RenderedVersion,
): Promise<Attempt> {
  const { workspace } = base.context;
  const former = formerPath(file, workspace);
  if (former === file) return attemptWith(overlay && formerPath(overlay, workspace), file, base);
  const built = await attemptWith(await overlayOf(former, base), former, base);
  return built.schedules.length > 0 ? built : attemptWith(undefined, former, base);
}

/** Undefined if that renders no schedule. */
async function renderWith(
  overlay: string | undefined,
  file: string,
  versions: Versions,
): Promise<Trial | undefined> {
  const [base, head] = versions;
  const fresh = await attemptWith(overlay, file, head);
  const after = toSourced(fresh, file, head);
  if (after.length === 0) return undefined;
  const old = await attemptInBase(overlay, file, base);
  const how = overlay === undefined || isKustomizationFile(file) ? 'by itself' : `with ${overlay}`;
  return {
    path: file,
    place: { file: head.shown(file), line: 1, column: 1 },
    message: `its schedule was rendered ${how} and validated, but does not count as deployed`,
    before: toSourced(old, file, base),
    after,
    related: [head.shown(file)],
    problems: [],
  };
}

/** Undefined for a kustomization that has no schedule, or does not build by itself. */
export async function tryManifest(file: string, versions: Versions): Promise<Trial | undefined> {
  const overlay = await overlayOf(file, versions[1]);
  const isKustomization = isKustomizationFile(file);
  if (overlay === undefined && isKustomization) return undefined;
  const name = posix.basename(file);
  if (overlay === undefined && (NOT_FOR_DEPLOYMENT.test(name) || name.includes('patch')))
    return notChecked(file, 'its name suggests that it is not applied as it is', versions);
  const trial = await renderWith(overlay, file, versions);
  if (trial !== undefined || isKustomization) return trial;
  // Another file may break the kustomization.
  const isWhole = overlay !== undefined && isResource(file, versions);
  const alone = isWhole ? await renderWith(undefined, file, versions) : undefined;
  return alone ?? unrendered(file, versions);
}
