import { beforeAll, expect, test } from 'vitest';
import { BACKUP } from '#backups/api/resources.ts';
import { isSweepDue } from '#core/read-plan/sweep.ts';
import { formatInstant, type Instant, instant } from '#core/time/instant.ts';
import { installation, storedBackups } from '#test/support/installation.ts';
import { list } from '#test/support/manifests.ts';
import { runMinutehand } from '#test/support/run-cli.ts';
import { temporaryFolder } from '#test/support/temporary-folder.ts';
import { mustKubectl } from './support/install-policies.ts';
import { describeOnServer, sharedServer } from './support/with-server.ts';
import { patchStatus } from './world/api.ts';
import { BUNDLED_CRD_DIRECTORY, install, readDefinitions } from './world/definitions.ts';

const CONFIG = { namespaces: ['shop'], jobDriver: 'manage', plan: { retention: 'latest=1' } };
const CLUSTER_SCOPED = ['BackupClass', 'JobBackupStrategy'];

async function kubectl(line: string, objects?: object[]): Promise<string> {
  return mustKubectl(await sharedServer(), line.split(' '), objects && JSON.parse(list(...objects)));
}

/** Creates a Plan with two Ready Backups, of which the installation's retention keeps one. */
async function createBackups(namespace: string): Promise<void> {
  const objects = storedBackups()
    .filter(({ kind }) => !CLUSTER_SCOPED.includes(kind))
    .map(({ metadata: { name, labels, annotations }, ...rest }) => ({
      ...rest,
      metadata: { name, namespace, labels, annotations },
    }));
  await kubectl(`create namespace ${namespace}`);
  await kubectl('create -f -', objects);
  for (const { metadata, status } of objects.filter(({ kind }) => kind === BACKUP.kind))
    await patchStatus(await sharedServer(), { type: BACKUP, namespace, name: metadata.name }, status);
}

function nextSweep(from: Instant): Instant {
  return isSweepDue('outside', from) ? from : nextSweep(instant(from + 60));
}

/** Runs three ticks, which is enough to start a deletion, in a minute in which `outside` is swept. */
async function reconcile(...flags: string[]): Promise<string> {
  const { kubeconfig } = await sharedServer();
  const now = formatInstant(nextSweep(instant(Math.floor(Date.now() / 1000))));
  let said = '';
  for (let tick = 0; tick < 3; tick += 1) {
    const { code, stdout, stderr } = await runMinutehand([
      'reconcile',
      '--kubeconfig',
      kubeconfig,
      '--now',
      now,
      ...flags,
    ]);
    expect(code, stdout + stderr).toBe(0);
    said = stderr;
  }
  return said;
}

/** The Backups whose data a Job deletes. No kubelet runs it here, so the Backups themselves remain. */
async function deleting(namespace: string): Promise<string[]> {
  const jobs = await kubectl(`get jobs -n ${namespace} -o name`);
  return jobs.match(/(?<=\/)\S+(?=-delete)/g) ?? [];
}

describeOnServer('an installation that leaves out the namespace outside', () => {
  beforeAll(async () => {
    await install(await sharedServer(), await readDefinitions(BUNDLED_CRD_DIRECTORY));
    await kubectl('create namespace minutehand');
    const classes = storedBackups().filter(({ kind }) => CLUSTER_SCOPED.includes(kind));
    await kubectl('create -f -', [...classes, ...installation(CONFIG)]);
    await createBackups('shop');
    await createBackups('outside');
  });

  test('reconcile -A and -n outside change nothing there, while --config with -A expires a Backup', async () => {
    const snapshot = () => kubectl('get backups,plans,backupjobs,jobs -n outside -o json');
    const before = await snapshot();
    expect(await reconcile('-n', 'outside')).toContain('nothing is selected');
    await reconcile('-A');
    await reconcile('-A', '--full');
    expect(await snapshot()).toBe(before);
    expect(await deleting('shop')).toEqual(['orders-29970000']);

    const directory = await temporaryFolder({ 'own.yaml': JSON.stringify(CONFIG) });
    await reconcile('-A', '--config', `${directory}/own.yaml`);
    expect(await deleting('outside')).toEqual(['orders-29970000']);
  });
});
