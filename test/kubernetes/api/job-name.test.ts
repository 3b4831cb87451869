import { describe, expect, test } from 'vitest';
import type { JsonObject } from '#core/object/object.ts';
import { hostNameSuffixLength, type JobContext } from '#kubernetes/api/job-name.ts';
import { checkJobSpec, checkJobTemplate } from '#kubernetes/api/job-template.ts';
import { issueLines } from './issue-lines.ts';
import { indexed, jobSpec, WORKER } from './job-row.ts';

const HUNDRED_AND_ONE = indexed({ completions: 101, parallelism: 1 });
const LONG = 'x'.repeat(64);

function labelled(labels: JsonObject): JsonObject {
  return { template: { metadata: { labels }, spec: { restartPolicy: 'Never', containers: [WORKER] } } };
}

function hostName(name: string, index: number): string {
  return `metadata.name: Invalid value: "${name}": will not able to create pod with invalid DNS label: ${name}-${index}`;
}

type Row = readonly [what: string, spec: JsonObject, context: JobContext, says: readonly string[]];

const HOST_NAMES: readonly Row[] = [
  ['leaves space for the index', HUNDRED_AND_ONE, { jobName: 'x'.repeat(59) }, []],
  [
    'leaves no space for the largest index',
    HUNDRED_AND_ONE,
    { jobName: 'x'.repeat(60) },
    [hostName('x'.repeat(60), 100)],
  ],
  ['has a dot, in an Indexed Job', indexed({}), { jobName: 'a.b' }, [hostName('a.b', 4)]],
  ['has a dot, in a non-indexed Job', {}, { jobName: 'a.b' }, []],
  ['has 63 characters, with zero completions', indexed({ completions: 0 }), { jobName: 'x'.repeat(63) }, []],
  [
    'has a dot and an unknown suffix',
    indexed({}),
    { jobName: 'a.b-00000000', shownName: 'a.b-MINUTES' },
    [hostName('a.b-MINUTES', 4)],
  ],
];

const LABEL = 'spec.template.metadata.labels';
const BATCH_NAME = 'batch.kubernetes.io/job-name';
const BATCH_UID = 'batch.kubernetes.io/controller-uid';
const MANUAL = { manualSelector: true, selector: { matchLabels: { app: 'a' } } };

const LABELS: readonly Row[] = [
  [
    'is too long for a label',
    {},
    { jobName: LONG },
    [`metadata.name: Invalid value: "${LONG}": must be no more than 63 bytes`],
  ],
  [
    'is too long for a label, with manualSelector',
    { ...MANUAL, ...labelled({ app: 'a' }) },
    { jobName: LONG },
    [],
  ],
  ['matches the job-name labels', labelled({ 'job-name': 'it', [BATCH_NAME]: 'it' }), { jobName: 'it' }, []],
  [
    'differs from the job-name label',
    labelled({ 'job-name': 'other', [BATCH_NAME]: 'it' }),
    { jobName: 'it' },
    [`${LABEL}.job-name: Invalid value: must be 'it'`],
  ],
  [
    'differs from the job-name label, with manualSelector',
    { ...MANUAL, ...labelled({ app: 'a', 'job-name': 'other' }) },
    { jobName: 'it' },
    [],
  ],
  [
    'belongs to a new Job with a controller-uid label',
    labelled({ [BATCH_UID]: 'u' }),
    { jobName: 'it' },
    [`${LABEL}[${BATCH_UID}]: Invalid value: must be the uid of the Job`],
  ],
  [
    'belongs to a Job with a matching controller-uid label',
    labelled({ [BATCH_UID]: 'u' }),
    { jobName: 'it', uid: 'u' },
    [],
  ],
  [
    'belongs to a Job with another controller-uid label',
    labelled({ 'controller-uid': 'u' }),
    { jobName: 'it', uid: 'v' },
    [`${LABEL}.controller-uid: Invalid value: must be 'v'`],
  ],
  ['is not known', labelled({ 'job-name': 'other', 'controller-uid': 'u' }), {}, []],
  [
    'differs from the selector',
    { selector: { matchLabels: { 'job-name': 'other' } } },
    { jobName: 'it' },
    ['spec.selector: Invalid value: `selector` not auto-generated'],
  ],
  [
    'matches the selector, as does the uid',
    { selector: { matchLabels: { 'job-name': 'it', 'controller-uid': 'u' } } },
    { jobName: 'it', uid: 'u' },
    [],
  ],
];

describe.each([
  ['host names', HOST_NAMES],
  ['labels', LABELS],
])('Job name validation for %s', (_, rows) => {
  test.each(rows)('gives the expected errors for a name that %s', (_what, spec, context, says) => {
    expect(issueLines(checkJobSpec(jobSpec({ spec }), ['spec'], context))).toEqual(says);
  });
});

test('the template of a CronJob is validated with the name of the Job it would create', () => {
  const template = { spec: jobSpec({ spec: HUNDRED_AND_ONE }) };
  const issues = checkJobTemplate(template, ['spec', 'jobTemplate'], { jobName: 'x'.repeat(60) });
  expect(issues.map((issue) => issue.path)).toEqual([['metadata', 'name']]);
});

test.each<[string, JsonObject, number]>([
  ['no index', {}, 0],
  ['indexes of one digit', indexed({ completions: 10 }), 2],
  ['indexes of two digits', indexed({ completions: 11 }), 3],
  ['zero completions', indexed({ completions: 0 }), 0],
  ['non-numeric completions', indexed({ completions: 'many' }), 0],
])('hostNameRoom reserves the length of the index suffix for %s', (_what, spec, want) => {
  expect(hostNameSuffixLength(spec)).toBe(want);
});
