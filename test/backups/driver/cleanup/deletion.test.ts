import { expect, test } from 'vitest';
import { planBackups } from '#backups/driver/stored/backup-decisions.ts';
import { controllerReference } from '#core/object/owner.ts';
import { formatInstant } from '#core/time/instant.ts';
import { DRIVER_GROUP, GROUP, inputOf, strategy } from '#test/backups/driver/support/given.ts';
import { AT, FAILED, LOST, Series, TERMINATING } from '#test/backups/support/series.ts';

const MARKED = { deleting: AT };
const UNTOUCHED = 'Nothing was deleted.';
const container = { name: 'main', image: 'mover', args: ['{{ Replacement.Artifacts }}'] };
const STRATEGY = {
  ...strategy({ deleteTemplate: { spec: { containers: [container] } } }),
  metadata: { name: 'postgres-s3' },
};

function stepText({ verb, change }) {
  if (verb !== 'annotate') return `${verb} ${change.key.kind}`;
  const mark = change.annotations['minutehand.dev/deleting'];
  if (mark === undefined) return [];
  return mark === null ? 'unmark' : 'mark';
}

/** A Plan with the retention latest=1, and its delete Jobs. */
class Site extends Series {
  jobs = [];

  constructor(name = 'db') {
    super({ retention: 'latest=1' }, { name });
  }

  add(name, fields) {
    return super.add(name, fields).patchNewest('metadata', { uid: name });
  }

  /** Gives the oldest Backup without a Job one that has had this condition for `age` seconds. */
  job(type, { age = 0, message = 'timeout', metadata = {} } = {}) {
    const backup = this.backups[this.jobs.length];
    this.jobs.push({
      apiVersion: 'batch/v1',
      kind: 'Job',
      metadata: {
        name: `${backup.metadata.name}-delete`,
        namespace: 'shop',
        labels: { [`${DRIVER_GROUP}/mode`]: 'delete' },
        ownerReferences: [controllerReference(backup)],
        ...metadata,
      },
      status: {
        conditions: [{ type, status: 'True', message, lastTransitionTime: formatInstant(this.now - age) }],
      },
    });
    return this;
  }

  plans({ unreadable = undefined, maxDeletes = undefined, others = [], isPartial = false } = {}) {
    const objects = [...this.objects, ...this.jobs, ...others, STRATEGY];
    const input = inputOf({ objects, now: this.time, unreadable: unreadable && [`${GROUP}/${unreadable}`] });
    function labelled({ type }) {
      if (type.kind === unreadable) return { state: 'unreadable', reason: '403' };
      return { state: 'read', objects: objects.filter(({ kind }) => kind === type.kind) };
    }
    const inNamespace = (type, namespace) =>
      isPartial && type.kind === 'Backup'
        ? { state: 'unreadable', reason: 'too many' }
        : input.referents.inNamespace(type, namespace);
    const referents = { ...input.referents, inNamespace };
    return planBackups(
      { ...input, referents, settings: { ...input.settings, maxDeletes }, live: { labelled } },
      new Map(),
    );
  }
}

const marked = (s) => s.nights(1, MARKED).nights(1);
const missing = (s) => `The artifact ${s.backups.at(-1).status.artifact.uri} does not exist.`;

test.each([
  ['has expired', ['mark', 'add Job'], (s) => s.nights(2)],
  ['has expired, and a Job has just failed', [], (s) => s.nights(2).job('Failed', { message: UNTOUCHED })],
  ['is marked', ['add Job'], marked],
  ['is marked and pinned', [], (s) => s.nights(1, { ...MARKED, pinned: 'true' }).nights(1)],
  ['is marked by the delete command', [], (s) => s.nights(1, { ...MARKED, 'manual-delete': AT }).nights(1)],
  [
    'is marked and terminating',
    [],
    (s) => s.nights(1, MARKED).patchNewest('metadata', TERMINATING).nights(1),
  ],
  ['is marked and being restored', [], (s) => marked(s).restore(0, 'Running')],
  ['is marked, and its Plan is suspended', [], (s) => marked(s).annotate({ suspend: 'true' })],
  ['is marked, and its Plan is invalid', [], (s) => marked(s).annotate({ retention: 'some' })],
  ['is marked, and the budget is 0', [], marked, { maxDeletes: 0 }],
  ['is marked, and only some Backups were read', [], marked, { isPartial: true }],
  ['is marked, and Jobs are unreadable', [], marked, { unreadable: 'Job' }],
  ['is marked, and Plans are unreadable', [], marked, { unreadable: 'Plan' }],
  ['is marked, and RestoreJobs are unreadable', [], marked, { unreadable: 'RestoreJob' }],
  ['is marked, and the later one is lost', ['unmark'], (s) => s.nights(1, MARKED).nights(1, LOST)],
  [
    'is marked, and the later one is of another application',
    ['unmark'],
    (s) => s.nights(1, MARKED).retarget({ name: 'new' }).nights(1),
  ],
  ['has an unfinished Job', [], (s) => marked(s).job('Suspended')],
  ['has a complete Job', ['delete Backup'], (s) => marked(s).job('Complete')],
  ['has a Job that failed just under an hour ago', [], (s) => marked(s).job('Failed', { age: 3599 })],
  ['has a Job that failed an hour ago', ['remove Job'], (s) => marked(s).job('Failed', { age: 3600 })],
  [
    'has a Job that failed at an unknown time',
    ['remove Job'],
    (s) =>
      marked(s)
        .job('Failed')
        .patch(s.jobs[0], 'status', { conditions: [{ type: 'Failed', status: 'True' }] }),
  ],
  [
    'has a failed Job that is terminating',
    [],
    (s) => marked(s).job('Failed', { age: 3600, metadata: TERMINATING }),
  ],
  ['has a Job that deleted nothing', ['unmark'], (s) => marked(s).job('Failed', { message: UNTOUCHED })],
  ['has a Job that found the later one lost', [], (s) => marked(s).job('Failed', { message: missing(s) })],
  [
    'has a Job that found the later one lost and deleted nothing',
    ['unmark', 'remove Job'],
    (s) => marked(s).job('Failed', { message: `${missing(s)} ${UNTOUCHED}` }),
  ],
])('a Backup that %s gets the steps %j', (_title, steps, story, options = {}) => {
  const [oldest] = story(new Site()).plans(options);
  expect(oldest.steps.flatMap(stepText)).toEqual(steps);
});

test.each([
  ['14 expired Backups', 10, (s) => s.nights(15).wait(0.1)],
  ['14 expired Backups and a recent one', 11, (s) => s.nights(15).wait(0.08)],
  ['14 expired Backups and an unfinished Job', 9, (s) => marked(s).nights(14).wait(0.1).job('Suspended')],
  ['14 expired Backups and a complete Job', 10, (s) => marked(s).nights(14).wait(0.1).job('Complete')],
  ['a budget of 2', 2, (s) => s.nights(5), { maxDeletes: 2 }],
  [
    'a budget of 3 for two Plans',
    3,
    (s) => s.nights(3),
    { maxDeletes: 3, others: new Site('wiki').nights(3).objects },
  ],
  [
    'a budget of 1, and an unfinished Job of another Plan',
    1,
    (s) => marked(s).job('Suspended'),
    { maxDeletes: 1, others: new Site('wiki').nights(2).objects },
  ],
  ['two failed Jobs', 2, (s) => s.nights(3, MARKED).nights(2).job('Failed').job('Failed')],
  ['three failed Jobs', 0, (s) => s.nights(4, MARKED).nights(2).job('Failed').job('Failed').job('Failed')],
  [
    'three complete Jobs',
    1,
    (s) => s.nights(3, MARKED).nights(2).job('Complete').job('Complete').job('Complete'),
  ],
  [
    'a loss that is not recorded yet',
    0,
    (s) =>
      marked(s)
        .nights(1)
        .job('Failed', { message: missing(s) }),
  ],
])('with %s, a tick creates %i delete Jobs', (_title, count, story, options = {}) => {
  const steps = story(new Site())
    .plans(options)
    .flatMap((plan) => plan.steps);
  expect(steps.filter(({ verb }) => verb === 'add')).toHaveLength(count);
});

test.each([
  ['one Backup', true, (s) => s.nights(3)],
  ['two Backups', false, (s) => s.nights(3).annotate({ retention: 'latest=2' })],
  ['one Backup and a pinned one', true, (s) => s.nights(2).nights(1, { pinned: 'true' })],
  ['one Backup and one that failed its test', true, (s) => s.nights(2).nights(1, FAILED)],
])(
  "if retention keeps %s, the delete Job first checks the replacement's content: %s",
  (_title, expected, story) => {
    const [oldest] = story(new Site()).plans();
    const job = oldest.steps.find(({ verb }) => verb === 'add').change.object;
    const [artifacts] = job.spec.template.spec.containers[0].args;
    expect(artifacts.includes('content')).toBe(expected);
  },
);

test.each([
  [3599, 'deleting'],
  [3600, 'waiting'],
])('%i s after the delete command has marked a Backup, it is reported as %s', (age, state) => {
  const site = new Site().nights(1, { 'manual-delete': AT }).setTime(AT);
  site.now += age;
  expect(site.plans()[0].state).toBe(state);
});

test('of four failed Jobs, only the oldest is removed before its retry', () => {
  const site = new Site().nights(4, MARKED).nights(1);
  for (const age of [1, 4, 2, 3]) site.job('Failed', { age });
  expect(site.plans().map(({ steps }) => steps.flatMap(stepText).join())).toEqual([
    '',
    'remove Job',
    '',
    '',
    '',
  ]);
});

test("an unreadable time in the delete command's mark counts as long ago", () => {
  expect(new Site().nights(1, { 'manual-delete': 'soon' }).plans()[0].state).toBe('waiting');
});

test('a delete Job whose pod does not start blocks the deletion, with its cause', () => {
  const site = marked(new Site()).job('Complete', { metadata: { uid: 'job' } });
  site.jobs[0].status = { startTime: AT, active: 1 };
  site.backups[0].metadata.annotations['minutehand.dev/job-cause'] = 'job no node has room';
  expect(site.plans()[0]).toMatchObject({
    reason: 'DeleteBlocked',
    detail: expect.stringContaining('no node has room'),
  });
});

test('a rejected delete Job gives a warning', () => {
  const { failed } = marked(new Site()).plans()[0].steps[0];
  expect(failed('over quota')).toMatchObject({
    type: 'Warning',
    reason: 'DeleteBlocked',
    note: 'over quota',
  });
});

test('a failed Job is removed even if it has changed since it was read', () => {
  const site = marked(new Site()).job('Failed', { age: 3600 });
  expect(site.plans()[0].steps[0].isStill({ ...site.jobs[0], status: {} })).toBe(true);
});
