import { expect, test } from 'vitest';
import { eventsAfterUpgrade, type IncidentRecording } from './incidents.ts';
import { releasesWith, unpacked } from './interfaces.ts';

test.each(releasesWith('incidents'))(
  "a pager's incidents of %s are resolved under their keys",
  async (release) => {
    const recording: IncidentRecording = unpacked(`${release}/incidents`);
    expect(await eventsAfterUpgrade(recording)).toEqual(recording.keys.map((key) => `resolve ${key}`));
  },
);
