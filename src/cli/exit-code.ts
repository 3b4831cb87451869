import type { ErrorCode, ResultStatus } from '#app/result.ts';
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

export const INSPECTION_EXIT_CODES = {
  1: 'no schedule could be read, or the named object was not found',
  3: 'some files, lists or schedules could not be read',
};

export const SUSPENSION_EXIT_CODES = {
  0: 'success, or no change was needed',
  1: 'the schedule is defined in a manifest or was not found, or the state directory is locked',
  3: 'nothing was written: the API server rejected the change, or the schedule changed after it was read',
};
