/** Tells the repository's own text from what a renderer adds from elsewhere, such as decrypted values. */

import { gitLines } from '#review/repository/sources/identity.ts';
import type { OpenedSide } from './open-side.ts';

/** A pipeline may decrypt files in the working tree, so only Git's index counts there. */
async function trackedText({ checkout, workTree }: OpenedSide): Promise<string> {
  const isInGit = workTree !== undefined && (await gitLines(['ls-files', '-z'], workTree)).length > 0;
  const texts = isInGit
    ? await gitLines(['grep', '--cached', '--no-color', '--no-textconv', '-I', '-h', '-e', '.'], workTree)
    : checkout.files.map(checkout.text);
  return [...checkout.files, ...texts].join('\n');
}

/** Returns a test for whether a tracked file of any side contains a word. */
export async function trackedWords(sides: readonly OpenedSide[]): Promise<(word: string) => boolean> {
  const texts = await Promise.all(sides.map(trackedText));
  return (word) => texts.some((text) => text.includes(word));
}
