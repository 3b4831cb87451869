/** Sorts the documents of one rendering into schedules, objects to render next, and unresolved input. */

import { manifestFaults } from '#core/model/manifest.ts';
import { isTimingLeaf, leavesOf } from '#core/model/unresolved.ts';
import type { Json } from '#core/object/object.ts';
import { Unresolvable } from '#review/repository/errors.ts';
import { UNKNOWN_VALUE_PATTERN } from '#review/repository/flux/substitute.ts';
import type { Workspace } from '#review/repository/workspace.ts';
import { describeUnsupportedSchedule } from '#source/comparable.ts';
import { SOPS_VALUE_PREFIX } from '#source/objects/encrypted.ts';
import {
  canAffectSchedules,
  isKnownKind,
  LOOKUP_KINDS,
  type RenderedDocument,
  shouldCollect,
} from './documents.ts';
import { type ObjectSource, toRenderedObject } from './read-rendered.ts';
import { plannerOf, type RenderQueue } from './render-queue.ts';
import { idOf, type RenderedObject } from './rendered-object.ts';
import type { UnresolvedRender } from './unresolved-render.ts';

/** Fields other than cron expressions that decide whether and when a schedule fires. */
const DECISIVE =
  /^metadata\.name(?:space)?$|^spec\.(?!jobTemplate|template).*(?:schedule|policyRef|selector|repository\.|concurrency|deadline)/i;
const DECISIVE_FOR_GITOPS = /^spec\.(?:path|components.*|sourceRef\..*|source\.path|values\..*\benabled)$/;

export interface OutputReader {
  readonly workspace: Workspace;
  readonly isExcluded: (file: string) => boolean;
  /** Collects the explanation of each placeholder. */
  readonly doubts: Map<string, string>;
  /** Takes each Flux or Argo CD object. Without it, they are ignored. */
  readonly follow: RenderQueue['add'] | undefined;
}

/** The result of reading one document. */
export interface Findings {
  /** The object, unless its file is excluded. */
  readonly manifest?: RenderedObject | undefined;
  /** The object as others can refer to it, even in an excluded file. */
  readonly referent?: RenderedObject | undefined;
  /** Set for a usable object of a known kind. Its variables have their likely values. */
  readonly evaluated?: RenderedObject | undefined;
  readonly unresolved?: readonly UnresolvedRender[];
}

/** Returns an empty list if the object cannot be parsed. An object that refers to it then reports it as missing. */
export function unlessUnparsable(open: () => RenderedObject): readonly RenderedObject[] {
  try {
    return [open()];
  } catch (error) {
    if (error instanceof Unresolvable) return [];
    throw error;
  }
}

/** Explains the first unknown value in a field that decides the object's effect. */
function unknownField(
  { value }: RenderedObject,
  isFollowed: boolean,
  { doubts }: OutputReader,
): string | undefined {
  const isUnknown = (text: string): boolean =>
    UNKNOWN_VALUE_PATTERN.test(text) || text.includes(SOPS_VALUE_PREFIX);
  if (!isUnknown(JSON.stringify(value))) return undefined;
  const leaf = leavesOf(value).find((one) => {
    if (!isUnknown(String(one.value))) return false;
    if (isFollowed) return DECISIVE_FOR_GITOPS.test(one.label);
    return DECISIVE.test(one.label) || (isTimingLeaf(one) && !/template\./i.test(one.label));
  });
  if (leaf === undefined) return undefined;
  const [marker = 'an encrypted value'] = UNKNOWN_VALUE_PATTERN.exec(String(leaf.value)) ?? [];
  const doubt = doubts.get(marker) ?? [...doubts].find(([known]) => marker.startsWith(known))?.[1];
  return `${leaf.label} is not known: ${doubt ?? `it contains ${marker}`}`;
}

function unresolvedObject(
  owner: RenderedObject,
  spec: Json,
  problem: Pick<UnresolvedRender, 'reason' | 'message'>,
): UnresolvedRender {
  return { id: idOf(owner), owner, content: { spec }, ...problem };
}

function faultsOf(owner: RenderedObject, spec: Json): readonly UnresolvedRender[] {
  return manifestFaults(owner, () => true).map(({ what, fix, variable }) => {
    const message = `${what}; ${fix}`;
    if (variable === undefined) return unresolvedObject(owner, spec, { reason: 'build-failed', message });
    const id = `${idOf(owner)} \${${variable}}`;
    return { id, reason: 'unset-variable', message, content: variable, owner };
  });
}

/** Says why an object can be neither evaluated nor followed. */
function findObstacle(
  object: RenderedObject,
  spec: Json,
  isKnown: boolean,
  reader: OutputReader,
): Pick<UnresolvedRender, 'reason' | 'message'> | undefined {
  const isFollowed = plannerOf(object) !== undefined;
  const isSupported = isKnown || isFollowed;
  const message = isSupported ? unknownField(object, isFollowed, reader) : undefined;
  if (message !== undefined) return { reason: 'unknown-variable', message };
  if (object.key.group === 'helm.cattle.io')
    return { reason: 'not-rendered', message: 'charts of the K3s Helm controller are not rendered' };
  return isSupported ? undefined : describeUnsupportedSchedule(object.key, spec, reader.workspace.types);
}

function evaluate(object: RenderedObject, source: ObjectSource, reader: OutputReader): Findings {
  const { workspace, follow } = reader;
  const { group, kind } = object.key;
  const planner = plannerOf(object);
  if (planner && !follow) return {};
  const hasVariables = source.output.variables !== undefined;
  const likely = hasVariables
    ? toRenderedObject(object.document, source, reader, { variant: 'likely' })
    : object;
  const spec = likely.value['spec'] ?? null;
  const isKnown = workspace.types.some((type) => type.group === group && type.kind === kind);
  const obstacle = findObstacle(object, spec, isKnown, reader);
  if (obstacle) return { unresolved: [unresolvedObject(object, spec, obstacle)] };
  if (planner && follow) return { unresolved: follow(object, planner) };
  const unresolved = isKnown ? faultsOf(object, spec) : [];
  // A schedule with an unset variable, which is usually a shell variable in a script, is still forecast.
  const isUsable =
    isKnownKind(kind, workspace) && unresolved.every(({ reason }) => reason === 'unset-variable');
  return { unresolved, evaluated: isUsable ? likely : undefined };
}

/** A script that Flux cannot substitute must not hide the object, so it is read again without variables. */
function readFailedDocument(
  document: RenderedDocument,
  { reason, message }: Unresolvable,
  source: ObjectSource,
  reader: OutputReader,
): Findings {
  const { output, parent: owner } = source;
  const { file, text } = document;
  const plain = { ...source, output: { ...output, variables: undefined } };
  const [manifest] = unlessUnparsable(() => toRenderedObject(document, plain, reader));
  const id = `${idOf(owner)} ${file}`;
  return { manifest, unresolved: [{ id, reason, message, content: text, owner, file }] };
}

/** Reads one document, and evaluates it if it can affect schedules. */
function readDocument(document: RenderedDocument, source: ObjectSource, reader: OutputReader): Findings {
  const { kind, file, text } = document;
  const isExcluded = file !== undefined && reader.isExcluded(file);
  const isRelevant =
    !isExcluded && !LOOKUP_KINDS.includes(kind) && canAffectSchedules(kind, text, reader.workspace);
  // Only what is parsed during the walk goes into the result cache.
  const isLazy = !isRelevant && !shouldCollect(kind, text, reader.workspace);
  let referent: RenderedObject | undefined;
  try {
    referent = toRenderedObject(document, source, reader, { isLazy });
    if (isExcluded) return { referent };
    const evaluation = isRelevant ? evaluate(referent, source, reader) : {};
    return { referent, manifest: referent, ...evaluation };
  } catch (error) {
    if (!(error instanceof Unresolvable)) throw error;
    if (isExcluded || !(isRelevant || source.output.variables)) return {};
    return { referent, ...readFailedDocument(document, error, source, reader) };
  }
}

export function findingsIn(source: ObjectSource, reader: OutputReader): readonly Findings[] {
  const { output, parent: owner } = source;
  const gaps = output.gaps.map((gap) => ({ ...gap, id: `${idOf(owner)} ${gap.id}`, owner }));
  const ofDocuments = output.documents.map((document) => readDocument(document, source, reader));
  return [{ unresolved: gaps }, ...ofDocuments];
}
