import { posix } from 'node:path';
import type { Diagnostic } from '#core/model/diagnostic.ts';
import { nearestName } from '#core/text/nearest-name.ts';

/** Defines which documents a command needs, so that errors in unrelated files can be skipped. */
export interface Relevance {
  /** The kinds of schedules, their runs and their referents. */
  readonly kinds: readonly string[];
  /** Also report malformed Kubernetes objects of other kinds, as `validate` does. */
  readonly checksOtherKinds: boolean;
}

export function kindsMentionedIn(text: string): readonly string[] {
  const topLevel = [...text.matchAll(/^["']?kind["']?[ \t]*:[ \t]*["']?(\w*)/gm)];
  const isWhole = topLevel.length > 0 && !topLevel.some(([, kind]) => kind?.endsWith('List'));
  const found = isWhole ? topLevel : [...text.matchAll(/\bkind["']?[ \t]*:[ \t]*["']?(\w*)/g)];
  return found.map(([, kind = '']) => kind.replace(/(?<=.)List$/, ''));
}

/** Searches the raw text for a relevant kind, because the document may not parse. Templated kinds match. */
export function mayBeRelevant(text: string, { kinds }: Relevance): boolean {
  const stated = kindsMentionedIn(text);
  if (stated.length === 0) return /^(?:metadata|spec):|\bapiVersion["']?:[ \t]*\S+\//m.test(text);
  return stated.some(
    (kind) => ['', 'ENC'].includes(kind) || kinds.includes(kind) || nearestName(kind, kinds) !== undefined,
  );
}

/** Hooks use generateName. A Job or Pod without a name, an owner and a manager is not a run of any schedule. */
function isHook(text: string, errors: readonly Diagnostic[], relevance: Relevance): boolean {
  const kinds = relevance.kinds.filter((kind) => kind !== 'Job' && kind !== 'Pod');
  return (
    errors.length > 0 &&
    errors.every(({ code, path }) => code === 'InvalidMetadata' && path?.join('.') === 'metadata.name') &&
    /\bgenerateName\b/.test(text) &&
    !/\b(?:ownerReferences|managedBy|owner-uid)\b/.test(text) &&
    !mayBeRelevant(text, { ...relevance, kinds })
  );
}

/**
 * Why a document that yielded no object can be skipped, or undefined if its problems must be reported.
 * @param scanned the file was found in a directory, not named by the user
 */
export function skipReason(
  text: string,
  diagnostics: readonly Diagnostic[],
  scanned: boolean,
  relevance: Relevance,
): string | undefined {
  const errors = diagnostics.filter(({ severity }) => severity === 'error');
  const has = (code: Diagnostic['code']): boolean => diagnostics.some((one) => one.code === code);
  if (diagnostics.length === 0 || has('LimitExceeded') || has('InvalidEncoding')) return undefined;
  if (isHook(text, errors, relevance)) return 'an object with generateName that belongs to no schedule';
  if (scanned && diagnostics.every(({ severity }) => severity === 'note')) return 'a kustomization';
  if (mayBeRelevant(text, relevance)) return undefined;
  if (has('EncryptedFile')) return 'encrypted with SOPS';
  if (!scanned) return undefined;
  if (has('TemplateSyntax')) return 'a template';
  if (kindsMentionedIn(text).length === 0 || !/\bmetadata\b/.test(text)) return 'not a Kubernetes object';
  return relevance.checksOtherKinds ? undefined : 'a malformed object of an unrelated kind';
}

/** Returns a function that gives a file's path inside its Helm chart, or undefined outside of charts. */
export function chartPathResolver(files: readonly string[]): (file: string) => string | undefined {
  const charts = files
    .filter((file) => /(?:^|[/:])Chart\.yaml$/.test(file))
    .map((file) => file.slice(0, -'Chart.yaml'.length))
    .sort((a, b) => b.length - a.length);
  return (file) => {
    const chart = charts.find((prefix) => file.startsWith(prefix));
    return chart === undefined ? undefined : posix.normalize(file.slice(chart.length));
  };
}
