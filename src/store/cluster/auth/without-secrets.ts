/** Shorter fragments would match ordinary text. */
const MIN_FRAGMENT_LENGTH = 6;
const LONGEST = 300;

/** Matches keys and token parts. Ordinary words are shorter or have no digits. */
const KEY_LIKE = /[\w+=-]{20,}/g;

const MASK = '***';

function sharesFragment(word: string, secret: string): boolean {
  for (let at = 0; at + MIN_FRAGMENT_LENGTH <= word.length; at += 1) {
    if (secret.includes(word.slice(at, at + MIN_FRAGMENT_LENGTH))) return true;
  }
  return false;
}

/** Joins program output into one line, redacting likely keys and fragments of known secrets. */
export function redactSecrets(text: string, secrets: readonly string[]): string {
  const words = text.split(/\s+/).filter((word) => word !== '');
  const masked = words.map((word) => {
    if (secrets.some((secret) => sharesFragment(word, secret))) return MASK;
    return word.replace(KEY_LIKE, (run) => (/\d/.test(run) && /[a-z]/i.test(run) ? MASK : run));
  });
  const line = masked.join(' ');
  return line.length > LONGEST ? `${line.slice(0, LONGEST)}…` : line;
}
