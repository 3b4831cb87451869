import { describe, expect, test } from 'vitest';
import type { JsonObject } from '#core/object/object.ts';
import { instant } from '#core/time/instant.ts';
import { REFERENTS } from '#schedules/snapshot-schedule/referents.ts';
import { memoryStore } from '#test/fakes/memory-store.ts';
import { runMinutehand } from '#test/support/run-cli.ts';
import { runTick } from '#test/system/properties/support/tick.ts';
import { claim, policy, schedule, snapshot } from './world.ts';

const SLOT = '2026-06-10T03:00:00Z';
const NOW = instant(Date.parse(SLOT) / 1000 + 20);

describe('SnapshotSchedule fan-out', () => {
  test.each([
    {
      file: 'empty-match-names',
      created: [{ spec: { source: { target: { pvc: { namespace: 'orchard', name: 'apples' } } } } }],
    },
    {
      file: 'one-repository-list',
      created: [
        {
          metadata: { name: expect.stringMatching(/^dusk-20261202030000-repo-cellar-[0-9a-f]{8}$/) },
          spec: { repository: { kind: 'Repository', name: 'cellar', namespace: 'orchard' } },
        },
      ],
    },
    { file: 'stream-source', created: [{ metadata: { name: 'dusk-20261202030000' } }] },
    { file: 'other-namespace', created: [], reason: 'CrossNamespaceSource', validate: 3 },
    { file: 'same-source-path', created: [], reason: 'SourcePathConflict' },
  ])(
    'plans the expected Snapshots for the fixture $file',
    async ({ file, created, reason, validate = 0 }) => {
      const input = ['-f', `${import.meta.dirname}/../../fixtures/snapshot-schedule/${file}.yaml`];
      const { stdout } = await runMinutehand([
        'plan',
        ...input,
        '--now',
        '2026-12-02T03:00:20Z',
        '-o',
        'json',
      ]);
      const {
        schedules: [{ changes, verdict }],
        diagnostics,
      } = JSON.parse(stdout);
      expect(
        changes.flatMap(({ verb, body }: JsonObject) => (verb === 'create' ? [body] : [])),
      ).toMatchObject(created);
      expect(verdict.reason).toBe(reason);
      expect(diagnostics.some(({ severity }: JsonObject) => severity === 'error')).toBe(reason !== undefined);
      expect((await runMinutehand(['validate', ...input])).code).toBe(validate);
    },
  );

  const only = (disk: string): JsonObject => ({ pvcSelector: { labelSelector: { matchLabels: { disk } } } });
  test.each<[string, JsonObject[], number]>([
    ['an override for one PVC', [{ ...only('a'), sourcePathOverride: '/data' }], 1],
    [
      'an override that equals a default path',
      [{ ...only('a'), sourcePathOverride: '/pvc/b' }, only('b')],
      0,
    ],
    [
      'an override and a namespaced path',
      [
        { ...only('a'), sourcePathOverride: '/pvc/b' },
        { ...only('b'), sourcePathStrategy: 'PvcNamespacedName' },
      ],
      2,
    ],
    ['its own namespace by name', [{ pvcSelector: { namespaceSelector: { matchNames: ['billing'] } } }], 2],
  ])('creates the expected number of Snapshots for a policy with %s', async (_name, sources, creates) => {
    const objects = [
      schedule('nightly'),
      policy('pg', { sources }),
      claim('a', { disk: 'a' }),
      claim('b', { disk: 'b' }),
    ];
    expect((await runTick(memoryStore({ objects }), NOW)).changeSet.counts.creates).toBe(creates);
  });

  test.each<[JsonObject[], string]>([
    [[{ pvc: { name: 'a' } }, { pvc: { name: 'b' } }], 'warning'],
    [[only('a'), { nfs: {} }], 'warning'],
    [[only('a'), { stream: {} }], 'error'],
  ])('validation reports that the second source of %j is not backed up', (sources, severity) => {
    expect(REFERENTS[0]?.check(policy('pg', { sources }))).toMatchObject([
      { severity, path: ['spec', 'sources', 1] },
    ]);
  });
});

test('lastSchedule.snapshotRef names the existing Snapshot of the slot', async () => {
  const name = 'nightly-pg-20260610030000';
  const store = memoryStore({
    objects: [schedule('nightly'), policy('pg'), snapshot(name, SLOT, { phase: 'Running' })],
  });
  await runTick(store, NOW);
  expect(store.objects().find(({ kind }) => kind === 'SnapshotSchedule')?.status).toMatchObject({
    lastSchedule: { at: SLOT, snapshotRef: { name } },
  });
});
