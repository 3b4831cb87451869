import { expect, it } from 'vitest';
import { cronJob } from '#test/support/repository-files.ts';
import { argo, CHART, claim, type Files, flux, manifest, next, release, review, SOURCE } from './support.ts';

const SHOP: Files = {
  ...CHART,
  'chart/values.yaml': 'backup: {enabled: true, schedule: "0 1 * * *"}\n',
  'chart/templates/job.yaml': `{{ if .Values.backup.enabled }}
${cronJob('dump', '{{ .Values.backup.schedule }}')}${claim('uploads')}{{ end }}\n`,
  'chart/templates/account.yaml': manifest('v1', 'ServiceAccount', 'shop', {}),
};
const REQUIRES_PASSWORD = { 'chart/templates/check.yaml': '# {{ required "set it" .Values.password }}\n' };
const OFF = { backup: { enabled: false } };
const FROM_SECRET = { kind: 'Secret', name: 'values' };
const BOTH_GUARDS = ['deletes-data', 'stops'];

function encrypted(data: string, type = 'str'): string {
  return `ENC[AES256_GCM,data:${data},iv:AAAA,tag:AAAA,type:${type}]`;
}

function sopsSecret(data: string, recipient = 'first'): string {
  return manifest('v1', 'Secret', 'values', {
    stringData: { 'values.yaml': encrypted(data) },
    sops: { age: [{ recipient }] },
  });
}

function sealedSecret(data: string): string {
  return manifest('bitnami.com/v1alpha1', 'SealedSecret', 'values', {
    spec: { encryptedData: { 'values.yaml': data } },
  });
}

function withFlux(values: object, secret = '', valuesFrom: readonly object[] = [FROM_SECRET]): Files {
  const chart = { spec: { chart: './chart', sourceRef: SOURCE, reconcileStrategy: 'Revision' } };
  return {
    ...SHOP,
    'cluster/all.yaml': flux('app', { decryption: { provider: 'sops' } }),
    'app/other.yaml': manifest('v1', 'ConfigMap', 'other', {}) + secret,
    'app/shop.yaml': release('shop', { chart, values, valuesFrom }),
  };
}

function withArgo(
  values: object,
  secrets: object = { password: encrypted('AAAA') },
  scheme = 'secrets://',
): Files {
  const helm = { valueFiles: ['values-prod.yaml', `${scheme}secrets.yaml`] };
  return {
    ...SHOP,
    'argo/shop.yaml': argo('shop', { path: 'chart', helm }, { syncPolicy: { automated: { prune: true } } }),
    'chart/values-prod.yaml': JSON.stringify(values),
    'chart/secrets.yaml': JSON.stringify(secrets),
  };
}

const OPTIONAL = [{ ...FROM_SECRET, optional: true }];
const WITH_KEY = 'secrets+age-import:///keys/key.txt?';
const { 'app/shop.yaml': _, ...WITHOUT_RELEASE } = withFlux({});

it.each<[string, Files, Files]>([
  ['the Secret is not in Git', withFlux({}), withFlux(OFF)],
  ['the Secret is optional', withFlux({}, '', OPTIONAL), withFlux(OFF, '', OPTIONAL)],
  [
    'the Secret only gets a new recipient',
    withFlux({}, sopsSecret('AAAA')),
    withFlux(OFF, sopsSecret('AAAA', 'second')),
  ],
  ['the release is removed', withFlux({}), WITHOUT_RELEASE],
  ['helm-secrets imports a key', withArgo({}, undefined, WITH_KEY), withArgo(OFF, undefined, WITH_KEY)],
  [
    'the chart requires a string of helm-secrets',
    { ...withArgo({}), ...REQUIRES_PASSWORD },
    { ...withArgo(OFF), ...REQUIRES_PASSWORD },
  ],
])(
  'a removed job and claim fail the check, with a note about the secret values, when %s',
  async (_, base, head) => {
    const { guards, comment } = await review(base, head);
    expect(guards).toEqual(BOTH_GUARDS);
    expect(await comment()).toContain('its secret values were left out');
  },
);

it.each<[string, Files, Files]>([
  ['an edit does not change the output', withFlux({}), withFlux({ replicas: 2 })],
  ['the Secret is encrypted again', withFlux({}, sopsSecret('AAAA')), withFlux(OFF, sopsSecret('BBBB'))],
  ['only a SealedSecret changes', withFlux({}, sealedSecret('AAAA')), withFlux({}, sealedSecret('BBBB'))],
  ['another key is read', withFlux({}), withFlux(OFF, '', [{ ...FROM_SECRET, valuesKey: 'new.yaml' }])],
  ['the reference is new', withFlux({}, '', []), withFlux(OFF)],
  ['the reference is removed', withFlux({}), withFlux(OFF, '', [])],
  [
    'a new release may get its schedule from the Secret',
    WITHOUT_RELEASE,
    withFlux({ backup: { schedule: '' } }),
  ],
  ['Helm fails on the head', withFlux({}), { ...withFlux(OFF), ...REQUIRES_PASSWORD }],
  [
    'a switch moves into helm-secrets',
    withArgo({}),
    withArgo(OFF, { backup: { enabled: encrypted('AAAA', 'bool') } }),
  ],
])('a release is unresolved, and the check passes, when %s', async (_, base, head) => {
  const { code, schedules, unresolved } = await review(base, head);
  expect([code, schedules]).toEqual([0, []]);
  expect(unresolved).toContainEqual(expect.objectContaining({ reason: 'unknown-values' }));
});

function renamed(files: Files, file: string): Files {
  return { ...files, [file]: files[file].replace('name: shop', 'name: store') };
}

const OTHER_RELEASE = {
  'app/mail.yaml': release('mail', {
    chart: { spec: { chart: 'mail', sourceRef: { kind: 'HelmRepository', name: 'remote' } } },
  }),
};
const NO_CLAIM = { 'chart/templates/job.yaml': cronJob('dump', '0 1 * * *') };
const OTHER_SECRET = withFlux({}, '', [{ kind: 'Secret', name: 'store-values' }]);

it.each<[string, string[], Files, Files]>([
  ['renaming a HelmRelease', ['loses-data'], withFlux({}), renamed(withFlux({}), 'app/shop.yaml')],
  [
    'renaming a HelmRelease and its Secret',
    ['loses-data'],
    withFlux({}),
    renamed(OTHER_SECRET, 'app/shop.yaml'),
  ],
  [
    'replacing a HelmRelease with an unrelated one',
    BOTH_GUARDS,
    withFlux({}),
    { ...WITHOUT_RELEASE, ...OTHER_RELEASE },
  ],
  [
    'renaming a HelmRelease without a claim',
    [],
    { ...withFlux({}), ...NO_CLAIM },
    renamed({ ...withFlux({}), ...NO_CLAIM }, 'app/shop.yaml'),
  ],
  [
    'renaming an Application, which keeps its objects,',
    [],
    withArgo({}),
    renamed(withArgo({}), 'argo/shop.yaml'),
  ],
  [
    'moving a HelmRelease to another file',
    [],
    withFlux({}),
    { ...WITHOUT_RELEASE, 'app/store.yaml': withFlux({})['app/shop.yaml'] },
  ],
])('with secret values, %s matches the guards %j', async (_, guards, base, head) => {
  expect((await review(base, head)).guards).toEqual(guards);
});

it.each<[string, boolean | undefined, boolean | undefined, boolean]>([
  ['persistence.enabled', true, false, true],
  ['persistence.enabled', undefined, false, true],
  ['persistence.enabled', true, undefined, true],
  ['persistence.uploads.enabled', true, false, true],
  ['server.dataStorage.enabled', true, false, true],
  ['server.persistentVolume.enabled', true, false, true],
  ['pvc.create', true, false, true],
  ['storage.disabled', false, true, true],
  ['persistence.enabled', false, true, false],
  ['metrics.enabled', true, false, false],
  ['storage.metrics.enabled', true, false, false],
  ['volumePermissions.enabled', true, false, false],
])(
  'in a chart that does not render, %s from %s to %s passes, and gets a comment: %s',
  async (path, before, after, isShown) => {
    const side = (value: boolean | undefined): Files => {
      const values = path.split('.').reduceRight<unknown>((inner, key) => ({ [key]: inner }), value);
      return { ...withFlux(values as object), ...REQUIRES_PASSWORD };
    };
    const { code, relevant, comment } = await review(side(before), side(after));
    expect([code, relevant]).toEqual([0, isShown]);
    if (!isShown) return;
    const text = await comment();
    expect(text).toMatch(/^## .*1 change that may delete storage/m);
    expect(text).toContain(`${path}: ${before ?? '(not set)'} → ${after ?? '(not set)'}`);
  },
);

it('an untouched release behind a failed build is not reported as removed', async () => {
  const broken = { 'app/kustomization.yaml': 'resources: [shop.yaml, missing.yaml]' };
  const { code, comment } = await review(withFlux({}), { ...withFlux({}), ...broken });
  expect(code).toBe(3);
  expect(await comment()).toMatch(/HelmRelease \S+ is removed, or hidden by the failed build/);
});

function withMissingDependency(values: object): Files {
  const dependencies = [{ name: 'db', version: '1.0.0', repository: 'https://charts.example.invalid' }];
  const chart = { apiVersion: 'v2', name: 'shop', version: '1.0.0', dependencies };
  return { ...withArgo(values), 'chart/Chart.yaml': JSON.stringify(chart) };
}

it.each([
  [{ db: { replicas: 2 } }, ['remote-chart']],
  [{ db: OFF }, ['remote-chart']],
  [{ replicas: 2 }, ['unknown-values']],
  [{ db: { replicas: 2 }, ...OFF }, ['unknown-values', 'remote-chart']],
])('with secret values and a missing dependency, the edit %j is listed as %j', async (values, reasons) => {
  const { unresolved } = await review(withMissingDependency({}), withMissingDependency(values));
  expect(unresolved.map(({ reason }) => reason)).toEqual(reasons);
  expect(unresolved[0].message).toContain('its secret values were left out');
});

it('a comment counts all of 30 changed keys, and JSON names 20', async () => {
  const flags = Object.fromEntries(Array.from({ length: 30 }, (_, index) => [`flag${index}`, 1]));
  const { unresolved, comment } = await review(withFlux({}), withFlux(flags), 'unresolved');
  expect(unresolved[0].keys).toHaveLength(20);
  expect(await comment()).toContain('and 10 more');
});

it('an unchanged release with secret values is not listed', async () => {
  expect(await review(withFlux({}), withFlux({}), 'unresolved')).toMatchObject({ code: 0, unresolved: [] });
});

it.each([
  ['stays', '17 4 * * *'],
  ['changes', '17 5 * * *'],
])('an unencrypted value of helm-secrets is not printed when it %s', async (_, schedule) => {
  const result = await review(
    withArgo(OFF, { backup: { schedule: '17 4 * * *' } }),
    withArgo({}, { backup: { schedule } }),
  );
  expect(result.unresolved).not.toEqual([]);
  expect(JSON.stringify(result) + (await result.comment())).not.toMatch(/17 [45] /);
});

it('next does not forecast a release that has values in helm-secrets', async () => {
  expect((await next(withArgo({}))).found).toEqual(['unknown-values']);
});

function moved(files: Files, from: string, to: string): Files {
  const entries = Object.entries(files).map(([path, text]) => [
    path.replace(from, to),
    text.replace(`./${from}`, `./${to}`),
  ]);
  return Object.fromEntries(entries);
}

const UNRENDERED = { ...withFlux({}), ...REQUIRES_PASSWORD };
const LATER_SLOT = { 'chart/values.yaml': 'backup: {enabled: true, schedule: "0 2 * * *"}\n' };

it.each<[string, boolean, Files, Files]>([
  ['a chart', false, withFlux({}), moved(withFlux({}), 'chart', 'helm/shop')],
  ['a chart that does not render', false, UNRENDERED, moved(UNRENDERED, 'chart', 'helm/shop')],
  ['and editing that chart', true, UNRENDERED, moved({ ...UNRENDERED, ...LATER_SLOT }, 'chart', 'helm/shop')],
  ['its job out of the templates', true, UNRENDERED, moved(UNRENDERED, 'templates/job', 'old/job')],
])('with secret values, moving %s changes a schedule of the release: %s', async (_, changes, base, head) => {
  const { code, unresolved } = await review(base, head);
  const entry = unresolved.find(({ reason }) => reason === 'unknown-values');
  expect([code, entry.values.length > 0]).toEqual([0, changes]);
});
