import { describe, expect, test } from 'vitest';
import { backupsText } from '#cli/output/explain/explanation/backups-text.ts';
import type { BackupRow } from '#explain/explanation/plan-explanation.ts';
import { DEFAULT_TEXT } from '#render/text/palette.ts';
import { at } from '#test/support/given-tick.ts';

const ROW: BackupRow = {
  key: { group: 'backups.cozystack.io', kind: 'Backup', namespace: 'shop', name: 'nightly-1' },
  application: { kind: 'Redis', name: 'sessions' },
  plan: 'nightly',
  takenAt: at('2026-11-29T03:00:00Z'),
  phase: 'Ready',
  uri: undefined,
  sizeBytes: undefined,
};

/** Returns the cells of the only row, by column name. */
function shown(row: Partial<BackupRow>): Readonly<Record<string, string>> {
  const text = backupsText([{ ...ROW, ...row }], at('2026-11-29T04:00:00Z'), DEFAULT_TEXT);
  const [head = [], cells = []] = text.split('\n').map((line) => line.split(/ {2,}/));
  return Object.fromEntries(head.map((name, index) => [name, cells[index] ?? '']));
}

describe('the SIZE column of get backups', () => {
  test.each<[number | undefined, string]>([
    [0, '0 B'],
    [1023, '1023 B'],
    [1024, '1.0 KiB'],
    [735_051_776, '701.0 MiB'],
    [Number.MAX_SAFE_INTEGER, '8.0 PiB'],
    [undefined, '-'],
  ])('shows %s bytes as %s', (sizeBytes, size) => {
    expect(shown({ sizeBytes })['SIZE']).toBe(size);
  });

  test.each([-5, 0.5, 1536.25, 1e300, Number.MAX_SAFE_INTEGER + 1, Number.NaN, Number.POSITIVE_INFINITY])(
    'shows a dash for the invalid size %s',
    (sizeBytes) => {
      expect(shown({ sizeBytes })['SIZE']).toBe('-');
    },
  );
});

test('get backups shows "-" for missing fields and "?" for a missing time', () => {
  expect(shown({ plan: undefined, takenAt: undefined, phase: '' })).toEqual({
    NAMESPACE: 'shop',
    NAME: 'nightly-1',
    APPLICATION: 'Redis/sessions',
    PLAN: '-',
    'TAKEN (UTC)': '?',
    AGE: '?',
    PHASE: '-',
    SIZE: '-',
    'RESTORE TEST': '-',
    ARTIFACT: '-',
    DATABASES: '-',
    VERDICT: '-',
    KEPT: '-',
  });
});

test('get backups lists the databases of a Backup, and marks one that lacks data', () => {
  expect(shown({ contents: { databases: ['app'], missing: ['photos'] } })).toMatchObject({
    PHASE: 'Ready,Incomplete',
    DATABASES: 'app',
  });
});
