import { trimBlanks } from './blanks.ts';
import type { Dialect } from './dialect.ts';
import { quote, type TimingProblem } from './problem.ts';

/** Macros must be in lower case. */
const MACROS: ReadonlyMap<string, string> = new Map([
  ['@yearly', '0 0 1 1 *'],
  ['@annually', '0 0 1 1 *'],
  ['@monthly', '0 0 1 * *'],
  ['@weekly', '0 0 * * 0'],
  ['@daily', '0 0 * * *'],
  ['@midnight', '0 0 * * *'],
  ['@hourly', '0 * * * *'],
]);

/** Other schedulers' macros, for hints. */
const FOREIGN: ReadonlyMap<string, string> = new Map([
  ['@minutely', '* * * * *'],
  ['@weekdays', '0 0 * * 1-5'],
  ['@weekends', '0 0 * * 0,6'],
]);

export const EVERY = '@every ';

export function macroFields(text: string): string | undefined {
  return MACROS.get(text);
}

export function macroError(text: string, dialect: Dialect): TimingProblem {
  const [why, fix] = reasonFor(text, dialect);
  return { code: 'InvalidSchedule', text, what: `the shortcut ${quote(text)} is invalid`, why, fix };
}

function reasonFor(text: string, dialect: Dialect): readonly [why: string, fix: string] {
  const { every } = dialect;
  const bare = trimBlanks(text);
  const lower = bare.toLowerCase();
  if (dialect.fieldsOnly) {
    const fields = MACROS.get(lower) ?? FOREIGN.get(lower);
    const fix = fields === undefined ? 'use five fields, such as `0 3 * * *`' : `use \`${fields}\``;
    return ['this field accepts no shortcuts', fix];
  }
  if (MACROS.has(lower)) {
    const why = bare === text ? 'shortcuts are in lower case' : 'a shortcut cannot have surrounding spaces';
    return [why, `use \`${lower}\``];
  }
  if (/^@every(?:$|\s)/.test(lower))
    return every
      ? badPeriod(bare)
      : ['this kind does not support intervals', 'use a step, such as `*/30 * * * *`'];
  if (lower === '@reboot') return ['@reboot is not supported in a cluster', 'use a five-field expression'];
  const foreign = FOREIGN.get(lower);
  if (foreign !== undefined) return ['this shortcut belongs to another scheduler', `use \`${foreign}\``];
  const known = [...MACROS.keys()].join(', ');
  return [`the shortcuts are ${known}${every ? ' and @every' : ''}`, 'use one of them, or five fields'];
}

function badPeriod(text: string): readonly [string, string] {
  const days = /^@every (\d+)d$/.exec(text);
  const fix = days === null ? 'use, for example, `@every 1h30m`' : `use \`@every ${Number(days[1]) * 24}h\``;
  return ['`@every` must be followed by one space and a Go duration in h, m and s', fix];
}
