import { execFileSync } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { cronJob } from '#test/support/repository-files.ts';
import { temporaryFolder } from '#test/support/temporary-folder.ts';
import { argo, CHART, diff, type Files, flux, manifest, next, REPO_URL, release } from './support.ts';

const URL = 'https://git.example.invalid/vendor/addon.git';
const VENDOR = { kind: 'GitRepository', name: 'vendor' };

/** The tag v1 has the CronJob at 01:00, and the working tree at 02:00. */
async function vendorCheckout(): Promise<readonly string[]> {
  const cwd = await temporaryFolder({ ...CHART, 'deploy/job.yaml': cronJob('addon', '0 1 * * *') });
  for (const line of [
    'init -qb main',
    'add .',
    '-c user.name=test -c user.email=test@example.invalid commit -qm one',
    'tag v1',
  ])
    execFileSync('git', line.split(' '), { cwd });
  writeFileSync(join(cwd, 'deploy/job.yaml'), cronJob('addon', '0 2 * * *'));
  return ['--checkout', `git@git.example.invalid:vendor/addon=${cwd}`];
}

function fleet(ref: object, consumer = flux('addon', { path: './deploy', sourceRef: VENDOR })): Files {
  const source = manifest('source.toolkit.fluxcd.io/v1', 'GitRepository', 'vendor', {
    spec: { url: URL, ref },
  });
  return {
    'cluster/addon.yaml': source + consumer,
    'cluster/shop.yaml': flux('shop', { path: './deploy' }),
    'deploy/job.yaml': cronJob('shop', '0 5 * * *'),
  };
}

it('the only GitRepository in the manifests is not assumed to be this repository', async () => {
  expect((await next(fleet({ branch: 'main' }))).found).toEqual(['default/shop 05:00', 'other-repository']);
});

it('a GitRepository is assumed to be this repository if most Kustomizations use it', async () => {
  const consumers = ['a', 'b'].map((name) =>
    flux(name, { path: './deploy', namePrefix: name, sourceRef: VENDOR }),
  );
  expect((await next(fleet({}, consumers.join('')))).found).toContain('default/ashop 05:00');
});

it.each([
  [{ branch: 'main' }, 'default/addon 02:00'],
  [{ tag: 'v1' }, 'default/addon 01:00'],
  [{ tag: 'v2' }, 'other-repository'],
])('--checkout resolves the GitRepository ref %j', async (ref, expected) => {
  const { found } = await next(fleet(ref), ...(await vendorCheckout()));
  expect(found.toSorted()).toEqual(['default/shop 05:00', expected].toSorted());
});

it('diff shows the effect of a new ref at the object that deploys it', async () => {
  const { schedules } = await diff(
    fleet({ tag: 'v1' }),
    fleet({ branch: 'main' }),
    ...(await vendorCheckout()),
  );
  expect(schedules).toMatchObject([{ name: 'addon', place: { file: 'new/cluster/addon.yaml' } }]);
});

it('a chart from a --checkout repository is rendered', async () => {
  const consumer = release('r', {
    chart: { spec: { chart: './chart', sourceRef: VENDOR } },
    values: { hour: 3 },
  });
  expect((await next(fleet({}, consumer), ...(await vendorCheckout()))).found).toContain(
    'flux-system/r 03:00',
  );
});

it('a chart from a --checkout repository is combined with values from this repository', async () => {
  const sources = [
    { repoURL: URL, path: 'chart', helm: { valueFiles: ['$values/env.yaml'] } },
    { repoURL: REPO_URL, ref: 'values' },
  ];
  const base = {
    'argo/app.yaml': argo('r', {}, { sources }),
    'argo/self.yaml': argo('self', { path: 'argo' }),
    'env.yaml': 'hour: 3',
  };
  expect((await diff(base, { 'env.yaml': 'hour: 4' }, ...(await vendorCheckout()))).found).toEqual([
    'changed r',
  ]);
});

it.each([
  ['../addon', 64, 'must be URL=DIR'],
  [`${URL}=missing`, 1, 'missing is not a directory'],
])('rejects --checkout %s', async (value, code, message) => {
  expect(await next(fleet({}), '--checkout', value)).toMatchObject({
    code,
    stderr: expect.stringContaining(message),
  });
});

it.each([
  ['archive-team', 0, 'other-repository'],
  ['flux-system', 3, 'build-failed'],
])(
  'if the source %s has the existing paths, a missing path of flux-system gives exit %i',
  async (name, code, reason) => {
    const files = {
      'jobs/digest.yaml': cronJob('digest', '0 3 * * *'),
      'deploy/jobs.yaml': flux('jobs', { sourceRef: { kind: 'GitRepository', name } }),
      'deploy/queue.yaml': flux('queue', { path: './shared/queue' }),
    };
    expect(await next(files)).toMatchObject({ code, found: ['default/digest 03:00', reason] });
  },
);
