import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { fnv1a64 } from '#core/object/hash.ts';
import { formatInstant, type Instant, instant, parseInstant } from '#core/time/instant.ts';
import {
  type RunNameParts,
  slotFromSnapshotName,
  slotTimestamp,
  snapshotName,
} from '#schedules/snapshot-schedule/names.ts';
import { RANDOM_FACTOR } from '#test/support/test-length.ts';

function at(text: string): Instant {
  return parseInstant(text) ?? instant(Number.NaN);
}

const SLOT = at('2026-03-01T02:17:00Z');
const PGDATA = { namespace: 'billing', name: 'pgdata' };
const NAS = { key: 'Repository/billing/nas', name: 'nas' };
const OFFSITE = { key: 'ClusterRepository/offsite', name: 'offsite' };

function parts(more: Partial<RunNameParts> = {}): RunNameParts {
  return { schedule: 'postgres-data-nightly', slot: SLOT, policyNamespace: 'billing', ...more };
}

describe('fnv1a64', () => {
  test.each([
    ['an empty string', '', 'cbf29ce484222325'],
    ['one letter', 'a', 'af63dc4c8601ec8c'],
    ['a string whose hash has leading zeros', '77kepQFQ8Kl', '0000000000000000'],
    ['a policy name', 'postgres-data', '7f5b8a145a5d7a49'],
    ['a source path', '/pvc/data-a', '87e3ae7d6b672648'],
    ['non-ASCII text, as UTF-8', 'größe', 'b7450e1ef58140da'],
  ])('gives the known hash for %s', (_name, text, wanted) => {
    expect(fnv1a64(text)).toBe(wanted);
  });
});

describe('Snapshot names of up to 63 characters', () => {
  test.each<readonly [string, RunNameParts, string]>([
    ['one policy', parts(), 'postgres-data-nightly-20260301021700'],
    [
      'policies by selector',
      parts({ schedule: 'critical-nightly', policy: 'postgres-data' }),
      'critical-nightly-postgres-data-20260301021700',
    ],
    [
      'a fan-out by PVC',
      parts({ claim: PGDATA }),
      'postgres-data-nightly-20260301021700-pvc-pgdata-02f4d3bd',
    ],
    [
      'a fan-out by repository',
      parts({ repository: NAS }),
      'postgres-data-nightly-20260301021700-repo-nas-2d197205',
    ],
    [
      'a PVC in another namespace',
      parts({ schedule: 'n', claim: { namespace: 'web', name: 'data' } }),
      'n-20260301021700-pvc-web-data-8279f37f',
    ],
    [
      'a policy selector, a PVC and a repository together',
      parts({ schedule: 'n', policy: 'p', claim: PGDATA, repository: OFFSITE }),
      'n-p-20260301021700-pvc-pgdata-repo-offsite-a9cbf67d',
    ],
    ['a schedule name with dots', parts({ schedule: 'db.eu.nightly' }), 'db.eu.nightly-20260301021700'],
    [
      'PVC and repository names with dots and capitals',
      parts({
        schedule: 'n',
        claim: { namespace: 'billing', name: 'data.vol.0' },
        repository: { key: 'Repository/billing/My_NAS', name: 'My_NAS' },
      }),
      'n-20260301021700-pvc-data-vol-0-repo-my-nas-676c1a69',
    ],
    [
      'a repository name of only underscores',
      parts({ schedule: 'n', repository: { key: 'Repository/billing/__', name: '__' } }),
      'n-20260301021700-repo-d4695957',
    ],
    ['exactly 63 characters', parts({ schedule: 's'.repeat(48) }), `${'s'.repeat(48)}-20260301021700`],
    [
      'exactly 63 characters with a slug',
      parts({ schedule: 's'.repeat(28), claim: PGDATA }),
      `${'s'.repeat(28)}-20260301021700-pvc-pgdata-540a7ad5`,
    ],
  ])('match the names of Kopiur for %s', (_name, given, wanted) => {
    expect(snapshotName(given)).toBe(wanted);
    expect(wanted.length).toBeLessThanOrEqual(63);
  });
});

describe('long Snapshot names', () => {
  test.each<readonly [string, RunNameParts, string]>([
    ['64 characters', parts({ schedule: 's'.repeat(49) }), `${'s'.repeat(39)}-caacf473-20260301021700`],
    [
      'a schedule of 200 characters',
      parts({ schedule: 'x'.repeat(200) }),
      `${'x'.repeat(39)}-1d4b330a-20260301021700`,
    ],
    [
      'a policy of 200 characters',
      parts({ schedule: 'nightly', policy: 'x'.repeat(200) }),
      `nightly-${'x'.repeat(31)}-76840daa-20260301021700`,
    ],
    [
      'no dash is doubled where the schedule is cut',
      parts({ schedule: `${'s'.repeat(38)}-${'t'.repeat(30)}` }),
      `${'s'.repeat(38)}-15a7974f-20260301021700`,
    ],
    [
      'no part between dots ends in a dash where the schedule is cut',
      parts({ schedule: `${'s'.repeat(38)}.${'t'.repeat(30)}` }),
      `${'s'.repeat(38)}-766bbea4-20260301021700`,
    ],
    [
      'one character too many with a PVC',
      parts({ schedule: 's'.repeat(29), claim: PGDATA }),
      `${'s'.repeat(19)}-1fb15ff6-20260301021700-pvc-pgdata-6d5a805a`,
    ],
    [
      'a long PVC name gets a third of the space',
      parts({ claim: { namespace: 'billing', name: 'a-very-long-pvc-name-that-does-not-fit' } }),
      'postgres-data-nig-9f9dd5dd-20260301021700-pvc-a-very-l-d1e0c991',
    ],
    [
      'a long repository name gets a third of the space',
      parts({ repository: { key: 'Repository/billing/archive-in-frankfurt', name: 'archive-in-frankfurt' } }),
      'postgres-data-nig-9caed277-20260301021700-repo-archive-ce526f05',
    ],
    [
      'the repository gets a third of the space, and the PVC half of the rest',
      parts({ claim: PGDATA, repository: OFFSITE }),
      'postgre-1a15841c-20260301021700-pvc-pgdata-repo-offsit-724be8c8',
    ],
    [
      'a short repository name leaves more space for the PVC and the schedule',
      parts({ claim: { namespace: 'web', name: 'data-of-the-shop' }, repository: NAS }),
      'postgres-42be1a80-20260301021700-pvc-web-data-repo-nas-bf6d7733',
    ],
    [
      'no dash is doubled where slugs are cut',
      parts({
        claim: { namespace: 'billing', name: 'abcdef.ghij' },
        repository: { key: 'Repository/billing/uvwxy-z', name: 'uvwxy-z' },
      }),
      'postgres-adc14fb9-20260301021700-pvc-abcdef-repo-uvwxy-faf2b16c',
    ],
    [
      'everything at its upper limit',
      parts({
        schedule: 's'.repeat(253),
        policy: 'p'.repeat(253),
        slot: at('9999-12-31T23:59:59Z'),
        claim: { namespace: 'n'.repeat(63), name: 'c'.repeat(253) },
        repository: { key: `Repository/${'n'.repeat(63)}/${'r'.repeat(253)}`, name: 'r'.repeat(253) },
      }),
      'sssssss-055a0681-99991231235959-pvc-nnnnnn-repo-rrrrrr-2c2f3eaa',
    ],
  ])('are truncated and keep the timestamp: %s', (_name, given, wanted) => {
    expect(snapshotName(given)).toBe(wanted);
    expect(wanted.length).toBeLessThanOrEqual(63);
    expect(slotFromSnapshotName(wanted, given.schedule)).toBe(given.slot);
  });
});

test.each([
  ['2026-03-01T02:17:00Z', '20260301021700'],
  ['0001-01-01T00:00:00Z', '00010101000000'],
  ['9999-12-31T23:59:59Z', '99991231235959'],
])('the timestamp in the Snapshot name for the slot %s is %s', (slot, stamp) => {
  expect(slotTimestamp(at(slot))).toBe(stamp);
});

describe('parsing the slot from a Snapshot name', () => {
  test.each<readonly [string, string, string, string | undefined]>([
    ['reads a plain name', 'db-20260301021700', 'db', '2026-03-01T02:17:00Z'],
    ['reads 29 February of a leap year', 'db-20280229000000', 'db', '2028-02-29T00:00:00Z'],
    ['reads a name that includes a policy', 'db-prod.eu-20260301021700', 'db', '2026-03-01T02:17:00Z'],
    [
      'ignores a timestamp in the policy name',
      'db-p-20250101000000-20260301021700',
      'db',
      '2026-03-01T02:17:00Z',
    ],
    [
      'ignores a timestamp in the schedule name',
      'db-20250101000000-20260301021700',
      'db-20250101000000',
      '2026-03-01T02:17:00Z',
    ],
    [
      'ignores a timestamp in the PVC name',
      'db-20260301021700-pvc-of-20250101000000-02f4d3bd',
      'db',
      '2026-03-01T02:17:00Z',
    ],
    [
      'reads a Kopiur name with a truncated PVC',
      'db-20260301021700-pvc-a-very-long-pvc--c0993805',
      'db',
      '2026-03-01T02:17:00Z',
    ],
    [
      'finds no slot if two timestamps are possible',
      'db-20260301021700-pvc-20250101000000-pvc-x-02f4d3bd',
      'db',
      undefined,
    ],
    [
      'picks the only valid of two timestamps',
      'db-20260301021700-pvc-20250199000000-pvc-x-02f4d3bd',
      'db',
      '2026-03-01T02:17:00Z',
    ],
    ['finds no slot without a timestamp', 'db', 'db', undefined],
    ['finds no slot in a manually chosen name', 'db-before-the-upgrade', 'db', undefined],
    ['rejects thirteen digits', 'db-2026030102170', 'db', undefined],
    ['rejects fifteen digits', 'db-202603010217000', 'db', undefined],
    ['rejects 30 February', 'db-20260230021700', 'db', undefined],
    ['rejects 29 February of a common year', 'db-20270229000000', 'db', undefined],
    ['rejects hour 24', 'db-20260301240000', 'db', undefined],
    ['rejects year 0', 'db-00000301021700', 'db', undefined],
    ['rejects an unknown suffix', 'db-20260301021700-again', 'db', undefined],
    ['rejects a PVC suffix without a hash', 'db-20260301021700-pvc-pgdata', 'db', undefined],
    [
      'rejects a Kopiur name with a truncated timestamp',
      'postgres-data-nightly-20260301021-pvc-a-very-long-pvc--c0993805',
      'postgres-data-nightly',
      undefined,
    ],
    [
      'rejects a Kopiur name whose timestamp is cut to the date',
      'postgres-data-nightly-20260301-pvc-pgdata-repo-offsite-724be8c8',
      'postgres-data-nightly',
      undefined,
    ],
    ['rejects the name of another schedule', 'web-20260301021700', 'db', undefined],
    ['rejects a schedule with the same prefix', 'dbx-20260301021700', 'db', undefined],
    [
      'rejects a truncated name of another schedule',
      `${'a'.repeat(39)}-caacf473-20260301021700`,
      'b'.repeat(60),
      undefined,
    ],
  ])('%s: %s', (_name, name, schedule, wanted) => {
    const slot = slotFromSnapshotName(name, schedule);
    expect(slot === undefined ? undefined : formatInstant(slot)).toBe(wanted);
  });
});

/** Names that often share a truncated prefix, and some that contain `pvc` or `repo`. */
const label = fc.oneof(
  fc.stringMatching(/^[a-c]([a-c-]{0,8}[a-c])?$/),
  fc.stringMatching(/^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$/),
  fc.constantFrom('x-repo-y', 'x', 'y', 'pvc-x', 'a-pvc-x-repo-y'),
);
const name = fc.oneof(
  label,
  fc.array(label, { minLength: 2, maxLength: 4 }).map((labels) => labels.join('.')),
  fc.stringMatching(/^[a-c]{1,3}$/).map((end) => 'long-'.repeat(40) + end),
);
const slots = fc.oneof(
  fc.integer({ min: 1_772_331_420, max: 1_772_331_430 }).map(instant),
  fc.integer({ min: -62_135_596_800, max: 253_402_300_799 }).map(instant),
);
const claims = fc.record({ namespace: fc.oneof(fc.constantFrom('billing', 'web'), label), name });
const repositories = fc.oneof(
  name.map((text) => ({ key: `ClusterRepository/${text}`, name: text })),
  fc.tuple(fc.constantFrom('billing', 'web'), name).map(([namespace, text]) => ({
    key: `Repository/${namespace}/${text}`,
    name: text,
  })),
);
const anyParts: fc.Arbitrary<RunNameParts> = fc.record(
  {
    schedule: name,
    policy: name,
    slot: slots,
    claim: claims,
    repository: repositories,
    policyNamespace: fc.constant('billing'),
  },
  { requiredKeys: ['schedule', 'slot', 'policyNamespace'] },
);

/** Kopiur gives schedule `a-b` with policy `c` the same name as `a` with `b-c`, so they share an identity. */
function identity({ schedule, policy, slot, claim, repository }: RunNameParts): string {
  const owner = policy === undefined ? schedule : `${schedule}-${policy}`;
  return JSON.stringify([owner, slot, claim?.namespace, claim?.name, repository?.key]);
}

const RUNS = { numRuns: 200 * RANDOM_FACTOR };

describe('Snapshot names for random valid input', () => {
  test('are valid, deterministic and at most 63 characters long', async () => {
    await fc.assert(
      fc.property(anyParts, (given) => {
        const made = snapshotName(given);
        expect(made.length).toBeLessThanOrEqual(63);
        expect(made).toMatch(/^[a-z0-9]([a-z0-9-]*[a-z0-9])?(\.[a-z0-9]([a-z0-9-]*[a-z0-9])?)*$/);
        if (!`${given.schedule}${given.policy ?? ''}`.includes('.')) expect(made).not.toContain('.');
        expect(made).toContain(`-${slotTimestamp(given.slot)}`);
        expect(snapshotName(structuredClone(given))).toBe(made);
      }),
      RUNS,
    );
  });

  test('contain no double dash unless the input has one', async () => {
    await fc.assert(
      fc.property(anyParts, (given) => {
        fc.pre(!/-[-.]|\.-/.test(JSON.stringify(given)));
        expect(snapshotName(given)).not.toContain('--');
      }),
      RUNS,
    );
  });

  test('differ between different runs', async () => {
    await fc.assert(
      fc.property(fc.array(anyParts, { minLength: 2, maxLength: 12 }), (many) => {
        const seen = new Map<string, string>();
        for (const given of many) {
          const made = snapshotName(given);
          expect(seen.get(made) ?? identity(given)).toBe(identity(given));
          seen.set(made, identity(given));
        }
      }),
      RUNS,
    );
  });

  test('differ between runs that differ in a single component', async () => {
    await fc.assert(
      fc.property(anyParts, anyParts, (given, other) => {
        const { schedule, policy, slot, claim, repository } = other;
        const variants: readonly RunNameParts[] = [
          { ...given, schedule },
          { ...given, slot },
          ...(policy === undefined ? [] : [{ ...given, policy }]),
          ...(claim === undefined ? [] : [{ ...given, claim }]),
          ...(repository === undefined ? [] : [{ ...given, repository }]),
        ];
        for (const variant of variants) {
          expect(snapshotName(variant) === snapshotName(given)).toBe(identity(variant) === identity(given));
        }
      }),
      RUNS,
    );
  });

  test('can be parsed back to their slot', async () => {
    await fc.assert(
      fc.property(anyParts, (given) => {
        expect(slotFromSnapshotName(snapshotName(given), given.schedule)).toBe(given.slot);
      }),
      RUNS,
    );
  });
});
