import { describe, expect, test } from 'vitest';
import {
  activeRuns,
  type ConcurrencyDecision,
  type ConcurrencyPolicy,
  decideConcurrency,
  manualRunBlockers,
} from '#core/run/concurrency.ts';
import type { Run } from '#core/run/phase.ts';
import { instant } from '#core/time/instant.ts';
import { runOf } from './run-of.ts';

const SLOT = instant(3600);

const finished = [runOf('done', { phase: 'succeeded' }), runOf('broken', { phase: 'failed' })];
const running = runOf('running');
const pending = runOf('pending', { phase: 'pending' });
const leaving = runOf('leaving', { terminating: true });
const byHand = runOf('by-hand', { manual: true });
const unknown = runOf('odd', { phase: 'unknown', phaseText: 'Verifying' });
const ofTheSlot = runOf('same-slot', { slot: SLOT });

function shown(gate: ConcurrencyDecision): string {
  const names = (runs: readonly Run[]): string => runs.map((run) => run.object.metadata.name).join();
  return gate.state === 'open'
    ? `open, ${names(gate.victims)} go`
    : `held by ${names(gate.by)}: ${gate.reason}`;
}

describe('the concurrency policy for a due slot', () => {
  test.each<readonly [string, ConcurrencyPolicy, readonly Run[], string]>([
    ['Allow starts despite active runs', 'Allow', [running, unknown], 'open,  go'],
    ['Forbid starts if there are no runs', 'Forbid', [], 'open,  go'],
    ['Forbid ignores finished runs', 'Forbid', finished, 'open,  go'],
    ['Forbid is held by unfinished runs', 'Forbid', [running, pending], 'held by running,pending: RunActive'],
    ['Forbid is held by a terminating run', 'Forbid', [leaving], 'held by leaving: RunActive'],
    ['Forbid is held by a run in an unknown phase', 'Forbid', [unknown], 'held by odd: UnknownPhase'],
    ['Forbid ignores a manual run', 'Forbid', [byHand], 'open,  go'],
    ['Forbid ignores the run of the same slot', 'Forbid', [ofTheSlot], 'open,  go'],
    ['Replace starts if there are no runs', 'Replace', [], 'open,  go'],
    [
      'Replace deletes unfinished runs',
      'Replace',
      [running, pending, ...finished],
      'open, running,pending go',
    ],
    ['Replace does not delete a terminating run again', 'Replace', [running, leaving], 'open, running go'],
    ['Replace leaves manual runs', 'Replace', [byHand, running], 'open, running go'],
    ['Replace leaves the run of the slot itself', 'Replace', [ofTheSlot], 'open,  go'],
    [
      'Replace deletes nothing and is held if a run has an unknown phase',
      'Replace',
      [running, unknown],
      'held by odd: UnknownPhase',
    ],
  ])('%s', (_name, policy, runs, wanted) => {
    const rules = { terminatingRuns: 'hold', replaces: 'any' } as const;
    expect(shown(decideConcurrency({ policy, runs, others: [], slot: SLOT, ...rules }))).toBe(wanted);
  });

  test('runs count as active unless they are finished or manual', () => {
    const all = [...finished, running, pending, leaving, byHand, unknown];
    expect(activeRuns(all)).toEqual([running, pending, leaving, unknown]);
  });
});

describe('the concurrency policy for a manual run', () => {
  const runs = [...finished, running, leaving, byHand, unknown];

  test.each<readonly [ConcurrencyPolicy, 'hold' | 'ignored', string]>([
    ['Allow', 'hold', ''],
    ['Forbid', 'hold', 'running,leaving,by-hand,odd,other'],
    ['Forbid', 'ignored', 'running,by-hand,odd,other'],
    ['Replace', 'hold', 'running,leaving,by-hand,odd,other'],
  ])('with %s and terminatingRuns: %s, waits for the runs [%s]', (policy, terminatingRuns, wanted) => {
    const held = manualRunBlockers({ policy, runs, others: [runOf('other')], terminatingRuns });
    expect(held.map(({ object }) => object.metadata.name).join()).toBe(wanted);
  });

  test('does not wait if all runs have finished', () => {
    expect(
      manualRunBlockers({ policy: 'Forbid', runs: finished, others: [], terminatingRuns: 'hold' }),
    ).toEqual([]);
  });
});
