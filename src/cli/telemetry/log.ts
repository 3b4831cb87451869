import { exitCauses } from '#analysis/telemetry/exit-causes.ts';
import type { TickRecord } from '#analysis/telemetry/tick-record.ts';
import type { LogFormat } from '#app/config/telemetry.ts';
import { VERSION } from '#app/version.ts';
import type { Io, Output } from '#cli/io.ts';
import { retryReporter } from '#cli/output/stderr.ts';
import type { Diagnostic, Severity } from '#core/model/diagnostic.ts';
import { changeLines } from '#render/log/change-lines.ts';
import { diagnosticLine, messageLine } from '#render/log/diagnostic-line.ts';
import { type AnyLogLine, formatLogLine } from '#render/log/log-line.ts';
import { tickLine } from '#render/log/tick-line.ts';
import { tickTimingText } from '#render/log/tick-text.ts';
import type { TelemetryFlags } from './options.ts';

export interface TickLog {
  readonly io: Io;
  readonly isJson: () => boolean;
  readonly choose: (format: LogFormat | undefined) => void;
  readonly end: (record: TickRecord) => void;
}

/** The JSON log is the default in a pod, unless there is a terminal or -o asks for a document. */
function isPod({ env, stdout }: Io, { output }: TelemetryFlags): boolean {
  return Boolean(env['KUBERNETES_SERVICE_HOST']) && !stdout.isTerminal && output === 'text';
}

export function openLog(flags: TelemetryFlags, io: Io): TickLog {
  let format = flags['log-format'];
  const reported: Record<Severity, number> = { error: 0, warning: 0, note: 0 };
  const isDocument = flags.output !== 'text';
  const isJson = (): boolean => {
    if (flags['dry-run'] === 'client') return false;
    return format === 'json' || (format !== 'text' && isPod(io, flags));
  };
  let lastError: string | undefined;
  const write = (line: AnyLogLine): void => {
    if (line.level === 'error') lastError = line.msg;
    const time = new Date(io.clock()).toISOString();
    // With -o json or yaml, stdout carries only the document.
    (isDocument ? io.stderr : io.stdout).write(formatLogLine(time, line));
  };
  /** Warnings, such as why a tick stopped, come last, because a pod's status has only the end of its log. */
  const warnings: string[] = [];
  const log = (text: string) =>
    text.startsWith('warning: ') ? warnings.push(text) : write(messageLine(text));
  const asLogLines = (output: Output): Output => ({
    ...output,
    write: (text) => (isJson() ? log(text) : output.write(text)),
  });
  const takeDiagnostics = (diagnostics: readonly Diagnostic[]): void => {
    for (const diagnostic of diagnostics) {
      reported[diagnostic.severity] += 1;
      write(diagnosticLine(diagnostic));
    }
  };
  const writeOutcome = ({ outcome, exitCode }: TickRecord): void => {
    if (outcome === undefined) return;
    if (exitCode !== 0) takeDiagnostics(exitCauses(outcome));
    for (const line of changeLines(outcome.report)) write(line);
  };
  const logged: Io = {
    ...io,
    stdout: isDocument ? io.stdout : asLogLines(io.stdout),
    stderr: asLogLines(io.stderr),
    openCluster: (request) => io.openCluster({ ...request, onUnanswered: retryReporter(logged) }),
    get onDiagnostics() {
      return isJson() ? takeDiagnostics : undefined;
    },
  };
  return {
    io: logged,
    isJson,
    choose: (chosen) => {
      format = chosen;
    },
    end: (record) => {
      const dryRun = flags['dry-run'] === 'server';
      if (isJson()) {
        writeOutcome(record);
        for (const text of warnings) write(messageLine(text));
        const cause = lastError ?? warnings.at(-1)?.trim();
        return write(tickLine(record, { version: VERSION, dryRun, told: reported, cause }));
      }
      // Durations vary, so piped output omits them unless the text log was requested.
      const text = io.stderr.isTerminal || format === 'text' ? tickTimingText(record) : undefined;
      if (text !== undefined) io.stderr.write(text);
    },
  };
}
