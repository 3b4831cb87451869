export type ExitCodes = Readonly<Record<number, string>>;

const USAGE: ExitCodes = { 64: 'invalid command line or configuration' };

const PLAN: ExitCodes = {
  0: 'success, with or without changes; invalid objects are only reported',
  1: 'no schedule could be read, or the self-check failed',
  2: 'there are changes (only with --detailed-exitcode)',
  3: 'a budget (--max-creates, --max-creates-per-lane, --max-deletes) defers changes, --fail-on tripped, or some files, lists or schedules could not be read',
  ...USAGE,
};

const RECONCILE: ExitCodes = {
  0: 'success, with or without changes; invalid objects and changes deferred by a budget are only reported',
  1: 'nothing was applied: no schedule could be read, another process holds the state directory or Lease, or the self-check failed',
  3: 'partial success: some reads or writes failed, the process was interrupted, or --fail-on tripped',
  4: 'nothing was applied: the saved plan no longer matches, is too old, or has an unsupported format',
  ...USAGE,
};

const NEXT: ExitCodes = {
  0: 'success',
  1: 'no schedule could be read, or the named object was not found',
  3: 'some files, lists or schedules could not be read',
  ...USAGE,
};

const EXPLAIN: ExitCodes = {
  0: 'success',
  1: 'no schedule could be read, or the named object was not found',
  3: 'some files, lists or schedules could not be read',
  ...USAGE,
};

const ADOPT: ExitCodes = {
  0: 'success, or no change was needed',
  1: 'no schedule could be read, or the named object was not found',
  3: 'the API server rejected the change, or some lists could not be read',
  ...USAGE,
};

const VERIFY: ExitCodes = {
  0: 'the test was requested, and with --wait it passed',
  1: 'the Backup was not found or cannot be tested, or the request was rejected',
  3: 'with --wait, the test failed or had no result in time',
  ...USAGE,
};

const IMPORT: ExitCodes = {
  0: 'every artifact has a Backup, and every record has an artifact',
  1: 'no Plan was found, or no storage could be read',
  3: 'some artifacts are missing, damaged or were not imported, or some storage could not be read',
  ...USAGE,
};

const VALIDATE: ExitCodes = {
  0: 'no errors, and with --strict no warnings',
  1: 'a report could not be written',
  3: 'errors were found, or some files could not be read',
  ...USAGE,
};

const GET: ExitCodes = {
  0: 'success, even if there are no backups',
  1: 'the backups could not be read',
  3: 'some files or lists could not be read',
  ...USAGE,
};

const RUN: ExitCodes = {
  0: 'success',
  1: 'nothing was created: the schedule or Backup is missing or unusable, the target is invalid, or the request was rejected; with --wait, also if the run was deleted before its result was read',
  3: 'an unfinished run blocks the schedule, some runs could not be created, or with --wait there was no success in time',
  ...USAGE,
};

const BACKFILL: ExitCodes = {
  0: 'every slot in the range has its runs',
  1: 'nothing was created: the schedule was not found, or another controller manages it',
  3: 'an unfinished run blocks the schedule, slots remain for another backfill, or some runs could not be created',
  ...USAGE,
};

const SUSPENSION: ExitCodes = {
  0: 'success, or no change was needed',
  1: 'the schedule is defined in a manifest or was not found, or the state directory is locked',
  3: 'nothing was written: the API server rejected the change, or the schedule changed after it was read',
  ...USAGE,
};

const DIFF: ExitCodes = {
  0: 'success, with or without changes; no --fail-on guard tripped',
  1: 'one side could not be read',
  2: 'there are differences (only with --detailed-exitcode; 3 takes precedence)',
  3: 'a --fail-on guard tripped, or some files or lists could not be read',
  ...USAGE,
};

const CAPTURE: ExitCodes = {
  0: 'success',
  1: 'nothing could be read, or the capture is too large',
  3: 'the capture was written, but some input could not be read or a masked value affects the plan',
  ...USAGE,
};

const PLAIN: ExitCodes = { 0: 'success', ...USAGE };

export const EXIT_CODES: Readonly<Record<string, ExitCodes>> = {
  reconcile: RECONCILE,
  plan: PLAN,
  diff: DIFF,
  status: { ...NEXT, 3: '--fail-on tripped, or some files, lists or schedules could not be read' },
  coverage: { ...NEXT, 3: '--fail-on matched, or some files or lists could not be read' },
  next: NEXT,
  timeline: NEXT,
  simulate: NEXT,
  explain: EXPLAIN,
  get: GET,
  run: RUN,
  backfill: BACKFILL,
  suspend: SUSPENSION,
  resume: SUSPENSION,
  verify: VERIFY,
  import: IMPORT,
  adopt: ADOPT,
  capture: CAPTURE,
  completion: PLAIN,
  validate: VALIDATE,
  version: PLAIN,
};
