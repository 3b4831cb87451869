import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { isObject } from '#core/object/canonical.ts';
import type { FieldPath, Json, JsonObject, KubeObject } from '#core/object/object.ts';
import type { Issue } from '#kubernetes/api/issue.ts';
import { checkJobSpec, checkJobTemplate } from '#kubernetes/api/job-template.ts';
import { checkJobUpdate } from '#kubernetes/api/job-update.ts';
import { readLabelSelector } from '#kubernetes/api/label-selector.ts';
import { quantityProblem } from '#kubernetes/api/quantity.ts';
import { checkPodTemplate } from './issue-lines.ts';

const FULL: JsonObject = {
  metadata: { labels: { app: 'a' }, annotations: { note: 'b' } },
  spec: {
    parallelism: 2,
    completions: 3,
    completionMode: 'Indexed',
    backoffLimitPerIndex: 1,
    maxFailedIndexes: 2,
    activeDeadlineSeconds: 60,
    managedBy: 'minutehand.dev/job',
    podReplacementPolicy: 'Failed',
    podFailurePolicy: {
      rules: [
        { action: 'FailJob', onExitCodes: { containerName: 'c', operator: 'In', values: [1, 2] } },
        { action: 'Ignore', onPodConditions: [{ type: 'DisruptionTarget', status: 'True' }] },
      ],
    },
    successPolicy: { rules: [{ succeededIndexes: '0-1', succeededCount: 1 }] },
    template: {
      metadata: { labels: { app: 'a' } },
      spec: {
        restartPolicy: 'Never',
        nodeSelector: { disk: 'ssd' },
        volumes: [{ name: 'v' }],
        initContainers: [{ name: 'i', image: 'x', command: ['a'] }],
        containers: [
          {
            name: 'c',
            image: 'x',
            args: ['a'],
            env: [
              { name: 'A', value: 'b' },
              { name: 'B', valueFrom: { fieldRef: { fieldPath: 'x' } } },
            ],
            resources: { requests: { cpu: 1, memory: '1Gi' }, limits: { memory: '2Gi' } },
            volumeMounts: [{ name: 'v', mountPath: '/v' }],
          },
        ],
      },
    },
  },
};

function pathsOf(value: Json, path: FieldPath = []): FieldPath[] {
  if (typeof value !== 'object' || value === null) return [path];
  const entries = Array.isArray(value) ? [...value.entries()] : Object.entries(value);
  return [path, ...entries.flatMap(([key, child]) => pathsOf(child, [...path, key]))];
}

function replaced(value: Json, path: FieldPath, replacement: Json): Json {
  const [key, ...rest] = path;
  if (key === undefined) return replacement;
  if (Array.isArray(value)) return value.with(Number(key), replaced(value[Number(key)], rest, replacement));
  const object = value as JsonObject;
  return { ...object, [key]: replaced(object[key] ?? null, rest, replacement) };
}

const json = fc.jsonValue({ maxDepth: 3 }).map((value) => value as Json);
const odd = fc.constantFrom<Json>(null, '', 0, -1, 1.5, 1e300, [], {}, [null], '\u001b[0m', '\ud800', true);
const mutated = fc
  .record({ path: fc.constantFrom(...pathsOf(FULL)), value: fc.oneof(json, odd) })
  .map(({ path, value }) => replaced(FULL, path, value));

// biome-ignore lint/suspicious/noControlCharactersInRegex: they are what must not be there
const CONTROL = /[\u0000-\u001f\u007f-\u009f\u202a-\u202e]/;

function expectWellFormed(issues: readonly Issue[]): void {
  for (const issue of issues) {
    expect(issue.message).toMatch(
      /^(Required|Invalid|Unsupported|Duplicate) value|^Forbidden|^Too (long|many)/,
    );
    expect(issue.message).not.toMatch(CONTROL);
    expect(issue.message.length).toBeLessThan(1500);
  }
}

test('the unmutated Job template of the fuzz tests is valid', () => {
  expect(checkJobTemplate(FULL, [])).toEqual([]);
});

describe('validation never throws on random JSON', () => {
  test('in place of a whole template', async () => {
    await fc.assert(
      fc.property(json, (value) => {
        expectWellFormed(checkJobTemplate(value, ['spec', 'jobTemplate']));
        expectWellFormed(checkJobSpec(value, ['spec'], { jobName: 'a' }));
        expectWellFormed(checkPodTemplate(value, ['template']));
        expectWellFormed(readLabelSelector(value, ['selector']).issues);
        quantityProblem(value);
      }),
      { numRuns: 500 },
    );
  });

  test('in the old or new Job of an update', async () => {
    const job = (template: Json): KubeObject => ({
      apiVersion: 'batch/v1',
      kind: 'Job',
      metadata: { name: 'a' },
      ...(isObject(template) && template.spec !== undefined ? { spec: template.spec } : { spec: template }),
    });
    await fc.assert(
      fc.property(mutated, (value) => {
        expectWellFormed(checkJobUpdate(job(FULL), job(value)));
        expectWellFormed(checkJobUpdate(job(value), job(FULL)));
        expect(checkJobUpdate(job(value), job(value))).toEqual([]);
      }),
      { numRuns: 1000 },
    );
  });

  test('in place of any part of a valid template', async () => {
    await fc.assert(
      fc.property(mutated, (value) => expectWellFormed(checkJobTemplate(value, ['spec', 'jobTemplate']))),
      { numRuns: 2000 },
    );
  });

  test('in place of any part of a selector', async () => {
    const full = { matchLabels: { a: 'b' }, matchExpressions: [{ key: 'k', operator: 'In', values: ['v'] }] };
    const selector = fc
      .record({ path: fc.constantFrom(...pathsOf(full)), value: fc.oneof(json, odd) })
      .map(({ path, value }) => replaced(full, path, value));
    await fc.assert(fc.property(selector, (value) => expectWellFormed(readLabelSelector(value, []).issues)));
  });
});

test('a null Job spec field is validated like an omitted one', () => {
  const spec = FULL.spec as JsonObject;
  for (const key of Object.keys(spec)) {
    const { [key]: _, ...without } = spec;
    const nulled = { ...FULL, spec: { ...spec, [key]: null } };
    expect(checkJobTemplate(nulled, [])).toEqual(checkJobTemplate({ ...FULL, spec: without }, []));
  }
});

test('validation messages never contain the value of a variable or an argument', async () => {
  const secret = fc.constantFrom<Json>(987_654_321, ['s3cr3t-987654321'], { k: 's3cr3t-987654321' });
  const place = fc.constantFrom<FieldPath>(
    ['spec', 'template', 'spec', 'containers', 0, 'env', 0, 'value'],
    ['spec', 'template', 'spec', 'containers', 0, 'args', 0],
    ['spec', 'template', 'spec', 'containers', 0, 'args'],
    ['spec', 'template', 'spec', 'initContainers', 0, 'command', 0],
  );
  await fc.assert(
    fc.property(place, secret, (path, value) => {
      const issues = checkJobTemplate(replaced(FULL, path, value), []);
      for (const issue of issues) expect(issue.message + (issue.fix ?? '')).not.toContain('987654321');
    }),
  );
});
