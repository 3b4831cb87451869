/** Holds the Flux and Argo CD objects that a walk has found and not yet rendered. */

import { planApplicationRender } from '#review/repository/argo-cd/application.ts';
import { planApplicationSetRender } from '#review/repository/argo-cd/application-set.ts';
import { buildFailed, RepositoryError, Unresolvable } from '#review/repository/errors.ts';
import { pick } from '#review/repository/fields/copies.ts';
import { planHelmReleaseRender } from '#review/repository/flux/helm-release.ts';
import { planKustomizationRender } from '#review/repository/flux/kustomization.ts';
import { planResourceSetRender } from '#review/repository/flux/resource-set.ts';
import { MAX_DEPTH } from '#review/repository/workspace.ts';
import type { ReferentIndex } from './referent-index.ts';
import {
  idOf,
  ownerChainIds,
  type RenderedObject,
  type RenderPlan,
  type RenderPlanner,
  type RenderStep,
} from './rendered-object.ts';
import type { UnresolvedRender } from './unresolved-render.ts';

const PLANNERS = new Map<string, RenderPlanner>([
  ['kustomize.toolkit.fluxcd.io/Kustomization', planKustomizationRender],
  ['helm.toolkit.fluxcd.io/HelmRelease', planHelmReleaseRender],
  ['fluxcd.controlplane.io/ResourceSet', planResourceSetRender],
  ['argoproj.io/Application', planApplicationRender],
  ['argoproj.io/ApplicationSet', planApplicationSetRender],
]);
const MAX_FOLLOWED = 20_000;

export interface QueuedRender {
  readonly render: RenderStep;
  /** Undefined for an entry point. */
  readonly parent: RenderedObject | undefined;
}

export interface RenderQueue {
  /** Returns the problem if the object's rendering cannot be planned. */
  readonly add: (object: RenderedObject, planner: RenderPlanner) => readonly UnresolvedRender[];
  /** Dequeues the objects with the fewest references that are still missing. */
  readonly nextWave: (referents: ReferentIndex) => readonly QueuedRender[];
  readonly isEmpty: () => boolean;
}

/** Returns undefined for an object that deploys nothing. */
export function plannerOf({ key }: RenderedObject): RenderPlanner | undefined {
  return PLANNERS.get(`${key.group}/${key.kind}`);
}

function assertWithinLimits(object: RenderedObject, followedCount: number): void {
  if (ownerChainIds(object).length > 2 * MAX_DEPTH)
    throw buildFailed(`Flux or Argo CD objects are nested more than ${MAX_DEPTH} levels deep`);
  if (followedCount >= MAX_FOLLOWED)
    throw new RepositoryError({
      code: 'LimitExceeded',
      what: `one entry point leads to more than ${MAX_FOLLOWED} Flux or Argo CD objects`,
      fix: 'read a part of the repository with --entry',
    });
}

export function createRenderQueue(): RenderQueue {
  const followed = new Set<string>();
  let pending: { readonly object: RenderedObject; readonly plan: RenderPlan }[] = [];

  function add(object: RenderedObject, planner: RenderPlanner): readonly UnresolvedRender[] {
    // The root Flux or Argo CD object usually deploys itself, so it is rendered twice. Skip the second copy.
    const id = JSON.stringify([object.cluster, idOf(object), object.value['spec']]);
    if (followed.has(id) || ownerChainIds(object.parent).includes(idOf(object))) return [];
    assertWithinLimits(object, followed.size);
    followed.add(id);
    try {
      pending.push({ object, plan: planner(object) });
      return [];
    } catch (error) {
      if (!(error instanceof Unresolvable)) throw error;
      const { reason, message } = error;
      return [{ id: idOf(object), reason, message, content: pick(object.value, 'spec'), owner: object }];
    }
  }

  function nextWave(referents: ReferentIndex): readonly QueuedRender[] {
    const missing = pending.map(({ object, plan }) => plan.missing?.(referents.finder(object.cluster)) ?? 0);
    const fewest = Math.min(...missing);
    const wave = pending.filter((_, index) => missing[index] === fewest);
    pending = pending.filter((_, index) => missing[index] !== fewest);
    return wave.flatMap(({ object, plan }) => plan.renders.map((render) => ({ render, parent: object })));
  }

  return { add, nextWave, isEmpty: () => pending.length === 0 };
}
