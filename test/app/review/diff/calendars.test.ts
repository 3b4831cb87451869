import { describe, expect, test } from 'vitest';
import type { JsonObject } from '#core/object/object.ts';
import { maxGap, plan, release, statefulSet } from '#test/review/coverage/objects.ts';
import { diffObjects } from '#test/review/coverage/run.ts';
import { cronJob, list } from '#test/support/manifests.ts';
import { runMinutehand } from '#test/support/run-cli.ts';
import { temporaryFolder } from '#test/support/temporary-folder.ts';

/* Every diff runs on Sunday, 2026-11-29, at noon. The spec's expression is `0 3 * * *`. */

type Keys = Readonly<Record<string, string>>;

function annotated(keys: Keys): JsonObject {
  const entries = Object.entries(keys).map(([key, value]) => [`minutehand.dev/${key}`, value]);
  return { annotations: Object.fromEntries(entries) };
}

function job(keys: Keys, spec: JsonObject = {}, name = 'report'): JsonObject {
  return cronJob(name, {
    metadata: annotated({ scheduler: 'minutehand', ...keys }),
    spec: { suspend: true, ...spec },
  });
}

async function comment(base: readonly object[], head: readonly object[]): Promise<string> {
  const cwd = await temporaryFolder({ 'a.json': list(...base), 'b.json': list(...head) });
  const line = 'diff --base a.json -f b.json --now 2026-11-29T12:00:00Z -o markdown';
  return (await runMinutehand(line.split(' '), { cwd })).stdout;
}

describe("an edit of a CronJob's calendar", () => {
  const often = { cron: '* * * * *' };
  test.each<[Keys, Keys, string, string, number]>([
    [{}, { except: '2026-12-24..2026-12-26' }, '2026-12-24T03:00', 'removed', -3],
    [{ except: '* * 1 5 *' }, {}, '2027-05-01T03:00', 'added', 1],
    [{}, { except: '2030-01-01..' }, '2030-01-01T03:00', 'removed', -365],
    [{}, { cron: '0 3 * * *; 0 18 2029-01-01/999 * *' }, '2029-01-01T18:00', 'added', 1],
    [{}, { cron: '0 3 * * *; 0 18 L * *' }, '2026-12-31T18:00', 'added', 12],
    [
      { ...often, except: '2027-06-01T10:00..2027-06-01T11:00' },
      { ...often, except: '2027-06-01T08:00..2027-06-01T09:00' },
      '2027-06-01T08:00',
      'removed',
      0,
    ],
  ])('from %j to %j passes, and shows that %s is %s', async (base, head, slot, change, difference) => {
    const { code, json } = await diffObjects([job(base)], [job(head)], 'recommended');
    const [{ later }] = json.schedules;
    expect([code, later.slot, later.change, later.after - later.before]).toEqual([
      0,
      `${slot}:00Z`,
      change,
      difference,
    ]);
  });

  test.each<[Keys, Keys, number]>([
    [{}, { except: '2026-12-01..' }, 3],
    [{}, { except: '2026-12-07..' }, 3],
    [{ except: '2030-01-01..' }, { except: '2026-12-01..' }, 3],
    [{}, { except: '2026-12-08..' }, 0],
    [{}, { except: '2026-12-01..2026-12-10' }, 0],
    [{}, { except: '2026-12-01..2030-12-31' }, 0],
    [{ except: '2026-12-02..' }, { except: '2026-12-03..' }, 0],
  ])('from %j to %j exits under the guard stops with %d', async (base, head, code) => {
    expect((await diffObjects([job(base)], [job(head)], 'stops')).code).toBe(code);
  });

  test('a last date at the end of the window is marked in the table', async () => {
    expect(await comment([job({})], [job({ except: '2026-12-07..' })])).toContain('**stops**');
  });

  test.each<[Keys, Keys, RegExp]>([
    [
      { except: '2026-12-24' },
      { except: '2026-12-10' },
      /Thu 2026-12-10 .* removed, and slot Thu 2026-12-24 .* added/,
    ],
    [
      { except: '2026-12-10' },
      { except: '* * 25 12 *' },
      /Thu 2026-12-10 .* added, and slot Fri 2026-12-25 .* removed/,
    ],
    [
      { except: '2026-12-24' },
      { except: '2026-12-05..2026-12-07' },
      /Mon 2026-12-07 .* removed, and slot Thu 2026-12-24 .* added/,
    ],
    [
      { except: '* * 25 12 *' },
      { cron: '0 3 * * 1-5' },
      /Sat 2026-12-12 .* removed, and slot Fri 2026-12-25 .* added/,
    ],
    [
      { ...often, except: '2027-06-01' },
      { cron: '*/2 * * * *' },
      /removed, and slot Tue 2027-06-01 00:00.* added/,
    ],
    [{}, { except: '2026-12-10' }, /Thu 2026-12-10 [^,]* removed; 365 → 364/],
  ])('from %j to %j names the first slot of each change', async (base, head, shown) => {
    const text = await comment([job(base)], [job(head)]);
    expect(text.replaceAll('&#58;', ':')).toMatch(shown);
  });

  test.each([
    ['0 3 * * *', '0 4 * * *'],
    ['0 3 L * *', '0 4 L * *'],
  ])('a move from %s to %s names no later slot', async (base, head) => {
    expect(await comment([job({ cron: base })], [job({ cron: head })])).not.toContain('in the year from');
  });

  test('a rename says that H chooses new times', async () => {
    const keys = { cron: 'H H * * *' };
    expect(await comment([job(keys)], [job(keys, {}, 'summary')])).toContain('so H chooses new times');
  });

  test.each(['0 3 L * *', '0 3 LW * *', '0 3 * * 2#1', 'H 3 * * *'])(
    '%s in the spec is rejected, naming the annotation',
    async (schedule) => {
      const { json } = await diffObjects([job({})], [job({}, { schedule })]);
      expect(json.schedules[0].broken[0].fix).toContain('minutehand.dev/cron');
    },
  );

  test('removing a date that has passed changes no slot', async () => {
    const { json } = await diffObjects([job({ except: '2026-05-01' })], [job({})]);
    expect(json.schedules[0].later).toBeUndefined();
  });

  test('a date at the end of a long list shows in the table', async () => {
    const except = Array.from({ length: 20 }, (_, day) => `2027-01-${day + 10}`).join('\n');
    const text = await comment([job({ except })], [job({ except: `${except}\n2027-05-06` })]);
    expect(text).toMatch(/^\|.*Thu 2027.*is removed/m);
    expect(text).not.toContain('| same');
  });

  test.each(['* * * * *', '2026-01-01..'])(
    'a new CronJob that excludes %s is no manual one',
    async (except) => {
      expect((await diffObjects([], [job({ except })], 'recommended')).code).toBe(3);
    },
  );

  test.each<[Keys, Keys, string[]]>([
    [{ cron: '0 3 L * *' }, { cron: '0 3 L * *' }, ['UnusedValue']],
    [{ cron: '0 3 L * *' }, { cron: '0 2 L * *' }, []],
    [{}, { cron: '0 3 L * *' }, []],
    [{ except: '2027-05-01' }, { except: '2027-05-01' }, []],
  ])('a new spec.schedule, with %j before and %j after, gives the warnings %j', async (base, head, codes) => {
    const { json } = await diffObjects([job(base)], [job(head, { schedule: '0 2 * * *' })]);
    expect(json.schedules[0].broken).toMatchObject(codes.map((code) => ({ code })));
  });

  test.each(['except', 'concurrency-group'])(
    '%s in the values of a remote chart touches a schedule',
    async (key) => {
      const chart = (value: string) => [release({ report: annotated({ [key]: value }) })];
      expect((await diffObjects(chart('2027-05-01'), chart('2027-05-02'), 'unresolved-schedule')).code).toBe(
        3,
      );
    },
  );
});

test.each([
  ['', 'db', 'joins the group db .*with CronJob other'],
  ['db', '', 'leaves the group db .*with CronJob other'],
  ['db', 'bd', 'leaves the group db and joins the group bd .*no other member'],
])('a move from the group "%s" to "%s" is shown, and starts or holds nothing', async (from, to, shown) => {
  const side = (group: string) => [
    job({ 'concurrency-group': group }),
    job({ 'concurrency-group': 'db' }, {}, 'other'),
  ];
  expect(await comment(side(from), side(to))).toMatch(new RegExp(shown));
  const { json } = await diffObjects(side(from), side(to));
  expect(json.schedules.map(({ merge }: JsonObject) => merge)).toEqual([{ cancels: [], prunes: [] }]);
});

describe("an edit of a Plan's calendar", () => {
  const side = (keys: Keys, data = {}) => [statefulSet(1, {}, data), ...plan(undefined, annotated(keys))];

  test.each<[Keys, number]>([
    [{ cron: '0 3 L * *' }, 31],
    [{ except: '2027-01-01..2027-12-31' }, 366],
    [{ except: '2026-11-01..2026-12-31' }, 62],
    [{ except: '2029-06-01..2029-06-30' }, 31],
    [{ except: '* * * 8 *' }, 32],
    [{ except: '2026-12-10..' }, 366],
    [{ except: '2029-01-01..' }, 366],
    [{ except: '..2026-12-31' }, 32.625],
  ])('%j gives a gap of %d days, which fails only with a limit', async (keys, days) => {
    const longestGapSeconds = days * 86_400;
    const free = await diffObjects(side({}), side(keys), 'recommended');
    expect([free.code, free.json.coverage]).toMatchObject([0, [{ change: 'longer', longestGapSeconds }]]);
    const limited = await diffObjects(side({}, maxGap('7d')), side(keys, maxGap('7d')));
    expect([limited.code, limited.json.coverage]).toMatchObject([3, [{ change: 'gap' }]]);
  });

  test.each([
    ['0 3 * * *', '2027-03-26..2027-03-29; * * 25-26 12 *'],
    ['0 3 * * *', '* 2-3 * * SUN'],
    ['0 * * * *', '* * * * SAT,SUN'],
    ['0 3 * * SUN', '2027-03-28'],
    ['0 3 * * *', '2025-01-01..2025-12-31'],
  ])('%s except %s raises no alarm', async (cron, except) => {
    const { code, json } = await diffObjects(side({ cron }), side({ cron, except }), 'recommended');
    expect([code, json.coverage]).toEqual([0, undefined]);
  });

  test('a last date within the window matches stops', async () => {
    const { json } = await diffObjects(side({}), side({ except: '2026-12-01..' }), 'recommended');
    expect(json.tripped).toMatchObject([{ guard: 'stops' }]);
  });

  test('a weekly window of two hours exceeds a limit of one hour', async () => {
    const cron = '*/15 * * * *';
    const { json } = await diffObjects(
      side({ cron }, maxGap('1h')),
      side({ cron, except: '* 2-3 * * FRI' }, maxGap('1h')),
    );
    expect(json.coverage).toMatchObject([{ change: 'gap', longestGapSeconds: 8100 }]);
  });

  test('lifting a freeze does not shorten the retention', async () => {
    const retention = 'daily=7';
    const frozen = side({ retention, except: '2027-01-01..2027-01-31' });
    expect((await diffObjects(frozen, side({ retention }), 'recommended')).code).toBe(0);
    expect((await diffObjects(frozen, side({ retention: 'daily=3' }), 'shortens-retention')).code).toBe(3);
  });
});
