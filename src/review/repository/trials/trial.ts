import type { Diagnostic } from '#core/model/diagnostic.ts';
import { guessIntendedType } from '#core/object/intended-type.ts';
import type { Place, SourcedObject } from '#core/object/object.ts';
import { createSourceLocator } from '#review/repository/files/source-locator.ts';
import type { RenderedVersion } from '#review/repository/targets/targets.ts';
import type { RenderedObject, RenderStep } from '#review/repository/walk/rendered-object.ts';
import type { UnresolvedRender } from '#review/repository/walk/unresolved-render.ts';
import { renderRecursively } from '#review/repository/walk/walk.ts';
import { readObject } from '#source/objects/read-object.ts';

export type Versions = readonly [base: RenderedVersion, head: RenderedVersion];

/** The schedules of a changed file, rendered only to be validated. They do not count as deployed. */
export interface Trial {
  /** The path in the repository. */
  readonly path: string;
  readonly place: Place;
  /** Says how the file was rendered, or why it was not checked. */
  readonly message: string;
  readonly before: readonly SourcedObject[];
  /** Empty if the file was not checked. */
  readonly after: readonly SourcedObject[];
  /** The change repairs a build, and leaves this file as it was. Only its errors are reported. */
  readonly isUnedited?: boolean;
  /** The text of a file that was not checked. */
  readonly texts?: readonly [before: string | undefined, after: string];
  /** The files and directories, as reports show them, under which the change may already be listed. */
  readonly related: readonly string[];
  readonly problems: readonly Diagnostic[];
}

export interface Attempt {
  readonly schedules: readonly RenderedObject[];
  readonly failure: UnresolvedRender | undefined;
}

export const NO_ATTEMPT: Attempt = { schedules: [], failure: undefined };

export function isScheduleObject({ key }: RenderedObject, { context }: RenderedVersion): boolean {
  return context.workspace.scheduleTypes.some(({ group, kind }) => group === key.group && kind === key.kind);
}

export function schedulesOf(version: RenderedVersion): readonly RenderedObject[] {
  return version.roots.flatMap(({ manifests }) => manifests.filter((one) => isScheduleObject(one, version)));
}

/** Includes a wrong group and a misspelled kind, so that validation reports them. */
function isMeantAsSchedule(object: RenderedObject, version: RenderedVersion): boolean {
  const { types, scheduleTypes } = version.context.workspace;
  const { group, kind } = guessIntendedType(object.key.kind, object.key.group, types) ?? object.key;
  return (
    isScheduleObject(object, version) ||
    scheduleTypes.some((type) => type.group === group && type.kind === kind)
  );
}

/** Renders without following Flux and Argo CD objects. */
export async function attempt(render: RenderStep, version: RenderedVersion): Promise<Attempt> {
  const { manifests, unresolvedRenders } = await renderRecursively(render, {
    ...version.context,
    follows: false,
  });
  return {
    schedules: manifests.filter((one) => isMeantAsSchedule(one, version)),
    failure: unresolvedRenders.find(({ owner }) => owner === undefined),
  };
}

export function toSourced(
  { schedules }: Attempt,
  file: string,
  { context, shown }: RenderedVersion,
): readonly SourcedObject[] {
  const locator = createSourceLocator(context.checkout);
  return schedules.flatMap((one): SourcedObject | [] => {
    const reading = readObject(one.value);
    if (!('object' in reading)) return [];
    return {
      object: reading.object,
      placeOf: (path) => {
        const place = locator.ofField(one, path) ?? { file, line: 1, column: 1 };
        return { ...place, file: shown(place.file) };
      },
    };
  });
}

export function notChecked(path: string, why: string, [base, head]: Versions): Trial {
  const old = base.context.checkout.has(path) ? base.context.checkout.text(path) : undefined;
  return {
    path,
    place: { file: head.shown(path), line: 1, column: 1 },
    message: `its schedule was not checked, because ${why}`,
    before: [],
    after: [],
    texts: [old, head.context.checkout.text(path)],
    related: [head.shown(path)],
    problems: [],
  };
}
