/** Finds the changed files with a schedule that the user's renderers do not print. */

import { posix } from 'node:path';
import { scalarTextAt } from '#core/object/value-at.ts';
import { scheduleKindsIn } from '#review/repository/charts/chart-templates.ts';
import { isTestData } from '#review/repository/files/checkout.ts';
import type { RenderedVersion } from '#review/repository/targets/targets.ts';
import { findUnlistedFiles, mayBeManifest } from '#review/repository/unrendered/unlisted.ts';
import { isFileChanged } from '#review/repository/walk/documents.ts';
import { parseDocuments } from '#source/parse-data.ts';
import type { ChangedFiles } from './changed-files.ts';
import { notChecked, schedulesOf, type Versions } from './trial.ts';

/** The names of the schedules in a plain manifest. A template has none. */
function namesIn(file: string, { context }: RenderedVersion): readonly string[] {
  const kinds = scheduleKindsIn(context.checkout.text(file), context);
  const objects = parseDocuments(file, context.checkout.text(file)).map(({ value = null }) => value);
  const schedules = objects.filter((one) => kinds.includes(scalarTextAt(one, 'kind')));
  return schedules
    .map((one) => scalarTextAt(one, 'metadata', 'name'))
    .filter((name) => /^[\w.-]+$/.test(name));
}

function scheduleTexts(version: RenderedVersion): readonly string[] {
  return schedulesOf(version).map(({ document }) => document.text);
}

/** A renderer does not say which files it has read, so this looks for the file in its output. */
function isPrinted(file: string, [base, head]: Versions): boolean {
  const printed = schedulesOf(head);
  const names = namesIn(file, head);
  // kustomize can add a prefix and a suffix.
  if (names.length > 0)
    return names.every((name) => printed.some(({ key }) => `-${key.name}-`.includes(`-${name}-`)));
  const [before, after] = [scheduleTexts(base), scheduleTexts(head)];
  const fromHelm = after.filter((text) => text.includes('# Source: '));
  if (fromHelm.length > 0 && file.includes('templates/'))
    return fromHelm.some((text) => text.includes(`/${posix.basename(file)}`));
  return before.join() !== after.join();
}

export function accountForLeftOutFiles(versions: Versions): ChangedFiles {
  const [base, head] = versions;
  const { checkout, workspace, isExcluded } = head.context;
  const isChanged = (file: string): boolean => isFileChanged(file, workspace);
  const leftOut = checkout.files
    .filter((file) => mayBeManifest(file) && !isExcluded(file) && !isTestData(file) && isChanged(file))
    .filter((file) => scheduleKindsIn(checkout.text(file), head.context).length > 0)
    .filter((file) => !isPrinted(file, versions));
  const used = new Set(checkout.files.filter((file) => !leftOut.includes(file)));
  const asRead = { ...head, roots: head.roots.map((root) => ({ ...root, used })) };
  return {
    trials: leftOut.map((file) => notChecked(file, 'no renderer prints it', versions)),
    problems: findUnlistedFiles(base, asRead, new Set()),
    isChanged,
  };
}
