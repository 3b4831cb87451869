import { DIALECTS } from '#core/slot/dialect.ts';
import { compileTiming, type Timing, type TimingInput, type TimingProblem } from '#core/slot/timing.ts';
import { formatInstant, type Instant, parseInstant } from '#core/time/instant.ts';

export type DialectName = keyof typeof DIALECTS;
export type Options = Partial<Omit<TimingInput, 'dialect'>> & { readonly dialect?: DialectName };

/** Compiles an expression or throws. Defaults to the kubernetes dialect in UTC. */
export function compiled(expression: string, { dialect = 'kubernetes', ...input }: Options = {}): Timing {
  const result = compileTiming({ expression, dialect: DIALECTS[dialect], zone: 'UTC', ...input });
  if (!result.ok) throw new Error(`${expression}: ${JSON.stringify(result.problem)}`);
  return result.timing;
}

/** Returns the problem with an expression, or throws if it compiles. */
export function problemOf(
  expression: string,
  { dialect = 'kubernetes', ...input }: Options = {},
): TimingProblem {
  const result = compileTiming({ expression, dialect: DIALECTS[dialect], zone: 'UTC', ...input });
  if (result.ok) throw new Error(`${expression} compiled`);
  return result.problem;
}

/** Parses a timestamp whose seconds are optional. */
export function at(text: string): Instant {
  const parsed = parseInstant(text.length === 17 ? text.replace('Z', ':00Z') : text);
  if (parsed === undefined) throw new Error(`no instant: ${text}`);
  return parsed;
}

export function formatOrNull(instant: Instant | undefined): string | null {
  return instant === undefined ? null : formatInstant(instant);
}
