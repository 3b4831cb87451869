/**
 * The scripts that come with the program. In a strategy's `scripts`, the key `postgres/*` names one of their
 * directories, and its value is the oldest version of Minutehand whose scripts suit the templates.
 */

import type { Finding } from '#core/kind/kind.ts';
import type { Scripts } from './pod-settings.ts';
import PROGRAM from './program-scripts.json' with { type: 'json' };

const DIRECTORY_KEY = /^([^/]+)\/\*$/;
const VERSION = /^\d+\.\d+\.\d+$/;

interface NamedDirectory {
  readonly key: string;
  readonly directory: string;
  readonly version: string;
}

export const directoryOf = (path: string): string => path.slice(0, Math.max(0, path.indexOf('/')));

export function namedDirectories(scripts: Scripts): readonly NamedDirectory[] {
  return Object.entries(scripts).flatMap(([key, version]) => {
    const directory = DIRECTORY_KEY.exec(key)?.[1];
    return directory === undefined ? [] : { key, directory, version };
  });
}

function isNewerThanProgram(version: string): boolean {
  const own = PROGRAM.version.split('.').map(Number);
  const differences = version.split('.').map((part, index) => Number(part) - (own[index] ?? 0));
  return (differences.find((one) => one !== 0) ?? 0) > 0;
}

function directoryProblem({ directory, version }: NamedDirectory): Pick<Finding, 'what' | 'fix'> | undefined {
  if (!VERSION.test(version)) {
    const what = `the value of ${directory}/* in spec.scripts is not a version of Minutehand`;
    return { what, fix: `write a version such as ${PROGRAM.version}` };
  }
  if (isNewerThanProgram(version)) {
    const what = `the scripts ${directory}/* must be those of Minutehand ${version} or later, and this is ${PROGRAM.version}`;
    return { what, fix: 'upgrade Minutehand' };
  }
  const known = new Set(Object.keys(PROGRAM.scripts).map(directoryOf));
  if (known.has(directory)) return undefined;
  return { what: `Minutehand has no scripts ${directory}/*`, fix: `use one of ${[...known].join(', ')}` };
}

/** An error for each named directory that this program cannot provide. */
export function missingScripts(scripts: Scripts = {}): readonly Finding[] {
  return namedDirectories(scripts).flatMap((named) => {
    const problem = directoryProblem(named);
    const path = ['spec', 'scripts', named.key];
    return problem ? { code: 'InvalidField', severity: 'error', path, ...problem } : [];
  });
}

/**
 * Replaces each named directory with the program's scripts. The strategy's own scripts in it are left out: after a move
 * from Helm to Flux, Helm still owns those of an earlier release, so an upgrade does not remove them.
 */
export function withProgramScripts(scripts: Scripts, program?: Scripts): Scripts {
  const named = new Set(namedDirectories(scripts).map(({ directory }) => directory));
  if (named.size === 0) return scripts;
  return Object.fromEntries([
    ...Object.entries(scripts).filter(([path]) => !named.has(directoryOf(path))),
    ...Object.entries(program ?? PROGRAM.scripts).filter(([path]) => named.has(directoryOf(path))),
  ]);
}
