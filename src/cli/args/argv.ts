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
    if (token === '--') return [...out, ...argv.slice(index)];
    const joint = token.indexOf('=');
    if (token.startsWith('--') && joint > 2) {
      const value = token.slice(joint + 1);
      out.push(...longForm(token.slice(2, joint), value));
    } else if (/^-[A-Za-z]/.test(token)) out.push(...splitLetters(token, forms));
    else out.push(token);
  }
  return out;
}
