/** Rewrites what kubectl and the other commands teach users to type. The flags must be expanded. */

/** The switches that are recognized before the command is known. */
export const SWITCHES: ReadonlySet<string> = new Set([
  'recursive',
  'all-namespaces',
  'help',
  'no-color',
  'verbose',
]);

/** The duration of a `--wait` without a value. */
export const DEFAULT_WAIT = '1h';

/** Moves the command in front of the flags that precede it. `help COMMAND` and `--version` count as commands. */
export function commandFirst(argv: readonly string[]): readonly string[] {
  if (argv[0] === '--version') return argv.with(0, 'version');
  let at = 0;
  for (let word = argv[0]; word?.startsWith('--'); word = argv[at])
    at += word.includes('=') || SWITCHES.has(word.slice(2)) ? 1 : 2;
  const command = argv[at];
  if (command === undefined) return argv;
  return command === 'help' ? [...argv.slice(at + 1), '--help'] : [command, ...argv.toSpliced(at, 1)];
}

/** Replaces other spellings of a command's flags and their values. */
export function withOwnSpelling(argv: readonly string[], flags: object): readonly string[] {
  const period = ['for', 'window'].find((name) => name in flags);
  const end = argv.includes('--') ? argv.indexOf('--') : argv.length;
  return argv.map((word, at) => {
    if (at >= end) return word;
    if (word === '--output=wide' || (word === 'wide' && argv[at - 1] === '--output'))
      return word.replace('wide', 'text');
    const isBareWait = word === '--wait' && /^--|^[a-z]/i.test(argv[at + 1] ?? '--');
    if ('wait' in flags && (isBareWait || word === '--wait=true')) return `--wait=${DEFAULT_WAIT}`;
    return period ? word.replace(/^--(for|window)(?==|$)/, `--${period}`) : word;
  });
}
