import { expect, test } from 'vitest';
import { storedBackups } from '#app/import/stored-backups.ts';
import { recordedParameters } from '#backups/parameters.ts';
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
