import { expect, test } from 'vitest';
import { importText } from '#cli/output/backups/import-text.ts';
import { DEFAULT_TEXT } from '#render/text/palette.ts';

function commandsFor(sizes: readonly number[], fields = {}): string[] {
  const application = { apiGroup: 'apps', kind: 'StatefulSet', name: 'db' };
  const artifacts = sizes.map((sizeBytes, index) => ({
    state: 'imported',
    namespace: 'shop',
    uri: `s3://backups/shop/manual-${index}.pgdump`,
    name: `manual-${index}`,
    takenAt: `2027-03-0${index + 1}T03:00:00Z`,
    application,
    sizeBytes,
    ...fields,
  }));
  const text = importText(
    { artifacts, writers: [], expiring: null, complete: true, dryRun: false },
    {},
    DEFAULT_TEXT,
  );
  return text.match(/(# +)?minutehand restore \S+/g);
}

test('of Backups without a Plan and of similar size, the import suggests the newest', () => {
  expect(commandsFor([9000, 8000])).toEqual(['minutehand restore backup/manual-1']);
});

test('if the newest Backup without a Plan is much smaller, the import offers both as comments', () => {
  expect(commandsFor([9000, 8000, 500])).toEqual([
    '#  minutehand restore backup/manual-1',
    '#  minutehand restore backup/manual-2',
  ]);
});

const SERVICE = { application: { group: '', kind: 'Service', name: 'db' } };

test.each([
  [{ plan: 'db', recovered: true }, ['minutehand restore --lost']],
  [{ plan: 'db' }, ['#  minutehand restore plan/db']],
  [{ ...SERVICE, plan: 'db' }, ['#  minutehand restore plan/db']],
  [SERVICE, ['#  minutehand restore backup/manual-0']],
  [{ name: 'db-1800000000-undo' }, null],
])('for a Backup with %j, the import suggests %j', (fields, commands) => {
  expect(commandsFor([9000], fields)).toEqual(commands);
});
