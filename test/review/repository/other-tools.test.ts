import { expect, it } from 'vitest';
import { cronJob } from '#test/support/repository-files.ts';
import { argo, diff, manifest, next } from './support.ts';

const ENVIRONMENTS = 'environments:\n  staging:\n    values: [a.yaml]\n  production: {}\n---\nreleases: []\n';

it.each([
  [{ 'helmfile.yaml': 'releases: []' }, 'helmfile --file helmfile.yaml template'],
  [{ 'k8s/helmfile.yaml.gotmpl': ENVIRONMENTS }, 'helmfile --file k8s/helmfile.yaml.gotmpl template'],
  [
    { 'helmfile.d/a.yaml': ENVIRONMENTS, 'staging/a.yaml.gotmpl': 'at: 0 1 * * *' },
    'helmfile --file helmfile.d template',
  ],
  [
    { 'jsonnetfile.json': '{}', 'environments/prod/main.jsonnet': "{ at: '0 1 * * *' }" },
    'tk show --dangerous-allow-redirect environments/prod',
  ],
])('next on %j suggests the renderer "%s"', async (files, command) => {
  expect((await next(files)).stderr).toContain(`--renderer '${command}'`);
});

it('next suggests no command with a path that a shell would interpret', async () => {
  const { unresolved } = await next({ 'a;b/helmfile.yaml.gotmpl': 'releases: []' });
  expect(unresolved).toMatchObject([{ message: expect.stringContaining('--renderer with a command') }]);
});

const project = (hour: number): string =>
  manifest('argoproj.io/v1alpha1', 'AppProject', 'archive', {
    spec: { syncWindows: [{ kind: 'deny', schedule: `0 ${hour} * * 5`, duration: '60h' }] },
  });

it.each(['argo', 'undeployed'])(
  'diff passes a moved sync window of Argo CD in the directory %s',
  async (directory) => {
    const file = `${directory}/project.yaml`;
    const base = {
      'root.yaml': argo('root', { path: 'argo' }),
      'argo/job.yaml': cronJob('job', '0 1 * * *'),
    };
    expect(await diff({ ...base, [file]: project(18) }, { [file]: project(17) })).toMatchObject({
      code: 0,
      found: [],
    });
  },
);
