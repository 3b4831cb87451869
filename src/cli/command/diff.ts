import { type DiffResult, diff, UnreadableSidesError } from '#app/review/diff/diff.ts';
import { revisionOf, sideName } from '#app/review/diff/side.ts';
import { readCommentLimit, readText, readWindow } from '#app/session/config/parsers.ts';
import { EXIT, EXIT_BY_STATUS, type ExitCode } from '#app/session/exit-code.ts';
import { MinutehandError, type Notice, notice } from '#app/session/result.ts';
import { diffSidesFromFlags, statusSourceFromFlags } from '#cli/args/diff-sides.ts';
import {
  inputFlags,
  optionalFlag,
  outputFlags,
  repeatedFlag,
  repositoryFlags,
  switchFlag,
  tickFlags,
  validateFlag,
} from '#cli/args/flags.ts';
import { GUARD_LIST_TEXT, guardCompletions, readGuard } from '#cli/args/guards.ts';
import { optionsOf } from '#cli/args/options.ts';
import { FINDING_FORMATS, formatFlag, reportFlags } from '#cli/args/report-flag.ts';
import { defineCommand, type FlagValues } from '#cli/define-command.ts';
import type { Io } from '#cli/io.ts';
import { findingRenderers, workspacePrefix } from '#cli/output/finding-reports.ts';
import { documentRenderers, noteUnusedStateDirectory } from '#cli/output/present.ts';
import { type Renderers, writeReports } from '#cli/output/reports.ts';
import { diffText } from '#cli/output/review/diff/diff-text.ts';
import { acknowledgementLines, guardText } from '#cli/output/review/diff/guard-lines.ts';
import { isUnchanged } from '#cli/output/review/diff/totals-lines.ts';
import { printNotice, printProblems } from '#cli/output/stderr.ts';
import { textOptions } from '#cli/output/style.ts';
import { repositoryPaths } from '#render/diagnostics/repository-path.ts';
import { escapeMarkdown } from '#render/markdown/escape-markdown.ts';
import { truncateCodeUnits } from '#render/markdown/inert.ts';
import { DEFAULT_TEXT } from '#render/text/palette.ts';
import { scheduleWords } from '#render/text/schedule-words.ts';
import { GUARD_NAMES, RECOMMENDED_GUARDS } from '#review/diff/diff.ts';
import { diffDiagnostics, diffNotices } from '#review/diff/documents/diff-diagnostics.ts';
import { readAcknowledgement } from '#review/diff/guards/acknowledgement.ts';

const FORMATS = ['text', 'json', 'yaml', 'markdown', ...FINDING_FORMATS] as const;
const FLAGS = {
  ...inputFlags,
  ...repositoryFlags,
  base: {
    ...optionalFlag(readText, 'SIDE', 'Old side: git:REVISION, PATH, - or cluster (default: cluster)'),
    proposeCompletions: () => ['cluster', 'git:'],
  },
  head: {
    ...optionalFlag(readText, 'SIDE', 'New side: git:REVISION or PATH (default: the working tree)'),
    proposeCompletions: () => ['git:'],
  },
  statuses: {
    ...optionalFlag(
      readText,
      'FROM',
      'Source of run history: cluster, none or a capture file (default: none, or the cluster base)',
    ),
    proposeCompletions: () => ['cluster', 'none'],
  },
  window: optionalFlag(readWindow, 'DURATION', 'How far ahead to compare firings, at most 92d (default: 7d)'),
  validate: validateFlag,
  policies: repeatedFlag('PATH', 'Additional admission policies and CRDs; may be repeated'),
  prune: switchFlag('With a cluster base, treat schedules missing from the head as removed'),
  'fail-on': {
    kind: 'parsed',
    parse: readGuard,
    variadic: ',',
    optional: true,
    proposeCompletions: guardCompletions,
    placeholder: 'GUARDS',
    brief: `Exit 3 on these guards: recommended, or any of ${GUARD_LIST_TEXT}`,
  },
  acknowledge: {
    kind: 'parsed',
    parse: readAcknowledgement,
    variadic: ',',
    optional: true,
    proposeCompletions: () => GUARD_NAMES,
    placeholder: 'GUARDS',
    brief: 'Guards to ignore, or GUARD=NAMESPACE/NAME to ignore one for one schedule',
  },
  'trailers-from': optionalFlag(
    readText,
    'REVISION',
    'Also read acknowledgements from the commits between the base and this revision',
  ),
  'detailed-exitcode': switchFlag('Exit 2 when there are changes'),
  ...tickFlags,
  output: formatFlag(FORMATS),
  ...reportFlags(FORMATS),
  'comment-id': optionalFlag(
    readText,
    'ID',
    'Distinguishes several comments on one pull request (default: "default")',
  ),
  'comment-limit': optionalFlag(
    readCommentLimit,
    'N',
    'Maximum comment length in characters, at least 4000 (default: 65536)',
  ),
  'full-report': optionalFlag(readText, 'TEXT', 'Location of the full report, shown in a truncated comment'),
  'no-color': outputFlags['no-color'],
} as const;
type Flags = FlagValues<typeof FLAGS>;

export const command = defineCommand({
  brief: 'Show how a change affects schedules before it is merged',
  description: `Compares two versions of the schedules. The report shows runs that start, are cancelled or are
pruned on merge; added, removed and moved firings; daylight saving effects; load peaks; invalid objects;
and changed fields.

A git: side reads the paths of -f or -k at that revision. The head reads them from the working tree
unless --head is given. -R applies to both sides. A path that exists on only one side counts as added or
removed. A path that exists on neither is an error.

Without run history, every base schedule is assumed to have run all past slots, except that a suspended
one missed its last slot. The cancels and prunes guards need runs from --statuses, --state or the
manifests.

--fail-on recommended selects these guards, and may select more in later releases:
${RECOMMENDED_GUARDS.join(', ')}.
To accept a finding, add the trailer that the report prints to a commit after a git: base, such as
Minutehand-Acknowledge: stops=finance/ledger-dump.`,
  examples: {
    'Check a pull request, and exit 3 on a risky change':
      'diff --repo . --base git:origin/main... --fail-on recommended',
    'Compare manifests with the cluster': 'diff -R -f deploy/ --base cluster',
    'Compare two kustomizations': 'diff -k overlays/prod --base ../main/overlays/prod',
    'Compare two directories and print a pull request comment':
      'diff -f examples/etcd-defrag --base examples/cron-job-dump -o markdown',
  },
  exitCodes: {
    0: 'success, with or without changes; no --fail-on guard tripped',
    1: 'one side could not be read',
    2: 'there are differences (only with --detailed-exitcode; 3 takes precedence)',
    3: 'a --fail-on guard tripped, or some files or lists could not be read',
  },
  flags: FLAGS,
  run,
});

/** The length limit for --full-report in a comment. */
const MAX_LINK_LENGTH = 500;

function codeOf({ comparison, status }: DiffResult, flags: Flags): ExitCode {
  if (status !== 'complete') return EXIT_BY_STATUS[status];
  const unresolved = comparison.unresolved.filter(({ change }) => change !== 'unknown');
  return flags['detailed-exitcode'] && !isUnchanged({ ...comparison, unresolved }) ? EXIT.changes : EXIT.done;
}

/** Repeats the failure on standard error, unless the user already sees it in the report. */
function printGuards({ tripped, comparison }: DiffResult, { output }: Flags, io: Io): void {
  const isRedirected = io.stderr.isTerminal && !io.stdout.isTerminal;
  if (tripped.length === 0 || (output === 'text' && !isRedirected)) return;
  const guards = tripped.map((one) => `guard ${guardText(one)}`);
  io.stderr.write(`${[...guards, ...acknowledgementLines(comparison, tripped)].join('\n')}\n`);
}

/** Renders a URL as a link, and anything else as plain text. */
function linkText(given: string): string {
  const text = truncateCodeUnits(given, MAX_LINK_LENGTH);
  return /^https?:\/\/[^\s<>\\`]+$/.test(text) ? `<${text}>` : escapeMarkdown(text);
}

/** With --head, only a Git side uses the paths of -f. */
function isPathUnused({ filename = [], base = '', head }: Flags): boolean {
  return filename.length > 0 && head !== undefined && ![base, head].some((word) => word.startsWith('git:'));
}

async function comment({ comparison, tripped }: DiffResult, flags: Flags): Promise<string> {
  const { diffMarkdown: comparisonMarkdown } = await import('#cli/output/review/diff/diff-markdown.ts');
  const { 'comment-id': id = 'default', 'comment-limit': limit, 'full-report': fullReport } = flags;
  const timetables = comparison.schedules.flatMap(({ timetables }) => Object.values(timetables));
  const triggers = timetables.flatMap((one) => one?.triggers ?? []);
  return comparisonMarkdown(comparison, tripped, {
    id,
    words: await scheduleWords(triggers.map(({ plain }) => plain)),
    ...(limit === undefined ? {} : { limit }),
    ...(fullReport === undefined ? {} : { fullReport: linkText(fullReport) }),
  }).body;
}

function renderersOf(result: DiffResult, flags: Flags, io: Io): Renderers<Flags['output']> {
  const { comparison, tripped, base, head, document } = result;
  // The files of a repository's HEAD are named as in the working tree.
  const isCheckedOut = head.source.kind === 'repository' && revisionOf(head.source) === 'HEAD';
  return {
    ...documentRenderers({ document, text: () => diffText(comparison, tripped, DEFAULT_TEXT) }),
    ...findingRenderers({
      verb: 'diff',
      diagnostics: diffDiagnostics(comparison, tripped, result.acknowledgements),
      notices: diffNotices(comparison),
      objects: head.objects,
      pathOf: repositoryPaths({
        root: io.cwd,
        ...workspacePrefix(io),
        isBuilt: head.source.kind === 'kustomization',
        head: isCheckedOut ? undefined : revisionOf(head.source),
        base: revisionOf(base.source),
      }),
      reports: flags.report ?? [],
    }),
    markdown: () => comment(result, flags),
  };
}

/** Suggests what --base or --head may have been meant to be. */
function sideHints(error: MinutehandError, { base, head }: Flags): Notice[] {
  if (error instanceof UnreadableSidesError)
    return Object.entries({ base, head })
      .filter(
        ([, side]) => !side?.startsWith('git:') && error.sources.some((source) => sideName(source) === side),
      )
      .map(([flag, side]) => notice(`for a Git revision, use --${flag} git:${side}`));
  return base === undefined
    ? [notice('the default base is the cluster; use --base git:REVISION or --base PATH to compare files')]
    : [];
}

async function run(flags: Flags, io: Io): Promise<ExitCode> {
  const [base, head] = diffSidesFromFlags(flags);
  const statuses = statusSourceFromFlags(flags, base);
  if (statuses === undefined) await noteUnusedStateDirectory(io, undefined);
  const { output, policies, validate, prune, acknowledge, window: windowSeconds, 'fail-on': guards } = flags;
  const options = {
    statuses,
    policies,
    validate,
    prune,
    acknowledge,
    windowSeconds,
    guards,
    trailersFrom: flags['trailers-from'],
  };
  const result = await diff(io, base, head, { ...optionsOf(flags), ...options }).catch((error: unknown) => {
    if (error instanceof MinutehandError) error.notices.push(...sideHints(error, flags));
    throw error;
  });
  const { comparison, tripped } = result;
  const renderers = renderersOf(result, flags, io);
  io.stdout.write(
    output === 'text'
      ? diffText(comparison, tripped, textOptions(io.stdout, io, flags))
      : await renderers[output](),
  );
  // Tracing each object to its file takes time, and only a report could overwrite one.
  const objects = flags.report ? [...result.head.objects, ...result.base.objects] : [];
  const inputFiles = objects.flatMap(({ placeOf }) => placeOf?.([]).file ?? []);
  const written = await writeReports(flags.report ?? [], renderers, io, inputFiles);
  await printProblems(io, flags, result);
  if (isPathUnused(flags)) printNotice(io, notice('-f has no effect: --base and --head name both sides'));
  if (prune && base.kind !== 'cluster')
    printNotice(io, notice('--prune has no effect: the base is not a cluster'));
  printGuards(result, flags, io);
  return written ? codeOf(result, flags) : EXIT.failed;
}
