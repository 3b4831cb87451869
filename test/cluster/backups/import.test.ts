import { mkdir, rm, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { beforeAll, beforeEach, describe, expect, test } from 'vitest';
import { BACKUP } from '#backups/api/resources.ts';
import { clusterStore, createMinutehand, type ImportOptions } from '#index.ts';
import { readAssets } from '#test/cluster/support/assets.ts';
import { describeOnServer, sharedServer } from '#test/cluster/support/with-server.ts';
import { defineFileTests } from './backup-files.ts';
import { locate } from './services.ts';
import { installSite, type Site } from './site.ts';

const RCLONE = locate('rclone');
const KUBECTL = readAssets().path('kubectl');
const FILES = ['orders-29000000.pgdump', 'reports-29000000.pgdump'];
let site: Site;
let root: string;

/** @param meanwhile a shell command that runs after each call of rclone */
async function importBackups(options: ImportOptions = {}, meanwhile = ':') {
  const { kubeconfig } = site.server;
  const env = { PATH: join(root, 'bin'), HOME: root, KUBECONFIG: kubeconfig, MEANWHILE: meanwhile };
  const { data } = await createMinutehand({ env }).importBackups(clusterStore({ kubeconfig }), {
    source: root,
    ...options,
  });
  return data.artifacts.map(({ uri, state }) => `${uri.split('/').at(-1)} ${state}`);
}

function defineTests() {
  beforeAll(async () => {
    site = await installSite(await sharedServer(), { secrets: {} });
    root = join(site.server.folder, 'bucket');
    for (const name of ['bin', 'shop']) await mkdir(join(root, name), { recursive: true });
    const script = `#!/bin/sh\n${RCLONE} "$@" && eval "\${MEANWHILE:?}" >&2\n`;
    await writeFile(join(root, 'bin/rclone'), script, { mode: 0o755 });
    await site.kubectl('delete plan sessions');
    const { apiVersion, kind, spec } = JSON.parse(await site.kubectl('get plan orders -o json'));
    const metadata = { name: 'reports', labels: { team: 'finance' } };
    await site.kubectl('apply -f -', { apiVersion, kind, metadata, spec });
  });

  beforeEach(async () => {
    await site.kubectl('delete backups --all');
    for (const file of FILES) {
      await writeFile(join(root, 'shop', file), 'dump');
      await writeFile(join(root, 'shop', `${file}.sha256`), 'a'.repeat(64));
    }
  });

  test('a selector imports only the artifacts of its Plans from a shared directory', async () => {
    expect(await importBackups({ selector: 'team=finance' })).toEqual([`${FILES[1]} imported`]);
    expect((await site.points()).map(({ plan }) => plan)).toEqual(['reports']);
    await expect(importBackups({ selector: 'team=none' })).rejects.toMatchObject({ code: 'NotFound' });
  });

  test('a Backup that is created while the storage is listed is not reported as lost', async () => {
    await importBackups();
    const [{ metadata, ...backup }] = await site.list(BACKUP);
    const { name, namespace, annotations } = metadata;
    const manifest = join(root, 'backup.json');
    await writeFile(manifest, JSON.stringify({ ...backup, metadata: { name, namespace, annotations } }));
    await site.kubectl(`delete backup ${name}`);
    for (const suffix of ['', '.sha256']) await rm(join(root, 'shop', FILES[0] + suffix));
    expect(await importBackups({}, `${KUBECTL} apply -f ${manifest}`)).toContain(`${FILES[0]} in-progress`);
    expect(await importBackups()).toContain(`${FILES[0]} no-artifact`);
  });

  test('a Backup that is deleted while the storage is listed is not imported again', async () => {
    await importBackups();
    await importBackups({}, `${KUBECTL} delete backups --all -n shop`);
    expect(await site.points()).toEqual([]);
  });

  describe('the commands that share its code', () =>
    defineFileTests(() => ({ site, bin: join(root, 'bin') })));
}

if (RCLONE === undefined) test.skip('import backups: needs rclone');
else describeOnServer('import backups', defineTests);
