import { beforeAll, expect, test } from 'vitest';
import { minuteRunName } from '#core/kind/run-fields.ts';
import type { JsonObject, KubeObject } from '#core/object/object.ts';
import type { ResourceType } from '#core/object/resource.ts';
import { parseInstant } from '#core/time/instant.ts';
import { JOB } from '#kubernetes/api/resources.ts';
import { CRON_JOB } from '#schedules/cron-job/resources.ts';
import { buildManualRun } from '#schedules/cron-job/runs.ts';
import { validateJob } from '#schedules/managed-job/check.ts';
import { MANAGED_JOBS } from '#schedules/managed-job/index.ts';
import { resourcePath } from '#store/cluster/http/resource-path.ts';
import { decideOne } from '#test/schedules/support/decide-one.ts';
import type { ApiServer } from './support/api-server.ts';
import { comparable, validationErrors } from './support/refusal-words.ts';
import { request } from './support/request.ts';
import { needsJobFields } from './support/server-version.ts';
import { describeOnServer, sharedServer } from './support/with-server.ts';

const INDEXED = { completionMode: 'Indexed', completions: 4 };
const CODES = { operator: 'In', values: [42] };
const LONGEST = 'x'.repeat(63);
const POD = { restartPolicy: 'Never', containers: [{ name: 'main', image: 'busybox:1.37' }] };
const SELECTED = { manualSelector: true, selector: { matchLabels: { app: 'a' } } };

function rules(...all: readonly JsonObject[]): JsonObject {
  return { podFailurePolicy: { rules: all } };
}

function policy(...all: readonly JsonObject[]): JsonObject {
  return { ...INDEXED, successPolicy: { rules: all } };
}

function labelled(labels: JsonObject): JsonObject {
  return { template: { metadata: { labels }, spec: POD } };
}

type Row = readonly [what: string, spec: JsonObject, pod?: JsonObject, name?: string];

/** Each Job validation rule, with valid counterparts for some. */
const ROWS: readonly Row[] = [
  ['restart policy Always', {}, { restartPolicy: 'Always' }],
  ['no restart policy', {}, { restartPolicy: '' }],
  ['restart policy OnFailure', {}, { restartPolicy: 'OnFailure' }],
  [
    'OnFailure with a failure policy',
    rules({ action: 'FailJob', onExitCodes: CODES }),
    { restartPolicy: 'OnFailure' },
  ],
  ['a negative parallelism', { parallelism: -1 }],
  ['negative completions', { completions: -1 }],
  ['a negative deadline', { activeDeadlineSeconds: -1 }],
  ['a negative back-off limit', { backoffLimit: -1 }],
  ['a negative time to live', { ttlSecondsAfterFinished: -1 }],
  ['a negative backoffLimitPerIndex', { ...INDEXED, backoffLimitPerIndex: -1 }],
  ['a negative maxFailedIndexes', { ...INDEXED, backoffLimitPerIndex: 1, maxFailedIndexes: -1 }],
  ['Indexed without completions', { completionMode: 'Indexed', parallelism: 2 }],
  [
    'an Indexed Job with parallelism above 100,000',
    { ...INDEXED, completions: 100_001, parallelism: 100_001 },
  ],
  ['an Indexed Job with dots in its name', INDEXED, {}, 'with.dots'],
  ['an Indexed Job whose name is too long for an index suffix', INDEXED, {}, 'x'.repeat(62)],
  ['an Indexed Job whose name just fits an index suffix', INDEXED, {}, 'x'.repeat(61)],
  ['a name of the maximum length', {}, {}, LONGEST],
  ['a name longer than a label', {}, {}, `${LONGEST}x`],
  [
    'a name longer than a label, with a manual selector',
    { ...SELECTED, ...labelled({ app: 'a' }) },
    {},
    `${LONGEST}x`,
  ],
  [
    "the Job's own name in the job-name labels",
    labelled({ 'job-name': 'it', 'batch.kubernetes.io/job-name': 'it' }),
  ],
  ['another name in the job-name label', labelled({ 'job-name': 'other' })],
  [
    'another name in the batch.kubernetes.io/job-name label',
    labelled({ 'batch.kubernetes.io/job-name': 'other' }),
  ],
  [
    'another name in the job-name label, with a manual selector',
    { ...SELECTED, ...labelled({ app: 'a', 'job-name': 'other' }) },
  ],
  ['the uid of another Job in the labels', labelled({ 'controller-uid': 'other' })],
  ['backoffLimitPerIndex without Indexed', { backoffLimitPerIndex: 1 }],
  ['maxFailedIndexes without backoffLimitPerIndex', { ...INDEXED, maxFailedIndexes: 1 }],
  ['maxFailedIndexes above completions', { ...INDEXED, backoffLimitPerIndex: 1, maxFailedIndexes: 5 }],
  [
    '100,001 completions without maxFailedIndexes',
    { ...INDEXED, completions: 100_001, backoffLimitPerIndex: 1 },
  ],
  [
    '100,001 completions with maxFailedIndexes above 10,000',
    {
      ...INDEXED,
      completions: 100_001,
      parallelism: 10_001,
      backoffLimitPerIndex: 1,
      maxFailedIndexes: 10_001,
    },
  ],
  ['an unknown completion mode', { completionMode: 'Sorted' }],
  ['a failure rule without exit codes or pod conditions', rules({ action: 'FailJob' })],
  [
    'a failure rule with both exit codes and pod conditions',
    rules({ action: 'Count', onExitCodes: CODES, onPodConditions: [{ type: 'A' }] }),
  ],
  ['a failure rule with an unknown action', rules({ action: 'Retry', onExitCodes: CODES })],
  ['FailIndex without a limit per index', rules({ action: 'FailIndex', onExitCodes: CODES })],
  ['exit code 0 with In', rules({ action: 'FailJob', onExitCodes: { operator: 'In', values: [0] } })],
  [
    'exit codes out of order',
    rules({ action: 'FailJob', onExitCodes: { operator: 'NotIn', values: [2, 1] } }),
  ],
  ['a duplicate exit code', rules({ action: 'FailJob', onExitCodes: { operator: 'In', values: [1, 1] } })],
  ['an empty list of exit codes', rules({ action: 'FailJob', onExitCodes: { operator: 'In', values: [] } })],
  [
    'an unknown exit code operator',
    rules({ action: 'FailJob', onExitCodes: { operator: 'Not', values: [1] } }),
  ],
  [
    'a failure rule for an unknown container',
    rules({ action: 'FailJob', onExitCodes: { ...CODES, containerName: 'other' } }),
  ],
  [
    'a failure rule with an invalid condition status',
    rules({ action: 'Ignore', onPodConditions: [{ type: 'A', status: 'No' }] }),
  ],
  [
    'more than 20 failure rules',
    rules(...Array.from({ length: 21 }, () => ({ action: 'Count', onExitCodes: CODES }))),
  ],
  [
    'podReplacementPolicy TerminatingOrFailed with a failure policy',
    { ...rules({ action: 'Count', onExitCodes: CODES }), podReplacementPolicy: 'TerminatingOrFailed' },
  ],
  ['a success policy without Indexed', { successPolicy: { rules: [{ succeededCount: 1 }] } }],
  ['a success policy without rules', policy()],
  ['an empty success rule', policy({})],
  ['malformed succeededIndexes', policy({ succeededIndexes: '3-1' })],
  ['succeededIndexes above completions', policy({ succeededIndexes: '0-4' })],
  ['succeededCount above completions', policy({ succeededCount: 5 })],
  [
    'succeededCount above the number of succeededIndexes',
    policy({ succeededIndexes: '0,2', succeededCount: 3 }),
  ],
  ['managedBy without a domain', { managedBy: 'somebody' }],
  ['a managedBy value that is too long', { managedBy: `example.com/${'x'.repeat(52)}` }],
  ['a manager', { managedBy: 'minutehand.dev/job' }],
];

/** The server accepts each of these CronJobs, but may reject its Jobs. */
const CRON_JOBS: readonly Row[] = [
  ['an Indexed template and a name with dots', INDEXED, {}, 'with.dots'],
  ['a name with dots', {}, {}, 'with.dots'],
  ['an Indexed template and a 52-character name', INDEXED, {}, 'x'.repeat(52)],
  ['two-digit indexes and a 52-character name', { ...INDEXED, completions: 11 }, {}, 'x'.repeat(52)],
  ['two-digit indexes and a 51-character name', { ...INDEXED, completions: 11 }, {}, 'x'.repeat(51)],
  [
    'an Indexed template and a name that gives manual Jobs the maximum length',
    { ...INDEXED, completions: 10 },
    {},
    'x'.repeat(44),
  ],
  ['zero Indexed completions and a name with dots', { ...INDEXED, completions: 0 }, {}, 'with.dots'],
  ['the name of a Job in the labels', labelled({ 'job-name': 'it' })],
  ['the uid of a Job in the labels', labelled({ 'controller-uid': 'other' })],
];

function jobOf(spec: JsonObject, pod: JsonObject, name: string): KubeObject {
  return {
    apiVersion: 'batch/v1',
    kind: 'Job',
    metadata: { name, namespace: 'default' },
    spec: { template: { spec: { ...POD, ...pod } }, ...spec },
  };
}

const CREATED = '2026-06-01T00:00:00Z';
const NOW = '2026-06-10T03:00:10Z';

function cronJobOf({ apiVersion, metadata, spec = {} }: KubeObject): KubeObject {
  return {
    apiVersion,
    kind: 'CronJob',
    metadata: { ...metadata, uid: 'uid-by-hand', creationTimestamp: CREATED },
    spec: { schedule: '0 3 * * *', jobTemplate: { spec } },
  };
}

/** The server always prints label keys in brackets. */
function toldOf({ what }: { readonly what: string }): string {
  return what.replace(/labels\.([a-z-]+):/, 'labels[$1]:');
}

describeOnServer('offline Job validation agrees with the API server', () => {
  let server: ApiServer;

  beforeAll(async () => {
    server = await sharedServer();
  });

  /** Sends a create as a dry run. */
  async function post(type: ResourceType, body: KubeObject) {
    const path = resourcePath(type, { namespace: 'default' }, { dryRun: 'All' });
    const answer = await request(server, 'POST', path, { body });
    return { ...answer, said: comparable(validationErrors(answer)) };
  }

  test.for(ROWS)('for %s', async ([, spec, pod = {}, name = 'it'], context) => {
    needsJobFields(context, spec);
    const job = jobOf(spec, pod, name);
    const { status, body, said } = await post(JOB, job);
    const told = MANAGED_JOBS.check(job).map(toldOf);
    expect(comparable(told)).toEqual(said);
    // The stored Job, with the server's defaults, must pass our validation too.
    if (status === 201) expect(validateJob(body as unknown as KubeObject)).toEqual([]);
  });

  test.each(CRON_JOBS.map((row) => [row[0], row] as const))(
    'for the Jobs of a CronJob with %s',
    async (_what, [, spec, pod = {}, name = 'it']) => {
      const cronJob = cronJobOf(jobOf(spec, pod, name));
      expect(await post(CRON_JOB, cronJob)).toMatchObject({ status: 201 });
      const slot = parseInstant('2026-06-10T03:00:00Z') ?? expect.fail('no slot');
      const { status, said } = await post(JOB, buildManualRun(cronJob, minuteRunName(name, slot)));
      const { changeSet, entries } = decideOne([cronJob], NOW);
      const inTemplate = [...said].map((word) =>
        word.replace(/^spec/, 'spec.jobTemplate.spec').replace(/-29684340\b/g, '-MINUTES'),
      );
      expect(comparable(changeSet.diagnostics.map(toldOf))).toEqual(new Set(inTemplate));
      expect(changeSet.schedules[0]?.verdict.code).toBe(status === 201 ? 'fired' : 'invalid');
      for (const { schedule } of entries.values()) {
        for (const { build } of schedule.manualRuns(slot).runs)
          expect(await post(JOB, build())).toMatchObject({ status: 201 });
      }
    },
  );
});
