import { resolve } from 'node:path';
import process from 'node:process';
import type { Io, Output } from '#cli/io.ts';
import { runCli } from '#cli/run.ts';
import { escapeText } from '#render/text/escape-text.ts';
import { nodePorts } from './node-ports.ts';

/** The exit code for unwritable output. For `reconcile`, the tick has still been applied. */
const OUTPUT_FAILED_CODE = process.argv.includes('reconcile') ? 3 : 1;

/** A shell reports these codes for a process that the signal has ended. */
const EXIT_BY_SIGNAL = { SIGTERM: 143, SIGINT: 130 };

/** Aborted by the first signal. Repeating the signal ends the process at once. */
const stop = new AbortController();
let listening = false;
let outputFailed = false;

/** Installs the signal handlers on first use, before a tick writes. Until then, a signal ends the process. */
function isStopped(): boolean {
  if (!listening) {
    listening = true;
    for (const signal of Object.keys(EXIT_BY_SIGNAL)) process.once(signal, () => stop.abort());
  }
  return stop.signal.aborted;
}

function onSignal(listener: () => 'end' | 'continue'): void {
  for (const [signal, code] of Object.entries(EXIT_BY_SIGNAL))
    process.on(signal, () => {
      // Unlike raising the signal again, an exit turns the terminal's echo back on.
      if (listener() === 'end') process.exit(code);
    });
}

function outputTo(stream: NodeJS.WriteStream): Output {
  let isClosed = false;
  stream.on('error', (error: NodeJS.ErrnoException) => {
    isClosed = true;
    // A reader that closes the pipe early, such as head, is not a failure.
    outputFailed ||= error.code !== 'EPIPE';
  });
  return {
    write: (text) => void stream.write(text),
    drain: async () => stream.writableNeedDrain && flush(stream),
    isClosed: () => isClosed,
    isTerminal: stream.isTTY === true,
    ...(stream.isTTY ? { columns: stream.columns } : {}),
  };
}

function flush(stream: NodeJS.WriteStream): Promise<unknown> {
  // A write error is emitted after the write's callback.
  return new Promise((done) => stream.write('', () => setImmediate(done)));
}

async function readStdin(maxBytes = Number.POSITIVE_INFINITY): Promise<Uint8Array> {
  const chunks: Buffer[] = [];
  let length = 0;
  for await (const chunk of process.stdin) {
    chunks.push(chunk);
    length += chunk.length;
    if (length > maxBytes) break;
  }
  return Buffer.concat(chunks);
}

async function confirm(question: string, byDefault = false): Promise<boolean> {
  process.stderr.write(`${escapeText(question)} ${byDefault ? '[Y/n]' : '[y/N]'} `);
  // The input stays open for the next question.
  for await (const line of process.stdin.iterator({ destroyOnReturn: false })) {
    const answer = String(line).trim();
    return byDefault ? !/^no?$/i.test(answer) : /^y(es)?$/i.test(answer);
  }
  return false;
}

async function askSecret(question: string): Promise<string | undefined> {
  // Opening standard input takes time, so no other command does it for this check.
  if (!process.stdin.isTTY) return undefined;
  const { createInterface } = await import('node:readline');
  // Without an output, the interface turns the terminal's echo off and prints nothing itself.
  const terminal = createInterface({ input: process.stdin, terminal: true });
  terminal.on('SIGINT', () => process.kill(process.pid, 'SIGINT'));
  process.stderr.write(`${question} `);
  const answer = await new Promise<string>((resolve) => {
    terminal.once('line', resolve);
    terminal.once('close', () => resolve(''));
  });
  terminal.close();
  process.stderr.write('\n');
  return answer;
}

async function writeText(path: string, text: string): Promise<void> {
  const { writeFileAtomically: writeWholeFile } = await import('./store/directory/files/write-whole-file.ts');
  await writeWholeFile(resolve(path), text);
}

function processIo(): Io {
  const onPrompt = (text: string): boolean => process.stderr.write(`note: ${escapeText(text)}\n`);
  return {
    ...nodePorts({ cwd: process.cwd(), env: process.env, stop: stop.signal, onPrompt }),
    stdout: outputTo(process.stdout),
    stderr: outputTo(process.stderr),
    runtime: {
      node: process.versions.node,
      timeZoneData: process.versions['tz'] ?? 'unknown',
      platform: `${process.platform}/${process.arch}`,
    },
    isStopped,
    onSignal,
    readStdin,
    ...(process.stdout.isTTY && process.stderr.isTTY && process.stdin.isTTY && { confirm }),
    askSecret,
    writeText,
  };
}

/** Runs the command line, and returns its exit code once the output is written. */
export async function runProgram(argv: readonly string[]): Promise<number> {
  const code = await runCli(argv, processIo());
  await Promise.all([flush(process.stdout), flush(process.stderr)]);
  return outputFailed && code === 0 ? OUTPUT_FAILED_CODE : code;
}
