import { describe, expect, test } from 'vitest';
import { missingFacts, releasesWith, unpacked } from './interfaces.ts';
import { type SummaryRecording, summaryFacts } from './summary.ts';

describe.each(releasesWith('summary'))('the summary of a week that %s has recorded', (release) => {
  const { objects, facts }: SummaryRecording = unpacked(`${release}/summary`);

  test('keeps its JSON fields, verdicts and counts of runs', async () => {
    expect(missingFacts(facts, await summaryFacts(objects))).toEqual([]);
  });

  test('loses its counts without the run history', async () => {
    const rest = objects.filter(({ metadata }) => !metadata.name.includes('-history-'));
    expect(missingFacts(facts, await summaryFacts(rest))).toContain('schedule healed: .counts.failed = 1');
  });
});
