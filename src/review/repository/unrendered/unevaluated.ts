import { posix } from 'node:path';
import { leavesOf, type UnresolvedInput } from '#core/model/unresolved.ts';
import { isObject } from '#core/object/canonical.ts';
import { keyId } from '#core/object/key.ts';
import type { Json, ObjectKey, SourcedObject } from '#core/object/object.ts';
import { groupOf, type ResourceType } from '#core/object/resource.ts';
import { textMember } from '#core/object/value-at.ts';
import { looksLikeCron } from '#core/text/cron-pattern.ts';
import { namesIn, withoutComments } from '#review/repository/files/text-search.ts';
import { describeUnsupportedSchedule, parseEmbeddedYaml } from '#source/comparable.ts';
import type { SourceText } from '#source/manifests.ts';
import { isKustomization } from '#source/objects/interpret.ts';
import { declaredKey } from '#source/objects/object-key.ts';
import { chartPathResolver, mayBeRelevant } from '#source/objects/unrelated.ts';
import { type DataDocument, parseDocuments } from '#source/parse-data.ts';

/** One side of a comparison that was read as plain manifests. */
export interface PlainManifests {
  readonly texts: readonly SourceText[];
  readonly objects: readonly SourcedObject[];
}

interface Context {
  readonly types: readonly ResourceType[];
  readonly pathInChart: (file: string) => string | undefined;
  /** Every word of the kustomizations and the Flux and Argo CD objects: the files and objects that they may use. */
  readonly mentioned: ReadonlySet<string>;
  /** The lines at which the evaluated objects of a file start. */
  readonly evaluated: ReadonlyMap<string, ReadonlySet<number>>;
}

type Description = Pick<UnresolvedInput, 'reason' | 'message'> & { readonly content?: Json };

const FLUX =
  /\bapiVersion["']?:\s*["']?(?:(?:kustomize|helm|source)\.toolkit\.fluxcd|fluxcd\.controlplane)\.io\//;
const ARGO = /\bapiVersion["']?:\s*["']?argoproj\.io\//;
const KUSTOMIZATION = /(?:^|[/:])(?:kustomization\.ya?ml|Kustomization)$/;

function notRendered(what: string): Description {
  return { reason: 'not-rendered', message: `${what} is only evaluated with --repo or --renderer` };
}

function describeObject(
  { group, kind, name }: ObjectKey,
  spec: Json | undefined,
  context: Context,
): Description | undefined {
  if (group === 'argoproj.io' && kind.startsWith('Application')) return notRendered('an Argo CD object');
  if (group === '' && ['ConfigMap', 'Secret'].includes(kind) && context.mentioned.has(name))
    return notRendered('a source of variables or values');
  return describeUnsupportedSchedule({ group, kind }, spec, context.types);
}

function describeData(
  name: string,
  value: Json | undefined,
  { mentioned }: Context,
): Description | undefined {
  const base = posix.basename(name);
  if (Array.isArray(value) && value.some((item) => textMember(item, 'op') !== undefined))
    return notRendered('a patch');
  if (mentioned.has(base) || /values|helmfile|sonnet$|\.sourceignore$/.test(name))
    return notRendered('an input of a renderer');
  // CI workflows and dependency bots have cron expressions too.
  if (/(?:^|\/)\.[^./]|renovate/.test(name)) return undefined;
  const hasCron = leavesOf(value ?? null).some((leaf) => looksLikeCron(leaf.value));
  return hasCron ? notRendered('a file with a cron expression') : undefined;
}

function startLinesByFile(objects: readonly SourcedObject[]): Context['evaluated'] {
  const byFile = new Map<string, Set<number>>();
  for (const { file, line } of objects.flatMap(({ placeOf }) => placeOf?.([]) ?? []))
    byFile.getOrInsertComputed(file, () => new Set()).add(line);
  return byFile;
}

function hasEvaluatedObject(file: string, { lines: [first, last] }: DataDocument, context: Context): boolean {
  const starts = context.evaluated.get(file);
  for (let line = first; line <= last; line++) if (starts?.has(line)) return true;
  return false;
}

function describe(
  { file, name }: SourceText,
  document: DataDocument,
  context: Context,
): Description | undefined {
  const { value } = document;
  const text = withoutComments(document.text);
  const isEvaluated = hasEvaluatedObject(file, document, context);
  if (KUSTOMIZATION.test(file) || (isObject(value) && isKustomization(value, file)))
    return notRendered('a kustomization');
  if (!isEvaluated && context.pathInChart(file) !== undefined) return notRendered('a Helm chart');
  if (FLUX.test(text)) return notRendered('a Flux object');
  const kinds = context.types.map(({ kind }) => kind);
  const isHook = /\bgenerateName\b/.test(text);
  if (!isEvaluated && !isHook && mayBeRelevant(text, { kinds, checksOtherKinds: false }))
    return { reason: 'unreadable', message: 'the document is a patch, a template or malformed' };
  const apiVersion = textMember(value, 'apiVersion');
  if (!isObject(value) || apiVersion === undefined || apiVersion === 'builtin')
    return ARGO.test(text) ? notRendered('an Argo CD object') : describeData(name || file, value, context);
  const kind = textMember(value, 'kind') ?? '';
  const unnamed = { group: groupOf(apiVersion), kind, namespace: '', name: '' };
  return describeObject(declaredKey(value) ?? unnamed, value['spec'], context);
}

function entriesOf(source: SourceText, context: Context): readonly UnresolvedInput[] {
  const { file, name, text, cache } = source;
  return parseDocuments(file, text, 'core', cache).flatMap((document) => {
    const { value, placeOf } = document;
    const description = value === null ? undefined : describe(source, document, context);
    if (description === undefined) return [];
    const object = isObject(value) ? declaredKey(value) : undefined;
    return {
      id: `${name} ${object === undefined ? '' : keyId(object)}`,
      file,
      line: placeOf([]).line,
      placeOf,
      content: typeof value === 'object' ? parseEmbeddedYaml(value) : document.text,
      ...description,
      ...(object === undefined ? {} : { object }),
    };
  });
}

/** The words of a kustomization, or of a file with a Flux or Argo CD object. */
function namesUsedBy({ file, text }: SourceText): readonly string[] {
  const isDriver = (one: string): boolean => KUSTOMIZATION.test(file) || FLUX.test(one) || ARGO.test(one);
  if (!isDriver(text)) return [];
  const code = withoutComments(text);
  return isDriver(code) ? namesIn(code) : [];
}

/** The changed documents of both sides that can affect schedules and that reading plain manifests does not evaluate. */
export function changedUnevaluatedInputs(
  base: PlainManifests,
  head: PlainManifests,
  types: readonly ResourceType[],
): readonly [base: readonly UnresolvedInput[], head: readonly UnresolvedInput[]] {
  const texts = [...base.texts, ...head.texts];
  const mentioned = new Set(texts.flatMap(namesUsedBy));
  const pathInChart = chartPathResolver(texts.map(({ file }) => file));
  const changedOf = (side: PlainManifests, other: PlainManifests): readonly UnresolvedInput[] => {
    const others = Map.groupBy(other.texts, ({ name }) => name);
    const evaluated = startLinesByFile(side.objects);
    return side.texts
      .filter(({ name, text }) => !others.get(name)?.some((one) => one.text === text))
      .flatMap((source) => entriesOf(source, { types, pathInChart, mentioned, evaluated }));
  };
  const [before, after] = [changedOf(base, head), changedOf(head, base)];
  // A document that the change breaks or repairs is reported as such, not as unresolved.
  const [old, fresh] = [new Set(before.map(({ id }) => id)), new Set(after.map(({ id }) => id))];
  const kept = new Set(head.texts.map(({ name }) => name));
  const isDeleted = (file: string): boolean =>
    base.texts.some((one) => one.file === file && !kept.has(one.name));
  return [
    before.filter(({ reason, id, file }) => reason !== 'unreadable' || fresh.has(id) || isDeleted(file)),
    after.filter(({ reason, id }) => reason !== 'unreadable' || old.has(id)),
  ];
}

/** The inputs in one set of files that were not evaluated. */
export function unevaluatedIn(
  side: PlainManifests,
  types: readonly ResourceType[],
): readonly UnresolvedInput[] {
  return changedUnevaluatedInputs(side, { texts: [], objects: [] }, types)[0];
}
