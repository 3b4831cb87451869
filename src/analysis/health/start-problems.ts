import type { StartProblem } from '#core/run/start-problem.ts';
import { startProblemText } from '#core/run/start-problem.ts';
import type { Diagnosis, RunFacts } from './health.ts';
import { isUnhealthyReason, STATE_BY_REASON } from './health.ts';

function textOf(problems: readonly StartProblem[], ...effects: StartProblem['effect'][]): string {
  return startProblemText(problems.filter(({ effect }) => effects.includes(effect)));
}

/** Earlier successes do not make a schedule healthy if its next run cannot start. */
export function blockedStart(problems: readonly StartProblem[]): Diagnosis | undefined {
  const message = textOf(problems, 'fails', 'ignored');
  return message ? { reason: 'Misconfigured', message } : undefined;
}

/** Adds stopped ticks, and the doubts that no success has settled. */
export function withUncertainStart(
  health: Diagnosis & RunFacts,
  problems: readonly StartProblem[],
): Diagnosis & RunFacts {
  if (problems.length === 0) return health;
  const row = { ...health, unscheduled: textOf(problems, 'ignored', 'stopped') || undefined };
  if (STATE_BY_REASON[health.reason] === 'suspended') return row;
  const isBroken = isUnhealthyReason(health);
  const idle = textOf(problems, 'stopped', 'late');
  const doubts = (health.lastSuccess === undefined || isBroken) && textOf(problems, 'doubt');
  const keepsReason = isBroken || !idle;
  const message = [keepsReason && health.message, idle, doubts].filter(Boolean).join('; ');
  return { ...row, message, reason: keepsReason ? health.reason : 'NoScheduler' };
}
