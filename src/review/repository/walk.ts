import pLimit, { type LimitFunction } from 'p-limit';
import { manifestFaults } from '#core/model/manifest.ts';
import { isTimingLeaf, leavesOf } from '#core/model/unresolved.ts';
import { memoized } from '#core/object/memoized.ts';
import { describeUnsupportedSchedule } from '#source/comparable.ts';
import { SOPS_VALUE_PREFIX } from '#source/objects/encrypted.ts';
import { planApplicationRender } from './argo-cd/application.ts';
import { planApplicationSetRender } from './argo-cd/application-set.ts';
import { pick } from './copies.ts';
import {
  canAffectSchedules,
  isKnownKind,
  LOOKUP_KINDS,
  type RenderedDocument,
  shouldCollect,
} from './documents.ts';
import { buildFailed, catchUnresolvable, RepositoryError, Unresolvable } from './errors.ts';
import { planHelmReleaseRender } from './flux/helm-release.ts';
import { planKustomizationRender } from './flux/kustomization.ts';
import { planResourceSetRender } from './flux/resource-set.ts';
import { UNKNOWN_VALUE_PATTERN } from './flux/substitute.ts';
import { type ObjectSource, toRenderedObject } from './read-rendered.ts';
import {
  type FindRendered,
  idOf,
  ownerChainIds,
  type RenderedObject,
  type RenderPlan,
  type RenderPlanner,
  type RenderStep,
  type Scope,
} from './rendered-object.ts';
import {
  describeFailedRender,
  type UnresolvedRender,
  withSubstitutionConfigMaps,
} from './unresolved-render.ts';
import { MAX_DEPTH } from './workspace.ts';

const PLANNERS = new Map<string, RenderPlanner>([
  ['kustomize.toolkit.fluxcd.io/Kustomization', planKustomizationRender],
  ['helm.toolkit.fluxcd.io/HelmRelease', planHelmReleaseRender],
  ['fluxcd.controlplane.io/ResourceSet', planResourceSetRender],
  ['argoproj.io/Application', planApplicationRender],
  ['argoproj.io/ApplicationSet', planApplicationSetRender],
]);
const MAX_FOLLOWED = 20_000;
/** Enough to keep every process busy without holding all staged builds in memory. */
const CONCURRENT_RENDERS = 100;

/** Fields other than cron expressions that decide whether and when a schedule fires. */
const DECISIVE =
  /^metadata\.name(?:space)?$|^spec\.(?!jobTemplate|template).*(?:schedule|policyRef|selector|repository\.|concurrency|deadline)/i;
const DECISIVE_FOR_GITOPS = /^spec\.(?:path|components.*|sourceRef\..*|source\.path|values\..*\benabled)$/;

export interface WalkResult {
  readonly objects: RenderedObject[];
  /** The objects of the kinds in `collect`. */
  readonly collected: RenderedObject[];
  /** The objects of all kinds. */
  readonly manifests: RenderedObject[];
  readonly unresolvedRenders: UnresolvedRender[];
  readonly otherRepositories: Set<string>;
  /** The files that were rendered. */
  readonly used: Set<string>;
  /** The directories that Flux and Argo CD objects deploy. */
  readonly deployed: Set<string>;
}

export interface WalkContext extends Pick<Scope, 'checkout' | 'workspace' | 'identity'> {
  readonly isExcluded: (file: string) => boolean;
  /** False for the output of a user's renderer, which has expanded Flux and Argo CD objects already. */
  readonly follows: boolean;
}

/** The objects that others refer to, by cluster and kind, and again by name. */
type Index = Map<string, RenderedObject[]>;

interface Walk extends WalkContext, WalkResult {
  readonly index: Index;
  readonly doubts: Map<string, string>;
  readonly followed: Set<string>;
  pending: (readonly [RenderedObject, RenderPlan])[];
}

function addToIndex(index: Index, objects: readonly RenderedObject[]): Index {
  for (const object of objects) {
    const { kind, name } = object.key;
    if (!LOOKUP_KINDS.includes(kind) && kind !== 'HelmChart') continue;
    for (const key of ['*', name]) memoized(index, `${object.cluster} ${kind} ${key}`, () => []).push(object);
  }
  return index;
}

/** Returns an empty list if the object cannot be parsed. An object that refers to it then reports it as missing. */
function attempt(open: () => RenderedObject): readonly RenderedObject[] {
  try {
    return [open()];
  } catch (error) {
    if (error instanceof Unresolvable) return [];
    throw error;
  }
}

function finder(index: Index, cluster: string): FindRendered {
  return (kind, namespace, name = '*') =>
    (index.get(`${cluster} ${kind} ${name}`) ?? []).filter(({ key }) => key.namespace === namespace);
}

/** Explains the first unknown value in a field that decides the object's effect. */
function unknownField({ value }: RenderedObject, isFollowed: boolean, { doubts }: Walk): string | undefined {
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

function enqueue(object: RenderedObject, planner: RenderPlanner, walk: Walk): readonly UnresolvedRender[] {
  // The root Flux or Argo CD object usually deploys itself, so it is rendered twice. Skip the second copy.
  const id = JSON.stringify([object.cluster, idOf(object), object.value['spec']]);
  if (walk.followed.has(id) || ownerChainIds(object.parent).includes(idOf(object))) return [];
  if (ownerChainIds(object).length > 2 * MAX_DEPTH)
    throw buildFailed(`Flux or Argo CD objects are nested more than ${MAX_DEPTH} levels deep`);
  if (walk.followed.add(id).size > MAX_FOLLOWED) {
    const what = `one entry point leads to more than ${MAX_FOLLOWED} Flux or Argo CD objects`;
    throw new RepositoryError({
      code: 'LimitExceeded',
      what,
      fix: 'read a part of the repository with --entry',
    });
  }
  try {
    walk.pending.push([object, planner(object)]);
    return [];
  } catch (error) {
    if (!(error instanceof Unresolvable)) throw error;
    const { reason, message } = error;
    return [{ id: idOf(object), reason, message, content: pick(object.value, 'spec'), owner: object }];
  }
}

/** Queues a Flux or Argo CD object for rendering, or stores any other relevant object. Returns what is unresolved. */
function classify(owner: RenderedObject, source: ObjectSource, walk: Walk): readonly UnresolvedRender[] {
  const { document } = owner;
  const { group, kind } = owner.key;
  const planner = PLANNERS.get(`${group}/${kind}`);
  if (planner !== undefined && !walk.follows) return [];
  const likely =
    source.output.variables === undefined
      ? owner
      : toRenderedObject(document, source, walk, { variant: 'likely' });
  const content = { spec: likely.value['spec'] ?? null };
  const report = (item: Pick<UnresolvedRender, 'reason' | 'message'>): UnresolvedRender[] => [
    { id: idOf(owner), owner, content, ...item },
  ];
  const isKnown = walk.workspace.types.some((type) => type.group === group && type.kind === kind);
  const message = isKnown || planner ? unknownField(owner, planner !== undefined, walk) : undefined;
  if (message !== undefined) return report({ reason: 'unknown-variable', message });
  if (planner !== undefined) return enqueue(owner, planner, walk);
  if (group === 'helm.cattle.io')
    return report({ reason: 'not-rendered', message: 'charts of the K3s Helm controller are not rendered' });
  const unsupported = isKnown
    ? undefined
    : describeUnsupportedSchedule(owner.key, content.spec, walk.workspace.types);
  if (unsupported !== undefined) return report(unsupported);
  const faults = isKnown ? manifestFaults(owner, () => true) : [];
  // A schedule with an unset variable, which is usually a shell variable in a script, is still forecast.
  if (isKnownKind(kind, walk.workspace) && faults.every(({ variable }) => variable))
    walk.objects.push(likely);
  return faults.flatMap(({ what, fix, variable }): UnresolvedRender[] => {
    const message = `${what}; ${fix}`;
    return variable === undefined
      ? report({ reason: 'build-failed', message })
      : [
          {
            id: `${idOf(owner)} \${${variable}}`,
            reason: 'unset-variable',
            message,
            content: variable,
            owner,
          },
        ];
  });
}

/** Reads one document, and evaluates it if it can affect schedules. */
function acceptDocument(
  document: RenderedDocument,
  source: ObjectSource,
  walk: Walk,
): RenderedObject | undefined {
  const { output, parent: owner } = source;
  const { kind, file, text } = document;
  const isExcluded = file !== undefined && walk.isExcluded(file);
  const isRelevant =
    !isExcluded && !LOOKUP_KINDS.includes(kind) && canAffectSchedules(kind, text, walk.workspace);
  try {
    // Only what is parsed during the walk goes into the result cache.
    const isLazy = !isRelevant && !shouldCollect(kind, text, walk.workspace);
    const object = toRenderedObject(document, source, walk, { isLazy });
    addToIndex(walk.index, [object]);
    if (isRelevant) walk.unresolvedRenders.push(...classify(object, source, walk));
    return isExcluded ? undefined : object;
  } catch (error) {
    if (!(error instanceof Unresolvable)) throw error;
    if (isExcluded || !(isRelevant || output.variables)) return undefined;
    const { reason, message } = error;
    walk.unresolvedRenders.push({
      id: `${idOf(owner)} ${file}`,
      reason,
      message,
      content: text,
      owner,
      file,
    });
    // A script that Flux cannot substitute must not hide the object.
    const plain = { ...source, output: { ...output, variables: undefined } };
    return attempt(() => toRenderedObject(document, plain, walk))[0];
  }
}

function accept(source: ObjectSource, walk: Walk): void {
  const { output, parent: owner } = source;
  for (const gap of output.gaps)
    walk.unresolvedRenders.push({ ...gap, id: `${idOf(owner)} ${gap.id}`, owner });
  for (const document of output.documents) {
    const object = acceptDocument(document, source, walk);
    if (object === undefined) continue;
    walk.manifests.push(object);
    if (shouldCollect(document.kind, document.text, walk.workspace)) walk.collected.push(object);
  }
}

async function run(
  render: RenderStep,
  parent: RenderedObject | undefined,
  walk: Walk,
): Promise<ObjectSource | UnresolvedRender> {
  const { checkout, workspace, identity } = walk;
  const cluster = parent?.cluster ?? '';
  const inputs = new Set<string>();
  const scope: Scope = {
    checkout,
    workspace,
    identity,
    inputs,
    deployed: new Set(),
    otherRepositories: walk.otherRepositories,
    content: {},
    find: finder(walk.index, cluster),
    findIn: (output) => {
      const objects = output.documents
        .filter(({ kind }) => LOOKUP_KINDS.includes(kind))
        .flatMap((one) =>
          attempt(() => toRenderedObject(one, { output, parent, inputs, cluster }, walk, { isLazy: true })),
        );
      return finder(addToIndex(new Map(), objects), cluster);
    },
  };
  const result = await catchUnresolvable<ObjectSource | UnresolvedRender>(
    async () => {
      const output = await render(scope);
      return { output, parent, inputs, cluster: output.cluster || cluster };
    },
    (error) => describeFailedRender(error, parent, scope),
  );
  for (const file of inputs) walk.used.add(file);
  if (parent !== undefined && !('reason' in result && result.reason === 'plugin'))
    for (const directory of scope.deployed) walk.deployed.add(directory);
  return result;
}

/** Dequeues the objects to render next: those with the fewest references that are still missing. */
function nextWave(walk: Walk): readonly (readonly [RenderStep, RenderedObject])[] {
  const missing = walk.pending.map(
    ([object, followed]) => followed.missing?.(finder(walk.index, object.cluster)) ?? 0,
  );
  const fewest = Math.min(...missing);
  const wave = walk.pending.filter((_, index) => missing[index] === fewest);
  walk.pending = walk.pending.filter((_, index) => missing[index] !== fewest);
  return wave.flatMap(([object, { renders }]) => renders.map((render) => [render, object] as const));
}

function startWalk(context: WalkContext): readonly [Walk, WalkResult] {
  const walked: WalkResult = {
    objects: [],
    collected: [],
    manifests: [],
    unresolvedRenders: [],
    otherRepositories: new Set(),
    used: new Set(),
    deployed: new Set(),
  };
  return [
    { ...context, ...walked, index: new Map(), doubts: new Map(), followed: new Set(), pending: [] },
    walked,
  ];
}

function renderLimit({ workspace }: WalkContext): LimitFunction {
  return workspace.once('renders', () => pLimit(CONCURRENT_RENDERS));
}

/** Renders single Flux or Argo CD objects. The result is undefined unless all of the owner's objects are known. */
export function ownerRenderer(
  referents: readonly RenderedObject[],
  context: WalkContext,
): (owner: RenderedObject) => Promise<readonly RenderedObject[] | undefined> {
  const [walk] = startWalk(context);
  addToIndex(walk.index, referents);
  const render = async (owner: RenderedObject): Promise<readonly RenderedObject[] | undefined> => {
    const plan = PLANNERS.get(`${owner.key.group}/${owner.key.kind}`)?.(owner);
    const objects: RenderedObject[] = [];
    for (const step of plan?.renders ?? []) {
      const source = await run(step, owner, walk);
      if (!('output' in source) || source.output.gaps.length > 0) return undefined;
      objects.push(
        ...source.output.documents.map((one) => toRenderedObject(one, source, walk, { isLazy: true })),
      );
    }
    return plan && objects;
  };
  return (owner) =>
    catchUnresolvable(
      () => renderLimit(context)(render, owner),
      () => undefined,
    );
}

/** Renders an entry point, and then recursively every Flux and Argo CD object in the output. */
export async function renderRecursively(entry: RenderStep, context: WalkContext): Promise<WalkResult> {
  const [walk, walked] = startWalk(context);
  const limit = renderLimit(context);
  let wave: readonly (readonly [RenderStep, RenderedObject?])[] = [[entry]];
  while (wave.length + walk.pending.length > 0) {
    // Results are accepted in order, so the outcome does not depend on which process ends first.
    for (const result of await limit.map(wave, ([render, parent]) => run(render, parent, walk))) {
      if ('output' in result) accept(result, walk);
      else walk.unresolvedRenders.push(result);
    }
    wave = nextWave(walk);
  }
  const unresolvedRenders = walked.unresolvedRenders.map((item) =>
    withSubstitutionConfigMaps(
      item,
      context.checkout,
      (name) => walk.index.get(`${item.owner?.cluster ?? ''} ConfigMap ${name}`) ?? [],
    ),
  );
  return { ...walked, unresolvedRenders };
}
