import { afterAll, beforeAll, expect, test } from 'vitest';
import { IMAGES } from '#test/system/node/images.ts';
import { claimVolume, createClaim } from '#test/system/node/support/claims.ts';
import { apply, eventually, get, kubectl, list, SHOP } from '#test/system/node/support/cluster.ts';
import { minutehand, tickUntil } from '#test/system/node/support/installation.ts';
import { podSpec, shell } from '#test/system/node/support/manifests.ts';
import { createPlan, statefulSet } from '#test/system/node/support/plans.ts';
import { exec, startS3 } from '#test/system/node/support/servers.ts';
import { work } from './backups.ts';

const NAME = 'gallery';
const POD = `${NAME}-0`;

/** Only root can read all of it, and give it back to both owners. */
const SEED = `
  mkdir -m 700 uploads && echo photo >uploads/one.jpg && ln uploads/one.jpg uploads/same.jpg
  echo own >conf/own
  chown -R 33:33 uploads && chmod 400 uploads/one.jpg
  (umask 77 && echo secret >secret.key) && chown 1000:1000 secret.key
  node -e "new (require('node:sqlite').DatabaseSync)('app.db').exec('PRAGMA journal_mode = wal; CREATE TABLE notes (text)')"`;
/** Each pod gets a new copy of the ConfigMap's file. */
const READ =
  "find . -mindepth 1 ! -name app.ini -printf '%p %u:%g %m %n %T@\\n' | sort; cat secret.key uploads/one.jpg conf/app.ini conf/own";

const run = (script: string) => exec(POD, 'sh', '-ec', `cd /data; ${script}`);
const enforce = (level: string) =>
  kubectl(`label --overwrite namespace/${SHOP} pod-security.kubernetes.io/enforce=${level}`);
const scale = (replicas: number) => kubectl(`scale statefulset/${NAME} --replicas=${replicas}`);
const started = () =>
  eventually('the application runs', async () => (await get(`statefulset/${NAME}`)).status.readyReplicas);
const restorePod = async () => (await list('pods -l batch.kubernetes.io/job-name=files-restore'))[0];

export function defineFiles(): void {
  let original = '';
  let backup = '';

  beforeAll(async () => {
    // The application is root, which the restricted level forbids.
    await enforce('baseline');
    await startS3();
    await createClaim(NAME);
    await kubectl('create secret generic backup-encryption --from-literal=PASSPHRASE=kept-elsewhere');
    await apply({
      apiVersion: 'v1',
      kind: 'ConfigMap',
      metadata: { name: NAME },
      data: { 'app.ini': 'mounted' },
    });
    // The container runtime leaves the directory conf and an empty file on the claim.
    const volumeMounts = [
      { name: NAME, mountPath: '/data' },
      { name: 'settings', mountPath: '/data/conf/app.ini', subPath: 'app.ini' },
    ];
    const volumes = [claimVolume(NAME), { name: 'settings', configMap: { name: NAME } }];
    const container = { image: IMAGES.files, ...shell('exec sleep inf'), securityContext: {}, volumeMounts };
    await apply(statefulSet(NAME, 1, podSpec(container, { securityContext: {}, volumes })));
    await started();
    await run(SEED);
    original = await run(READ);
  });
  afterAll(() => enforce('restricted'));

  test('a Plan without parameters stores a Backup that passes its restore test', async () => {
    await createPlan(NAME, 'files', {
      'minutehand.dev/verify': 'each',
      'minutehand.dev/verify-check': 'test -s secret.key; test -s conf/own; test ! -e conf/app.ini',
    });
    const { name, annotations } = await work(NAME, 'the backup and its test end', async () => {
      const failed = (await list('backupjobs')).find(
        (one) => one.metadata.name.startsWith(NAME) && one.status?.phase === 'Failed',
      );
      expect(failed?.status.message).toBeUndefined();
      const own = (await list('backups')).find(({ metadata }) => metadata.name.startsWith(NAME));
      return own?.metadata.annotations['minutehand.dev/verification'] && own.metadata;
    });
    expect(JSON.parse(annotations['minutehand.dev/verification'])).toMatchObject({ result: 'Passed' });
    expect(annotations['minutehand.dev/warnings']).toBeUndefined();
    backup = name;
  });

  test('a restore gives both owners their files, and an application that is scaled up waits for it', async () => {
    const restore = () => minutehand(`restore backup/${backup} --name files --yes --without-undo -n ${SHOP}`);
    await run('rm -r uploads conf/own; echo other >secret.key; chown 0:0 secret.key; touch newer');
    await scale(0);
    await kubectl(`wait --for=delete pod/${POD} --timeout=5m`);
    await restore();
    await tickUntil('the restore has a Job', () => kubectl('get job/files-restore --ignore-not-found'));
    await eventually("the restore's pod has a node", async () => (await restorePod())?.spec.nodeName);

    await scale(1);
    const ended = await eventually("the restore's pod ends", async () => {
      const [application] = await list(`pods -l server=${NAME}`);
      const { status } = await restorePod();
      if (/Succeeded|Failed/.test(status.phase)) return status;
      expect(application?.spec.nodeName).toBeUndefined();
      return undefined;
    });
    expect(ended.phase, JSON.stringify(ended)).toBe('Succeeded');

    // The scheduler would look at the waiting pod again only after five minutes.
    await kubectl(`delete pod/${POD}`);
    await started();
    expect(await run(READ)).toBe(original);
    await tickUntil(
      'the restore is recorded',
      async () => (await get('restorejob/files')).status.phase === 'Succeeded',
    );
  });
}
