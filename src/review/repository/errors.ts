import type { UnresolvedReason } from '#core/model/unresolved.ts';
import type { Fault } from '#source/text/problem.ts';

/** Thrown when one input, such as a chart, cannot be rendered. The rest of the repository still is. */
export class Unresolvable extends Error {
  readonly reason: UnresolvedReason;
  /** The name of the remote chart that is not available. */
  readonly chart: string | undefined;

  constructor(reason: UnresolvedReason, message: string, chart?: string) {
    super(message);
    this.reason = reason;
    this.chart = chart;
  }
}

/** A program ran without success. */
export class ProgramFailed extends Unresolvable {
  readonly program: string;
  readonly ending: 'failed' | 'too-long' | 'too-much';

  constructor(program: string, ending: ProgramFailed['ending'], problem: string) {
    super('build-failed', `${program} ${problem}`);
    this.ending = ending;
    this.program = program;
  }
}

/** Whether Helm itself rejected a chart or its values. */
export function isHelmFailure(error: unknown): boolean {
  return error instanceof ProgramFailed && error.program === 'helm' && error.ending === 'failed';
}

/** The repository cannot be read at all. */
export class RepositoryError extends Error {
  readonly fault: Fault;

  constructor(fault: Fault) {
    super(fault.what);
    this.fault = fault;
  }
}

export function buildFailed(message: string): Unresolvable {
  return new Unresolvable('build-failed', message);
}

export async function catchUnresolvable<T>(
  work: () => T | Promise<T>,
  fallback: (error: Unresolvable) => T,
): Promise<T> {
  try {
    return await work();
  } catch (error) {
    if (error instanceof Unresolvable) return fallback(error);
    throw error;
  }
}
