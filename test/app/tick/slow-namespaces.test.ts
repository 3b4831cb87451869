import { beforeAll, describe, expect, test } from 'vitest';
import { keyOf } from '#core/object/key.ts';
import { badDayWorld, plansIn, WEBHOOK_ERROR } from './bad-day-world.ts';

const OTHERS = ['mill', 'quay', 'yard'];
const WRITES = {
  'Job creates': ({ kind }) => kind === 'Job',
  'BackupJob creates': ({ verb, kind }) => verb === 'create' && kind === 'BackupJob',
  'status writes': ({ verb }) => verb === 'status',
  events: ({ kind }) => kind === 'Event',
  'all creates': ({ verb }) => verb === 'create',
  'all writes': () => true,
};

function worldWith(count: number, writes: string, answer: object, budgets = {}) {
  const world = badDayWorld(
    [...plansIn('atlas', count), ...OTHERS.flatMap((one) => plansIn(one, 1))],
    budgets,
  );
  world.webhook = (write) => write.namespace === 'atlas' && WRITES[writes](write) && answer;
  return world;
}

const startedBy = ({ starts }, limit: number) =>
  starts.filter(({ namespace, second }) => OTHERS.includes(namespace) && second <= limit).length;

// Loads the modules that a tick imports on demand.
beforeAll(async () => {
  const world = worldWith(1, 'Job creates', { seconds: 0 });
  for (const minute of [0, 10]) await world.run('reconcile', minute);
});

describe.each([10, 30, 3600])('a webhook that hangs for %i s in one namespace with 40 Plans', (seconds) => {
  test.each(Object.keys(WRITES))(
    'on %s: the others start, the tick has time for health, and each Plan runs once after the recovery',
    async (writes) => {
      const world = worldWith(40, writes, { seconds });
      const tick = await world.run('reconcile', 0);
      expect(startedBy(world, 6)).toBe(3);
      expect(tick.seconds).toBeLessThanOrEqual(46);
      expect(tick.stderr).not.toContain('healthTime');
      expect(world.all('Plan', 'mill')[0].status.conditions).toMatchObject([{ type: 'Healthy' }]);

      world.webhook = () => undefined;
      expect((await world.run('reconcile', 1)).code).toBe(0);
      expect(world.all('BackupJob', 'atlas')).toHaveLength(40);
      expect(world.starts).toHaveLength(43);
      expect(world.alerts).toEqual([]);
    },
  );
});

test('a slot that is due while earlier BackupJobs hang in another namespace starts without waiting for them', async () => {
  const world = badDayWorld(plansIn('atlas', 4));
  world.webhook = ({ namespace, kind }) => namespace === 'atlas' && kind === 'Job' && { seconds: 30 };
  await world.run('reconcile', 0);
  for (const object of plansIn('mill', 1)) world.memory.put(object);
  await world.run('reconcile', 1);
  expect(startedBy(world, 6)).toBe(1);
});

test('on a server that is slow for all namespaces, every backup still starts in the tick of its slot', async () => {
  const world = badDayWorld(OTHERS.flatMap((one) => plansIn(one, 1)));
  const seconds = { mill: 2.5, quay: 6, yard: 9 };
  world.webhook = (write) =>
    WRITES['BackupJob creates'](write) && { seconds: seconds[write.namespace], isAllowed: true };
  await world.run('reconcile', 0);
  expect(world.starts).toHaveLength(3);
});

test('50 namespaces that hang leave room for the others', async () => {
  const hanging = Array.from({ length: 50 }, (_, index) => `atlas-${index}`);
  const world = badDayWorld([...hanging, ...OTHERS].flatMap((one) => plansIn(one, 1)));
  world.webhook = ({ namespace, kind }) => hanging.includes(namespace) && kind === 'Job' && { seconds: 30 };
  await world.run('reconcile', 0);
  expect(startedBy(world, 6)).toBe(3);
});

test("of 100 Job creates that would hang, about a fifth are sent, and every BackupJob has the server's words", async () => {
  const world = worldWith(100, 'Job creates', { seconds: 10 });
  expect((await world.run('reconcile', 0)).code).toBe(3);
  expect(world.delayed).toBeLessThanOrEqual(21);
  const messages = world.all('BackupJob', 'atlas').map(({ status }) => status.conditions[0].message);
  expect(messages.filter((one) => one.includes(WEBHOOK_ERROR))).toHaveLength(100);
});

test('one Job whose create hangs does not put off the other Jobs of its namespace', async () => {
  const world = badDayWorld(plansIn('atlas', 100));
  world.webhook = ({ kind, name }) => kind === 'Job' && name.startsWith('db-0-') && { seconds: 10 };
  await world.run('reconcile', 0);
  expect(world.starts).toHaveLength(99);
});

test('a webhook that is ignored after 10 s delays its own Jobs, and the tick succeeds', async () => {
  const world = worldWith(40, 'Job creates', { seconds: 10, isAllowed: true });
  expect((await world.run('reconcile', 0)).code).toBe(0);
  expect(world.starts).toHaveLength(43);
});

test.each([10, 30])(
  'creates that hang for %i s pass their share of maxCreates to other namespaces',
  async (seconds) => {
    const world = worldWith(10, 'BackupJob creates', { seconds }, { maxCreates: 3 });
    await world.run('reconcile', 0);
    expect(startedBy(world, 40)).toBe(3);
  },
);

test.each(['Job creates', 'BackupJob creates', 'all creates', 'all writes'])(
  'after %s have hung for ten minutes, the alert and status name the webhook',
  async (writes) => {
    const world = worldWith(1, writes, { seconds: 10 });
    for (const minute of [0, 1, 6, 10]) await world.run('reconcile', minute);
    expect(world.alerts.join()).toContain('gate.example.test');
    expect((await world.run('status plan/db-0 -n atlas', 10)).stdout).toContain('gate.example.test');
  },
);

test('after status writes have hung for ten minutes, the alert names the webhook', async () => {
  const world = worldWith(1, 'status writes', { seconds: 10 });
  for (const minute of [0, 10]) await world.run('reconcile', minute);
  expect(world.alerts.join()).toContain('gate.example.test');
});

test("without an event or a record in the history, status takes the webhook from the Plan's condition", async () => {
  const world = worldWith(1, 'all creates', { seconds: 10 });
  await world.run('reconcile', 0);
  expect((await world.run('status plan/db-0 -n atlas', 10)).stdout).toContain('gate.example.test');
});

test('a restore test whose Job cannot be created becomes overdue with the webhook as its cause', async () => {
  const world = badDayWorld(plansIn('atlas', 1, { 'minutehand.dev/verify': 'each' }));
  await world.run('reconcile', 0);
  const status = { conditions: [{ type: 'Complete', status: 'True' }] };
  world.memory.edit(keyOf(world.all('Job', 'atlas')[0]), (job) => ({ ...job, status }));
  world.webhook = ({ kind }) => kind === 'Job' && { seconds: 10 };
  for (const minute of [1, 130]) await world.run('reconcile', minute);
  expect(world.alerts.join()).toMatch(/VerificationOverdue.*gate.example.test/);
});

test.each([200, 3])(
  'with maxCreates: %i, a slot whose create hangs names the webhook at once, and not the budget',
  async (maxCreates) => {
    const world = worldWith(1, 'BackupJob creates', { seconds: 10 }, { maxCreates });
    await world.run('reconcile', 0);
    const { stdout } = await world.run('status -A', 2);
    expect(stdout).toContain('gate.example.test');
    expect(stdout).not.toContain('maxCreates');
  },
);

test.each([
  [200, false],
  [3, true],
])(
  'with four Plans and maxCreates: %i, status blames a slot without a run on the budget: %s',
  async (maxCreates, isBlamed) => {
    const world = worldWith(0, 'events', {}, { maxCreates });
    await world.run('reconcile', 0);
    for (const object of plansIn('atlas', 1)) world.memory.put(object);
    expect((await world.run('status -A', 2)).stdout.includes('maxCreates')).toBe(isBlamed);
  },
);

test.each([
  ['in the chart', 'atlas', 'Job creates', 0, 0],
  ['in the chart', 'atlas', 'Job creates', 30, 0],
  ['in the chart', 'atlas', 'all writes', 10, 0],
  ['in the chart', 'atlas', 'all writes', 3600, 3],
  ['in the chart', 'atlas and mill', 'Job creates', 0, 3],
  ['elsewhere', 'atlas', 'Job creates', 0, 3],
])(
  '%s, a webhook in %s that fails %s after %i s gives the exit code %i',
  async (where, namespaces, writes, seconds, code) => {
    const world = worldWith(25, writes, {});
    world.webhook = (write) => namespaces.includes(write.namespace) && WRITES[writes](write) && { seconds };
    if (where === 'in the chart') world.env.MINUTEHAND_TICK_SECONDS = '50';
    for (const minute of [0, 1]) expect((await world.run('reconcile', minute)).code).toBe(code);
  },
);
