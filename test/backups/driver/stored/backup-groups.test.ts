import { expect, test } from 'vitest';
import { groupBackups } from '#backups/driver/stored/backup-groups.ts';
import { inputOf } from '#test/backups/driver/support/given.ts';
import { Series } from '#test/backups/support/series.ts';

test.each([{ namespace: 'test' }, { name: 'weekly', application: 'db' }])(
  "a Plan's retention does not apply to the Backups of a Plan with %j",
  (options) => {
    const own = new Series({ retention: 'latest=1' }).nights(2);
    const other = new Series({}, options).nights(2);
    const input = inputOf({ objects: [...own.objects, ...other.objects], now: own.time });
    const groups = Array.from(groupBackups(input), ({ backups, expired }) => [backups, [...expired]]);
    expect(groups).toEqual([
      [own.backups, [own.backups[0]]],
      [other.backups, []],
    ]);
  },
);
