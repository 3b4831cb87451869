// Runs a step, and turns its failure into the one line that becomes the pod's message.
//
// Reads: DATA_DIRECTORY, DATA_PATH and IS_USER_GUESSED
import { existsSync, lstatSync, realpathSync } from 'node:fs';
import { dirname, relative, resolve } from 'node:path';
import { onDisk, type Path, shown } from '../files/paths.ts';

/** The pod's own directory. The steps work in the data's directory, so that a path in the archive is a path on disk. */
export const SCRATCH = process.cwd();

export function codeOf(error: unknown): string | undefined {
  return (error as NodeJS.ErrnoException).code;
}

/** Returns undefined if the call fails with one of these codes. */
export function unless<T>(codes: readonly string[], call: () => T): T | undefined {
  try {
    return call();
  } catch (error) {
    if (codes.includes(codeOf(error) ?? '')) return undefined;
    throw error;
  }
}

export function denial(verb: string, path: Path): string {
  const stat = unless(['EACCES'], () => lstatSync(onDisk(path)));
  if (stat === undefined) return denial('enter', dirname(path));
  const denied = `User ${process.getuid?.()} cannot ${verb} ${shown(path)} (owner ${stat.uid}, mode ${(stat.mode & 0o7777).toString(8)}).`;
  // No user of the application can write a directory of root's, unless the application is root.
  if (path === '.' && verb === 'write' && (stat.uid === 0 || !process.env.IS_USER_GUESSED))
    return `${denied} Set the Plan's parameter path to the directory in which the application writes.`;
  return `${denied} Set the Plan's parameter runAsUser to the application's user, or add the path to its parameter exclude.`;
}

export function remark(kind: 'warning' | 'note', text: string): void {
  process.stderr.write(`${kind}: ${text}\n`);
}

export function mebibytes(bytes: number): string {
  return `${Math.ceil(bytes / 2 ** 20)} MiB`;
}

function resolved(path: string): string {
  return existsSync(path)
    ? realpathSync(path)
    : resolve(resolved(dirname(path)), relative(dirname(path), path));
}

/** The directories from the root of the claim down to the one that the Plan names, which may not exist. */
export function dataDirectories(): readonly string[] {
  const { DATA_DIRECTORY, DATA_PATH, PLAN_PATH } = process.env;
  if (!DATA_DIRECTORY || !DATA_PATH)
    throw new Error("No claim is mounted. Set the Plan's parameter dataClaim.");
  const root = realpathSync(DATA_DIRECTORY);
  const directory = resolved(resolve(DATA_PATH));
  const names = relative(root, directory).split('/').filter(Boolean);
  if (names[0] === '..' || (existsSync(directory) && !lstatSync(directory).isDirectory()))
    throw new Error(
      `${PLAN_PATH} is no directory of the claim. Set the Plan's parameter path to one, or to ".".`,
    );
  return [root, ...names.map((_, index) => resolve(root, ...names.slice(0, index + 1)))];
}

export async function runStep<T>(step: () => T): Promise<Awaited<T>> {
  try {
    return await step();
  } catch (error) {
    process.stderr.write(`${(error as Error).message.replaceAll('\n', ' ')}\n`);
    process.exit(process.exitCode || 1);
  }
}
