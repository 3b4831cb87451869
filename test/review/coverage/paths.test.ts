import { expect, test } from 'vitest';
import { runOnObjects } from '#test/support/run-on-objects.ts';
import { claim, deployment, mounting, planFor, secret, statefulSet, volsync } from './objects.ts';

const now = '2026-11-30T10:00:00Z';
const ONE_FILE = planFor('sqlite', { dataClaim: 'data', path: 'wiki.db' });

function mountingOnly(subPath: string, name = 'app') {
  const pod = mounting();
  pod.containers[0].volumeMounts[0].subPath = subPath;
  return { ...deployment({}, pod), metadata: { name, namespace: 'shop' } };
}

test.each([
  ['a SQLite file', [deployment(), ...ONE_FILE], 'wiki.db'],
  ['a directory', [deployment(), ...planFor('files', { path: 'uploads' })], 'uploads'],
  ['the root', [deployment(), ...planFor('files', { dataClaim: 'data', path: '.' })], undefined],
  ["the application's claim", [deployment(), ...planFor('files')], undefined],
  ['the only subPath that is written', [mountingOnly('wiki'), ...planFor('files')], undefined],
  ['one of two subPaths', [mountingOnly('wiki'), mountingOnly('wiki2', 'blog'), ...planFor('files')], 'wiki'],
])('a Plan for %s protects the claim, or names its path', async (_title, objects, path) => {
  const { json } = await runOnObjects(['coverage'], [claim(), ...objects], { now });
  const partial = {
    coverage: 'unknown',
    message: expect.stringMatching(`only the path ${path};.* class files`),
  };
  expect(json.data).toMatchObject([path ? partial : { coverage: 'protected' }]);
});

test.each([
  ['replaces VolSync', [volsync(), secret('r')], ONE_FILE, ['lost']],
  ['replaces the class files', planFor('files'), ONE_FILE, ['lost']],
  ['is removed', ONE_FILE, [], ['lost']],
  ['is replaced by the class files', ONE_FILE, planFor('files'), []],
  ['is added', [], ONE_FILE, []],
])('if a Plan for one file %s, diff reports only a loss', async (_title, before, after, expected) => {
  const data = [claim(), deployment()];
  const argv = ['diff', '--fail-on', 'unprotected'];
  const { json, code } = await runOnObjects(argv, [...data, ...after], { now, base: [...data, ...before] });
  expect((json.coverage ?? []).map(({ change }) => change)).toEqual(expected);
  expect(code === 0).toBe(expected.length === 0);
});

test("a dump protects the claims that the server mounts, and not another container's", async () => {
  const mount = (name: string) => ({ name, mountPath: `/var/lib/postgresql/${name}` });
  const workload = statefulSet(1);
  const [template] = workload.spec.volumeClaimTemplates;
  workload.spec.volumeClaimTemplates = ['data', 'wal', 'uploads'].map((name) => ({
    ...template,
    metadata: { name },
  }));
  workload.spec.template.spec.containers = [
    { name: 'wiki', image: 'registry.example/wiki:1', volumeMounts: [mount('uploads')] },
    { name: 'server', image: 'postgres:17', volumeMounts: [mount('data'), mount('wal')] },
  ];
  const [plan, backupClass] = planFor('postgres');
  plan.spec.applicationRef = { apiGroup: 'apps', kind: 'StatefulSet', name: 'db' };
  backupClass.spec.strategies[0].application.kind = 'StatefulSet';
  const { json } = await runOnObjects(['coverage'], [workload, plan, backupClass], { now });
  expect(Object.fromEntries(json.data.map(({ volume, coverage }) => [volume, coverage]))).toEqual({
    data: 'protected',
    wal: 'protected',
    uploads: 'unprotected',
  });
});
