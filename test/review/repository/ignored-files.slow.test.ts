import { expect, it } from 'vitest';
import { cronJob } from '#test/support/manifests.ts';
import { argo, type Files, flux, next, review } from './support.ts';

const FROM_SECRET = { name: 'PASSWORD', valueFrom: { secretKeyRef: { name: 'dump', key: 'PASSWORD' } } };
const POD = { restartPolicy: 'Never', containers: [{ name: 'main', image: 'dump:1', env: [FROM_SECRET] }] };
const JOB = JSON.stringify(cronJob('dump', { spec: { jobTemplate: { spec: { template: { spec: POD } } } } }));
const ENV = { secretGenerator: [{ name: 'dump', envs: ['secrets.env'] }] };
const IGNORED = { '.gitignore': '*.env\n' };
const BASE = {
  'mail/job.yaml': JSON.stringify(cronJob('digest')),
  'mail/kustomization.yaml': 'resources: [job.yaml]',
};

function withShop(fields: object, more: Files): Files {
  const kustomization = JSON.stringify({ namespace: 'harbor', resources: ['job.yaml'], ...fields });
  return { ...BASE, 'shop/job.yaml': JOB, 'shop/kustomization.yaml': kustomization, ...more };
}

function generator(fields: object): object {
  return { secretGenerator: [{ name: 'dump', ...fields }] };
}

it.each<[string, object, Files]>([
  ['an env file', ENV, IGNORED],
  ['two env files and a literal', generator({ envs: ['a.env', 'b.env'], literals: ['USER=shop'] }), IGNORED],
  [
    'a file with a key',
    generator({ files: ['PASSWORD=private/password'] }),
    { 'shop/.gitignore': '/private/\n' },
  ],
])("a Secret's generator with %s that Git ignores passes, and the job is shown", async (_, fields, more) => {
  const { code, schedules, unresolved } = await review(BASE, withShop(fields, more));
  expect([code, schedules, unresolved]).toMatchObject([0, [{ name: 'dump', broken: [] }], []]);
});

it('an entry point that is named builds without its ignored Secret file', async () => {
  expect((await next(withShop(ENV, IGNORED), '--entry', 'shop')).found).toEqual(['harbor/dump 03:00']);
});

it.each<[string, object, Files]>([
  ['Git does not ignore it', ENV, { '.gitignore': '*.key\n' }],
  ['an inner rule includes it again', ENV, { ...IGNORED, 'shop/.gitignore': '!secrets.env\n' }],
  ['a ConfigMap reads it', { configMapGenerator: ENV.secretGenerator }, IGNORED],
  ['it is a resource', { resources: ['job.yaml', 'secrets.env'] }, IGNORED],
  ['it is outside the repository', generator({ envs: ['../../secrets.env'] }), IGNORED],
])('a missing file fails the build if %s', async (_, fields, more) => {
  const { guards, unresolved } = await review(BASE, withShop(fields, more));
  expect(guards).toContain('invalid');
  expect(unresolved).toContainEqual(
    expect.objectContaining({ reason: 'build-failed', message: expect.stringContaining('secrets.env') }),
  );
});

it.each([
  ['Flux', { 'cluster/all.yaml': flux('shop') }],
  ['Argo CD', { 'argo/shop.yaml': argo('shop', { path: 'shop' }) }],
])('an ignored file fails a build by %s, and the message says why', async (_, deployer) => {
  const { guards, unresolved } = await review(BASE, withShop(ENV, { ...IGNORED, ...deployer }));
  expect(guards).toContain('invalid');
  const message = expect.stringContaining('Git ignores shop/secrets.env');
  expect(unresolved).toContainEqual(expect.objectContaining({ reason: 'build-failed', message }));
});
