import { describe, expect, test } from 'vitest';
import type { KubeObject } from '#core/object/object.ts';
import { JOBS, mentionsAfterUpgrade } from './chat-alerts.ts';
import { releasesWith, unpacked } from './interfaces.ts';

/** The hourly jobs whose last run before the upgrade has failed. */
const FAILED = ['failed-once', 'failed-thrice', 'failed-again'];

describe.each(releasesWith('chat-alerts'))("a chat's open alerts of %s", (release) => {
  const objects: KubeObject[] = unpacked(`${release}/chat-alerts`);

  test.each([
    ['succeed', [], '2026-06-09T02:00:00Z'],
    ['fail once more', FAILED, '2026-06-09T03:00:00Z'],
  ])(
    'are not sent again if the next runs %s, and each gets one recovery',
    async (_, failing, firstSuccess) => {
      const mentions = await mentionsAfterUpgrade(objects, failing);
      // In 0.10.0, a relapse of an hourly job awaits the next run. That release sends this message too.
      const isAwaited = release === '0.10.0' && failing.length > 0;
      if (isAwaited)
        expect(mentions[0]).toEqual({ at: '2026-06-09T02:00:00Z', job: 'failed-again', isRecovery: false });
      const rest = mentions.slice(isAwaited ? 1 : 0);
      const byJob = rest.toSorted((a, b) => a.job.localeCompare(b.job));
      expect(byJob).toMatchObject(JOBS.map((job) => ({ job, isRecovery: true })));
      const early = rest.filter(({ job, at }) => FAILED.includes(job) && at < firstSuccess);
      expect(early).toEqual([]);
    },
  );

  test('are sent again without the notification Lease', async () => {
    const rest = objects.filter(({ metadata }) => metadata.name !== 'minutehand-notifications');
    const mentions = await mentionsAfterUpgrade(rest, FAILED);
    expect(mentions.filter(({ job }) => job === 'failed-once')).toHaveLength(2);
  });
});
