/** zsh expands a word that starts with an equals sign. */
const PLAIN_WORD = /^(?!=)[\w@%+=:,./-]+$/;

/** Quotes text as one shell word. Backslashes go outside the quotes, because fish reads them as escapes inside. */
export function shellQuote(text: string): string {
  return PLAIN_WORD.test(text) ? text : `'${text.replace(/['\\]/g, String.raw`'\$&'`)}'`;
}

/**
 * Builds a command for the user to paste, and quotes each value. Quotes would not keep the program from reading
 * `--all` as an option, so a word with a leading dash, which is no valid name, becomes a placeholder.
 */
export function shell(parts: readonly string[], ...values: readonly (string | undefined)[]): string {
  let command = parts[0] ?? '';
  for (const [index, value = ''] of values.entries()) {
    const isOption = command.endsWith(' ') && value.startsWith('-');
    command += isOption ? 'NAME' : shellQuote(value);
    command += parts[index + 1];
  }
  return command;
}
