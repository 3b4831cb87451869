import { expect, test } from 'vitest';
import { storedBackups } from '#app/backups/import/stored-backups.ts';
import { recordedParameters } from '#backups/api/parameters.ts';
import { isUndoName, undoName } from '#backups/restore/undo-backup.ts';
import { instant } from '#core/time/instant.ts';

const applicationRef = { apiGroup: 'apps', kind: 'Deployment', name: 'wiki' };
const destinationOf = (className: string) => ({
  namespace: 'shop',
  plan: `with-${className}`,
  className,
  applicationRef,
  strategyRef: { kind: 'JobBackupStrategy', name: 'command-s3' },
  parameters: { image: className, ...(className === 'tally' ? { dump: 'export' } : { format: className }) },
  parametersFor: () => ({ image: className }),
  directory: 's3://backups/shop/',
  extension: '.dump',
  secrets: [],
});

test.each([
  [['mariadb', 'sqlite'], 'sqlite'],
  [['mariadb'], 'no-plan'],
  [['tally'], 'no-plan'],
])(
  'a SQLite dump whose Plan is gone, next to Plans with the classes %j, is imported as %s',
  (classes, result) => {
    const backup = {
      name: 'gone-1',
      namespace: 'shop',
      applicationRef,
      planRef: { name: 'gone' },
      backupClassName: 'sqlite',
    };
    const text = JSON.stringify({
      formatVersion: 1,
      backup,
      takenAt: '2026-01-01T00:00:00Z',
      sizeBytes: 4,
      checksum: 'sha256:0',
    });
    const files = new Map([
      ['gone-1.dump', { sizeBytes: 4 }],
      ['gone-1.dump.json', { sizeBytes: text.length, text }],
    ]);
    const [stored] = storedBackups(files, classes.map(destinationOf), instant(1_800_000_000));
    expect(stored.backup ? recordedParameters(stored.backup).image : stored.state).toBe(result);
  },
);

test.each(['db', 'long'.repeat(12).slice(1)])(
  'an undo Backup of the Plan %s is recognised without its record',
  (plan) => {
    const now = instant(1_800_000_000);
    const file = `${undoName(plan, now)}.0123abcd.dump`;
    const files = new Map([
      [file, { sizeBytes: 4 }],
      [`${file}.sha256`, { sizeBytes: 64, text: '0'.repeat(64) }],
    ]);
    const destination = { ...destinationOf('sqlite'), plan, planObject: { metadata: { namespace: 'shop' } } };
    const [{ backup, stem }] = storedBackups(files, [destination], now);
    expect(backup.spec.planRef.name).toBe(plan);
    expect(backup.metadata.name.length).toBeLessThanOrEqual(56);
    expect([backup.metadata.name, stem].map(isUndoName)).toEqual([true, true]);
  },
);
