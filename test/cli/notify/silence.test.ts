/** Schedules that stop without a failure, and ticks that cannot see them. */
import { describe, expect, test } from 'vitest';
import { keyOf } from '#core/object/key.ts';
import {
  DAY,
  every,
  HOUR,
  MINUTE,
  nativeCronJob,
  START,
  simulatedCluster,
  time,
} from '#test/app/reconcile/history/cluster.ts';

const GAP = 'minutehand.dev/max-success-gap';
const CHAT = { name: 'chat', type: 'slack', urlEnv: 'HOOK' };

function annotated(job, annotations) {
  return {
    ...job,
    metadata: { ...job.metadata, annotations: { ...job.metadata.annotations, ...annotations } },
  };
}

function world(jobs, { notifications = {}, ...options } = {}) {
  const cluster = simulatedCluster(jobs, {
    config: { notifications: { sinks: [CHAT], ...notifications } },
    ...options,
  });
  const messages = [];
  let now = START;
  return {
    ...cluster,
    messages,
    /** Ticks every `step` up to this many seconds after the start. */
    async until(seconds, step = 6 * HOUR) {
      for (const at of every(step, now + step, (START + seconds - now) / step)) {
        await cluster.tickAt(at + 2 * MINUTE);
        for (const { body } of cluster.pushed.splice(0))
          messages.push({ at: at - START, text: JSON.parse(body).text });
      }
      now = START + seconds;
    },
    suspend: (job, suspend = true) =>
      cluster.store.edit(keyOf(job), (one) => ({ ...one, spec: { ...one.spec, suspend } })),
    row: async () => (await cluster.status()).schedules[0],
  };
}

describe('max-success-gap', () => {
  const nightly = annotated(nativeCronJob('payout', '0 0 * * *'), { [GAP]: '26h' });

  test('a suspended job is overdue 26 hours after its last success, and the chat hears at once, with the cause', async () => {
    const w = world([annotated(nightly, { 'minutehand.dev/alert-after': '48h' })]);
    await w.until(DAY + 6 * HOUR);
    w.suspend(nightly);
    await w.until(2 * DAY + HOUR, HOUR);
    expect([(await w.row()).health, w.messages]).toEqual(['suspended', []]);
    await w.until(2 * DAY + 12 * HOUR, HOUR);
    expect(w.messages).toEqual([
      { at: 2 * DAY + 2 * HOUR, text: expect.stringMatching(/is overdue.*26h.*is suspended/s) },
    ]);
    expect(await w.row()).toMatchObject({
      health: 'overdue',
      reason: 'SuccessOverdue',
      next: null,
      since: time(START + 2 * DAY + 2 * HOUR + 30),
    });
  });

  test('a job that was created suspended counts from its creation', async () => {
    const w = world([{ ...nightly, spec: { ...nightly.spec, suspend: true } }]);
    await w.until(30 * HOUR, 2 * HOUR);
    expect(w.messages).toEqual([{ at: 26 * HOUR, text: expect.stringContaining('its creation') }]);
  });

  test('a healthy job whose slots are further apart is overdue, although ticks skip unchanged healthy jobs', async () => {
    const w = world([annotated(nightly, { [GAP]: '30h' })]);
    await w.until(DAY + 6 * HOUR);
    w.store.edit(keyOf(nightly), (one) => ({
      ...annotated(one, { period: '0' }),
      spec: { ...one.spec, schedule: '0 0 1 * *' },
    }));
    await w.until(3 * DAY, 2 * HOUR);
    expect(w.messages).toEqual([{ at: 2 * DAY + 6 * HOUR, text: expect.stringContaining('is overdue') }]);
  });

  test('a failure keeps its reason, and loses its wait', async () => {
    const job = annotated(nativeCronJob('sync', '0 * * * *'), {
      [GAP]: '3h',
      'minutehand.dev/alert-after': '2d',
    });
    const w = world([job], { fate: (nth) => ({ outcome: nth === 0 ? 'succeeded' : 'failed', seconds: 30 }) });
    await w.until(6 * HOUR, HOUR);
    expect(w.messages).toEqual([{ at: 4 * HOUR, text: expect.stringContaining('is failing') }]);
    expect((await w.row()).reason).toBe('RunFailed');
  });

  test('a failure soon after the resume is sent too, and a success ends the alert', async () => {
    const job = annotated(nativeCronJob('sync', '*/5 * * * *'), { [GAP]: '20m' });
    let outcome = 'succeeded';
    const w = world([job], { fate: () => ({ outcome, seconds: 30 }) });
    await w.until(10 * MINUTE, 5 * MINUTE);
    w.suspend(job);
    await w.until(35 * MINUTE, 5 * MINUTE);
    w.suspend(job, false);
    outcome = 'failed';
    await w.until(50 * MINUTE, 5 * MINUTE);
    outcome = 'succeeded';
    await w.until(60 * MINUTE, 5 * MINUTE);
    expect(w.messages.map(({ text }) => /is overdue|is failing|recovered/.exec(text)?.[0])).toEqual([
      'is overdue',
      'is failing',
      'recovered',
    ]);
  });

  test('a muted job is overdue, and sends nothing', async () => {
    const w = world([
      annotated({ ...nightly, spec: { ...nightly.spec, suspend: true } }, { 'minutehand.dev/mute': 'true' }),
    ]);
    await w.until(2 * DAY);
    expect([await w.row(), w.messages]).toMatchObject([{ health: 'overdue', mute: { until: null } }, []]);
  });

  test('a healthy month sends nothing, although its Jobs are deleted at once', async () => {
    const w = world([nightly], { ttl: 0 });
    await w.until(30 * DAY, 12 * HOUR);
    expect([(await w.row()).health, w.messages]).toEqual(['healthy', []]);
  });
});

describe('a suspension without an annotation', () => {
  const job = nativeCronJob('invoices', '0 0 * * *');

  test('is sent once after a week, and again for a later one, but never for a parked job', async () => {
    const w = world([job, nativeCronJob('parked', '0 0 * * *', { suspend: true })]);
    await w.until(2 * DAY, DAY);
    w.suspend(job);
    await w.until(30 * DAY, DAY);
    w.suspend(job, false);
    await w.until(32 * DAY, DAY);
    w.suspend(job);
    await w.until(45 * DAY, DAY);
    expect(w.messages.map(({ at }) => at / DAY)).toEqual([10, 40]);
    expect(w.messages[0].text).toMatch(
      /shop\/invoices` is paused.*minutehand resume cronjob\/invoices -n shop/,
    );
    expect(JSON.stringify(w.messages)).not.toContain('parked');
  });

  test('of a monthly job is sent before it loses a slot, and not again after that', async () => {
    const monthly = nativeCronJob('invoices', '0 0 * * *');
    const w = world([monthly]);
    await w.until(DAY + 12 * HOUR);
    w.store.edit(keyOf(monthly), (one) => ({
      ...one,
      spec: { ...one.spec, schedule: '0 0 9 * *', suspend: true },
    }));
    await w.until(45 * DAY + 12 * HOUR, DAY);
    const text = expect.stringContaining(`it has been suspended since ${time(START + 2.5 * DAY + 120)}`);
    expect(w.messages).toEqual([{ at: 9.5 * DAY, text }]);
  });

  test('is not sent for a job that was parked before the first tick, and still has its old Jobs', async () => {
    const w = world([job]);
    w.advanceTo(START + 2 * DAY + HOUR);
    w.suspend(job);
    await w.ticksAt(every(DAY, START + 3 * DAY, 12));
    expect(w.pushed).toEqual([]);
  });

  test.each([
    ['0 0 * * *', [9]],
    ['0 * * * *', []],
  ])('by a downscaler, each night, of the schedule %s is sent on the days %j', async (schedule, days) => {
    const w = world([nativeCronJob('invoices', schedule, { startingDeadlineSeconds: 60 })]);
    await w.until(DAY + 12 * HOUR);
    // The simulated controller knows no deadline, and would start the nightly slot in the morning.
    if (days.length > 0) w.store.edit(keyOf(job), (one) => annotated(one, { stopped: 'true' }));
    for (let day = 2; day < 20; day++) {
      w.suspend(job);
      await w.until(day * DAY + 6 * HOUR);
      w.suspend(job, false);
      await w.until(day * DAY + 12 * HOUR);
    }
    const text = expect.stringContaining(`skipped all its slots since ${time(START + 2 * DAY)}`);
    expect(w.messages).toEqual(days.map((day) => ({ at: day * DAY, text })));
  });

  test('is sent although no tick falls between the slot and the resume', async () => {
    const w = world([nativeCronJob('invoices', '0 0 * * *', { startingDeadlineSeconds: 60 })]);
    await w.until(DAY + 12 * HOUR);
    const edit = (suspend: boolean, at: number) =>
      w.store.edit(keyOf(job), (one) => {
        const fieldsV1 = { 'f:spec': { 'f:suspend': {} } };
        const managedFields = [
          { manager: 'downscaler', operation: 'Update', time: time(START + at), fieldsV1 },
        ];
        const stopped = annotated(one, { stopped: 'true' });
        return { ...one, metadata: { ...stopped.metadata, managedFields }, spec: { ...one.spec, suspend } };
      });
    for (let day = 2; day < 12; day++) {
      edit(true, day * DAY - 4 * HOUR);
      await w.ticksAt([START + day * DAY - 2 * HOUR]);
      edit(false, day * DAY + 7 * HOUR);
      await w.ticksAt([START + day * DAY + 12 * HOUR]);
    }
    expect(w.pushed).toMatchObject([{ body: expect.stringContaining('skipped all its slots') }]);
  });
});

describe('a guarantee', () => {
  const payout = annotated(nativeCronJob('payout', '0 0 * * *'), { [GAP]: '26h' });

  test('that cannot be read alerts, and the job keeps running', async () => {
    const w = world([annotated(payout, { [GAP]: 'one day' })]);
    await w.until(DAY + 6 * HOUR);
    expect(w.messages[0].text).toMatch(
      /is invalid.*max-success-gap is not a duration, so its guarantee is off/,
    );
    expect([await w.row(), w.runs.length]).toMatchObject([{ reason: 'Misconfigured' }, 1]);
  });

  test('is reported once if its schedule stays deleted for an hour', async () => {
    const [back, plain] = [
      annotated(nativeCronJob('back', '0 0 * * *'), { [GAP]: '26h' }),
      nativeCronJob('plain', '0 0 * * *'),
    ];
    const w = world([payout, back, plain]);
    await w.until(DAY + 6 * HOUR);
    const saved = w.find(back);
    for (const one of [payout, back, plain]) w.store.remove(keyOf(one));
    await w.until(DAY + 7 * HOUR, 20 * MINUTE);
    w.store.put(saved);
    await w.until(DAY + 12 * HOUR, 20 * MINUTE);
    expect(w.messages).toEqual([
      {
        at: DAY + 7 * HOUR + 20 * MINUTE,
        text: expect.stringMatching(
          /1 schedule with a guarantee deleted.*\n`CronJob shop\/payout` is gone: .*max-success-gap/,
        ),
      },
    ]);
  });

  test.each([
    ['for a day', time(START + 2 * DAY + 6 * HOUR), 2 * DAY + 6 * HOUR],
    ['without an end', 'true', DAY + 18 * HOUR],
  ])('whose schedule is muted %s and then deleted is reported once', async (_, mute, at) => {
    const w = world([annotated(payout, { 'minutehand.dev/mute': mute })]);
    await w.until(DAY + 6 * HOUR);
    w.store.remove(keyOf(payout));
    await w.until(3 * DAY);
    expect(w.messages).toEqual([{ at, text: expect.stringContaining('is gone') }]);
  });

  test('is not reported as deleted if its schedule moves to another shard', async () => {
    const w = world([payout]);
    const tickShards = async (count: number, hour: number) => {
      for (let index = 0; index < count; index++)
        await w.tickAt(START + DAY + hour * HOUR, '--shard', `${index}/${count}`);
    };
    for (const [step, count] of [2, 3, 4, 5].entries())
      for (const hour of [1, 3]) await tickShards(count, step * 4 + hour);
    expect(w.pushed).toEqual([]);
    w.store.remove(keyOf(payout));
    for (const hour of [18, 20]) await tickShards(5, hour);
    expect(w.pushed).toMatchObject([{ body: expect.stringContaining('is gone') }]);
  });

  test.each([
    ['its active run', 4 * HOUR, '26h', /payout-\d+ is still active, and started at 2026-06-10T00:00:00Z/],
    ['its next slot', 30, '20h', /its next slot is 2026-06-10T00:00:00Z/],
  ])('that has passed names %s', async (_, seconds, gap, cause) => {
    const job = annotated(payout, { [GAP]: gap, 'minutehand.dev/max-duration': '6h' });
    const w = world([job], { fate: (nth) => ({ outcome: 'succeeded', seconds: nth === 0 ? 30 : seconds }) });
    await w.tickAt(START + DAY + 2 * MINUTE);
    await w.tickAt(START + DAY + Number.parseInt(gap, 10) * HOUR + 2 * MINUTE);
    const ready = (one) => ({ ...one, status: { ...one.status, ready: 1 } });
    w.store.edit(keyOf(w.runs.at(-1).object), ready);
    expect((await w.row()).cause).toMatch(cause);
  });

  test('is shown by explain, with the note', async () => {
    const w = world([annotated(payout, { 'minutehand.dev/note': 'See https://wiki.example/a?token=1' })]);
    const { stdout } = await w.command('explain', 'cronjob/payout');
    expect(stdout).toMatch(
      /guarantee +a success at least every 26h\n +note +See https:..wiki.example.a\?token=1\n/,
    );
  });
});

describe('the summary', () => {
  const gone = async (w) =>
    JSON.parse((await w.command('notify', 'summary', '--dry-run', '-o', 'json')).stdout);

  test('names a deleted job for as long as its week has a run of it, and its history is then removed', async () => {
    const [kept, deleted] = ['kept', 'deleted'].map((name) => nativeCronJob(name, '0 0 * * *'));
    const parked = nativeCronJob('parked', '0 0 * * *', { suspend: true });
    const w = world([kept, deleted, parked], {
      notifications: { sinks: [CHAT, { ...CHAT, name: 'other', namespaces: ['other'] }] },
    });
    await w.until(3 * DAY, DAY);
    for (const one of [deleted, parked]) w.store.remove(keyOf(one));
    await w.until(10 * DAY, DAY);
    const summary = await gone(w);
    expect(summary).toMatchObject({
      verdict: expect.not.stringMatching('problems'),
      gone: [{ kind: 'CronJob', name: 'deleted' }],
    });
    expect(summary.sinks.map(({ text }) => text.includes('Gone: CronJob shop/deleted'))).toEqual([
      true,
      false,
    ]);
    await w.until(12 * DAY, DAY);
    expect((await gone(w)).gone).toEqual([]);
    expect(JSON.stringify(w.pages())).not.toContain('shop/deleted');
    expect(w.messages).toEqual([]);
  });
});

describe('health that cannot be read', () => {
  function blind(plural) {
    const w = world([nativeCronJob('report', '0 * * * *')]);
    const { list } = w.opened;
    const unreadable = { state: 'unreadable', reason: `${plural} is forbidden` };
    return {
      ...w,
      set: (isDenied) =>
        (w.opened.list = (type, options) =>
          isDenied && type.plural === plural ? Promise.resolve(unreadable) : list(type, options)),
    };
  }

  test.each(['cronjobs', 'jobs'])(
    'without %s is sent once after an hour, and again in a later outage',
    async (plural) => {
      const w = blind(plural);
      w.set(true);
      await w.until(5 * HOUR, HOUR / 2);
      w.set(false);
      await w.until(6 * HOUR, HOUR / 2);
      w.set(true);
      await w.until(9 * HOUR, HOUR / 2);
      expect(w.messages.map(({ at }) => at / HOUR)).toEqual([1.5, 7.5]);
      expect(w.messages[0].text).toMatch(
        new RegExp(`health of all schedules cannot be read.*${plural} is forbidden`, 's'),
      );
    },
  );

  test('for less than an hour sends nothing', async () => {
    const w = blind('cronjobs');
    w.set(true);
    await w.until(HOUR, 10 * MINUTE);
    w.set(false);
    await w.until(3 * HOUR, HOUR / 2);
    expect(w.messages).toEqual([]);
  });
});

describe('reminders in a chat', () => {
  /** The job fails on the first day. With `repeats` it keeps running, and failing. */
  async function daysOfMessages(repeats, notifications = {}) {
    const job = nativeCronJob('report', '0 0 * * *');
    const w = world([job], { notifications, fate: () => ({ outcome: 'failed', seconds: 30 }) });
    await w.until(DAY, 12 * HOUR);
    if (!repeats)
      w.store.edit(keyOf(job), (one) => ({
        ...annotated(one, { period: '0' }),
        spec: { ...one.spec, schedule: '0 0 9 6 *' },
      }));
    await w.until((repeats || notifications.remindAfter ? 6 : 23) * DAY, 12 * HOUR);
    return w.messages.map(({ at }) => at / DAY - 1);
  }

  test('come after one, three and seven days, and then weekly, without a new run', async () => {
    expect(await daysOfMessages(false)).toEqual([0, 1, 3, 7, 14, 21]);
  });

  test('come daily while new runs fail, and with an explicit remindAfter', async () => {
    expect(await daysOfMessages(true)).toEqual([0, 1, 2, 3, 4, 5]);
    expect(await daysOfMessages(false, { remindAfter: '24h' })).toEqual([0, 1, 2, 3, 4, 5]);
  });
});
