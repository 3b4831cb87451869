import { readdirSync, readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { Ajv } from 'ajv';
import addFormats from 'ajv-formats';
import { describe, expect, test } from 'vitest';
import { parseAllDocuments } from 'yaml';
import { typesOf } from '#core/kind/types-of.ts';
import { apiVersionOf } from '#core/object/resource.ts';
import { DRIVERS } from '#drivers.ts';
import { KINDS } from '#kinds.ts';

interface Manifest {
  readonly apiVersion: string;
  readonly kind: string;
  readonly metadata: Readonly<Record<string, unknown>>;
  readonly spec: Readonly<Record<string, unknown>>;
}

const DIRECTORY = 'examples/schemas';

function filesBelow(directory: string, ending: RegExp): readonly string[] {
  return readdirSync(directory, { recursive: true, encoding: 'utf8' })
    .filter((name) => ending.test(name) && !/(?:^|\/)expected\//.test(name))
    .map((name) => join(directory, name))
    .sort();
}

/** Validates like an editor: it loads the published files under the paths that `$ref` uses. */
function editor(): (value: unknown) => readonly string[] {
  const ajv = new Ajv({ allErrors: true, strict: true, strictTypes: false, strictRequired: false });
  addFormats.default(ajv);
  for (const path of filesBelow(DIRECTORY, /\.json$/)) {
    ajv.addSchema(JSON.parse(readFileSync(path, 'utf8')), `file:///${path}`);
  }
  return (value) => {
    const check = ajv.getSchema(`file:///${DIRECTORY}/all.json`);
    if (check === undefined) throw new Error('there is no schema of everything');
    check(value);
    return (check.errors ?? []).map(({ instancePath, message }) => `${instancePath} ${message}`);
  };
}

const findings = editor();

function documentsIn(path: string): readonly Manifest[] {
  return parseAllDocuments(readFileSync(path, 'utf8')).flatMap((one) => {
    const value = one.toJS();
    return value?.kind === 'List' ? value.items : value === null ? [] : [value];
  });
}

const TREES = [
  'backup-plan',
  'cron-job-dump',
  'demo',
  'etcd-defrag',
  'pull-request',
  'restore',
  'snapshot-fan-out',
  'snapshot-nightly',
];
const manifests = TREES.flatMap((tree) => filesBelow(join('examples', tree), /\.yaml$/)).flatMap(documentsIn);

function ofKind(kind: string): Manifest {
  const found = manifests.find((one) => one?.kind === kind);
  if (found === undefined) throw new Error(`no example has a ${kind}`);
  return structuredClone(found);
}

/** Typical mistakes, each with the expected schema error. */
const WRONG: readonly (readonly [
  what: string,
  kind: string,
  edit: Record<string, unknown>,
  marked: RegExp,
])[] = [
  ['a misspelled field', 'EtcdDefragPolicy', { shedule: '* * * * *' }, /\/spec must NOT have additional/],
  ['a number instead of a string', 'EtcdDefragPolicy', { schedule: 5 }, /\/spec\/schedule must be string/],
  ['a string instead of a boolean', 'CronJob', { suspend: 'false' }, /\/spec\/suspend must be boolean/],
  [
    'a value outside an enum',
    'CronJob',
    { concurrencyPolicy: 'Never' },
    /\/spec\/concurrencyPolicy must be equal/,
  ],
  [
    'a number below its minimum',
    'CronJob',
    { startingDeadlineSeconds: -1 },
    /\/spec\/startingDeadlineSeconds must be >=/,
  ],
  [
    'a missing required field',
    'Plan',
    { applicationRef: undefined },
    /\/spec must have required property 'applicationRef'/,
  ],
  [
    'a string instead of an object',
    'SnapshotSchedule',
    { schedule: '0 3 * * *' },
    /\/spec\/schedule must be object/,
  ],
];

describe('the editor schemas', () => {
  test('cover every schedule kind and custom order kind', () => {
    const { allOf } = JSON.parse(readFileSync(join(DIRECTORY, 'all.json'), 'utf8'));
    const paths: readonly string[] = allOf.map(({ then }: { then: { $ref: string } }) => then.$ref);
    expect([...paths].map((path) => join(DIRECTORY, path)).sort()).toEqual(
      filesBelow(DIRECTORY, /\.json$/).filter((path) => dirname(path) !== DIRECTORY),
    );
    const described = paths.map((path) => {
      const { properties } = JSON.parse(readFileSync(join(DIRECTORY, path), 'utf8'));
      return `${properties.apiVersion.const} ${properties.kind.const}`;
    });
    // Kubernetes publishes its own schema for Jobs.
    const orders = DRIVERS.flatMap((driver) => driver.orders).filter(({ group }) => group.includes('.'));
    for (const type of [...KINDS.map(({ resource }) => resource), ...orders])
      expect(described).toContain(`${apiVersionOf(type)} ${type.kind}`);
    const known = new Set(typesOf(KINDS, DRIVERS).map((type) => `${apiVersionOf(type)} ${type.kind}`));
    expect(described.filter((one) => !known.has(one) && !/Backup|RestoreJob/.test(one))).toEqual([]);
  });

  test('accept every object in the examples', () => {
    const checked = manifests.filter((one) => one !== null && typeof one === 'object');
    expect(checked.length).toBeGreaterThan(40);
    for (const manifest of checked)
      expect([manifest.kind, manifest.metadata?.['name'], findings(manifest)]).toEqual([
        manifest.kind,
        manifest.metadata?.['name'],
        [],
      ]);
  });

  test.each(WRONG)('reject %s', (_what, kind, edit, marked) => {
    const right = ofKind(kind);
    expect(findings(right)).toEqual([]);
    const wrong = { ...right, spec: JSON.parse(JSON.stringify({ ...right.spec, ...edit })) };
    expect(findings(wrong)).toEqual(expect.arrayContaining([expect.stringMatching(marked)]));
  });

  test('reject an unknown top-level field and a missing name', () => {
    const right = ofKind('EtcdDefragPolicy');
    expect(findings({ ...right, sepc: {} })).not.toEqual([]);
    expect(findings({ ...right, metadata: { namespace: 'team-a' } })).toContain(
      "/metadata must have required property 'name'",
    );
  });

  test('accept objects of other kinds', () => {
    expect(findings({ apiVersion: 'v1', kind: 'ConfigMap', data: 5 })).toEqual([]);
    expect(
      findings({ apiVersion: 'etcd-operator.cozystack.io/v1alpha2', kind: 'EtcdCluster', any: 1 }),
    ).toEqual([]);
  });
});

test.each([
  ['0 3 * * *', true],
  [{ cron: '0 3 * * *' }, true],
  [{ cron: '0 3 * * *', timezone: 'Europe/Berlin' }, true],
  [{ cron: '0 3 * * *', timeZone: 'Europe/Berlin' }, false],
  [{ cron: 'TZ=UTC 0 3 * * *' }, false],
  [{ timezone: 'UTC' }, false],
  [3, false],
])('an EtcdDefragPolicy with the schedule %j is accepted: %s', (schedule, isAccepted) => {
  const policy = ofKind('EtcdDefragPolicy');
  expect(findings({ ...policy, spec: { ...policy.spec, schedule } }).length === 0).toBe(isAccepted);
});
