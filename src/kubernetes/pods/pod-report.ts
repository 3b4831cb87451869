/**
 * Reads what a backup strategy's pod has reported: its termination message, or the copy in a status or an annotation.
 * Released strategies print these words, and docs/backups/job-driver.md documents them, so they must not change.
 */

import type { Json } from '#core/object/object.ts';
import { parseJson } from '#core/object/parse-json.ts';

/** `partly-changed` includes a restore that could not report its outcome. */
export const RESTORE_OUTCOMES = ['restored', 'unchanged', 'partly-changed'] as const;
export type RestoreOutcome = (typeof RESTORE_OUTCOMES)[number];

export type ArtifactLoss = 'Missing' | 'Changed' | 'Undecryptable';

export interface PodReport {
  /** The JSON beside the lines of text, if there is any. */
  readonly fields: Json | undefined;
  readonly warnings: readonly string[];
  readonly notes: readonly string[];
  /** The message without a restore's outcome and destination, which are no part of a cause. */
  readonly error: string;
  readonly outcomes: readonly RestoreOutcome[];
  readonly destination: string | undefined;
  /** Each failed attempt says that it has changed nothing. The strategies up to 0.5.0 state no outcome. */
  readonly isHarmless: boolean;
  /** A deletion has stopped before it changed any data. */
  readonly isNothingDeleted: boolean;
  /** What it says about the artifact with this URI. `Named` is anything other than a loss. */
  readonly artifact: (uri: string | undefined) => ArtifactLoss | 'Named' | undefined;
}

const TEXT_LINE = /^(warning|note|destination|outcome): (.*)/gm;
const OUTCOME_LINE = /^outcome: (restored|unchanged|partly-changed)$/gm;
const DESTINATION_LINE = /^destination: (.+)(?=\noutcome: )/gm;
const NEXT_ATTEMPT = / Then |; the restore was interrupted/;
/** After several databases, a failure lists the restored ones. */
const UNCHANGED =
  /container download (exited|cannot start)|(was|were) not changed\.(?!.* Restored: (?!none\.))/;

/** The words around an artifact's URI. */
const LOSSES: readonly (readonly [ArtifactLoss, before: string, after: RegExp])[] = [
  ['Missing', '', /^(\.roles)? does not exist/],
  ['Changed', '', /^(\.roles)? (is truncated|does not match its)/],
  ['Undecryptable', '', /^ is encrypted, but /],
  ['Undecryptable', 'does not decrypt ', /^\. /],
];

function lossIn(message: string, uri: string): ArtifactLoss | undefined {
  return LOSSES.find(([, before, after]) =>
    ` ${message}`
      .split(` ${before}${uri}`)
      .slice(1)
      .some((rest) => after.test(rest)),
  )?.[0];
}

export function readPodReport(message: string): PodReport {
  const captures = (pattern: RegExp): string[] => [...message.matchAll(pattern)].map(([, text = '']) => text);
  const rest = message.replace(TEXT_LINE, '').trim();
  return {
    fields: rest.startsWith('{') ? parseJson(rest) : undefined,
    warnings: captures(/(?<=^|\n)warning: ([^\n]*)/g),
    notes: captures(/(?<=^|\n)note: ([^\n]*)/g),
    error: message.replace(DESTINATION_LINE, '').replace(OUTCOME_LINE, '').trim(),
    outcomes: captures(OUTCOME_LINE) as RestoreOutcome[],
    destination: captures(DESTINATION_LINE).at(-1),
    isHarmless: message.split(NEXT_ATTEMPT).every((attempt) => UNCHANGED.test(attempt)),
    isNothingDeleted: message.includes('Nothing was deleted.'),
    artifact: (uri) => (uri && message.includes(uri) ? (lossIn(message, uri) ?? 'Named') : undefined),
  };
}

/** The warnings and notes that a rule or a command acts on. `NAME` stands for the name of a database. */
const REMARKS = {
  oldPassphrase: /The passphrase does not decrypt .*? PASSPHRASE_OLD\./,
  unencrypted: /The files are stored unencrypted.*? encryption to none\./,
  // In a Backup of several databases, this estimate starts with a name.
  fewLocks:
    /(?:(?:NAME|\S+): )?A restore in one transaction may run out of locks\. Raise max_locks_per_transaction\./,
  databaseList: /The Backup has the databases .+? --parameter database=NAME\./,
  // In older Backups of MongoDB.
  keepsCollections: /keeps the collections that this Backup lacks/,
  databaseOfRestore: /(?:NAME): (?=A restore)/,
} as const;

export interface Remark {
  readonly kind: keyof typeof REMARKS | 'other';
  readonly text: string;
}

/** Cuts the warnings or the notes that a Backup stores into parts, whose texts give the whole again. */
export function readRemarks(stored: string, databases: readonly string[] = []): readonly Remark[] {
  if (stored === '') return [];
  const names = databases.map(RegExp.escape).join('|') || '(?!)';
  const kinds = Object.keys(REMARKS) as (keyof typeof REMARKS)[];
  const sources = kinds.map((kind) => `(${REMARKS[kind].source.replace('(?:NAME', () => `(?:${names}`)})`);
  // The text between two matches is followed by one group for each kind.
  return stored
    .split(new RegExp(sources.join('|')))
    .map((text, index): Remark => ({ kind: kinds[(index % (kinds.length + 1)) - 1] ?? 'other', text }))
    .filter(({ text }) => text);
}
