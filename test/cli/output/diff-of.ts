import { list } from '#test/support/manifests.ts';
import { type CliResult, runMinutehand } from '#test/support/run-cli.ts';
import { temporaryFolder } from '#test/support/temporary-folder.ts';

const NOW = ['--now', '2026-06-10T12:00:00Z'];

export async function diff(
  base: readonly object[],
  head: readonly object[],
  argv: readonly string[],
  file = 'a.json',
): Promise<CliResult> {
  const cwd = await temporaryFolder({
    [`base/${file}`]: ascii(list(...base)),
    [`head/${file}`]: ascii(list(...head)),
  });
  return runMinutehand(['diff', '-f', 'head', '--base', 'base', ...NOW, ...argv], { cwd });
}

/** Escapes DEL and non-ASCII characters in JSON, because YAML rejects some of them raw. */
function ascii(text: string): string {
  return text.replace(/[\u007f-\u{10ffff}]/gu, (character) =>
    [...Array(character.length).keys()]
      .map((index) => `\\u${character.charCodeAt(index).toString(16).padStart(4, '0')}`)
      .join(''),
  );
}
