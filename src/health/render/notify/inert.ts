export const MAX_TEXT = 300;

/** Any sink may forward text to a chat, so a zero-width space breaks `@channel`, `<!here>` and `<URL|label>`. */
export function inert(escaped: string, maxLength = MAX_TEXT): string {
  // Truncate in the middle: a cause starts with the container name, and a log ends with the error.
  const third = maxLength / 3;
  const short =
    escaped.length > maxLength
      ? `${escaped.slice(0, third - 1)}…${escaped.slice(-2 * third)}`.toWellFormed()
      : escaped;
  return short.replace(/@(?!sha256:)|<(?=[!@#]|\w+:)/g, '$&\u200b');
}
