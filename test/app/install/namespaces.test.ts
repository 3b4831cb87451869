import { readFile } from 'node:fs/promises';
import { expect, test } from 'vitest';
import { readGivenValues } from '#app/install/given-values.ts';
import { dropDeletedNamespaces } from '#app/install/namespaces.ts';
import { memoryStore } from '#test/fakes/memory-store.ts';

const NAMESPACES = [
  { name: 'shop' },
  { name: '2024' },
  { name: 'ending', deletionTimestamp: '2026-01-01T00:00:00Z' },
];

async function drop(values: object, { settings = [], jobsIn = [] } = {}) {
  const objects = NAMESPACES.map((metadata) => ({ apiVersion: 'v1', kind: 'Namespace', metadata }));
  const readText = (path: string) => readFile(path, 'utf8');
  const given = await readGivenValues({ readText }, { settings, files: [] }, 'charts/minutehand');
  const host = { store: memoryStore({ objects }), cluster: { context: 'live east' } };
  return dropDeletedNamespaces(host, values, { jobsIn, given });
}

test.each([
  [['gone', 'shop', 'ending'], {}, ['shop']],
  [['*'], {}, ['*']],
  [['gone', 'minutehand'], {}, ['minutehand']],
  [['gone', 'shop'], { jobsIn: ['gone'] }, ['gone', 'shop']],
  [['gone'], { settings: ['workloadNamespaces={shop}'] }, ['gone']],
])('the stored workloadNamespaces %j with the call %j become %j', async (stored, call, expected) => {
  const { values, warnings } = await drop({ workloadNamespaces: stored }, call);
  expect(values).toEqual({ workloadNamespaces: expected });
  expect(warnings).toHaveLength(stored.length - expected.length);
});

test('the warning for a dropped namespace has the commands that add it again, in the same context', async () => {
  const { warnings } = await drop({ workloadNamespaces: ['gone', 'shop'] });
  expect(warnings[0].message).toContain(
    "run kubectl create namespace gone --context 'live east' && minutehand install --jobs-in gone --context 'live east'",
  );
});

test.each([
  [['gone'], [], [], 'run kubectl create namespace gone '],
  [['ending'], [], [], 'run kubectl wait --for=delete namespace/ending '],
  [['gone'], ['gone', 'shop'], [], 'run kubectl create namespace gone '],
  [[], ['gone'], [], 'run kubectl create namespace gone '],
  [[], ['gone', 'shop'], [], "run minutehand install --set 'config.namespaces={shop}' "],
  [['gone', 'shop'], ['gone', 'shop'], ['shop'], "install --jobs-in shop --set 'config.namespaces={shop}' "],
  [[], ['gone', '2024'], [], 'run kubectl create namespace gone '],
])(
  'workloadNamespaces %j and config.namespaces %j with --jobs-in %j are rejected with "%s"',
  async (workloadNamespaces, namespaces, jobsIn, advice) => {
    const error = await drop({ workloadNamespaces, config: { namespaces } }, { jobsIn }).catch((one) => one);
    expect([error.code, error.details[0]]).toEqual(['InvalidOptions', expect.stringContaining(advice)]);
  },
);
