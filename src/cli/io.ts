import type { SinkPorts } from '#app/health/sinks/sink.ts';
import type { Ports } from '#app/session/ports.ts';
import type { Diagnostic, Severity } from '#core/model/diagnostic.ts';

export interface Output {
  readonly write: (text: string) => void;
  /** Waits until a slow reader has caught up. */
  readonly drain?: () => Promise<unknown>;
  /** Whether the reader has closed the pipe, as head does. */
  readonly isClosed?: () => boolean;
  readonly isTerminal: boolean;
  readonly columns?: number;
}

/** The application's ports, plus the terminal and the process environment. */
export interface Io extends Ports, SinkPorts {
  readonly stdout: Output;
  readonly stderr: Output;
  readonly runtime: { readonly node: string; readonly timeZoneData: string; readonly platform: string };
  /** Replaces a file atomically. */
  readonly writeText: (path: string, text: string) => Promise<void>;
  /** Asks for a line without showing it. Returns undefined unless standard input is a terminal. */
  readonly askSecret?: (question: string) => Promise<string | undefined>;
  /** Lets `listener` decide whether SIGINT or SIGTERM ends the process. */
  readonly onSignal?: (listener: () => 'end' | 'continue') => void;
  /** The arguments as they were typed. */
  readonly argv?: readonly string[];
  /** Standard input, if it has been read. Diagnostics quote lines from it. */
  readonly consumedStdin?: () => Uint8Array | undefined;
  /** If set, receives notices in place of stderr. */
  readonly onMessage?: ((severity: Severity, text: string) => void) | undefined;
  /** If set, receives diagnostics in place of stderr. */
  readonly onDiagnostics?: ((diagnostics: readonly Diagnostic[]) => void) | undefined;
}
