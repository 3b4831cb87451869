import { expect, it } from 'vitest';
import { cronJob } from '#test/support/repository-files.ts';
import { runMinutehand } from '#test/support/run-cli.ts';
import { temporaryFolder } from '#test/support/temporary-folder.ts';
import { argo, diff, diffIn, type Files, manifest, NOW, next } from './support.ts';

const PRUNE = { syncPolicy: { automated: { prune: true } } };

function app(name: string, path: string, server = 'https://kubernetes.default.svc'): string {
  return argo(name, { path }, { destination: { server, namespace: 'shop' }, ...PRUNE });
}

function velero(namespace: string): string {
  const template = { includedNamespaces: [namespace], defaultVolumesToFsBackup: true };
  return manifest('velero.io/v1', 'Schedule', 'nightly', { spec: { schedule: '0 2 * * *', template } });
}

const WEB = `apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: uploads, namespace: shop}
spec: {storageClassName: fast}
---
apiVersion: storage.k8s.io/v1
kind: StorageClass
metadata: {name: fast}
provisioner: csi.example.com
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: web, namespace: shop}
spec:
  template:
    spec:
      containers: [{name: web, volumeMounts: [{name: data, mountPath: /data}]}]
      volumes: [{name: data, persistentVolumeClaim: {claimName: uploads}}]
`;
const SHOP: Files = {
  'argocd/apps/shop.yaml': app('shop', 'shop'),
  'argocd/infra/velero.yaml': app('velero', 'velero'),
  'shop/web.yaml': WEB,
  'velero/schedule.yaml': velero('shop'),
};
const JOBS: Files = { 'a/job.yaml': cronJob('a', '0 1 * * *'), 'b/job.yaml': cronJob('b', '0 2 * * *') };
const EAST = 'https://east.example.invalid';

it('a backup that one directory of Applications declares protects a claim from another', async () => {
  const cwd = await temporaryFolder(SHOP);
  const { stdout } = await runMinutehand(['coverage', '--repo', '.', '-o', 'json', ...NOW], { cwd });
  expect(JSON.parse(stdout).data).toMatchObject([{ name: 'uploads', coverage: 'protected' }]);
  const { guards } = await diff(SHOP, { 'velero/schedule.yaml': velero('wiki') }, '--fail-on', 'unprotected');
  expect(guards).toEqual(['unprotected']);
});

it.each<readonly [string, Files, readonly string[]]>([
  [
    'two directories',
    { 'argo/apps/a.yaml': app('a', 'a'), 'argo/infra/b.yaml': app('b', 'b') },
    ['argo', 'argo'],
  ],
  [
    'two directories with the same Application',
    { 'argo/x/a.yaml': app('a', 'a'), 'argo/y/a.yaml': app('a', 'b') },
    ['argo/x', 'argo/y'],
  ],
  [
    'two directories that deploy the same schedule',
    { 'argo/x/a.yaml': app('a', 'a'), 'argo/y/b.yaml': app('b', 'a') },
    ['argo/x', 'argo/y'],
  ],
  [
    'two directories, next to two variants of a third',
    {
      'argo/apps/a.yaml': app('a', 'a'),
      'argo/infra/b.yaml': app('b', 'b'),
      'argo/infra/c/x/c.yaml': app('c', 'c'),
      'argo/infra/c/y/c.yaml': app('c', 'c'),
    },
    ['argo', 'argo'],
  ],
  [
    'two directories below clusters/',
    { 'clusters/x/a.yaml': app('a', 'a'), 'clusters/y/b.yaml': app('b', 'b') },
    ['clusters/x', 'clusters/y'],
  ],
  [
    'two directories for each of two stages',
    {
      'apps/prod/a.yaml': app('a', 'a'),
      'infra/prod/b.yaml': app('b', 'b'),
      'apps/staging/a.yaml': app('a', 'a'),
      'infra/staging/b.yaml': app('b', 'b'),
    },
    ['prod', 'prod', 'staging', 'staging'],
  ],
  [
    'two environments with the same remote server',
    { 'envs/x/a.yaml': app('a', 'a', EAST), 'envs/y/b.yaml': app('b', 'b', EAST) },
    ['envs@east.example.invalid', 'envs@east.example.invalid'],
  ],
  [
    'two directories with different servers',
    { 'argo/apps/a.yaml': app('a', 'a'), 'argo/infra/b.yaml': app('b', 'b', EAST) },
    ['argo', 'argo/infra@east.example.invalid'],
  ],
])('Applications in %s give the expected targets', async (_, files, targets) => {
  const { schedules } = await next({ ...JOBS, ...files });
  expect(schedules.map(({ target }) => target)).toEqual(targets);
});

it.each(['argocd', 'argocd/apps', 'apps'])('--target %s selects the whole cluster', async (target) => {
  expect((await next(SHOP, '--target', target)).found).toEqual(['flux-system/nightly 02:00']);
});

it.each<readonly [string, string, string, Files, boolean]>([
  ['that share a cluster', 'a', 'b', {}, true],
  ['for two stages', 'prod', 'staging', {}, false],
  ['with the same workload', 'a', 'b', { 'a/web.yaml': WEB, 'b/web.yaml': WEB }, false],
])(
  'a schedule of one name that is added to two Applications %s',
  async (_, first, second, files, collides) => {
    const applications = { [`argo/${first}.yaml`]: app('a', 'a'), [`argo/${second}.yaml`]: app('b', 'b') };
    const added = {
      'a/check.yaml': cronJob('check', '0 3 * * *'),
      'b/check.yaml': cronJob('check', '0 4 * * *'),
    };
    const { broken } = await diff({ ...JOBS, ...applications, ...files }, added);
    expect(broken.some(({ code }) => code === 'DuplicateObject')).toBe(collides);
  },
);

it('giving the schedules of two Applications names of their own keeps one target', async () => {
  const base = {
    ...JOBS,
    'argo/a.yaml': app('a', 'a'),
    'argo/b.yaml': app('b', 'b'),
    'a/check.yaml': cronJob('check', '0 3 * * *'),
    'b/check.yaml': cronJob('check', '0 3 * * *'),
  };
  const { schedules } = await diff(base, {
    'a/check.yaml': cronJob('a-check', '0 3 * * *'),
    'b/check.yaml': cronJob('b-check', '0 3 * * *'),
  });
  const removed = schedules.filter(({ change }) => change === 'removed');
  expect(removed.map(({ renamedTo }) => renamedTo?.name)).toEqual(['a-check']);
});

it('removing one of two schedules of one name is a removal', async () => {
  const base = {
    ...JOBS,
    'argo/a.yaml': app('a', 'a'),
    'argo/b.yaml': app('b', 'b'),
    'a/check.yaml': cronJob('check', '0 3 * * *'),
    'b/check.yaml': cronJob('check', '0 4 * * *'),
  };
  const { schedules } = await diff(base, { 'b/check.yaml': WEB });
  expect(schedules.map(({ change }) => change)).toContain('removed');
});

it('an Application that moves to a new directory changes no schedule', async () => {
  const cwd = await temporaryFolder({
    ...Object.fromEntries(
      ['old', 'new'].flatMap((side) => Object.entries(JOBS).map(([path, text]) => [`${side}/${path}`, text])),
    ),
    'old/argo/apps/all.yaml': app('a', 'a') + app('b', 'b', EAST),
    'new/argo/apps/all.yaml': app('a', 'a'),
    'new/argo/infra/b.yaml': app('b', 'b', EAST),
  });
  expect(await diffIn(cwd, '--repo', 'new', '--base', 'old')).toMatchObject({ code: 0, found: [] });
});

it('a report whose changes are in one of two clusters shows its short name once', async () => {
  const side = (name: string, hour: number): Files => ({
    [`${name}/kubernetes/clusters/east/a.yaml`]: app('a', 'a'),
    [`${name}/kubernetes/clusters/west/b.yaml`]: app('b', 'b'),
    [`${name}/a/jobs.yaml`]: ['x', 'y'].map((job) => cronJob(job, `0 ${hour} * * *`)).join('---\n'),
    [`${name}/b/job.yaml`]: cronJob('b', '0 2 * * *'),
  });
  const cwd = await temporaryFolder({ ...side('old', 1), ...side('new', 2) });
  for (const format of ['text', 'markdown']) {
    const { stdout } = await runMinutehand(['diff', '--repo', 'new', '--base', 'old', '-o', format, ...NOW], {
      cwd,
    });
    expect(stdout.match(/.*east.*/g)).toEqual([expect.stringMatching(/^Target: `?east`?$/)]);
  }
});
