/** Runs the commands of the guide to exports. The controllers of Flux and Argo CD do not run. */

import { readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { execa } from 'execa';
import { expect } from 'vitest';
import { parse, stringify } from 'yaml';
import { blocksOf, sectionOf } from '#test/cluster/readme/blocks.ts';
import { readAssets } from '#test/cluster/support/assets.ts';
import { sharedBundle } from '#test/support/build-bundle.ts';
import { temporaryFolder } from '#test/support/temporary-folder.ts';
import { NEXT_VERSION, type Site, testOnSite } from './site.ts';

const GUIDE = readFileSync('docs/guides/export.md', 'utf8');
const BACKUP = {
  apiVersion: 'backups.cozystack.io/v1alpha1',
  kind: 'Backup',
  metadata: { name: 'db-1', namespace: 'shop' },
  spec: {
    applicationRef: { apiGroup: 'apps', kind: 'StatefulSet', name: 'db' },
    strategyRef: {
      apiGroup: 'jobdriver.backups.cozystack.io',
      kind: 'JobBackupStrategy',
      name: 'postgres-s3',
    },
    takenAt: '2026-01-01T03:00:00Z',
  },
};

/** The blocks of a section, also those in a list. */
function blocks(heading: string, wanted = 'sh'): string[] {
  const section = sectionOf(GUIDE, heading).replace(/^ {3}/gm, '');
  return blocksOf(section).flatMap(({ language, text }) => (language === wanted ? text : []));
}

const [APPLY] = blocks('Apply with kubectl');
const [EXPORT_AGAIN] = blocks('Change or upgrade');

/** A shell in an empty repository, with the site's cluster. */
async function openShell(site: Site) {
  const cwd = await temporaryFolder();
  const PATH = [site.env.PATH, dirname(readAssets().path('kubectl')), '/usr/bin', '/bin'].join(':');
  async function run(commands: string, { bundle = sharedBundle() } = {}): Promise<string> {
    const script = `minutehand() { '${process.execPath}' '${bundle}' "$@"; }\n${commands}`;
    const options = { cwd, env: { ...site.env, PATH }, extendEnv: false, all: true } as const;
    const { all } = await execa('bash', ['-euc', script], options);
    return all;
  }
  function setValues(text: string): void {
    const file = join(cwd, 'minutehand/values.yaml');
    writeFileSync(file, stringify({ ...parse(readFileSync(file, 'utf8')), ...parse(text) }));
  }
  return { run, setValues };
}

testOnSite(
  'an export runs ticks after its first apply and an upgrade, and its removal keeps the Backup',
  async (site) => {
    const { run } = await openShell(site);
    await site.createNamespace('shop');
    await run(blocks('Write the export')[0] + APPLY);
    await site.tick();
    await site.kubectl('create -f -', BACKUP);

    const rejected = await site.minutehand('install --yes');
    expect(rejected).toMatchObject({
      code: 1,
      output: expect.stringContaining('this installation is an export'),
    });

    await run(EXPORT_AGAIN + APPLY, { bundle: await site.buildNextVersion() });
    expect((await site.cronJob()).metadata.labels['app.kubernetes.io/version']).toBe(NEXT_VERSION);
    await site.tick();

    await run(blocks('Remove it')[0]);
    expect(await site.kubectl('get cronjobs,backupclasses,jobbackupstrategies,backups -A -o name')).toBe(
      'backup.backups.cozystack.io/db-1\n',
    );
  },
);

testOnSite(
  "the hints of status and notify test name an export's steps, which end the problems",
  async (site) => {
    const { run, setValues } = await openShell(site);
    const status = () => run('minutehand status -n shop -o json');
    await site.createNamespace('shop');
    await run(`minutehand install --export minutehand\n${APPLY}`);
    await site.tick();
    await site.kubectl('create -f test/fixtures/install/handed-over.yaml');
    expect(await status()).toContain(
      'value handover (edit values.yaml, run minutehand install --export DIR, and apply',
    );

    setValues(`handover: [cronJob]\nworkloadNamespaces: [shop]\n${blocks('Add alerts', 'yaml')[0]}`);
    await run(EXPORT_AGAIN + APPLY);
    await site.kubectl('delete rolebinding minutehand.minutehand.workloads -n shop');
    expect(await status()).toContain('apply the export again, so that ticks may create Jobs');
    await run(APPLY);
    expect(await status()).not.toContain('Misconfigured');

    const { output } = await site.minutehand('notify test');
    expect(output).toContain('--in-cluster');
    expect(output).not.toContain('helm test');
  },
);

testOnSite('a release of install moves to an export, which keeps its CronJob and Backup', async (site) => {
  const { run } = await openShell(site);
  await site.createNamespace('shop');
  await site.install('--jobs-in shop --bucket backups --slack - --wait 0s', {
    input: 'https://hooks.example/SECRET',
  });
  await site.kubectl('create -f -', BACKUP);
  const uids = () => site.kubectl('get cronjobs,backups -A -o jsonpath={.items[*].metadata.uid}');
  const before = await uids();

  const [, flags] = /`minutehand install (--set notifications.*?)`/.exec(GUIDE);
  await site.install(`${flags} --wait 0s`);
  const [exportValues, deleteRecords] = blocks('Move from `install`');
  await run(exportValues + APPLY.replaceAll('--server-side', '$& --force-conflicts') + deleteRecords);
  expect(await run('cat minutehand/values.yaml')).not.toContain('SECRET');
  expect((await site.helm('history minutehand')).output).toContain('not found');
  expect(await uids()).toBe(before);
  await run(EXPORT_AGAIN + APPLY);
  await site.tick();
});
