import pLimit, { type LimitFunction } from 'p-limit';
import { catchUnresolvable } from '#review/repository/errors.ts';
import { LOOKUP_KINDS, shouldCollect } from './documents.ts';
import { type Findings, findingsIn, type OutputReader, unlessUnparsable } from './output-findings.ts';
import { type ObjectSource, toRenderedObject } from './read-rendered.ts';
import { indexReferents, type ReferentIndex } from './referent-index.ts';
import { createRenderQueue, plannerOf, type QueuedRender } from './render-queue.ts';
import type { FindRendered, RenderedObject, RenderStep, Scope } from './rendered-object.ts';
import {
  describeFailedRender,
  describePartialRender,
  omissionIdOf,
  type PartialRender,
  type UnresolvedRender,
  withSubstitutionConfigMaps,
} from './unresolved-render.ts';

/** Enough to keep every process busy without holding all staged builds in memory. */
const CONCURRENT_RENDERS = 100;

export interface WalkResult {
  readonly objects: RenderedObject[];
  /** The objects of the kinds in `collect`. */
  readonly collected: RenderedObject[];
  /** The objects of all kinds. */
  readonly manifests: RenderedObject[];
  readonly unresolvedRenders: UnresolvedRender[];
  readonly partialRenders: readonly PartialRender[];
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
  /** Whether a release may be rendered without its secret values. By default, it is unresolved. */
  readonly allowsOmission?: ((omissionId: string) => boolean) | undefined;
}

interface Walk extends WalkContext, Pick<OutputReader, 'doubts'> {
  readonly referents: ReferentIndex;
}

/** The result of one build, and the input that it has touched. */
interface Rendering {
  readonly result: ObjectSource | UnresolvedRender;
  readonly partial: PartialRender | undefined;
  readonly used: readonly string[];
  readonly deployed: readonly string[];
  readonly otherRepositories: readonly string[];
}

/** Searches an output that the walk has not read yet. */
function finderIn(source: ObjectSource, walk: Walk): FindRendered {
  const documents = source.output.documents.filter(({ kind }) => LOOKUP_KINDS.includes(kind));
  const objects = documents.flatMap((one) =>
    unlessUnparsable(() => toRenderedObject(one, source, walk, { isLazy: true })),
  );
  return indexReferents(objects).finder(source.cluster);
}

async function run({ render, parent }: QueuedRender, walk: Walk): Promise<Rendering> {
  const { checkout, workspace, identity } = walk;
  const cluster = parent?.cluster ?? '';
  const inputs = new Set<string>();
  const scope: Scope = {
    checkout,
    workspace,
    identity,
    inputs,
    deployed: new Set(),
    otherRepositories: new Set(),
    content: {},
    mayOmit: (secrets) => walk.allowsOmission?.(omissionIdOf(parent, secrets)) === true,
    find: walk.referents.finder(cluster),
    findIn: (output) => finderIn({ output, parent, inputs, cluster }, walk),
  };
  const result = await catchUnresolvable<Rendering['result']>(
    async () => {
      const output = await render(scope);
      return { output, parent, inputs, cluster: output.cluster || cluster };
    },
    (error) => describeFailedRender(error, parent, scope),
  );
  const needsPlugin = 'reason' in result && result.reason === 'plugin';
  const deployed = parent === undefined || needsPlugin ? [] : [...scope.deployed];
  const partial = 'output' in result ? describePartialRender(result, scope) : undefined;
  return { result, partial, deployed, used: [...inputs], otherRepositories: [...scope.otherRepositories] };
}

function renderLimit({ workspace }: WalkContext): LimitFunction {
  return workspace.once('renders', () => pLimit(CONCURRENT_RENDERS));
}

async function renderOwner(
  parent: RenderedObject,
  walk: Walk,
): Promise<readonly RenderedObject[] | undefined> {
  const plan = plannerOf(parent)?.(parent);
  if (plan === undefined) return undefined;
  const objects: RenderedObject[] = [];
  for (const render of plan.renders) {
    const { result } = await run({ render, parent }, walk);
    if (!('output' in result) || result.output.gaps.length > 0) return undefined;
    for (const document of result.output.documents)
      objects.push(toRenderedObject(document, result, walk, { isLazy: true }));
  }
  return objects;
}

/** Renders single Flux or Argo CD objects. The result is undefined unless all of the owner's objects are known. */
export function ownerRenderer(
  referents: readonly RenderedObject[],
  context: WalkContext,
): (owner: RenderedObject) => Promise<readonly RenderedObject[] | undefined> {
  const walk: Walk = { ...context, referents: indexReferents(referents), doubts: new Map() };
  return (owner) =>
    catchUnresolvable(
      () => renderLimit(context)(renderOwner, owner, walk),
      () => undefined,
    );
}

type Step = Rendering & { readonly findings: readonly Findings[] };

function summarize(steps: readonly Step[], { checkout, workspace, referents }: Walk): WalkResult {
  const findings = steps.flatMap((step) => step.findings);
  const manifests = findings.flatMap(({ manifest }) => manifest ?? []);
  const withVariables = (item: UnresolvedRender): UnresolvedRender =>
    withSubstitutionConfigMaps(item, checkout, (name) =>
      referents.named(item.owner?.cluster ?? '', 'ConfigMap', name),
    );
  return {
    objects: findings.flatMap(({ evaluated }) => evaluated ?? []),
    collected: manifests.filter(({ document }) => shouldCollect(document.kind, document.text, workspace)),
    manifests,
    unresolvedRenders: findings.flatMap(({ unresolved = [] }) => unresolved.map(withVariables)),
    partialRenders: steps.flatMap(({ partial }) => partial ?? []),
    otherRepositories: new Set(steps.flatMap((step) => step.otherRepositories)),
    used: new Set(steps.flatMap((step) => step.used)),
    deployed: new Set(steps.flatMap((step) => step.deployed)),
  };
}

/** Renders an entry point, and then recursively every Flux and Argo CD object in the output. */
export async function renderRecursively(entry: RenderStep, context: WalkContext): Promise<WalkResult> {
  const walk: Walk = { ...context, referents: indexReferents([]), doubts: new Map() };
  const queue = createRenderQueue();
  const reader: OutputReader = { ...walk, follow: context.follows ? queue.add : undefined };
  const steps: Step[] = [];
  let wave: readonly QueuedRender[] = [{ render: entry, parent: undefined }];
  while (wave.length > 0 || !queue.isEmpty()) {
    const renderings = await renderLimit(context).map(wave, (queued) => run(queued, walk));
    // Results are read in order, so the outcome does not depend on which process ends first.
    for (const rendering of renderings) {
      const { result } = rendering;
      const findings = 'output' in result ? findingsIn(result, reader) : [{ unresolved: [result] }];
      walk.referents.add(findings.flatMap(({ referent }: Findings) => referent ?? []));
      steps.push({ ...rendering, findings });
    }
    wave = queue.nextWave(walk.referents);
  }
  return summarize(steps, walk);
}
