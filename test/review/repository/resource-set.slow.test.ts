import { expect, test } from 'vitest';
import { parse } from 'yaml';
import { cronJob } from '#test/support/repository-files.ts';
import { diff, type Files, flux, manifest, next } from './support.ts';

const API = 'fluxcd.controlplane.io/v1';
const job = (name: string, hour: string, metadata = '') =>
  `---\n${cronJob(name, `0 ${hour} * * *`).replace('metadata:\n', `metadata:\n  namespace: shop\n${metadata}`)}\n`;
const JOB = job('<< inputs.app >>', '<< inputs.hour >>');
const INPUTS = [
  { app: 'a', hour: 1 },
  { app: 'b', hour: 2 },
];
const provider = (name: string, defaultValues: object, type = 'Static') =>
  manifest(API, 'ResourceSetInputProvider', name, {
    metadata: { name, namespace: 'flux-system', labels: { team: name } },
    spec: { type, defaultValues },
  });
const repository = (spec: object, providers = ''): Files => ({
  'cluster/ks.yaml': flux('app'),
  'app/set.yaml': manifest(API, 'ResourceSet', 'set', { spec }) + providers,
});
const withTemplate = (resourcesTemplate: string, inputs: readonly object[] = INPUTS) =>
  repository({ inputs, resourcesTemplate });
const PROVIDERS = provider('blue', { app: 'c', hour: 3 }) + provider('red', { app: 'd', hour: 4 });

test.each<readonly [string, Files, string[]]>([
  ['a template', withTemplate(JOB), ['shop/a 01:00', 'shop/b 02:00']],
  [
    'a step with resources',
    repository({ inputs: INPUTS, steps: [{ name: 'one', resources: [parse(JOB)] }] }),
    ['shop/a 01:00', 'shop/b 02:00'],
  ],
  ['two objects of one name', withTemplate(job('same', '<< inputs.hour >>')), ['shop/same 01:00']],
  [
    'an object that is disabled for one input',
    withTemplate(
      job(
        '<< inputs.app >>',
        '1',
        '  annotations: {fluxcd.controlplane.io/reconcile: << if eq inputs.app "a" >>disabled<< else >>enabled<< end >>}\n',
      ),
    ),
    ['shop/b 01:00'],
  ],
  [
    'a loop, functions and braces',
    withTemplate(
      `<<- range $app := inputs.apps >>\n# {{ .kept }}\n${job('<< $app.name | slugify >>', '<< get $app "hour" | default inputs.hour >>')}<<- end >>`,
      [{ hour: 5, apps: [{ name: 'My App' }, { name: 'z', hour: 6 }] }],
    ),
    ['shop/my-app 05:00', 'shop/z 06:00'],
  ],
  [
    'a provider by name',
    repository({ inputsFrom: [{ name: 'red' }], resourcesTemplate: JOB }, PROVIDERS),
    ['shop/d 04:00'],
  ],
  [
    'a provider by label',
    repository(
      { inputsFrom: [{ selector: { matchLabels: { team: 'blue' } } }], resourcesTemplate: JOB },
      PROVIDERS,
    ),
    ['shop/c 03:00'],
  ],
  [
    'permuted inputs',
    repository(
      {
        inputs: INPUTS,
        inputsFrom: [{ name: 'red' }],
        inputStrategy: { name: 'Permute' },
        resourcesTemplate: job('<< inputs.set.app >>', '<< inputs.red.hour >>'),
      },
      PROVIDERS,
    ),
    ['shop/a 04:00', 'shop/b 04:00'],
  ],
  ['an input that lacks a key', withTemplate(JOB, [{ app: 'a' }]), ['build-failed']],
  ['an unknown function', withTemplate(job('<< inputs.app | newer >>', '1')), ['resource-set']],
  [
    'a provider that is not static',
    repository({ inputsFrom: [{ name: 'x' }], resourcesTemplate: JOB }, provider('x', {}, 'GitHubBranch')),
    ['resource-set'],
  ],
])('next renders a ResourceSet with %s', async (_, files, expected) => {
  expect((await next(files)).found).toEqual(expected);
});

test.each<readonly [string, Files, Files, string[]]>([
  [
    'an input gets an invalid hour',
    withTemplate(JOB),
    withTemplate(JOB, [INPUTS[0] ?? {}, { app: 'b', hour: 25 }]),
    ['invalid'],
  ],
  ['an input is removed', withTemplate(JOB), withTemplate(JOB, INPUTS.slice(1)), ['stops']],
  [
    'an input is removed whose object has prune: disabled',
    ...([INPUTS, INPUTS.slice(1)].map((inputs) =>
      withTemplate(
        job('<< inputs.app >>', '1', '  annotations: {fluxcd.controlplane.io/prune: disabled}\n'),
        inputs,
      ),
    ) as [Files, Files]),
    [],
  ],
])('diff of a ResourceSet in which %s', async (_, base, head, guards) => {
  expect((await diff(base, head)).guards).toEqual(guards);
});
