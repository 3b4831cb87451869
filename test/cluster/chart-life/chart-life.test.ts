import fc from 'fast-check';
import { beforeEach, describe, expect, test } from 'vitest';
import { parse } from 'yaml';
import { PLAN } from '#test/cluster/backups/guide.ts';
import { missingReason, readAssets } from '#test/cluster/support/assets.ts';
import { until } from '#test/cluster/support/until.ts';
import { runInProcess } from '#test/cluster/world/command-line.ts';
import { HELM } from '#test/support/helm.ts';
import { otherVersion } from '#test/support/other-version.ts';
import { IS_LONG } from '#test/support/test-length.ts';
import { CLASSES, CURRENT, newRelease, type Release, released, STRATEGIES } from './release.ts';

const FIRST = 'backups: { bucket: first }';
const SECOND = `backups: { bucket: second, storageImage: mirror.example/rclone,
  parameters: { encryptionSecret: key }, classes: { sqlite: null } }`;
const CLAIM = 'backups: { claim: dumps, classes: { postgis: { type: postgres, image: postgis } } }';
const NONE = 'suspend: false';
const BACKUPS = '/apis/backups.cozystack.io/v1alpha1/backups';
const CRDS = '/apis/apiextensions.k8s.io/v1/customresourcedefinitions';
const COPIES = 'test/compatibility/released/0.2.0-56adae44/strategies';

let release: Release;

async function storeBackup() {
  const backup = {
    apiVersion: 'backups.cozystack.io/v1alpha1',
    kind: 'Backup',
    metadata: { name: 'stored', namespace: 'default' },
    spec: {
      applicationRef: { apiGroup: 'apps', kind: 'StatefulSet', name: 'db' },
      strategyRef: { kind: 'JobBackupStrategy', name: 'postgres-s3' },
      takenAt: '2026-11-29T03:00:00Z',
    },
  };
  await release.kubectl('create -f -', backup);
  return until('the Backup is listed', async () => (await release.list(BACKUPS))[0]);
}

interface Start {
  readonly name: string;
  /** Leaves a release that has the backup CRDs. */
  readonly prepare: () => Promise<unknown>;
  /** The flags of the next upgrade. */
  readonly flags?: readonly string[];
}

const STARTS: readonly Start[] = [
  { name: 'nothing', prepare: () => release.upgrade(FIRST) },
  { name: '0.3.0 with hook objects', prepare: () => release.deploy(released('0.3.0'), FIRST) },
  {
    name: '0.3.0 after its faulty upgrade',
    async prepare() {
      for (const values of [FIRST, SECOND]) await release.deploy(released('0.3.0'), values);
    },
  },
  {
    name: 'the first 0.2.0 with --reuse-values',
    async prepare() {
      await release.deploy(released('0.2.0'), NONE);
      await release.deploy(CURRENT, FIRST, '--reuse-values');
      expect((await release.live())['postgres-17'].strategies[0].parameters.bucket).toBe('first');
    },
  },
  {
    name: '0.2.0 with copied strategies',
    async prepare() {
      await release.deploy(released('0.2.0-56adae44'), 'crds: { install: true }');
      const apply = `apply --server-side -f ${COPIES}/postgres-s3.yaml`;
      await until('the CRDs are served', () => release.kubectl(apply).catch(() => undefined));
      await expect(release.deploy(CURRENT, SECOND)).rejects.toThrow('cannot be imported');
      await release.kubectl('delete backupclasses --all');
    },
    flags: ['--take-ownership'],
  },
];

/** Takes random steps. Rollbacks go to the revisions that this function makes. */
async function walk({ prepare, flags = [] }: Start, seed: number) {
  await prepare();
  const stored = await storeBackup();
  let revision = JSON.parse(await release.helm('history', ['--output=json'])).length + 1;
  let history = [{ revision, values: SECOND }];
  await release.upgrade(SECOND, ...flags);
  const step = fc.tuple(fc.nat(5), fc.constantFrom(FIRST, SECOND, CLAIM, NONE), fc.nat());
  for (const [die, values, index] of fc.sample(step, { seed, numRuns: IS_LONG ? 12 : 2, unbiased: true })) {
    // Helm keeps ten revisions.
    const target = history.at(-1 - (index % Math.min(history.length, 9)));
    if (target === undefined || die < 3) {
      await release.upgrade(values);
      history.push({ revision: ++revision, values });
    } else if (die < 5) {
      await release.rollBack(target.revision, target.values);
      history.push({ ...target, revision: ++revision });
    } else {
      await release.uninstall();
      [revision, history] = [0, []];
    }
    expect(await release.list(BACKUPS)).toEqual([stored]);
  }
}

async function expectStopAfterReplacedCrd() {
  const stored = await storeBackup();
  await release.kubectl('replace -f policies/crd/backups.cozystack.io_backups.yaml');
  const remedy = 'annotate crd backups.backups.cozystack.io helm.sh/resource-policy=keep';
  await expect(release.upgrade(SECOND)).rejects.toThrow(`run kubectl ${remedy}`);
  await release.kubectl(remedy);
  await release.upgrade(SECOND);
  expect(await release.list(BACKUPS)).toEqual([stored]);
}

function firstRevision(): void {
  test('rollbacks to and from the revision that created the CRDs, and an uninstall, leave what the values say', async () => {
    await release.deploy(CURRENT, FIRST, '--dry-run=client');
    await release.upgrade(FIRST);
    const stored = await storeBackup();
    await release.upgrade(SECOND);
    const live = await release.live();
    expect(live.mysql.strategies[0].parameters).toMatchObject({ bucket: 'second', encryptionSecret: 'key' });
    expect(JSON.stringify(live['redis-s3'])).toContain('mirror.example/rclone');
    expect(live).not.toHaveProperty('sqlite');
    expect(JSON.stringify(await release.list(CLASSES))).not.toContain('helm.sh/hook');
    await release.upgrade(NONE);
    await release.rollBack(1, FIRST);
    await release.rollBack(2, SECOND);
    await release.rollBack(1, FIRST);
    await release.uninstall();
    expect(await release.list(BACKUPS)).toEqual([stored]);
  });

  test('after a first revision whose hook did not run, an upgrade adds the classes; after a CRD is replaced, it stops', async () => {
    await release.deploy(CURRENT, FIRST, '--no-hooks');
    await release.upgrade(FIRST);
    await expectStopAfterReplacedCrd();
  });

  test('the first upgrade from 0.3.0 stops after a CRD is replaced', async () => {
    await release.deploy(released('0.3.0'), FIRST);
    await expectStopAfterReplacedCrd();
  });

  test("with another owner's CRDs and class, the release has no hook and changes neither", async () => {
    await release.kubectl('create -k policies/crd');
    await release.kubectl('wait crd --all --for=condition=Established');
    const own = { kind: 'BackupClass', metadata: { name: 'own' }, spec: { strategies: [] } };
    await release.kubectl('create -f -', { apiVersion: 'backups.cozystack.io/v1alpha1', ...own });
    const before = await release.list(CRDS);
    for (const values of [FIRST, SECOND]) {
      await release.deploy(CURRENT, values, '--take-ownership');
      expect(await release.helm('get hooks')).toBe('');
    }
    await release.helm('uninstall');
    expect([await release.list(CRDS), await release.live()]).toEqual([before, { own: own.spec }]);
  });

  test('a rollback to the first revision of 0.3.0 loses the classes, which status reports and an upgrade repairs', async () => {
    await release.deploy(released('0.3.0'), FIRST);
    await release.kubectl('create namespace shop');
    await release.kubectl('create -f -', parse(PLAN));
    await release.upgrade(SECOND);
    await release.helm('rollback', ['1']);
    expect(await release.list(STRATEGIES)).toEqual([]);
    const { kubeconfig } = release;
    const status = await runInProcess(['status', 'plan/db', '-n', 'shop', '--kubeconfig', kubeconfig]);
    expect(status.stdout).toMatch(/BackupClass\s+postgres-17/);
    await release.upgrade(SECOND);
  });
}

describe.skipIf(missingReason(readAssets()))('the life of a release (needs npm run cluster:setup)', () => {
  for (const [major, program] of [
    [3, otherVersion('helm-3', 'helm')],
    [4, HELM],
  ] as const)
    describe.skipIf(!program)(`with Helm ${major}`, () => {
      beforeEach(async () => {
        release = await newRelease(program);
      });
      firstRevision();
      for (const [index, start] of STARTS.entries())
        test(`from ${start.name}, each step leaves what the values say, and the Backup`, () =>
          walk(start, major * 10 + index));
    });
});
