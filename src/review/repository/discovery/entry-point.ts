import { idOf, type RenderStep } from '#review/repository/walk/rendered-object.ts';
import type { WalkResult } from '#review/repository/walk/walk.ts';

export interface EntryPoint {
  readonly name: string;
  /** An entry point is dropped if another one renders this file. */
  readonly file: string;
  readonly render: RenderStep;
  /** The chart that `file` holds values for. */
  readonly chart?: string;
  /** Entry points of one group form one target, unless they define the same schedule. */
  readonly group?: string;
  /** It describes a whole cluster, so it uses no object of another entry point. */
  readonly isCluster?: boolean;
  /** Its installer may pass values that are not in the repository, so a failed build is not an error. */
  readonly mayLackValues?: boolean;
  /** It is a chart whose values files were chosen by their layout. */
  readonly isGuess?: boolean;
  /** It is a chart with only its defaults, in place of environments that do not render. */
  readonly isFallback?: boolean;
}

export type RenderedEntryPoint = EntryPoint & WalkResult;

/** Whether the entry point itself could not be rendered, as opposed to something that it deploys. */
export function isFailed({ unresolvedRenders }: RenderedEntryPoint): boolean {
  return unresolvedRenders.some(({ id }) => id === idOf(undefined));
}
