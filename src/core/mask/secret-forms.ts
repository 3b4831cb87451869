/** The names and forms by which every output recognises a secret. */

const KEY = '(?:api|access|account|private|encryption)[-_]?key';
const SECRET_NAME = new RegExp(
  `(?:pass(?:word|wd|phrase)?|pwd|_auth)$|secret|token|credential|authorization|${KEY}`,
  'i',
);
/** Field names that look secret but only reference or configure a secret. */
const REFERENCE_NAME =
  /^(encryptionSecret|secretName|secretRef|secretKeyRef|imagePullSecrets|automountServiceAccountToken|serviceAccountToken|tokenExpirationSeconds)$|\/parameter[./]secret$/;

/** Whether a field, variable or flag with this name holds a secret. */
export function isSecretName(name: string): boolean {
  return SECRET_NAME.test(name) && !REFERENCE_NAME.test(name);
}

/** The names that mark the next word as a secret even without `=` or `:`. */
const NAME = `(?:pass(?:word|wd|phrase)?|secret|token|${KEY})`;
const NO_VARIABLE = String.raw`(?!"?\$[\w({])`;
const VALUE = String.raw`(?:"(?:[^"\\]|\\.)*"|'[^']*'|[^\s"'$&;,][^\s"'&;,]*)`;
const ARGUMENT = `${NO_VARIABLE}(?<secret>${VALUE})`;
/** `secret` is a parameter of a Plan, and an application can have a name such as `external-secrets`. */
const NO_LABEL = String.raw`(?!secret(?<=\/parameter[./]secret)\b)(?<!\b(?:Application|ApplicationSet|Kustomization|HelmRelease) [\w-]{1,63}\/)`;
const NAME_LIKE = String.raw`[\w-]*(?:pass|pwd|_auth|secret|token|credential|authorization|${KEY})[\w-]{0,40}`;
/** The quote may be escaped, as in JSON inside a JSON string. `=>` is from Ruby, PHP and Perl. */
const ASSIGNS = String.raw`(?:\\*["']|\])?\s*(?:=>|[=:])\s*\[?(?:(?:bearer|basic|token|digest)\s+)?`;

const form = (source: string): RegExp => new RegExp(source, 'gis');

/**
 * Each form ends with the group `secret`. If it has the group `name`, that must be the name of a secret.
 * The lookbehinds anchor a match at the start of a word, which keeps scanning linear.
 */
export const SECRET_FORMS: readonly RegExp[] = [
  // PEM. The end of a log may hold only the start or only the end of a block.
  /(?<secret>-----BEGIN .*?(?:-----END [A-Z\d ]*-----|$))/gs,
  /^(?<secret>.*-----END [A-Z\d ]*-----)/gs,
  // The user of a URL. A password may have an unescaped @ or /, and a token may be the only part.
  form(String.raw`://[^\s/:@]{0,128}:(?!\d+[/?])(?<secret>[^\s"']{1,256})(?=@(?!sha256:))`),
  /:\/\/(?<secret>[\w-]{16,256})(?=@)/g,
  // The DSN of Go's MySQL driver.
  /(?<![\w.-])[\w.-]{1,64}:(?<secret>\S{1,256})(?=@(?:tcp|unix)\()/g,
  // URLs whose path or signature is the secret.
  /(?:hooks\.slack\.com\/\w+\/|discord(?:app)?\.com\/api\/webhooks\/|api\.telegram\.org\/bot(?=\d)|hc-ping\.com\/)(?<secret>[\w/:-]+)/g,
  form(String.raw`(?:\bsig|signature)=${ARGUMENT}`),
  // Headers.
  form(String.raw`\bcookie["']?: *["'[]{0,2}(?!\$)(?<secret>[^\n"'\]]+)`),
  form(String.raw`\bbearer +(?=[\w.~+/=-]{0,64}\d)(?<secret>[\w.~+/=-]{8,})`),
  // Assignments, such as `--token=…`, `PGPASSWORD=…` and `password: …`.
  form(
    String.raw`(?<![\w-])${NO_LABEL}(?<name>${NAME_LIKE})${ASSIGNS}(?![>[])(?<secret>\\+"[^"]*"|${VALUE})`,
  ),
  // Command lines.
  form(String.raw`(?<!\S)(?<name>--?[\w-]{0,40}${NAME}) +(?!-)${ARGUMENT}`),
  new RegExp(String.raw`\b(?:mysql|mariadb)[\w-]{0,20} (?:[^\n]{0,300}? )?-p${ARGUMENT}`, 'g'),
  new RegExp(String.raw`\b(?:redis|valkey)-cli (?:[^\n]{0,300}? )?-a +${ARGUMENT}`, 'g'),
  /(?<!\S)(?:-u|--user)[ =]["']?[^\s:]{1,128}:(?!\$)(?<secret>[^\s"']+)/g,
  // SQL. A restore prints statements with '...' in place of a password.
  form(String.raw`\b(?:identified by|password) +(?!'[.]{3}'(?!'))(?<secret>'[^'\n]*')`),
  // Tokens with a known prefix.
  /(?<![\w-])(?<secret>eyJ[\w-]+\.[\w-]*(?:\.[\w-]*)?)/g,
  /\b(?<secret>(?:AKIA|ASIA)[A-Z\d]{16}\b|(?:gh[pousr]_|github_pat_|glpat-|xox[abprs]-|[sr]k_live_)[\w-]{10,})/g,
];

/** Most texts are short names. This excludes them faster than the forms do. */
export const MAY_HAVE_FORM = /^.{32}|[=: ]|eyJ|A[KS]IA|gh[pousr]_|github_|glpat|xox|k_live|\.com\/|\.org\//s;
/** Most other texts of a status are lower-case words alone, or a timestamp. No form matches either. */
export const HAS_NO_FORM = /^(?:[a-z ]*|[\d-]{10}T[\d:]{8}Z)$/;

/** A possible key. Words after `:` or `@` are excluded, because they are digests or addresses. */
export const LONG_WORD = /(?<![\w:@.+/=-])[A-Za-z0-9+/=_-]{32,}(?![\w:@.+/-])/g;
const KEY_LIKE = /^(?=.*[A-Za-z])(?=.*\d)[A-Za-z0-9+/=_-]{32,}$/;
/** A segment of a name, path or uid. */
const NAME_PART = /^(?:[a-z]*|\d+|[a-z\d]{1,12})$/;

/** Whether a word is long, mixes letters and digits, and is not made only of the segments of a name. */
export function looksLikeKey(word: string): boolean {
  if (!KEY_LIKE.test(word)) return false;
  const parts = word.split(/[-/_]/);
  return parts.length === 1 || !parts.every((part) => NAME_PART.test(part));
}
