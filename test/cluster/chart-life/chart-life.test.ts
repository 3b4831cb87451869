import * as fc from 'fast-check';
import { expect } from 'vitest';
import { IS_LONG } from '#test/support/test-length.ts';
import { BACKUPS, CURRENT, FIRST, NONE, RELEASED, type Release, SECOND, testWithHelm } from './release.ts';

const CLAIM = 'backups: { claim: dumps, classes: { postgis: { type: postgres, image: postgis } } }';

/** Values with which an upgrade fails: before it starts, before it reaches the classes, and after it has changed them. */
const FAULTS = [
  'workloadNamespaces: [absent]',
  'monitoring: { kubeStateMetrics: { enabled: true, namespace: absent } }',
  'resources: { limits: { memory: 1Mi } }',
];

async function failUpgrade(release: Release, values: string, fault: string) {
  const before = await release.uids();
  await expect(release.deploy(CURRENT, `${values}\n${fault}`)).rejects.toThrow(/absent|memory/);
  expect(await release.uids(), fault).toMatchObject(before);
}

const currentRevision = async (release: Release) =>
  JSON.parse(await release.helm('history', ['--output=json'])).at(-1).revision;

/** Takes random steps, of which the first is a failed upgrade. Rollbacks go to the revisions that this function makes. */
async function walk(release: Release, seed: number) {
  const history = [{ revision: await currentRevision(release), values: FIRST }];
  const step = fc.tuple(fc.nat(7), fc.constantFrom(FIRST, SECOND, CLAIM, NONE), fc.nat());
  const steps = await fc.sample(step, { seed, numRuns: 12, plugins: [fc.unbiased()] });
  for (const [die, values, index] of [[0, SECOND, seed] as const, ...steps]) {
    // Helm keeps ten revisions.
    const targets = history.filter(({ revision }) => revision > history.at(-1).revision - 8);
    const target = targets[index % targets.length];
    if (target === undefined || die < 5) {
      if (target !== undefined && die < 2) await failUpgrade(release, values, FAULTS[index % FAULTS.length]);
      await release.upgrade(values);
      history.push({ revision: await currentRevision(release), values });
    } else if (die < 7) {
      await release.rollBack(target.revision, target.values);
      history.push({ ...target, revision: await currentRevision(release) });
    } else {
      await release.uninstall();
      history.length = 0;
    }
  }
}

if (IS_LONG)
  testWithHelm(
    'failed upgrades, a claim, no backups, a rollback and a reinstallation keep the Backup',
    async (release) => {
      await release.upgrade(FIRST);
      const stored = await release.storeBackup();
      for (const fault of FAULTS) await failUpgrade(release, SECOND, fault);
      // After the last fault, Helm 3 asks to delete the changed classes first.
      await release.upgradeAsTold(CLAIM);
      await release.upgrade(NONE);
      await release.rollBack(1, FIRST);
      await release.uninstall();
      await release.upgrade(SECOND);
      expect(await release.list(BACKUPS)).toEqual([stored]);
    },
  );

if (IS_LONG)
  testWithHelm(
    'from a new release, random steps leave what the values say, and the Backup',
    async (release, major) => {
      await release.upgrade(FIRST);
      const stored = await release.storeBackup();
      await walk(release, major * 10);
      expect(await release.list(BACKUPS)).toEqual([stored]);
    },
  );

testWithHelm(
  'from the last release, each step leaves what the values say, and the Backup',
  async (release, major) => {
    await release.deploy(RELEASED, FIRST);
    const stored = await release.storeBackup();
    await release.upgrade(FIRST);
    if (IS_LONG) await walk(release, major * 10 + 1);
    expect(await release.list(BACKUPS)).toEqual([stored]);
  },
);
