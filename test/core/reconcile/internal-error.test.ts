import { expect, test } from 'vitest';
import { KINDS } from '#kinds.ts';
import { BackupCluster, nameOf } from '#test/backups/driver/support/site.ts';
import { runTick } from '#test/system/properties/support/tick.ts';

function crash(): never {
  throw new TypeError('a bug');
}
const BUGS = {
  open: crash,
  settle: (opened) => ({ ...opened, schedule: { ...opened.schedule, settle: crash } }),
};

test.each([
  ['open', 'whole'],
  ['settle', 'whole'],
  ['settle', 'needed'],
])(
  'an exception in %s of one Plan (read mode %s) is its error, and the other Plan runs',
  async (step, reading) => {
    const site = new BackupCluster();
    site.put({ ...site.first('Plan'), metadata: { name: 'odd', namespace: 'shop' } });
    site.nextDay();
    const kinds = KINDS.map((kind) => ({
      ...kind,
      open: (object, context) =>
        nameOf(object) === 'odd' ? BUGS[step](kind.open(object, context)) : kind.open(object, context),
    }));
    const { changeSet } = await runTick(site.store, site.now, site.settings, reading, undefined, { kinds });
    expect(changeSet.diagnostics).toMatchObject([{ code: 'InternalError', object: { name: 'odd' } }]);
    expect(site.all('BackupJob').map(nameOf)).toEqual([expect.stringMatching(/^nightly-/)]);
  },
);
