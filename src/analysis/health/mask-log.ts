/** Masks a log, in which secrets take more forms than in a manifest. */

import { maskText, newMask } from '#core/change/mask.ts';

const MASKED = '(masked)';

/** The end of a log may hold only the start or only the end of a block. */
const PEM_BLOCK = /-----BEGIN [\s\S]*?(?:-----END [A-Z\d ]*-----|$)/g;
const PEM_REST = /^[\s\S]*-----END [A-Z\d ]*-----/;

const VALUE = String.raw`(?:"[^"\n]*"|'[^'\n]*'|[^\s"'&;,]+)`;
const NAME = '(?:password|passwd|passphrase|secret|token|api[-_]?key|access[-_]?key)';

/** Each pattern matches a secret, after a first group that stays. */
const SECRETS: readonly RegExp[] = [
  // Headers. The value of Authorization may start with any scheme.
  /(\b(?:authorization|cookie)["']?: *["'[]{0,2})[^\n"'\]]+/gi,
  /(\bbearer +)(?=[\w.~+/=-]{0,64}\d)[\w.~+/=-]{8,}/gi,
  // A URL whose password has an unescaped @ or /, and the DSN of Go's MySQL driver.
  /(:\/\/[^\s/:@]{0,128}:)(?!\d+[/?])[^\s"']{1,256}(?=@)/g,
  /((?<![\w.-])[\w.-]{1,64}:)\S{1,256}(?=@(?:tcp|unix)\()/g,
  // Commands, as `set -x` prints them.
  new RegExp(String.raw`((?<!\S)--?[\w-]{0,40}${NAME} +)(?!-)${VALUE}`, 'gi'),
  new RegExp(String.raw`(\b(?:mysql|mariadb)[\w-]{0,20} (?:[^\n]{0,300}? )?-p)${VALUE}`, 'g'),
  new RegExp(String.raw`(\b(?:redis|valkey)-cli (?:[^\n]{0,300}? )?-a +)${VALUE}`, 'g'),
  /((?<!\S)(?:-u|--user)[ =]["']?[^\s:]{1,128}:)[^\s"']+/g,
  // SQL.
  /(\b(?:identified by|password) +)'[^'\n]*'/gi,
  // JSON inside a JSON string, and the hashes of Ruby, PHP and Perl.
  new RegExp(String.raw`(${NAME}\\+": *\\+")[^"\n]*?(?=\\+")`, 'gi'),
  new RegExp(String.raw`(${NAME}["'\]]? *=> *)${VALUE}`, 'gi'),
  // Connection strings and signed URLs.
  new RegExp(String.raw`((?:\bpwd|\bsig|signature|(?:account|access|encryption)[-_]?key)=)${VALUE}`, 'gi'),
  // URLs whose path is the secret.
  /(hooks\.slack\.com\/\w+\/|discord(?:app)?\.com\/api\/webhooks\/|api\.telegram\.org\/bot|hc-ping\.com\/)[\w/:-]+/g,
  // Tokens with a known prefix.
  /()\b(?:(?:AKIA|ASIA)[A-Z\d]{16}|(?:gh[pousr]_|github_pat_|glpat-|xox[abprs]-|[sr]k_live_)[\w-]{10,})/g,
];

export function maskLog(log: string): string {
  let text = log.replace(PEM_BLOCK, MASKED).replace(PEM_REST, MASKED);
  for (const pattern of SECRETS) text = text.replace(pattern, `$1${MASKED}`);
  return maskText(text, newMask({ standIn: () => MASKED }));
}
