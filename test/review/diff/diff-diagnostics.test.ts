import { expect, test } from 'vitest';
import type { Diff } from '#review/diff/diff.ts';
import { diffDiagnostics } from '#review/diff/documents/diff-diagnostics.ts';
import { trippedGuards } from '#review/diff/guards/guard.ts';

const KEY = {
  group: 'kopiur.home-operations.com',
  kind: 'SnapshotPolicy',
  namespace: 'orchard',
  name: 'data',
};
const RUN = { ...KEY, kind: 'Snapshot', name: 'tank-1' };
const TYPE = {
  ...KEY,
  version: 'v1alpha1',
  plural: 'snapshotpolicies',
  singular: 'snapshotpolicy',
  shortNames: [],
  namespaced: true,
};

test.each([
  ['an error with --fail-on prunes', [], 'error'],
  ['a note if acknowledged', [{ name: 'prunes', namespace: 'orchard', object: 'data' }], 'note'],
] as const)(
  'diff reports Snapshots that a changed retention deletes as %s',
  (_name, acknowledgements, severity) => {
    const pruning: Pick<Diff, 'schedules' | 'referents' | 'broken' | 'peaks' | 'unresolved'> = {
      schedules: [],
      referents: [
        { type: TYPE, key: KEY, change: 'changed', broken: [], fixed: [], fields: [], prunes: [RUN] },
      ],
      broken: [],
      peaks: [],
      unresolved: [],
    };
    const comparison = pruning as Diff;
    const tripped = trippedGuards([{ name: 'prunes' }], comparison, acknowledgements);
    const [found, ...others] = diffDiagnostics(comparison, tripped, acknowledgements);
    expect(others).toEqual([]);
    expect(found).toMatchObject({
      code: 'RunsPruned',
      severity,
      object: KEY,
      what: 'merging this deletes Snapshot tank-1',
    });
    if (severity === 'error') expect(found?.fix).toContain('Minutehand-Acknowledge: prunes=orchard/data');
  },
);
