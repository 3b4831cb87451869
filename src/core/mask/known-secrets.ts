/** Removes values that the caller knows to be secret from the text of another program. */

const REDACTED = '***';
/** Shorter secrets are redacted only as whole words, to avoid accidental matches. */
const SHORTEST = 4;

function patternFor(secret: string): string {
  const literal = RegExp.escape(secret);
  if (secret.length >= SHORTEST) return literal;
  const before = /^\w/.test(secret) ? '(?<!\\w)' : '';
  const after = /\w$/.test(secret) ? '(?!\\w)' : '';
  return before + literal + after;
}

/** Returns the length of a truncated secret at the end of the text. */
function begunAtEnd(text: string, secrets: readonly string[]): number {
  const end = text.toLowerCase();
  const lengths = secrets.map((secret) => {
    const whole = secret.toLowerCase();
    for (let length = whole.length - 1; length >= SHORTEST; length -= 1)
      if (end.endsWith(whole.slice(0, length))) return length;
    return 0;
  });
  return Math.max(0, ...lengths);
}

export function withoutKnownSecrets(text: string, known: readonly string[]): string {
  const secrets = [...new Set(known.map((one) => one.trim()))].filter((one) => one !== '');
  if (secrets.length === 0) return text;
  // Longest first, because one secret can contain another.
  secrets.sort((a, b) => b.length - a.length);
  const left = text.replace(new RegExp(secrets.map(patternFor).join('|'), 'gi'), REDACTED);
  const begun = begunAtEnd(left, secrets);
  return begun === 0 ? left : `${left.slice(0, -begun)}${REDACTED}`;
}

/** Leaves only the scheme and host of each URL. The rest of a webhook's URL is its key. */
export function withoutUrlPaths(text: string): string {
  return text.replace(/\b(https?:\/\/)(?:[^\s/"']*@)?([^\s/?#"']*)[/?#][^\s"']+/gi, '$1$2/…');
}
