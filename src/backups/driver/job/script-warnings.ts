/** The mistakes in a strategy's `scripts` that only validation looks for. */

import type { Finding } from '#core/kind/kind.ts';
import { type Scripts, scriptsNamedIn } from './pod-settings.ts';
import PROGRAM from './program-scripts.json' with { type: 'json' };
import { directoryOf, namedDirectories, withProgramScripts } from './program-scripts.ts';

/** A warning for each named directory in which the strategy also has its own scripts. */
export function hiddenScripts(scripts: Scripts = {}): readonly Finding[] {
  return namedDirectories(scripts).flatMap(({ key, directory }) => {
    const own = Object.keys(scripts).find((path) => path !== key && directoryOf(path) === directory);
    if (own === undefined) return [];
    const what = `the script ${own} is not used, because ${key} takes that directory from Minutehand`;
    const fix = `move your scripts to another directory, or remove ${key} and add all scripts that the pods need`;
    return { code: 'InvalidField', severity: 'warning', path: ['spec', 'scripts', own], what, fix };
  });
}

/** A file's whole path below /scripts, without variables. */
const MENTIONED_FILE = /(?<![\w./}-])\/scripts\/((?:[\w-]+\/)?[\w-]+\.\w+)(?![\w./-])/g;

const filesIn = (text: string): string[] => [...text.matchAll(MENTIONED_FILE)].map(([, path = '']) => path);

/**
 * A warning for each file that a pod would look for in vain. A template can also mean the image's own /scripts, so only
 * its files in a named directory count.
 */
export function unprovidedScripts(templates: string, scripts: Scripts = {}): readonly Finding[] {
  const provided = withProgramScripts(scripts);
  const named = namedDirectories(scripts).map(({ directory }) => directory);
  const used = Object.values(scriptsNamedIn(templates, provided)).join('\n');
  const wanted = new Set([
    ...filesIn(templates).filter((path) => named.includes(directoryOf(path))),
    ...filesIn(used),
    // The program's scripts name each other by relative paths.
    ...(named.length > 0 ? Object.keys(PROGRAM.scripts).filter((path) => used.includes(`/../${path}`)) : []),
  ]);
  const missing = [...wanted].filter((path) => !Object.hasOwn(provided, path));
  return [...Map.groupBy(missing, directoryOf)].map(([directory, [path = '']]) => ({
    code: 'InvalidField',
    severity: 'warning',
    path: ['spec', 'scripts'],
    what: `a pod needs the script ${path}, which spec.scripts does not provide`,
    fix: Object.hasOwn(PROGRAM.scripts, path)
      ? `add ${directory}/*: ${PROGRAM.version}`
      : 'correct its name, or add it in a directory of your own',
  }));
}
