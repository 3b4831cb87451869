import { expect, test } from 'vitest';
import { fileMountOf } from '#backups/database/file-mount.ts';
import { resolveTarget } from '#backups/database/target.ts';

const volumes = [{ name: 'files', persistentVolumeClaim: { claimName: 'data' } }];
const mounting = (...mounts: object[]) => ({
  volumeMounts: mounts.map((one) => ({ name: 'files', mountPath: '/srv', ...one })),
});
const workload = (pod: object, more = {}) => ({
  apiVersion: 'apps/v1',
  kind: 'StatefulSet',
  metadata: { name: 'wiki' },
  spec: { template: { spec: { volumes, ...pod } }, ...more },
});
const FILE = { subPath: 'db/wiki.db' };

test.each([
  ['the whole claim', 'directory', { containers: [mounting({})] }],
  ["the file's directory", 'directory', { containers: [mounting({ subPath: './db/' })] }],
  ['a directory named by a variable', 'directory', { containers: [mounting({ subPathExpr: '$(POD)' })] }],
  ['the file and its directory', 'directory', { containers: [mounting(FILE, { subPath: 'db' })] }],
  ['the claim in its second container', 'directory', { containers: [{}, mounting({})] }],
  [
    'the claim in a sidecar',
    'directory',
    { containers: [{}], initContainers: [{ ...mounting({}), restartPolicy: 'Always' }] },
  ],
  [
    'the claim, and the file for a reader',
    'directory',
    { containers: [mounting({}), mounting({ ...FILE, readOnly: true })] },
  ],
  ['only the file', 'file', { containers: [mounting(FILE)] }],
  ['the file, and the claim in another container', 'file', { containers: [mounting(FILE), mounting({})] }],
  ['the file, and another directory', 'file', { containers: [mounting(FILE, { subPath: 'uploads' })] }],
  ['a directory with a similar name', 'elsewhere', { containers: [mounting({ subPath: 'd' })] }],
  ['the claim only in an init container', 'none', { containers: [{}], initContainers: [mounting({})] }],
  ['another volume', 'none', { containers: [mounting({ name: 'other' })] }],
])('an application that mounts %s has the mount "%s"', (_, expected, pod) => {
  expect(fileMountOf(workload(pod), { dataClaim: 'data', path: '/db//wiki.db' })).toBe(expected);
});

test.each([
  ['files-wiki-0', 'directory'],
  ['files-wiki-12', 'directory'],
  ['files-wiki-old-0', 'none'],
])('with a claim template, the claim %s has the mount "%s"', (dataClaim, expected) => {
  const volumeClaimTemplates = [{ metadata: { name: 'files' } }];
  const application = workload({ containers: [mounting({})], volumes: [] }, { volumeClaimTemplates });
  expect(fileMountOf(application, { dataClaim, path: 'wiki.db' })).toBe(expected);
});

test('an application without a pod template has no known mount', () => {
  expect(fileMountOf({ ...workload({}), spec: {} }, { dataClaim: 'data', path: 'wiki.db' })).toBeUndefined();
});

test.each([
  ['db/wiki.db', true],
  ['db', false],
])('with the subPath %s, Target.MountsOnlyFile is %s', (subPath, expected) => {
  const application = workload({ containers: [mounting({ subPath })] });
  const parameters = { dataClaim: 'data', path: 'db/wiki.db' };
  expect(resolveTarget({ application, parameters, strategyName: 'command-s3' }).MountsOnlyFile).toBe(
    expected,
  );
});
