import { homedir } from 'node:os';
import { join } from 'node:path';
import { isExecutable } from './find-program.ts';

/** The directory in which `.ci/run` installs programs. */
export const TOOLS = join(process.env['XDG_CACHE_HOME'] || join(homedir(), '.cache'), 'minutehand/tools');

/** A program that `.ci/run` keeps off the PATH, such as helm in `helm-3`. */
export function otherVersion(directory: string, program: string): string | undefined {
  return [join(TOOLS, directory, 'bin', program)].find(isExecutable);
}
