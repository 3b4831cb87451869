import type { FlagParameter } from '#cli/define-command.ts';

/** The flag syntax needed to split a command line. */
export interface FlagSyntax {
  /** Flags that take no value. */
  readonly switches: ReadonlySet<string>;
  /** Maps short flags to long flags. */
  readonly letters: ReadonlyMap<string, string>;
}

function longForm(name: string, value: string): readonly string[] {
  // Stricli does not accept an empty or multi-line value after `=`.
  return value === '' || value.includes('\n') ? [`--${name}`, value] : [`--${name}=${value}`];
}

/** Splits combined short flags: `-Rfdir` means `-R -f dir`. */
function splitLetters(token: string, forms: FlagSyntax): readonly string[] {
  const out: string[] = [];
  for (let at = 1; at < token.length; at++) {
    const letter = token.charAt(at);
    const name = forms.letters.get(letter);
    if (name === undefined) return [...out, `-${letter}`];
    if (forms.switches.has(name)) {
      out.push(`--${name}`);
      continue;
    }
    const rest = token.slice(at + 1).replace(/^=/, '');
    if (at + 1 === token.length) return [...out, `--${name}`];
    return [...out, ...longForm(name, rest)];
  }
  return out;
}

/** Expands kubectl-style flags (`-ojson`, `-Rf dir`) to long flags. Arguments after `--` are unchanged. */
export function expandFlags(argv: readonly string[], forms: FlagSyntax): readonly string[] {
  const out: string[] = [];
  for (const [index, token] of argv.entries()) {
    const joint = token.indexOf('=');
    // The value of --arg is often another program's flag.
    if (out.at(-1) === '--arg') out.splice(-1, 1, ...longForm('arg', token));
    else if (token === '--') return [...out, ...argv.slice(index)];
    else if (token.startsWith('--') && joint > 2) {
      const value = token.slice(joint + 1);
      out.push(...longForm(token.slice(2, joint), value));
    } else if (/^-[A-Za-z]/.test(token)) out.push(...splitLetters(token, forms));
    else out.push(token);
  }
  return out;
}

/** The switches that are recognized before the command is known. */
export const SWITCHES: ReadonlySet<string> = new Set([
  'recursive',
  'all-namespaces',
  'help',
  'no-color',
  'no-headers',
  'verbose',
]);

/** The duration of a `--wait` without a value. */
export const DEFAULT_WAIT = '1h';

// What follows rewrites what kubectl and the other commands teach users to type. The flags must be expanded.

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

/** Whether the word has the value of a flag that takes a list with commas. */
function isList(
  word: string,
  previous: string | undefined,
  flags: Readonly<Record<string, FlagParameter>>,
): boolean {
  const [, name = ''] = /^--([\w-]+)=/.exec(word) ?? /^--([\w-]+)$/.exec(previous ?? '') ?? [];
  const flag = flags[name];
  return flag !== undefined && 'variadic' in flag && flag.variadic === ',';
}

/** Replaces other spellings of a command's flags and their values. */
export function withOwnSpelling(
  argv: readonly string[],
  flags: Readonly<Record<string, FlagParameter>>,
): readonly string[] {
  const period = ['for', 'window'].find((name) => name in flags);
  const { output } = flags;
  const wide = output?.kind === 'enum' && output.values.includes('wide') ? 'wide' : 'text';
  const end = argv.includes('--') ? argv.indexOf('--') : argv.length;
  const words = argv.slice(0, end).map((word, at) => {
    if (isList(word, argv[at - 1], flags)) return word.replace(/\s*([,=]|^|$)\s*/g, '$1');
    const isWide = word === '--output=wide' || (word === 'wide' && argv[at - 1] === '--output');
    if (isWide) return word.replace('wide', wide);
    const isBareWait = word === '--wait' && /^--|^[a-z]/i.test(argv[at + 1] ?? '--');
    if ('wait' in flags && (isBareWait || word === '--wait=true')) return `--wait=${DEFAULT_WAIT}`;
    return period ? word.replace(/^--(for|window)(?==|$)/, `--${period}`) : word;
  });
  return [...words, ...argv.slice(end)];
}
