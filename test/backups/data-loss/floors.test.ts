import { expect, test } from 'vitest';
import { withRows } from '#test/backups/support/row-counts.ts';
import { AT, Series } from '#test/backups/support/series.ts';

const only = (database: string) => ({ options: { parameters: { database } } });
const rows = (shop: number, queue: number) => withRows({ shop: [shop], queue: [queue] });
const damage = (series: Series, text: string) => {
  series.backups.at(-1).metadata.annotations['minutehand.dev/floors'] = JSON.stringify([text]);
  return series;
};

/** The queue is nearly empty on the second night. */
const drained = () => new Series().nights(1, rows(50, 90)).nights(1, rows(40, 2)).nights(1, rows(60, 80));

test.each([
  ['no restore', ['02T03 shop=40x1', '03T03 shop=60x1', '02T03 queue=2x1', '03T03 queue=80x1'], drained()],
  ['a restore of all', ['01T03 shop=50x1', '01T03 queue=90x1'], drained().restore(0)],
  [
    'a restore of one database beside a queue in another',
    ['02T03 queue=2x1', '03T03 queue=80x1', '01T03 shop=50x1'],
    drained().restore(0, 'Succeeded', only('shop')),
  ],
  [
    'a restore of a Backup that is gone',
    [],
    drained().restore(0, 'Succeeded', { backupRef: { name: 'db-29990000' } }),
  ],
  [
    'two growing Backups of one day',
    ['01T03 shop=1x1', '01T03 queue=1x1'],
    new Series().nights(1, rows(1, 1)).manual(rows(2, 2)),
  ],
  [
    'a low point that cannot be read',
    ['01T03 shop=5x1', '01T03 queue=5x1'],
    damage(new Series().nights(1, rows(5, 5)), `${AT} shop`),
  ],
])('after %s, the next Backup stores the low points %j', (_title, expected, series) => {
  const { annotations } = series.nights(1, rows(70, 70)).backups.at(-1).metadata;
  const floors = JSON.parse(annotations['minutehand.dev/floors'] ?? '[]');
  expect(floors.map((text) => text.replace(/^2027-03-(.{5})\S+/, '$1'))).toEqual(expected);
});
