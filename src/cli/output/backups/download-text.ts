import type { DownloadDocument } from '#app/backups/files/download.ts';
import type { Io } from '#cli/io.ts';
import { type ProgressLine, startProgress } from '#cli/output/progress.ts';
import { sizeText } from '#core/text/size-text.ts';
import type { TextOptions } from '#render/text/palette.ts';
import { choiceLines, linesText } from './restore-text.ts';

function progressText(done: number, total: number): string {
  return `Received ${sizeText(done)} of ${sizeText(total)}`;
}

/** A terminal gets one line that is updated. A log gets a line every ten seconds. */
export function downloadProgress(io: Io): ProgressLine {
  const line = startProgress(io, progressText);
  const intervalMs = io.stderr.isTerminal ? 200 : 10_000;
  let shownAt = io.clock();
  return {
    clear: line.clear,
    update(done, total) {
      if (done < total && io.clock() - shownAt < intervalMs) return;
      shownAt = io.clock();
      if (io.stderr.isTerminal) line.update(done, total);
      else io.stderr.write(`${progressText(done, total)}\n`);
    },
  };
}

function fileLines({
  path,
  sizeBytes,
  decrypted,
  load,
}: NonNullable<DownloadDocument['file']>): readonly string[] {
  const command = load.command?.split('\n') ?? [];
  return [
    `Wrote ${path} (${sizeText(sizeBytes)}, ${decrypted ? 'verified and decrypted' : 'verified'}).`,
    load.description + (command.length > 0 ? ':' : '.'),
    ...command.map((line) => `  ${line}`),
  ];
}

export function downloadText(document: DownloadDocument, style: TextOptions): string {
  const { namespace, plan, file } = document;
  const title = plan === null ? `Namespace ${namespace}` : `Plan ${namespace}/${plan}`;
  return linesText([title, ...choiceLines(document, style), '', ...(file ? fileLines(file) : [])]);
}
