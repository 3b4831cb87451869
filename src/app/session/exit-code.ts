/** The exit codes that all commands share. */

import type { ErrorCode, ResultStatus } from './result.ts';
/** The exit codes of the commands. Sinks get that of a tick, also in the library. */
export const EXIT = {
  done: 0,
  failed: 1,
  changes: 2,
  partly: 3,
  stale: 4,
  usage: 64,
} as const;

export type ExitCode = (typeof EXIT)[keyof typeof EXIT];

export const EXIT_BY_STATUS: Readonly<Record<ResultStatus, ExitCode>> = {
  complete: EXIT.done,
  partial: EXIT.partly,
  failed: EXIT.failed,
};

/** Every other error exits with `EXIT.failed`. */
export const EXIT_BY_ERROR: Readonly<Partial<Record<ErrorCode, ExitCode>>> = {
  InvalidOptions: EXIT.usage,
  InvalidConfig: EXIT.usage,
  Blocked: EXIT.partly,
  StalePlan: EXIT.stale,
};
