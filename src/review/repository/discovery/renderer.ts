/** Runs the user's own commands instead of discovering how a repository is deployed. */

import { buildFailed, catchUnresolvable, RepositoryError } from '#review/repository/errors.ts';
import type { OpenedSide } from '#review/repository/files/open-side.ts';
import { splitObjects } from '#review/repository/walk/documents.ts';
import type { RenderOutput, RenderStep } from '#review/repository/walk/rendered-object.ts';
import { renderRecursively, type WalkContext } from '#review/repository/walk/walk.ts';
import type { Tool } from '#review/repository/workspace.ts';
import { kindsMentionedIn } from '#source/objects/unrelated.ts';
import type { RenderedEntryPoint } from './entry-point.ts';

export interface Renderer {
  /** The name of its target. */
  readonly name: string;
  readonly command: string;
}

const SHELL: Tool = {
  name: 'the renderer',
  commands: [['sh', '-c']],
  install: 'install a POSIX shell as sh',
};

const BASE_FAILURE =
  'the renderer failed on the base, so nothing was compared; run it in a clean checkout of the base to see why, and give it the absolute path of any file that is not in Git';

function wordsOf(command: string): readonly string[] {
  return command.split(/[\s="']+/).filter((word) => /^[\w.][\w./-]*$/.test(word));
}

/** Names each of several commands after the words in which it differs, such as `production`, or else by its position. */
export function nameRenderers(
  commands: readonly string[],
  isTracked: (word: string) => boolean,
): readonly Renderer[] {
  const isCommon = (word: string): boolean => commands.every((command) => wordsOf(command).includes(word));
  // A word from outside the repository may be a secret.
  const names = commands.map((command) =>
    wordsOf(command)
      .filter((word) => !isCommon(word) && isTracked(word))
      .join('+'),
  );
  return commands.map((command, index) => {
    const name = names[index] ?? '';
    const isUnique = name !== '' && names.indexOf(name) === names.lastIndexOf(name);
    if (commands.length === 1) return { name: '.', command };
    return { name: isUnique ? name : `renderer-${index + 1}`, command };
  });
}

/** Returns the output, or the reason why there is none. */
async function run(
  { command }: Renderer,
  side: OpenedSide,
  context: WalkContext,
): Promise<RenderOutput | string> {
  return catchUnresolvable<RenderOutput | string>(
    async () => {
      const stream = await context.workspace.run(SHELL, () => [command], { cwd: await side.directory() });
      if (kindsMentionedIn(stream).length === 0) return 'the renderer printed no Kubernetes object';
      return { documents: splitObjects(stream, () => ({})), gaps: [] };
    },
    ({ message }) => message,
  );
}

/** @param isBase a failure is unresolved instead of an error, so that a change can repair it or add an environment */
export async function runRenderer(
  renderer: Renderer,
  side: OpenedSide,
  context: WalkContext,
  isBase: boolean,
): Promise<RenderedEntryPoint> {
  const { name } = renderer;
  const output = await run(renderer, side, context);
  if (typeof output === 'string' && !isBase)
    throw new RepositoryError({
      code: 'BuildFailed',
      what: name === '.' ? output : `${output} (target ${name})`,
      fix: 'run the command in a clean checkout; it must write manifests to standard output',
    });
  const render: RenderStep = async () => {
    // The command's error may quote a secret, and this message reaches the comment.
    if (typeof output === 'string') throw buildFailed(BASE_FAILURE);
    return output;
  };
  return { name, file: '-', isCluster: true, render, ...(await renderRecursively(render, context)) };
}
