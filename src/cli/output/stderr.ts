import { EXIT, EXIT_BY_ERROR, type ExitCode } from '#app/session/exit-code.ts';
import type { ClusterRequest } from '#app/session/ports.ts';
import {
  distinctNotices,
  MinutehandError,
  NamespaceNeeded,
  type Notice,
  notice,
  type UseCaseResult,
} from '#app/session/result.ts';
import type { Io } from '#cli/io.ts';
import { maskText, newMask } from '#core/mask/mask.ts';
import type { Diagnostic } from '#core/model/diagnostic.ts';
import { plural } from '#core/text/plural.ts';
import { shell, shellQuote } from '#core/text/shell-quote.ts';
import { diagnosticsText } from '#render/diagnostics/diagnostic-text.ts';
import { escapeText } from '#render/text/escape-text.ts';
import { fitMessage } from '#render/text/wrap.ts';
import { sourceLines } from './source-lines.ts';
import { textOptions } from './style.ts';
import { tenantHints } from './tenant-hint.ts';

export interface ReportOptions {
  readonly 'no-color': boolean;
  /** Also names the kinds that the cluster does not serve. Most clusters lack some. */
  readonly verbose?: boolean | undefined;
  /** The capture file, if any. Its diagnostics get no source lines, because they refer to files on another machine. */
  readonly from?: string | undefined;
  /** A directory that has been written to since its line numbers were read. */
  readonly rewritten?: string | undefined;
}

/** The flag for each option that a message of a use case can name. */
const FLAG_BY_OPTION = new Map([
  ...'acknowledge all application before config container env follow from name own prune shard source state statuses target to writer'
    .split(' ')
    .map((name) => [name, `--${name}`] as const),
  ['allNamespaces', '-A'],
  ['args', '--arg'],
  ['backupFirst', '--backup-first'],
  ['despiteExclusion', '--despite-exclusion'],
  ['despiteRunning', '--despite-running'],
  ['dryRun', '--dry-run'],
  ['fromNamespace', '--from-namespace'],
  ['lost', '--lost'],
  ['namespace', '-n NAMESPACE'],
  ['plan', '--plan'],
  ['planMaxAgeSeconds', '--plan-max-age'],
  ['pods', '--pod'],
  ['savedPlan', '--plan'],
  ['selector', '-l'],
  ['timeZone', '--timezone'],
]);

export function printNotice(io: Io, { severity, message }: Notice, details: readonly string[] = []): void {
  const text = message.replace(/`(\w+)`/g, (match, option) => FLAG_BY_OPTION.get(option) ?? match);
  const fitted = (): string =>
    fitMessage(`${severity}: ${escapeText(text)}`, textOptions(io.stderr, io, { 'no-color': true }));
  if (io.onMessage) io.onMessage(severity, [text, ...details].map(escapeText).join('\n  '));
  else io.stderr.write(`${[fitted(), ...details.map(escapeText)].join('\n  ')}\n`);
}

/** Observed schedules are normal wherever an operator runs, so several of them share one line. */
function summarizeObserved(diagnostics: readonly Diagnostic[]): readonly Diagnostic[] {
  const others = diagnostics.filter(({ code }) => code !== 'Observed');
  const count = diagnostics.length - others.length;
  if (count < 2) return diagnostics;
  const what = `${plural(count, 'schedule')} are only observed, because another manager writes their status; list them with minutehand adopt --all --dry-run=client`;
  return [...others, { code: 'Observed', severity: 'note', what }];
}

/** Prints diagnostics with their source lines, and then notices. */
export async function printProblems(
  io: Io,
  options: ReportOptions,
  { diagnostics: all, notices = [] }: Pick<UseCaseResult, 'diagnostics' | 'notices'>,
  errorSummary = '',
): Promise<void> {
  const diagnostics = summarizeObserved(all).filter(
    ({ code }) => code !== 'KindAbsent' || options.verbose || io.onDiagnostics,
  );
  if (io.onDiagnostics !== undefined) io.onDiagnostics(diagnostics);
  else if (diagnostics.length > 0) {
    const lineOf = await sourceLines(options.from === undefined ? diagnostics : [], io, options.rewritten);
    io.stderr.write(diagnosticsText(diagnostics, { ...textOptions(io.stderr, io, options), lineOf }));
  }
  const messages = [errorSummary, ...all.map(({ what }) => what), ...notices.map(({ message }) => message)];
  for (const item of distinctNotices([{ notices }, { notices: tenantHints(messages) }]))
    printNotice(io, item);
}

/** Other flags take names and paths, which can look like keys. */
const FREE_TEXT_FLAG = /^--(env|arg|parameter)(=|$)/;

/** The typed command with -n. One that contains a secret is not repeated, because stderr may be a log. */
function namespaceFix({ argv = [] }: Io, { namespace }: NamespaceNeeded): readonly string[] {
  const end = argv.includes('--') ? argv.indexOf('--') : argv.length;
  const words = argv.toSpliced(end, 0, '-n', namespace);
  const values = words.filter(
    (word, at) => FREE_TEXT_FLAG.test(word) || FREE_TEXT_FLAG.test(words[at - 1] ?? ''),
  );
  const hasSecret = values.some((word) => maskText(word, newMask()) !== word);
  if (hasSecret) return [shell`fix: repeat the command with -n ${namespace}`];
  return [`fix: run minutehand ${words.map(shellQuote).join(' ')}`];
}

/** Prints a MinutehandError from `run`, and turns it into an exit code. */
export async function withErrorReporting(
  io: Io,
  options: ReportOptions,
  run: () => Promise<ExitCode>,
): Promise<ExitCode> {
  try {
    return await run();
  } catch (error) {
    if (!(error instanceof MinutehandError)) throw error;
    const { code, summary } = error;
    const details = error instanceof NamespaceNeeded ? namespaceFix(io, error) : error.details;
    if (code === 'Stopped') io.stderr.write('Stopped before anything was written.\n');
    if (summary !== undefined) printNotice(io, notice(summary, 'error'), details);
    const isLocalFile = code === 'InvalidInput' || code === 'InvalidConfig';
    // A missing CRD can explain an error that has no other cause.
    const verbose = options.verbose || !error.diagnostics.some((one) => one.code === 'ListUnreadable');
    await printProblems(io, { ...options, verbose, ...(isLocalFile && { from: undefined }) }, error, summary);
    return EXIT_BY_ERROR[code] ?? EXIT.failed;
  }
}

/** Reports a retry at a terminal only. A log gets the final error. */
export function retryReporter(io: Io): ClusterRequest['onUnanswered'] {
  return (server, reason) => {
    if (io.stderr.isTerminal && io.onDiagnostics === undefined)
      printNotice(io, notice(`${server} is not responding (${reason}); retrying`));
  };
}
