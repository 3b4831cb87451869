import type { Manifest } from '#core/model/manifest.ts';
import type { RenderedObject } from '#review/repository/walk/rendered-object.ts';
import { ownerRenderer } from '#review/repository/walk/walk.ts';
import type { RenderedVersion } from './targets.ts';

const KINDS = ['Kustomization', 'HelmRelease', 'Application'];

/** The objects that each changed or removed owner of the base would deploy from the files of the head. */
export type InterimBuilds = ReadonlyMap<Manifest, readonly Manifest[]>;

function ownersIn({ manifests }: RenderedVersion['roots'][number]): readonly RenderedObject[] {
  return manifests.filter(({ key }) => KINDS.includes(key.kind));
}

/** A new revision wakes an owner and its parent together, so the owner may build it with its old spec first. */
export async function renderInterimBuilds(
  base: RenderedVersion,
  head: RenderedVersion,
): Promise<InterimBuilds> {
  const unchanged = new Set(head.roots.flatMap(ownersIn).map(({ text }) => text));
  const builds = new Map<Manifest, readonly Manifest[]>();
  for (const root of base.roots) {
    const changed = ownersIn(root).filter(({ text }) => !unchanged.has(text));
    if (changed.length === 0 || !head.context.follows) continue;
    const render = ownerRenderer(root.manifests, head.context);
    await Promise.all(
      changed.map(async (owner) => {
        const objects = await render(owner);
        if (objects !== undefined) builds.set(owner, objects);
      }),
    );
  }
  return builds;
}
