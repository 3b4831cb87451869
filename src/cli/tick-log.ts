/** Turns all that a tick prints into JSON lines, if the flags, the configuration or the pod ask for that. */

import type { TelemetryOptions } from '#app/session/config/config.ts';
import { VERSION } from '#app/session/version.ts';
import type { Diagnostic, Severity } from '#core/model/diagnostic.ts';
import { exitCauses } from '#health/telemetry/exit-causes.ts';
import type { TickRecord } from '#health/telemetry/tick-record.ts';
import type { TelemetryFlags } from './args/telemetry-flags.ts';
import type { Io, Output } from './io.ts';
import { changeLines } from './output/reconcile/change-lines.ts';
import { diagnosticLine, messageLine } from './output/reconcile/diagnostic-line.ts';
import { type AnyLogLine, formatLogLine } from './output/reconcile/log-line.ts';
import { tickLine } from './output/reconcile/tick-line.ts';
import { tickTimingText } from './output/reconcile/tick-text.ts';
import { retryReporter } from './output/stderr.ts';

export interface TickLog {
  readonly io: Io;
  readonly isJson: () => boolean;
  readonly choose: (format: TelemetryOptions['logFormat']) => void;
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
  const takeMessage = (severity: Severity, text: string): void => {
    if (severity === 'warning') warnings.push(text);
    else write(messageLine(severity, text));
  };
  const asLogLines = (output: Output): Output => ({
    ...output,
    write: (text) => (isJson() ? takeMessage('note', text) : output.write(text)),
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
    get onMessage() {
      return isJson() ? takeMessage : undefined;
    },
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
        for (const text of warnings) write(messageLine('warning', text));
        const cause = lastError ?? warnings.at(-1);
        return write(tickLine(record, { version: VERSION, dryRun, told: reported, cause }));
      }
      // Durations vary, so piped output omits them unless the text log was requested.
      const text = io.stderr.isTerminal || format === 'text' ? tickTimingText(record) : undefined;
      if (text !== undefined) io.stderr.write(text);
    },
  };
}
