import { expect, test } from 'vitest';
import { keyOf } from '#core/object/key.ts';
import { Series } from '#test/backups/support/series.ts';
import { mergePatched } from '#test/fakes/api-server/update.ts';
import { memoryStore } from '#test/fakes/memory-store.ts';
import { memberObjects } from '#test/support/group-members.ts';
import { runOnStore } from '#test/support/run-on-store.ts';

const NOW = '2027-03-02T03:30:00Z';
const BACKFILL = 'backfill cj/a --from 2027-03-02T02:00:00Z';
const FORBIDDEN = { kind: 'forbidden', message: 'exceeded quota' };

/** The hourly CronJobs a and b. Each new Job ends at once. */
async function run(line, { a = {}, b = {}, end = 'Complete', config = '', prepare = undefined }) {
  const hourly = { cron: '0 * * * *', last: '03:00', group: '' };
  const store = memoryStore({
    objects: memberObjects([
      { name: 'a', ...hourly, ...a },
      { name: 'b', ...hourly, ...b },
    ]),
  });
  prepare?.(store);
  let created = 0;
  async function create(type, object) {
    const result = await store.create(type, object);
    if (!result.ok) return result;
    created += 1;
    store.edit(keyOf(object), (job) => ({ ...job, status: { conditions: [{ type: end, status: 'True' }] } }));
    return result;
  }
  const { code, stdout, stderr } = await runOnStore(`${line} -n shop`, { ...store, create }, NOW, {
    readText: async () => config,
  });
  return { code, created, output: stdout + stderr };
}

const edit = (patch) => (store) =>
  store.edit({ group: 'batch', kind: 'CronJob', namespace: 'shop', name: 'a' }, (one) =>
    mergePatched(one, patch),
  );
const duringFirstRun = (patch) => ({ prepare: (store) => store.beforeWrite(1, () => edit(patch)(store)) });
const TERMINATING = { prepare: edit({ metadata: { deletionTimestamp: NOW } }) };
const ONE_GROUP = { a: { group: 'db' }, b: { group: 'db' } };
const BUSY_GROUP = { a: { group: 'db' }, b: { group: 'db', run: { at: '03:00' } } };
const RESTORING = {
  a: { plan: true },
  prepare: (store) => new Series().nights(1).restore(0, 'Running').objects.forEach(store.put),
};
const withPolicy = (concurrencyPolicy, fields = {}) => ({ a: { spec: { concurrencyPolicy }, ...fields } });
const EARLIER_RUN = { a: { run: { at: '01:00' } } };

test.concurrent.each([
  ['run cj/a', 'a terminating schedule', 0, 'being deleted', TERMINATING],
  ['run cj/a', 'a busy group', 0, 'concurrency group', BUSY_GROUP],
  ['run plan/a', 'a running restore', 0, 'is not finished', RESTORING],
  ['backfill plan/a --from 2027-03-02T02:00:00Z', 'a running restore', 0, 'is not finished', RESTORING],
  ['backfill cj/a --from 2027-03-01T17:00:00Z', '11 slots', 10, 'To continue', {}],
  ['backfill cj/a --from 2026-08-05T19:00:00Z', '5001 slots', 0, 'more than 5000 slots', {}],
  ['run cj/a cj/b', 'one group', 0, 'concurrency group', ONE_GROUP],
  [
    'backfill plan/a --from 2027-03-02T02:00:00Z --config config.yaml',
    'a lane budget of 1',
    1,
    'To continue',
    { a: { plan: true }, config: 'budgets: {maxCreatesPerLane: 1}' },
  ],
  ['run cj/a --wait', 'a failing Job', 1, 'failed', { end: 'Failed' }],
  ['run cj/a cj/b --wait', 'failing Jobs', 2, 'failed', { end: 'Failed' }],
  [BACKFILL, 'the policy Forbid', 1, 'To continue', withPolicy('Forbid')],
  [BACKFILL, 'the policy Replace', 1, 'To continue', withPolicy('Replace')],
  [BACKFILL, 'the policy Allow in a group', 1, 'To continue', withPolicy('Allow', { group: 'db' })],
  [
    BACKFILL,
    'the policy Replace and a running Job',
    0,
    '--despite-running',
    withPolicy('Replace', EARLIER_RUN.a),
  ],
  [
    'run cj/a',
    'the policy Replace and a running Job',
    0,
    '--despite-running',
    withPolicy('Replace', EARLIER_RUN.a),
  ],
  [BACKFILL, 'a terminating schedule', 0, 'being deleted', TERMINATING],
  [`${BACKFILL} --wait 1s`, 'an unfinished earlier slot', 0, 'the wait ended', EARLIER_RUN],
  [
    `${BACKFILL} --wait`,
    'a rejected create',
    0,
    'was not created',
    { prepare: (store) => store.failWrite(1, FORBIDDEN) },
  ],
  [
    `${BACKFILL} --wait`,
    'a re-created schedule',
    1,
    'deleted or replaced',
    duringFirstRun({ metadata: { uid: 'new' } }),
  ],
  [
    `${BACKFILL} --wait`,
    'an edited schedule',
    1,
    'no longer a slot',
    duringFirstRun({ spec: { schedule: '5 * * * *' } }),
  ],
])('%s with %s fails after %i Jobs, and says: %s', async (line, _title, created, message, given) => {
  const result = await run(line, given);
  expect(result).toMatchObject({ created, output: expect.stringContaining(message) });
  expect(result.code).not.toBe(0);
});

test.concurrent.each([
  ['backfill plan/a --from 2027-03-02T02:00:00Z --despite-running', 'a running restore', 2, RESTORING],
  [BACKFILL, 'the policy Allow', 2, withPolicy('Allow')],
  [`${BACKFILL} --despite-running`, 'the policy Replace', 2, withPolicy('Replace')],
  ['run cj/a cj/a', 'no group', 1, {}],
  ['run cj/a cj/b', 'two groups', 2, { a: { group: 'db' }, b: { group: 'files' } }],
  ['run cj/a cj/b --despite-running', 'one group', 2, ONE_GROUP],
  ['run cj/a --despite-running', 'a busy group', 1, BUSY_GROUP],
  [
    `${BACKFILL} --to 2027-03-02T02:00:00Z`,
    'no missing run in a busy group',
    0,
    { a: { group: 'db', run: { at: '02:00' } } },
  ],
  [`${BACKFILL} --dry-run=client`, 'two missing runs', 0, {}],
  ['run cj/a --wait', 'a succeeding Job', 1, {}],
  [`${BACKFILL} --despite-running`, 'a busy group', 2, BUSY_GROUP],
  [`${BACKFILL} --wait 1m --despite-running`, 'an unfinished earlier slot', 2, EARLIER_RUN],
  [
    `${BACKFILL} --wait 1m --to 2027-03-02T02:00:00Z`,
    'an unfinished later slot',
    1,
    { a: { run: { at: '03:00' } } },
  ],
  [
    `${BACKFILL} --wait 1m`,
    'a first slot that failed earlier',
    1,
    { a: { run: { at: '02:00', end: 'Failed' } } },
  ],
])('%s with %s succeeds with %i Jobs', async (line, _title, created, given) => {
  expect(await run(line, given)).toMatchObject({ code: 0, created });
});
