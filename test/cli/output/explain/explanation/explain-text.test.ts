import { describe, expect, test } from 'vitest';
import { explainText } from '#cli/output/explain/explanation/explain-text.ts';
import { keyId } from '#core/object/key.ts';
import type { KubeObject } from '#core/object/object.ts';
import { explain } from '#explain/explanation/explanation.ts';
import { DEFAULT_TEXT } from '#render/text/palette.ts';
import { cronJobNamed, defrag, jobOf, policy, tick } from '#test/support/given-tick.ts';

const NOW = '2026-11-29T03:00:40Z';

/** Explains the first of the objects. */
function explained(
  objects: readonly KubeObject[],
  settings: Parameters<typeof tick>[2] = {},
  now: string = NOW,
): string {
  const { changeSet, entries } = tick(now, objects, settings);
  const schedule = changeSet.schedules.find(({ key }) => key.name === objects[0]?.metadata.name);
  const entry = schedule === undefined ? undefined : entries.get(keyId(schedule.key));
  if (schedule === undefined || entry === undefined) throw new Error('no entry');
  return explainText(
    explain({ entry, verdict: schedule.verdict, now: changeSet.now, graceSeconds: changeSet.graceSeconds }),
    DEFAULT_TEXT,
  );
}

test('explain prints the timing, rules, history, due slots and next slots of a schedule', () => {
  const given = [
    policy(
      'nightly',
      { schedule: 'CRON_TZ=Europe/Berlin 0 4 * * *', historyLimit: 1 },
      { lastScheduleTime: '2026-11-26T03:00:00Z' },
    ),
    defrag('nightly', '2026-11-25T03:00:00Z', { phase: 'Complete', completedAt: '2026-11-25T03:10:00Z' }),
    defrag('nightly', '2026-11-26T03:00:00Z', { phase: 'Complete', completedAt: '2026-11-26T03:10:00Z' }),
  ];
  expect(explained(given)).toBe(`EtcdDefragPolicy harbor/nightly, if a tick ran now: fired

When
    schedule        CRON_TZ=Europe/Berlin 0 4 * * *
    zone            Europe/Berlin, from the prefix of the schedule
    clocks          a time skipped by a clock change does not run, and a repeated time runs twice

Rules
    deadline        none, the latest slot starts however late it is
    concurrency     a slot is skipped if a run is unfinished (Forbid)
    suspension      slots that pass while suspended do not run later
    history         keeps the latest 1 that succeeded or failed

So far
    anchor          Thu 2026-11-26 04:00 +01:00 Europe/Berlin (03:00 UTC), the last recorded slot
    last run        nightly-1795662000, Complete, slot Thu 2026-11-26 04:00 +01:00 Europe/Berlin
                    (03:00 UTC), ended 10 min after its slot
    last success    Thu 2026-11-26 04:10 +01:00 Europe/Berlin (03:10 UTC), 2 d 23 h ago

What a tick would do now, Sun 2026-11-29 03:00:40 UTC
    due             3 slots: Fri 2026-11-27 04:00 +01:00 Europe/Berlin (03:00 UTC) to
                    Sun 2026-11-29 04:00 +01:00 Europe/Berlin (03:00 UTC)
                    Sun 2026-11-29 04:00 +01:00 Europe/Berlin (03:00 UTC): fired, it would start run
                    nightly-1795921200
                    Sat 2026-11-28 04:00 +01:00 Europe/Berlin (03:00 UTC): superseded by
                    Sun 2026-11-29 04:00 +01:00
                    Fri 2026-11-27 04:00 +01:00 Europe/Berlin (03:00 UTC): superseded by
                    Sun 2026-11-29 04:00 +01:00
    verdict         fired (StampedRun)
    hint            to prevent the run, suspend the schedule before the tick
    would delete    nightly-1795575600

Previous slots
    40 s ago        Sun 2026-11-29 04:00 +01:00 Europe/Berlin (03:00 UTC); no run yet; a tick would
                    start it
    1 d ago         Sat 2026-11-28 04:00 +01:00 Europe/Berlin (03:00 UTC); no run; a tick would
                    report: superseded by Sun 2026-11-29 04:00 +01:00 Europe/Berlin (03:00 UTC)
    2 d ago         Fri 2026-11-27 04:00 +01:00 Europe/Berlin (03:00 UTC); no run; a tick would
                    report: superseded by Sun 2026-11-29 04:00 +01:00 Europe/Berlin (03:00 UTC)
    3 d ago         Thu 2026-11-26 04:00 +01:00 Europe/Berlin (03:00 UTC); run nightly-1795662000
                    (Complete)
    4 d ago         Wed 2026-11-25 04:00 +01:00 Europe/Berlin (03:00 UTC); run nightly-1795575600
                    (Complete)

Next slots
    in 23 h 59 min  Mon 2026-11-30 04:00 +01:00 Europe/Berlin (03:00 UTC)
    in 1 d 23 h     Tue 2026-12-01 04:00 +01:00 Europe/Berlin (03:00 UTC)
    in 2 d 23 h     Wed 2026-12-02 04:00 +01:00 Europe/Berlin (03:00 UTC)
    in 3 d 23 h     Thu 2026-12-03 04:00 +01:00 Europe/Berlin (03:00 UTC)
    in 4 d 23 h     Fri 2026-12-04 04:00 +01:00 Europe/Berlin (03:00 UTC)
`);
});

describe('explain describes the rules of a schedule', () => {
  const rows: readonly (readonly [name: string, object: KubeObject, want: string])[] = [
    ['a deadline', policy('a', { startingDeadlineSeconds: 600 }), 'a slot can start up to 10 min late'],
    [
      'a deadline below the grace period',
      policy('a', { startingDeadlineSeconds: 60 }),
      '1 min, shorter than the grace period of 1 min 30 s, which applies instead',
    ],
    [
      'the concurrency policy Allow',
      cronJobNamed('a', {}),
      'a slot starts even if earlier runs are unfinished (Allow)',
    ],
    [
      'the concurrency policy Replace',
      cronJobNamed('a', { concurrencyPolicy: 'Replace' }),
      'a slot deletes unfinished runs and starts its own (Replace)',
    ],
    [
      'the concurrency policy Forbid',
      cronJobNamed('a', { concurrencyPolicy: 'Forbid' }),
      'is held until the unfinished run ends (Forbid)',
    ],
    [
      'a CronJob that catches up after a suspension',
      cronJobNamed('a', {}),
      'the latest missed slot runs on resume, if it is within its',
    ],
    [
      'separate history limits for successes and failures',
      cronJobNamed('a', {}),
      'keeps the latest 3 that succeeded and the latest 1 that failed',
    ],
    ['no history limit', policy('a', {}), 'finished runs are kept'],
    ['spec.timeZone', cronJobNamed('a', { timeZone: 'Asia/Tokyo' }), 'Asia/Tokyo, from spec.timeZone'],
    ['the default time zone', policy('a', {}), 'UTC, the default for this kind'],
    [
      'an unknown time zone',
      policy('a', { schedule: 'CRON_TZ=Europe/Berln 0 3 * * *' }),
      'none: unknown time zone "Europe/Berln", from the prefix of the schedule',
    ],
  ];
  test.each(rows)('for %s', (_name, object, want) => {
    expect(explained([object])).toContain(want);
  });

  test('for a deadline that excludes its last second', () => {
    const object = cronJobNamed('a', { startingDeadlineSeconds: 3600 });
    expect(explained([object], { graceSeconds: 0 })).toContain(
      'a slot can start if it is less than 1 h late\n',
    );
  });
});

test('explain does not mention clock changes for UTC', () => {
  expect(explained([policy('a', {})])).not.toContain('clocks');
});

test('explain says whether the slots of a suspended schedule stay due or are skipped', () => {
  const status = { lastScheduleTime: '2026-11-28T03:00:00Z' };
  const owed = explained([cronJobNamed('off', { suspend: true }, status)]);
  expect(owed).toContain('    suspended       yes, no runs start\n');
  expect(owed).toContain('Sun 2026-11-29 03:00 UTC: suspended, it stays due until the schedule is resumed\n');
  const consumed = explained([policy('off', { suspend: true }, status)]);
  expect(consumed).toContain(
    'Sun 2026-11-29 03:00 UTC: suspended, it passed while suspended and will not run\n',
  );
});

test('explain says that the run of a slot exists instead of that it would start', () => {
  const given = [
    cronJobNamed('dump', {}, { lastScheduleTime: '2026-11-28T03:00:00Z' }),
    jobOf('dump', '2026-11-29T03:00:00Z'),
  ];
  expect(explained(given)).toContain('03:00 UTC: fired, its run dump-29932020 exists\n');
  expect(explained(given.slice(0, 1))).toContain('03:00 UTC: fired, it would start run dump-29932020\n');
});

test('explain names the run that holds a slot, and the deadline of the slot', () => {
  const spec = { concurrencyPolicy: 'Forbid', startingDeadlineSeconds: 600 };
  const given = [
    cronJobNamed('dump', spec, { lastScheduleTime: '2026-11-28T03:00:00Z' }),
    jobOf('dump', '2026-11-28T03:00:00Z'),
  ];
  expect(
    explained(given),
  ).toContain(`    last run        dump-29930580, Active, slot Sat 2026-11-28 03:00 UTC, its slot was 1 d ago
    last success    none is known
    unfinished      dump-29930580
`);
  expect(explained(given)).toContain(
    'held by dump-29930580; it can start until\n                    Sun 2026-11-29 03:10 UTC\n',
  );
});

describe('explain words the timing of the last run', () => {
  const ran = { phase: 'Complete', completedAt: '2026-11-28T03:10:00Z' };
  const reported = (now: string, status: object): string => {
    const given = [
      policy('a', {}, { lastScheduleTime: '2026-11-28T03:00:00Z' }),
      defrag('a', '2026-11-28T03:00:00Z', status),
    ];
    return /last run {8}([\s\S]+?)\n {4}last success/.exec(explained(given, {}, now))?.[1] ?? '';
  };

  test.each([
    ['a slot in the future', '2026-11-27T03:48:00Z', { phase: 'Running' }, 'its slot is in 23 h 12 min'],
    ['a slot at the current second', '2026-11-28T03:00:00Z', { phase: 'Running' }, 'its slot is now'],
    ['a slot in the past', '2026-11-28T03:01:00Z', { phase: 'Running' }, 'its slot was 1 min ago'],
    ['an end time in the future', '2026-11-28T03:01:00Z', ran, 'ended 10 min after its slot'],
    [
      'an end before the slot',
      '2026-11-28T03:01:00Z',
      { ...ran, completedAt: '2026-11-28T02:59:00Z' },
      'ended 1 min before its slot',
    ],
  ])('correctly for %s', (_name, now, status, want) => {
    expect(reported(now, status).replace(/\s+/g, ' ')).toMatch(new RegExp(`, ${want}$`));
  });
});

test('explain lists each past slot with its scheduled run, or with the reason why it has none', () => {
  const byHand = jobOf('dump', '2026-11-27T03:00:00Z');
  const annotations = { 'cronjob.kubernetes.io/instantiate': 'manual' };
  const running = jobOf('dump', '2026-11-28T03:00:00Z');
  const given = [
    cronJobNamed('dump', {}, { lastScheduleTime: '2026-11-29T03:00:00Z' }),
    { ...running, metadata: { ...running.metadata, deletionTimestamp: NOW, finalizers: ['a/b'] } },
    { ...byHand, metadata: { ...byHand.metadata, annotations } },
  ];
  expect(explained(given)).toContain(`
Previous slots
    40 s ago        Sun 2026-11-29 03:00 UTC; no run found, although an older slot has one; no event
                    explains why
    1 d ago         Sat 2026-11-28 03:00 UTC; run dump-29930580 (Active, being deleted)
    2 d ago         Fri 2026-11-27 03:00 UTC; no run found; it may have been deleted
`);
});

test('explain names the controller and the forecast of an observed schedule', () => {
  const given = [cronJobNamed('dump', {}, { lastScheduleTime: '2026-11-28T03:00:00Z' })];
  const text = explained(given, { writers: {} });
  expect(text).toContain('    scheduler       the built-in CronJob controller\n');
  expect(text).not.toMatch(/tick|anchor|observe/);
  expect(text).toContain('Sun 2026-11-29 03:00 UTC: forecast as fired, run dump-29932020\n');
  expect(text).not.toContain('differently');
});

test('explain says how the built-in controller may differ from the forecast', () => {
  const given = [
    cronJobNamed('odd', { schedule: '0,1 1 * * *' }, { lastScheduleTime: '2026-11-28T00:00:00Z' }),
  ];
  expect(explained(given, { writers: {} })).toContain(`
Possible differences from this forecast
                    the built-in controller is expected to find no slot although\n                    2026-11-29T01:01:00Z`);
});

test('explain shows the error and no next slot for an invalid schedule', () => {
  const text = explained([policy('bad', { schedule: '61 * * * *' })]);
  expect(text).toContain(
    '    verdict         invalid (InvalidSchedule)\n    because         minute `61` is invalid\n',
  );
  expect(text).toContain('Next slots\n    next            none\n');
});

test('explain escapes control characters in names, phases and expressions', () => {
  const name = 'a\u202e[2J\u2066b';
  const given = [
    policy(name, { schedule: '0 3 * * *\r' }, { lastScheduleTime: '2026-11-28T03:00:00Z' }),
    defrag(name, '2026-11-28T03:00:00Z', { phase: '\u202eRunning\u0007' }),
  ];
  for (const line of explained(given).split('\n')) expect(line).not.toMatch(/[\p{Cc}\p{Cf}]/u);
});
