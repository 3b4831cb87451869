import fc from 'fast-check';
import { expect } from 'vitest';
import { until } from '#test/cluster/support/until.ts';
import { IS_LONG, withRepetitions } from '#test/support/test-length.ts';
import { BACKUPS, CURRENT, FIRST, NONE, type Release, released, SECOND, testWithHelm } from './release.ts';

const CLAIM = 'backups: { claim: dumps, classes: { postgis: { type: postgres, image: postgis } } }';
const COPIES = 'test/compatibility/released/0.2.0-56adae44/strategies';

/** Values with which an upgrade fails: before it starts, before it reaches the classes, and after it has changed them. */
const FAULTS = [
  'workloadNamespaces: [absent]',
  'monitoring: { kubeStateMetrics: { enabled: true, namespace: absent } }',
  'resources: { limits: { memory: 1Mi } }',
];

interface Start {
  readonly name: string;
  /** Leaves a release that has the backup CRDs. */
  readonly prepare: (release: Release) => Promise<unknown>;
  /** The major versions of Helm under which the next upgrade must stop and print its command. */
  readonly stopsWith?: readonly number[];
}

const deployAll =
  (version: string, ...revisions: string[]) =>
  async (release: Release) => {
    for (const values of revisions) await release.deploy(released(version), values);
  };

const STARTS: readonly Start[] = [
  { name: 'the first revision of 0.9.0', prepare: deployAll('0.9.0', FIRST) },
  { name: 'the first revision of 0.8.0', prepare: deployAll('0.8.0', FIRST) },
  { name: 'the first revision of 0.7.0', prepare: deployAll('0.7.0', FIRST) },
  { name: 'the first revision of 0.6.0', prepare: deployAll('0.6.0', FIRST) },
  { name: 'the first revision of 0.5.0', prepare: deployAll('0.5.0', FIRST) },
  { name: 'the first revision of 0.4.0', prepare: deployAll('0.4.0', FIRST), stopsWith: [3] },
  { name: 'a later revision of 0.4.0', prepare: deployAll('0.4.0', FIRST, FIRST) },
  { name: 'the first revision of 0.3.0', prepare: deployAll('0.3.0', FIRST), stopsWith: [3] },
  {
    name: '0.3.0 after an upgrade that Helm 3 does not apply',
    prepare: deployAll('0.3.0', FIRST, 'backups: { bucket: other }'),
    stopsWith: [3],
  },
  {
    name: 'the first 0.2.0 with --reuse-values',
    async prepare(release) {
      await release.deploy(released('0.2.0'), NONE);
      await expect(release.deploy(CURRENT, FIRST, '--reuse-values')).rejects.toThrow('run kubectl apply');
      await release.kubectl('create -k policies/crd');
      await release.kubectl('wait crd --all --for=condition=Established');
      await release.deploy(CURRENT, FIRST, '--reuse-values');
      expect((await release.live())['postgres-17'].strategies[0].parameters.bucket).toBe('first');
    },
  },
  {
    name: '0.2.0 with copied strategies',
    async prepare(release) {
      await release.deploy(released('0.2.0-56adae44'), 'crds: { install: true }');
      const apply = `apply --server-side -f ${COPIES}/postgres-s3.yaml`;
      await until('the CRDs are served', () => release.kubectl(apply).catch(() => undefined));
      await release.kubectl('delete backupclasses --all');
    },
    stopsWith: [3, 4],
  },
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
  const steps = fc.sample(step, { seed, numRuns: 12, unbiased: true });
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

const starts = withRepetitions(STARTS.slice(0, 1), STARTS.slice(1));

for (const [index, { name, prepare, stopsWith = [] }] of starts.entries())
  testWithHelm(
    `from ${name}, each step leaves what the values say, and the Backup`,
    async (release, major) => {
      await prepare(release);
      const stored = await release.storeBackup();
      const command = await release.upgradeAsTold(FIRST);
      expect(command?.split(' ', 2)).toEqual(stopsWith.includes(major) ? ['kubectl', 'delete'] : undefined);
      if (IS_LONG) await walk(release, major * 10 + index + 1);
      expect(await release.list(BACKUPS)).toEqual([stored]);
    },
  );
