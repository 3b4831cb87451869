import { list } from '#test/support/manifests.ts';
import { runMinutehand } from '#test/support/run-cli.ts';
import { temporaryFolder } from '#test/support/temporary-folder.ts';
import { shippedStrategy } from '#tools/gen/strategies.ts';

const GROUP = 'jobdriver.backups.cozystack.io';
const POSTGRES = { name: 'postgres-17', strategy: 'postgres-s3', parameters: { image: 'postgres:17' } };

/** Validates the objects beside one class of a shipped strategy. Returns each warning or error with its fix. */
export async function warningsOf(objects, settings = {}, { name, strategy, parameters } = POSTGRES) {
  const strategyRef = { apiGroup: GROUP, kind: 'JobBackupStrategy', name: strategy };
  const shipped = {
    apiVersion: `${GROUP}/v1alpha1`,
    kind: 'JobBackupStrategy',
    metadata: { name: strategy },
    spec: shippedStrategy(strategy),
  };
  const entry = {
    application: { apiGroup: 'apps', kind: 'StatefulSet' },
    strategyRef,
    parameters: { bucket: 'backups', ...parameters, 'minutehand.dev/job': JSON.stringify(settings) },
  };
  const backupClass = {
    apiVersion: 'backups.cozystack.io/v1alpha1',
    kind: 'BackupClass',
    metadata: { name },
    spec: { strategies: [entry] },
  };
  const files = { 'all.json': list(shipped, backupClass, ...objects), 'config.yaml': 'jobDriver: manage' };
  const argv = 'validate -f all.json --config config.yaml -o json'.split(' ');
  const { stdout } = await runMinutehand(argv, { cwd: await temporaryFolder(files) });
  const findings = JSON.parse(stdout).diagnostics.filter(({ severity }) => severity !== 'note');
  return findings.map(({ what, fix }) => `${what}; ${fix}`).join('\n');
}
