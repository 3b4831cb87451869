import type { StartProblem } from '#core/run/start-problem.ts';
import { startProblemText } from '#core/run/start-problem.ts';
import type { Diagnosis, RunFacts } from './health.ts';
import { isUnhealthyReason, STATE_BY_REASON } from './health.ts';

/** Earlier successes do not make a schedule healthy if its next run cannot start. */
export function withStartProblems<Health extends Diagnosis & RunFacts>(
  health: Health,
  problems: readonly StartProblem[] | undefined,
): Health {
  if (!problems?.length) return health;
  const having = (...effects: StartProblem['effect'][]) =>
    problems.filter(({ effect }) => effects.includes(effect));
  const row = { ...health, unscheduled: startProblemText(having('ignored', 'stopped')) || undefined };
  if (STATE_BY_REASON[health.reason] === 'suspended') return row;
  const blocking = having('fails', 'ignored');
  const idle = having('stopped', 'late');
  // A success settles a doubt.
  const doubts = health.lastSuccess === undefined || isUnhealthyReason(health) ? having('doubt') : [];
  const message = startProblemText([...blocking, ...idle, ...doubts]);
  if (message === '') return row;
  if (isUnhealthyReason(health) || blocking.length + idle.length === 0)
    return { ...row, message: `${health.message}; ${message}` };
  return { ...row, reason: blocking.length > 0 ? 'Misconfigured' : 'NoScheduler', message };
}
