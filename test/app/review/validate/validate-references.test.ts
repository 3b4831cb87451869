import { describe, expect, test } from 'vitest';
import { runMinutehand } from '#test/support/run-cli.ts';
import { temporaryFolder } from '#test/support/temporary-folder.ts';

const BACKUPS = 'backups.cozystack.io/v1alpha1';
const DRIVER = 'jobdriver.backups.cozystack.io';

interface Reported {
  readonly severity: string;
  readonly code: string;
  readonly path: readonly (string | number)[];
  readonly what: string;
  readonly fix?: string;
}

/** The reference and template diagnostics that `validate` reports. */
async function reported(...documents: readonly string[]): Promise<readonly string[]> {
  const cwd = await temporaryFolder({ 'a.yaml': documents.join('---\n') });
  const { stdout } = await runMinutehand(
    ['validate', '-f', '.', '-o', 'json', '--now', '2026-06-10T03:00:10Z'],
    { cwd },
  );
  const { diagnostics } = JSON.parse(stdout) as { diagnostics: readonly Reported[] };
  return diagnostics
    .filter(({ code }) => code === 'ReferentUnusable' || code === 'TemplateFails')
    .map(
      ({ severity, path, what, fix }) =>
        `${severity} ${path.join('.')}: ${what}${fix === undefined ? '' : ` (${fix})`}`,
    );
}

function plan(className = 'silver', application = '{kind: Redis, name: sessions}'): string {
  return `apiVersion: ${BACKUPS}
kind: Plan
metadata: {name: nightly, namespace: t}
spec:
  applicationRef: ${application}
  backupClassName: ${className}
  schedule: {cron: "0 3 * * *"}
`;
}

function backupClass(strategy = 'rdb', parameters = '{bucket: b}', kind = 'JobBackupStrategy'): string {
  return `apiVersion: ${BACKUPS}
kind: BackupClass
metadata: {name: silver}
spec:
  strategies:
    - application: {kind: Redis}
      parameters: ${parameters}
      strategyRef: {apiGroup: ${DRIVER}, kind: ${kind}, name: ${strategy}}
`;
}

function strategy(argument = '{{ Parameters.bucket }}', more = ''): string {
  return `apiVersion: ${DRIVER}/v1alpha1
kind: JobBackupStrategy
metadata: {name: rdb}
spec:
  template: {spec: {containers: [{name: main, image: busybox, args: [${JSON.stringify(argument)}]}]}}
${more}`;
}

const REDIS =
  'apiVersion: apps.cozystack.io/v1alpha1\nkind: Redis\nmetadata: {name: sessions, namespace: t}\nspec: {replicas: 2}\n';
const ARGUMENT = 'spec.template.spec.containers.0.args.0';

describe('validate: references of a Plan', () => {
  test('reports nothing if all referenced objects exist', async () => {
    expect(await reported(plan(), backupClass(), strategy(), REDIS)).toEqual([]);
  });

  test('gives only a note if the manifests have no object of the referenced kind', async () => {
    expect(await reported(plan())).toEqual([
      'note spec.applicationRef.name: Redis "sessions" was not found in the manifests',
      'note spec.backupClassName: BackupClass "silver" was not found in the manifests',
    ]);
  });

  test('warns and suggests a close name if other objects of the kind exist', async () => {
    expect(
      await reported(plan('silvr', '{kind: Redis, name: sesions}'), backupClass(), strategy(), REDIS),
    ).toEqual([
      'warning spec.applicationRef.name: Redis "sesions" was not found in the manifests (did you mean sessions?)',
      'warning spec.backupClassName: BackupClass "silvr" was not found in the manifests (did you mean silver?)',
    ]);
  });

  test("warns if the BackupClass has no strategy for the application's kind", async () => {
    expect(await reported(plan('silver', '{kind: Redi, name: sessions}'), backupClass(), strategy())).toEqual(
      [
        'warning spec.applicationRef.kind: BackupClass "silver" has no strategy for Redi of apps.cozystack.io (did you mean Redis?)',
        'note spec.applicationRef.name: Redi "sessions" was not found in the manifests',
      ],
    );
  });
});

describe('validate: references of other backup kinds', () => {
  test('warns about a misspelled strategy name or kind in a BackupClass', async () => {
    expect(await reported(backupClass('rdbb'), strategy())).toEqual([
      'warning spec.strategies.0.strategyRef.name: JobBackupStrategy "rdbb" was not found in the manifests (did you mean rdb?)',
    ]);
    expect(await reported(backupClass('rdb', '{}', 'JobBackupStrateg'), strategy())).toEqual([
      `warning spec.strategies.0.strategyRef.kind: JobBackupStrateg is not a strategy kind in ${DRIVER} (did you mean JobBackupStrategy?)`,
    ]);
  });

  test('ignores a strategy of another driver', async () => {
    expect(await reported(backupClass('rdb').replace(DRIVER, 'velero.io'))).toEqual([]);
  });

  test("gives only a note if a BackupJob's application is declared without a namespace", async () => {
    const job = `apiVersion: ${BACKUPS}
kind: BackupJob
metadata: {name: now, namespace: t}
spec: {applicationRef: {kind: Redis, name: sessions}, backupClassName: silver}
`;
    expect(await reported(job, backupClass(), strategy(), REDIS.replace(', namespace: t', ''))).toEqual([
      'note spec.applicationRef.name: Redis "sessions" was not found in the manifests',
    ]);
  });

  test('warns about a misspelled class and application in a BackupJob', async () => {
    const job = `apiVersion: ${BACKUPS}
kind: BackupJob
metadata: {name: now, namespace: t}
spec: {applicationRef: {kind: Redis, name: session}, backupClassName: silve}
`;
    expect(await reported(job, backupClass(), strategy(), REDIS)).toEqual([
      'warning spec.applicationRef.name: Redis "session" was not found in the manifests (did you mean sessions?)',
      'warning spec.backupClassName: BackupClass "silve" was not found in the manifests (did you mean silver?)',
    ]);
  });

  test("warns about a RestoreJob's misspelled Backup and target, and a Backup's misspelled strategy", async () => {
    const backup = `apiVersion: ${BACKUPS}
kind: Backup
metadata: {name: nightly-1, namespace: t}
spec:
  applicationRef: {kind: Redis, name: sessions}
  strategyRef: {apiGroup: ${DRIVER}, kind: JobBackupStrategy, name: rdbx}
  takenAt: "2026-01-01T03:00:00Z"
`;
    const restore = `apiVersion: ${BACKUPS}
kind: RestoreJob
metadata: {name: back, namespace: t}
spec: {backupRef: {name: nigthly-1}, targetApplicationRef: {kind: Redis, name: session}}
`;
    expect(await reported(backup, restore, strategy(), REDIS)).toEqual([
      'warning spec.strategyRef.name: JobBackupStrategy "rdbx" was not found in the manifests (did you mean rdb?)',
      'warning spec.backupRef.name: Backup "nigthly-1" was not found in the manifests (did you mean nightly-1?)',
      'warning spec.targetApplicationRef.name: Redis "session" was not found in the manifests (did you mean sessions?)',
    ]);
  });
});

describe('validate: strategy templates', () => {
  test('are checked for syntax even if no Plan uses them', async () => {
    expect(await reported(strategy('{% if a %}'))).toEqual([
      expect.stringMatching(/^error spec\.template.*: invalid template syntax: tag \{% if a %\} not closed/),
    ]);
    expect(await reported(strategy('{{ Release.Name | nope }}'))).toEqual([
      expect.stringContaining('invalid template syntax: undefined filter: nope'),
    ]);
    // Parameters can only be checked against a BackupClass.
    expect(await reported(strategy('{{ Parameters.nope }}'))).toEqual([]);
  });

  test("are rendered with each Plan's application, and undefined variables are reported", async () => {
    const all = (argument: string) => reported(plan(), backupClass(), strategy(argument), REDIS);
    expect(await all('{{ Parameters.buckt }}')).toEqual([
      `error ${ARGUMENT}: the template uses Parameters.buckt, which is undefined for Plan t/nightly (did you mean Parameters.bucket?)`,
    ]);
    expect(await all('{{ Aplication.spec.replicas }}')).toEqual([
      `error ${ARGUMENT}: the template uses Aplication, which is undefined for Plan t/nightly (did you mean Application?)`,
    ]);
    expect(await all('{{ Application.spec.replica }}')).toEqual([
      `warning ${ARGUMENT}: the template uses Application.spec.replica, which is undefined for Plan t/nightly (did you mean Application.spec.replicas?)`,
    ]);
    expect(
      await all('{{ Application.spec.replicas }} {{ BackupJob.Name }} {{ Mode }} {{ Release.Namespace }}'),
    ).toEqual([]);
  });

  test('are not rendered if the application is missing', async () => {
    expect(await reported(plan(), backupClass(), strategy('{{ Parameters.nope }}'))).toEqual([
      'note spec.applicationRef.name: Redis "sessions" was not found in the manifests',
    ]);
  });

  test('for restores are rendered with the restore variables', async () => {
    const restore =
      '  restoreTemplate: {spec: {containers: [{name: main, image: "{{ BackupJob.Name }}"}]}}\n';
    expect(await reported(plan(), backupClass(), strategy('{{ BackupJob.Name }}', restore), REDIS)).toEqual([
      'error spec.restoreTemplate.spec.containers.0.image: the template uses BackupJob, which is undefined for Plan t/nightly (did you mean Backup?)',
    ]);
    const good = restore.replace('BackupJob.Name', 'Backup.ApplicationRef.Kind');
    expect(await reported(plan(), backupClass(), strategy('{{ BackupJob.Name }}', good), REDIS)).toEqual([]);
  });
});
