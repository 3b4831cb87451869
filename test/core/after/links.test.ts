import { expect, test } from 'vitest';
import { PLAN } from '#backups/api/resources.ts';
import { predecessorsOf, selectPredecessors } from '#core/after/links.ts';
import { openPredecessors } from '#core/after/open-predecessors.ts';
import { objectsOf, typeId } from '#core/model/observed.ts';
import { KINDS } from '#kinds.ts';
import { JOB } from '#kubernetes/api/resources.ts';
import { CRON_JOB } from '#schedules/cron-job/resources.ts';
import { sketchedObjects } from '#test/support/followers.ts';
import { observedOf } from '#test/system/properties/support/decided.ts';
import { EXTRACT, inputOf, LOAD, named, SUCCEEDED, time } from './given.ts';

const DONE = { ...EXTRACT, runs: [SUCCEEDED] };
const DENIED = { state: 'unreadable', reason: 'denied' };

const same = (input) => input;
const withListing = (type, listing) => (input) => ({
  ...input,
  observed: new Map(input.observed).set(typeId(type), listing),
});
const withoutPlans = (input) => ({ ...input, kinds: KINDS.filter(({ resource }) => resource !== PLAN) });

function open(after: string, others, change = same) {
  const objects = sketchedObjects([{ ...LOAD, after }, ...others]);
  return openPredecessors(change(inputOf(objects, '10 04:00')))(objects[0]);
}

test.each([
  ['backup', [DONE], same, 'was not found', 'remove the annotation; for a Plan, write plan/backup'],
  ['extrakt', [DONE], same, 'was not found', 'did you mean extract?'],
  ['loads', [], same, 'was not found', 'correct the name'],
  ['plan/extrakt', [{ ...DONE, plan: true }], same, 'was not found', 'did you mean plan/extract?'],
  ['plan/extract', [], withListing(PLAN, { state: 'absent' }), 'was not found', 'remove the annotation'],
  ['plan/extract', [], withoutPlans, 'whose kind is turned off', 'turn the kind on'],
  ['load', [], same, 'names this CronJob itself', 'remove the annotation'],
  ['extract', [{ ...DONE, after: 'load' }], same, 'leads back here', 'one schedule of the cycle'],
])('the broken link %# to %s holds the follower, and has a fix', (after, others, change, what, fix) => {
  const { problem, holdOf, areRunsRead } = open(after, others, change);
  expect(problem).toMatchObject({ what: expect.stringContaining(what), fix: expect.stringContaining(fix) });
  expect(holdOf(time('10 04:00'))).toMatchObject({ code: 'held', what: problem.what });
  expect(areRunsRead()).toBe(true);
});

test.each([
  ['an unreadable list of Plans', 'plan/extract', DONE, withListing(PLAN, DENIED), 'unreadable', 'denied'],
  ['an unreadable list of Jobs', 'extract', DONE, withListing(JOB, DENIED), 'unreadable', 'denied'],
  ['an invalid expression', 'extract', { ...DONE, cron: 'soon' }, same, 'held', 'which is invalid'],
  [
    'an invalid spec',
    'extract',
    { ...DONE, spec: { concurrencyPolicy: 'x' } },
    same,
    'held',
    'which is invalid',
  ],
])('%s holds the follower', (_title, after, extract, change, code, what) => {
  const { holdOf, areRunsRead } = open(after, [extract], change);
  expect(holdOf(time('10 04:00'))).toMatchObject({ code, what: expect.stringContaining(what) });
  expect(areRunsRead()).toBe(code === 'held');
});

test.each([
  ['a handed-over CronJob', { after: 'first' }, 'first'],
  ['a CronJob that Kubernetes runs', { after: 'first', native: true }, undefined],
  ['a CronJob without the annotation', {}, undefined],
])('above %s, the chain has the expected schedule', (_title, fields, name) => {
  expect(open('extract', [{ ...DONE, ...fields }]).above()?.name).toBe(name);
});

test('a schedule without a namespace finds its predecessor', () => {
  const objects = sketchedObjects([LOAD, EXTRACT]).map(
    ({ metadata: { namespace: _none, ...metadata }, ...rest }) => ({ ...rest, metadata }),
  );
  expect(predecessorsOf(objects, inputOf(objects, '10 04:00')).map(({ object }) => object)).toEqual([
    objects[1],
  ]);
});

test("a Job in another namespace does not count as the predecessor's run", () => {
  const [load, extract, run] = sketchedObjects([LOAD, DONE]);
  const objects = [load, extract, { ...run, metadata: { ...run.metadata, namespace: 'other' } }];
  expect(openPredecessors(inputOf(objects, '10 04:00'))(load).releasedAt(time('10 04:00'))).toBeUndefined();
});

test.each([
  ['report', ['extract', 'load', 'report']],
  ['extract', ['extract']],
])('selecting %s also selects what it waits for: %j', (name, expected) => {
  const all = sketchedObjects([EXTRACT, LOAD, { ...LOAD, name: 'report', after: 'load' }]);
  const selected = selectPredecessors({
    ...inputOf([named(all, name)], '10 04:00'),
    listed: observedOf(all),
  });
  expect(objectsOf(selected, CRON_JOB).map(({ object }) => object.metadata.name)).toEqual(expected);
});
