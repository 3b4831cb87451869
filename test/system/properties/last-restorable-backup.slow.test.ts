import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { keyOf } from '#core/object/key.ts';
import { formatInstant } from '#core/time/instant.ts';
import { isUnhealthy } from '#health/status/health.ts';
import { nameOf } from '#test/backups/driver/support/site.ts';
import { StorageCluster } from '#test/backups/driver/support/storage-site.ts';
import { largeStore } from '#test/fakes/large-store.ts';
import { RANDOM_FACTOR } from '#test/support/test-length.ts';
import { FAULTS } from './support/crash-at-write.ts';

const SLOW = { timeout: 600_000 * RANDOM_FACTOR };

/** Each action takes a number that selects its variant. */
function actionsOn(site: StorageCluster): Record<string, (n: number) => unknown> {
  const pick = (list, n: number) => list[n % list.length];
  /** The newest Backup in half of the cases. */
  const onBackup = (act) => (n: number) => {
    const backup = n % 2 === 0 ? site.backups().at(-1) : pick(site.backups(), n >> 1);
    return backup && act(backup, n >> 1);
  };
  return {
    backup: () => site.backUp(),
    // Stops as soon as the Backup exists, before retention and restore tests have run.
    'quick backup': async () => {
      site.requestBackup();
      await site.tick();
      await site.runPods();
      await site.tick();
    },
    tick: () => site.tick(),
    pods: () => site.runPods(),
    wait: (n) => site.hours(pick([1, 1, 6, 21], n)),
    test: onBackup((backup) => site.annotate(backup, { 'verify-request': formatInstant(site.now) })),
    restore: onBackup((backup) => site.restore(`undo-${site.all('RestoreJob').length}`, nameOf(backup))),
    lose: onBackup((backup, n) =>
      site.damage(backup, pick(['missing', 'missing', 'truncated', undefined], n)),
    ),
    passphrase: () => {
      site.passphrase = site.passphrase === 'first' ? 'second' : 'first';
    },
    outage: (n) => {
      site.isReachable = n % 3 > 0;
    },
    retention: (n) =>
      site.annotate(site.first('Plan'), {
        retention: pick(['latest=1', 'latest=1', 'latest=2', 'daily=2', 'keep-all'], n),
      }),
    'kill a tick': (n) => {
      site.fault = { write: site.writes + (n % 7), kind: pick(Object.keys(FAULTS), n) };
    },
    'kill a deletion': () => {
      site.killsDeletion = true;
    },
    'delete pods': () => site.all('Pod').map((pod) => site.store.remove(keyOf(pod))),
  };
}

const FREQUENT = ['backup', 'quick backup', 'lose', 'retention'];
const histories = (maxLength: number) =>
  fc.noBias(
    fc.record({
      retention: fc.constantFrom('latest=1', 'latest=2', 'keep-all'),
      tested: fc.boolean(),
      steps: fc.array(
        fc.tuple(
          fc.constantFrom(...Object.keys(actionsOn(undefined)), ...FREQUENT, ...FREQUENT),
          fc.nat(999),
        ),
        { maxLength, size: 'max' },
      ),
    }),
  );
const settingsOf = ({ retention, tested }) => ({ retention, ...(tested && { verify: 'each' }) });

/** The site itself throws if a Job deletes the last restorable Backup. */
async function play(site: StorageCluster, steps: [string, number][]): Promise<void> {
  await site.backUp(2);
  const actions = actionsOn(site);
  for (const [name, n] of steps) await actions[name]?.(n);
  await site.hours(24);
  const offered = site
    .restorable()
    .filter(({ metadata }) => !metadata.annotations?.['minutehand.dev/deleting']);
  const health = await site.health();
  if (offered.length === 0)
    expect(isUnhealthy(health.state), `no Backup is restorable, but: ${health.message}`).toBe(true);
  if (!site.isReachable) return;
  const newest = site.backups().at(-1);
  expect(
    health.reason === 'BackupLost' && offered.includes(newest),
    'an intact Backup is reported as lost',
  ).toBe(false);
  expect(offered.length > 0, 'the last restorable Backup is marked as deleting').toBe(
    site.restorable().length > 0,
  );
}

/** The newest Backup is missing, or needs a passphrase that was taken back, when retention starts. */
const KNOWN_HISTORIES = [['lose'], ['passphrase', 'backup', 'passphrase']].map((names) => [
  { retention: 'keep-all', tested: false, steps: [...names, 'retention'].map((name) => [name, 0]) },
]);

test.for(['small', 'large'])(
  'in a %s cluster, random histories never delete the last restorable Backup, and report its loss within a day',
  SLOW,
  async (size) => {
    const property = fc.property(histories(40), async (history) => {
      const site = new StorageCluster(settingsOf(history));
      if (size === 'large') [site.store, site.reading] = [largeStore(site.store), 'needed'];
      await play(site, history.steps);
    });
    const numRuns = KNOWN_HISTORIES.length + (size === 'small' ? 12 : 3) * RANDOM_FACTOR;
    await fc.assert(property, { numRuns, examples: KNOWN_HISTORIES, endOnFailure: true });
  },
);
