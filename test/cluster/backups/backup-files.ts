/** The tests of `download` and `delete` on a directory. They share the cluster of import.test.ts. */

import { createHash, randomBytes } from 'node:crypto';
import { mkdir, readdir, readFile, rm, stat, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { execa } from 'execa';
import { beforeEach, expect, onTestFinished, test } from 'vitest';
import { newBackup } from '#backups/api/backup.ts';
import { BACKUP, JOB_DRIVER_GROUP } from '#backups/api/resources.ts';
import { clusterStore, createMinutehand } from '#index.ts';
import { JOB } from '#kubernetes/api/resources.ts';
import { create } from '#test/cluster/world/api.ts';
import { sharedBundle } from '#test/support/build-bundle.ts';
import { deadAddress, startReceiver } from '#test/support/receiver.ts';
import { runMinutehand } from '#test/support/run-cli.ts';
import { temporaryFolder } from '#test/support/temporary-folder.ts';
import { PATH } from './services.ts';
import type { Site } from './site.ts';

const SUFFIXES = ['', '.json', '.roles', '.sha256'];
const fileOf = (name: string) => `${name}.0123abcd.pgdump`;
const filesOf = (name: string) => SUFFIXES.map((suffix) => fileOf(name) + suffix);

/** @param setUp `bin` has an rclone that runs $MEANWHILE after each call */
export function defineFileTests(setUp: () => { site: Site; bin: string }): void {
  let site: Site;
  let bin: string;
  let source: string;
  let cwd: string;

  beforeEach(async () => {
    ({ site, bin } = setUp());
    [source, cwd] = [await temporaryFolder({}), await temporaryFolder({})];
    await mkdir(join(source, 'shop'));
  });

  const stored = async () => (await readdir(join(source, 'shop'))).sort();
  const phases = async () => (await site.points()).map(({ key, phase }) => `${key.name} ${phase}`);
  const argv = (line: string) =>
    `${line} -n shop --source ${source} --kubeconfig ${site.server.kubeconfig}`.split(' ');
  const run = (line: string, world = {}) => runMinutehand(argv(line), { cwd, env: { PATH }, ...world });

  /** Runs the program, and a shell command after each call of rclone whose arguments have `word`. */
  function runDisturbed(line: string, word: string, command: string) {
    const env = { PATH: `${bin}:${PATH}`, MEANWHILE: `case "$*" in *"${word}"*) ${command};; esac` };
    return execa(process.execPath, [sharedBundle(), ...argv(line)], { cwd, env, reject: false });
  }

  /** Stores the Backup PLAN-N. A higher N is newer. */
  async function store(
    name: string,
    { data = 'PGDMP', file = fileOf(name), namespace = 'shop', annotations = {}, uri = '' } = {},
  ) {
    const [plan, number] = name.split('-');
    const sum = createHash('sha256').update(data).digest('hex');
    for (const suffix of SUFFIXES) await writeFile(join(source, 'shop', file + suffix), suffix ? sum : data);
    const backup = newBackup({
      name,
      namespace,
      annotations,
      applicationRef: { apiGroup: 'apps', kind: 'StatefulSet', name: plan },
      planRef: { name: plan },
      strategyRef: { apiGroup: JOB_DRIVER_GROUP, kind: 'JobBackupStrategy', name: 'postgres-s3' },
      parameters: { bucket: 'backups' },
      takenAt: Math.floor(Date.now() / 1000) - 3600 + 60 * Number(number),
      artifact: {
        uri: uri || `s3://backups/shop/${file}`,
        sizeBytes: data.length,
        checksum: `sha256:${sum}`,
      },
    });
    await create(site.server, BACKUP, backup);
  }

  test('download of a deleted Plan writes its newest dump for the user alone, and never overwrites it', async () => {
    const data = randomBytes(300_000);
    await store('retired-1');
    await store('retired-2', { data });
    const { code, stderr } = await run('download plan/retired');
    expect([code, stderr]).toEqual([0, expect.stringContaining('293.0 KiB of 293.0 KiB')]);
    const again = await run('download backup/retired-1 --to retired-2.pgdump');
    expect([again.code, again.stderr]).toEqual([1, expect.stringContaining('already exists')]);
    const path = join(cwd, 'retired-2.pgdump');
    expect(data.equals(await readFile(path))).toBe(true);
    expect((await stat(path)).mode & 0o777).toBe(0o600);
  });

  test('download after a collapse in size lists both candidates, and writes nothing', async () => {
    await store('orders-1', { data: randomBytes(50_000) });
    await store('orders-2');
    const { code, stdout } = await run('download plan/orders -o json');
    expect(JSON.parse(stdout)).toMatchObject({
      file: null,
      candidates: [{ name: 'orders-1' }, { name: 'orders-2' }],
    });
    expect([code, await readdir(cwd)]).toEqual([1, []]);
  });

  test.each([
    ['is changed', 'lsjson', 'echo x >>"$0"', 'does not match its checksum', []],
    [
      'is interrupted',
      'cat -- ',
      'case "$*" in *.pgdump) kill -INT $PPID; exec sleep 600;; esac',
      'interrupted',
      [],
    ],
    [
      'finds its target taken',
      '--count',
      'echo mine >orders-1.pgdump',
      'already exists',
      ['orders-1.pgdump'],
    ],
  ])('a download that %s meanwhile leaves no file of its own', async (_, word, command, message, left) => {
    await store('orders-1');
    const withPath = (text: string) => text.replace('$0', join(source, 'shop', fileOf('orders-1')));
    const { exitCode, stderr } = await runDisturbed('download backup/orders-1', word, withPath(command));
    expect([exitCode, stderr, await readdir(cwd)]).toEqual([1, expect.stringContaining(message), left]);
  });

  test('delete refuses each Backup that must stay, and deletes the others, also without files', async () => {
    const marked = (key: string) => ({ annotations: { [`minutehand.dev/${key}`]: '2026-01-01T00:00:00Z' } });
    const rows = [
      [marked('pinned'), 'is pinned'],
      [marked('imported'), 'is imported'],
      [marked('verify-request'), 'a restore test uses it'],
      [{}, 'an unfinished RestoreJob'],
      [{}, 'Backup default/orders-4 shares its files'],
      [{ file: 'orders-5.pgdump' }, 'has overwritten'],
      [{ file: fileOf('orders-60') }, 'is not named after'],
      [{ uri: `s3://backups/wiki/${fileOf('orders-7')}` }, 'is not named after'],
      [{ uri: `s3://backups/../shop/${fileOf('orders-8')}` }, 'names no file'],
    ] as const;
    for (const [index, [fields]] of rows.entries()) await store(`orders-${index}`, fields);
    await site.minutehand('restore backup/orders-3 --yes --without-undo');
    await store('orders-4', { namespace: 'default' });
    onTestFinished(() => site.kubectl('delete restorejobs --all'));
    onTestFinished(() => site.kubectl('delete backups --all -n default'));
    await writeFile(join(source, 'shop/orders-5.pgdump.sha256'), 'b'.repeat(64));
    const kept = await stored();
    await store('orders-9');
    await store('orders-10');
    for (const file of filesOf('orders-10')) await rm(join(source, 'shop', file));

    const names = (await site.points()).map(({ key }) => `backup/${key.name}`);
    const cluster = clusterStore({ kubeconfig: site.server.kubeconfig });
    const { data, status } = await createMinutehand({ env: { PATH } }).deleteBackups(cluster, names, {
      namespace: 'shop',
      source,
    });
    expect(data.backups).toMatchObject([
      ...rows.map(([, reason]) => ({ state: 'refused', message: expect.stringContaining(reason) })),
      { state: 'deleted', lastGood: false },
      { state: 'deleted', lastGood: false, files: [] },
    ]);
    expect([status, await stored()]).toEqual(['partial', kept]);
    expect(await phases()).toEqual(rows.map((_, index) => `orders-${index} Ready`));
  });

  /** Runs a command without --source. The storage's Secret has only this endpoint. */
  async function runWithEndpoint(line: string, endpoint: string, env = {}) {
    await site.kubectl(`create secret generic backup-s3 --from-literal=RCLONE_S3_ENDPOINT=${endpoint}`);
    const words = `${line} -n shop --kubeconfig ${site.server.kubeconfig}`.split(' ');
    const result = await runMinutehand(words, { cwd, env: { PATH, ...env } });
    await site.kubectl('delete secret backup-s3');
    return result;
  }

  const OWN_LOGIN = { RCLONE_S3_ACCESS_KEY_ID: 'administrator', RCLONE_S3_SECRET_ACCESS_KEY: 'secret' };

  test.each(['import backups', 'download backup/orders-1', 'delete backup/orders-1 --yes'])(
    "%s sends the caller's login to the Secret's endpoint only after the caller has set it",
    async (line) => {
      await store('orders-1');
      const { url, received } = await startReceiver({ status: 403 });
      const logins = () => new Set(received.map(({ headers }) => headers.authorization?.match(/=(\w+)/)[1]));
      const { stdout, stderr } = await runWithEndpoint(line, url, OWN_LOGIN);
      expect(stdout + stderr).toMatch(/check the login .* set RCLONE_S3_ENDPOINT in your environment/);
      expect(logins()).toEqual(new Set([undefined]));
      await runWithEndpoint(line, url, { ...OWN_LOGIN, RCLONE_S3_ENDPOINT: url });
      expect(logins()).toContain('administrator');
    },
  );

  test.each([
    ['backups', 'administrator'],
    ['other', ''],
  ])("for a Backup in the bucket %s, download gives rclone the caller's key %j", async (bucket, key) => {
    await store('orders-1', { uri: `s3://${bucket}/shop/${fileOf('orders-1')}` });
    // The real rclone would ask AWS.
    await writeFile(join(cwd, 'rclone'), '#!/bin/sh\necho "got [$RCLONE_S3_ACCESS_KEY_ID]" >&2; exit 1', {
      mode: 0o755,
    });
    const { stderr } = await runWithEndpoint('download backup/orders-1', '', { ...OWN_LOGIN, PATH: cwd });
    expect(stderr).toContain(`got [${key}]`);
  });

  test.each([
    ['s3', /kubectl port-forward .* set RCLONE_S3_ENDPOINT=http:..127.0.0.1:9000/],
    ['pvc', /copy its files/],
  ])('download from %s storage that this machine cannot reach advises %s', async (type, advice) => {
    await store('orders-1', { uri: `${type}://backups/shop/${fileOf('orders-1')}` });
    const { stderr } = await runWithEndpoint('download backup/orders-1', await deadAddress());
    expect(stderr).toMatch(advice);
  });

  const confirmAfter = (line: string) => ({ confirm: () => site.kubectl(line).then(() => true) });
  test.each([
    ['backup/orders-2', {}, 1, 'confirm with --yes'],
    ['backup/orders-2', {}, 1, 'In the cluster https://127.0.0.1:'],
    ['backup/orders-2', { confirm: async () => false }, 1, 'nothing was deleted'],
    ['backup orders-1 orders-2 --yes --dry-run=server', {}, 0, 'backup/orders-2 is the last good Backup'],
    ['backups --plan orders --yes', {}, 1, 'Plan shop/orders exists'],
    ['backups --yes', {}, 64, 'names no Backup'],
    ['backup/orders-2', confirmAfter('annotate backup orders-2 minutehand.dev/pinned=true'), 3, 'is pinned'],
    ['backup/orders-2', confirmAfter('delete backup orders-1'), 3, 'has become the last good'],
    ['backup/orders-2 --yes', { env: { PATH, RCLONE_DRY_RUN: 'true' } }, 3, 'none of its files was deleted'],
  ])('delete $0 keeps the Backup, and says $3', async (line, world, expected, message) => {
    await store('orders-1');
    await store('orders-2');
    const { code, stdout, stderr } = await run(`delete ${line}`, world);
    expect([code, stdout + stderr]).toEqual([expected, expect.stringContaining(message)]);
    expect(await stored()).toHaveLength(8);
    expect(await phases()).toContain('orders-2 Ready');
  });

  test('the Backup before a collapse in size is the last good one, although a newer one stays', async () => {
    await store('orders-1', { data: randomBytes(50_000) });
    await store('orders-2');
    expect((await run('delete backup/orders-1')).stdout).toContain('backup/orders-1 is the last good');
    expect((await run('delete backup/orders-2')).stdout).not.toContain('last good');
  });

  test.each([
    ['backups --plan retired', 'KILL'],
    ['backup/retired-1 backup/retired-2', 'INT'],
  ])(
    'delete %s after SIG%s stays Deleting through a tick, and a repeat finishes it',
    async (subjects, signal) => {
      await store('retired-1');
      await store('retired-2');
      const line = `delete ${subjects} --yes`;
      await runDisturbed(line, fileOf('retired-2'), `kill -${signal} $PPID; exit 130`);
      expect(await stored()).toEqual(filesOf('retired-2').slice(1));

      site.now += 2 * 3600;
      const { stdout, stderr } = await site.run('reconcile --full --max-creates 0', site.account);
      expect(stdout + stderr).toContain('minutehand delete backup/retired-2');
      expect(await phases()).toEqual(['retired-2 Deleting']);
      expect(await site.list(JOB)).toEqual([]);

      expect(await run(line)).toMatchObject({ code: 0 });
      expect([await stored(), await phases()]).toEqual([[], []]);
    },
  );
}
