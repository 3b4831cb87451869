const API = 'backups.cozystack.io/v1alpha1';
const DRIVER = 'jobdriver.backups.cozystack.io';
const template = { spec: { containers: [{ name: 'dump', image: 'example.test/dump:1' }] } };

/** A minimal strategy and its BackupClass `dump`. */
export const DUMP_CLASS = [
  {
    apiVersion: `${DRIVER}/v1alpha1`,
    kind: 'JobBackupStrategy',
    metadata: { name: 'dump' },
    spec: { template, verifyTemplate: template },
  },
  {
    apiVersion: API,
    kind: 'BackupClass',
    metadata: { name: 'dump' },
    spec: {
      strategies: [
        {
          application: { apiGroup: 'apps', kind: 'StatefulSet' },
          strategyRef: { apiGroup: DRIVER, kind: 'JobBackupStrategy', name: 'dump' },
        },
      ],
    },
  },
];

/** The StatefulSet `db` and its Plan. */
export function plannedDatabase(namespace: string, cron: string, planMetadata: object = {}): object[] {
  const metadata = { namespace, name: 'db' };
  const labels = { app: 'db' };
  return [
    {
      apiVersion: 'apps/v1',
      kind: 'StatefulSet',
      metadata,
      spec: { selector: { matchLabels: labels }, template: { ...template, metadata: { labels } } },
    },
    {
      apiVersion: API,
      kind: 'Plan',
      metadata: { ...metadata, ...planMetadata },
      spec: {
        applicationRef: { apiGroup: 'apps', kind: 'StatefulSet', name: 'db' },
        backupClassName: 'dump',
        schedule: { cron },
      },
    },
  ];
}
