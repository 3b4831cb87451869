import { parse } from 'yaml';
import type { UnresolvedReason } from '#core/model/unresolved.ts';
import type { Json, JsonObject } from '#core/object/object.ts';
import { objectAt, scalarTextAt } from '#core/object/value-at.ts';
import { cronExpressionsIn } from '#core/text/cron-pattern.ts';
import { buildFailed } from '#review/repository/errors.ts';
import type { Checkout } from '#review/repository/files/checkout.ts';
import { withoutComments, withoutCrdSchemas } from '#review/repository/files/text-search.ts';
import { digest, type Workspace } from '#review/repository/workspace.ts';
import { KINDS_WITHOUT_RUNS, parseIfYaml } from '#source/comparable.ts';
import { defaultLimits } from '#source/limits.ts';
import { listItems } from '#source/objects/list-items.ts';
import { kindsMentionedIn, mayBeRelevant } from '#source/objects/unrelated.ts';
import { parseDocuments } from '#source/parse-data.ts';
import { splitDocuments } from '#source/text/split-documents.ts';

export interface DocumentOrigin {
  /** The manifest or template in the repository. */
  readonly file?: string | undefined;
  /** The ID of the remote chart or base that contains it. If that is unavailable, its gap has the same ID. */
  readonly part?: string | undefined;
}

/** One rendered object, not parsed yet. */
export interface RenderedDocument extends DocumentOrigin {
  readonly kind: string;
  readonly text: string;
}

/** A chart, base or file that could not be rendered and was left out. */
export interface RenderGap {
  readonly id: string;
  readonly reason: UnresolvedReason;
  readonly message: string;
  /** The name of the remote chart that is not available. */
  readonly chart?: string | undefined;
  readonly file: string;
  readonly line?: number;
  readonly content: JsonObject;
}

export interface RenderResult {
  readonly documents: readonly RenderedDocument[];
  readonly gaps: readonly RenderGap[];
}

export const GITOPS_KINDS = [
  'Kustomization',
  'HelmRelease',
  'ResourceSet',
  'Application',
  'ApplicationSet',
  'HelmChart',
];
/** Kinds that Flux and Argo CD objects refer to. They are parsed only when they are looked up. */
export const LOOKUP_KINDS = [
  'ConfigMap',
  'Secret',
  'ExternalSecret',
  'SealedSecret',
  'GitRepository',
  'OCIRepository',
  'HelmRepository',
  'ArtifactGenerator',
  'ResourceSetInputProvider',
];

const MAX_SHOWN = 1_000_000;

export function mentionsCron(text: string): boolean {
  return cronExpressionsIn(text).length > 0 && cronExpressionsIn(withoutComments(text)).length > 0;
}

/** Parses one document. Like kustomize and Helm, it lets the last of two equal keys win. */
export function parseValue(text: string, name: string): Json {
  const [first] = parseDocuments(name, text, 'kubectl');
  if (first === undefined || first.value !== undefined) return first?.value ?? null;
  try {
    return JSON.parse(
      JSON.stringify(parse(first.text, { uniqueKeys: false, merge: true, logLevel: 'error' })),
    );
  } catch (error) {
    throw buildFailed(`${name} is not valid YAML: ${(error as Error).message.replace(/:?\n.*/s, '')}`);
  }
}

export function parseMap(text: string, name: string, workspace: Workspace): JsonObject {
  const byText = workspace.once('parsed', () => new Map<string, JsonObject>());
  return byText.getOrInsertComputed(text, () =>
    workspace.cached(`parse ${digest(text)}`, () => objectAt(parseValue(text, name))),
  );
}

export function documentTexts(stream: string): readonly string[] {
  const documents = splitDocuments(stream, defaultLimits.documents);
  if (documents.length > defaultLimits.documents)
    throw buildFailed(`the output has more than ${defaultLimits.documents} documents`);
  return documents.map(({ text }) => text);
}

/** Reports the first YAML syntax error in a file. Most kinds are not parsed anywhere else. */
export function findSyntaxError(
  file: string,
  checkout: Checkout,
  workspace: Workspace,
): RenderGap | undefined {
  const text = checkout.text(file);
  if (text.length > MAX_SHOWN && !isFileChanged(file, workspace)) return undefined;
  const error = workspace.cached(`syntax ${digest(file, text)}`, () => {
    for (const { value, text: piece, lines } of parseDocuments(file, text, 'kubectl'))
      try {
        // The padding makes the message count lines from the start of the file.
        if (value === undefined) parseValue('\n'.repeat(lines[0] - 1) + piece, file);
      } catch (caught) {
        const { message } = caught as Error;
        return { message, line: Number(/ at line (\d+)/.exec(message)?.[1] ?? lines[0]) };
      }
    return false;
  });
  if (!error) return undefined;
  return {
    ...error,
    id: file,
    file,
    reason: 'build-failed',
    content: fingerprints([file], checkout, workspace),
  };
}

/** An item of `collect` is a kind, or `KIND/TEXT` for the objects of that kind that contain the text. */
export function shouldCollect(kind: string, text: string, { collect = [], once }: Workspace): boolean {
  const needles = once(`collect ${kind}`, () =>
    collect
      .filter((one) => one === kind || one.startsWith(`${kind}/`))
      .map((one) => one.slice(kind.length + 1)),
  );
  return needles.some((needle) => text.includes(needle));
}

export function canAffectSchedules(kind: string, text: string, workspace: Workspace): boolean {
  // Hooks and tests are not runs of a schedule.
  if (kind === 'Job' || kind === 'Pod') return /\b(?:managedBy|ownerReferences)\b/.test(text);
  if (kind === '' || KINDS_WITHOUT_RUNS.includes(kind)) return false;
  return (
    GITOPS_KINDS.includes(kind) ||
    LOOKUP_KINDS.includes(kind) ||
    isKnownKind(kind, workspace) ||
    mentionsCron(text)
  );
}

/** Includes misspellings, so that they are reported. */
export function isKnownKind(kind: string, { once, types }: Workspace): boolean {
  return once(`kind ${kind}`, () =>
    mayBeRelevant(`kind: ${kind}`, { kinds: types.map((type) => type.kind), checksOtherKinds: false }),
  );
}

/** The objects of a YAML stream. Lists are flattened. */
export function splitObjects(
  stream: string,
  originOf: (text: string) => DocumentOrigin,
): readonly RenderedDocument[] {
  return documentTexts(stream).flatMap((text): readonly RenderedDocument[] => {
    const [, kind] = /^kind: *["']?(\w+)/m.exec(text) ?? [];
    // The copy lets the rest of a large stream be garbage-collected.
    if (kind !== undefined && !kind.endsWith('List'))
      return [{ kind, text: Buffer.from(withoutCrdSchemas(text)).toString(), ...originOf(text) }];
    const [mentioned] = kindsMentionedIn(text);
    if (mentioned === undefined) return [];
    const origin = originOf(text);
    try {
      const value = objectAt(parseValue(text, 'the output'));
      return (listItems(value) ?? [value])
        .map((item) => ({ kind: scalarTextAt(item, 'kind'), text: JSON.stringify(item), ...origin }))
        .filter((one) => one.kind !== '');
    } catch {
      // The error is reported when the object is read, if its kind matters.
      return [{ kind: mentioned, text, ...origin }];
    }
  });
}

export function isFileChanged(file: string, { sides: [base, head] }: Workspace): boolean {
  if (base === undefined || head === undefined) return false;
  return base.has(file) !== head.has(file) || base.text(file) !== head.text(file);
}

/**
 * Represents files for comparison. A file that changed or has a cron expression is kept as parsed YAML or text, so
 * that its values can be compared. Any other file is reduced to a digest.
 */
export function fingerprints(files: Iterable<string>, checkout: Checkout, workspace: Workspace): JsonObject {
  const entries = [...files]
    .filter((file) => !file.endsWith('.md'))
    .map((file) => {
      const text = checkout.text(file);
      const id = digest(text);
      const isShown =
        isFileChanged(file, workspace) || workspace.cached(`cron ${id}`, () => mentionsCron(text));
      if (!isShown || text.length > MAX_SHOWN) return [file, id];
      const isData = /\.(?:ya?ml|json)$|\bKustomization$/.test(file);
      return [file, isData ? workspace.cached(`data ${id}`, () => parseIfYaml(text)) : text];
    });
  return Object.fromEntries(entries);
}
