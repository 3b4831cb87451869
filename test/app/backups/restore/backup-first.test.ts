import { setTimeout } from 'node:timers/promises';
import { expect, test } from 'vitest';
import { restore } from '#app/backups/restore/restore.ts';
import { restoreMany } from '#app/backups/restore/restore-many.ts';
import { PLAN } from '#backups/api/resources.ts';
import { isOpenOrder } from '#backups/restore/open-restores.ts';
import { nodePorts } from '#node-ports.ts';
import { nameOf } from '#test/backups/driver/support/site.ts';
import { modeOf, SHIPPED, StorageCluster, variablesOf } from '#test/backups/driver/support/storage-site.ts';
import { runMinutehand } from '#test/support/run-cli.ts';

const FIRST = 'plan/nightly --yes';

class Site extends StorageCluster {
  /** How the next dumps end. */
  dump = { exitCode: 0, contents: { databases: ['orders', "o'wiki"] } };

  protected override async runPod(job) {
    if (modeOf(job) !== 'backup') return super.runPod(job);
    const { exitCode, contents, sizeBytes = 100 } = this.dump;
    const report = JSON.stringify({ sizeBytes, checksum: 'sha256:0', contents });
    return [{ name: 'dump', exitCode, message: exitCode === 0 ? report : 'The dump has stopped.' }];
  }

  /** Runs `restore`, and calls `step` while an order is open. */
  async command(line: string, io = {}, step = () => this.runPods().then(() => this.tick())) {
    const argv = `restore ${line} -n shop --config config.yaml`.split(' ');
    const running = runMinutehand(argv, {
      clock: () => this.now * 1000,
      readText: async () => 'jobDriver: manage',
      openCluster: async () => ({ ok: true, store: { ...this.store, diagnostics: () => [] } }),
      ...io,
    });
    return this.until(running, step);
  }

  /** Calls a method of the library, and runs the ticks that it waits for. */
  library(method, subject, options = {}) {
    const openCluster = async () => ({ ok: true, store: { ...this.store, diagnostics: () => [] } });
    const ports = { ...nodePorts({ cwd: '.', env: {}, stop: new AbortController().signal }), openCluster };
    const all = {
      namespace: 'shop',
      config: { jobDriver: 'manage' },
      now: new Date(this.now * 1000),
      ...options,
    };
    return this.until(method({ ports, ref: { kind: 'cluster' }, options: all }, subject), () => this.work());
  }

  private async until(running, step) {
    while (!(await Promise.race([running, setTimeout(20)])))
      if ([...this.all('BackupJob'), ...this.all('RestoreJob')].some(isOpenOrder)) await step();
    return running;
  }

  undoJobs() {
    return this.all('BackupJob').filter((one) => nameOf(one).endsWith('-undo'));
  }

  restoredBackups() {
    return this.all('RestoreJob').map(({ spec }) => spec.backupRef.name);
  }

  addStaging() {
    this.put({ ...this.first('Redis'), metadata: { name: 'staging', namespace: 'shop' } });
  }
}

const withBackup = (annotations = {}) => new Site(annotations, SHIPPED).backUp();

test.concurrent.each([{}, { suspend: 'true' }, { 'concurrency-policy': 'Forbid' }, { verify: 'each' }])(
  'with the Plan annotations %j, the target is backed up and then restored, and its undo Backup is not tested',
  async (annotations) => {
    const site = await withBackup(annotations);
    const [before, undo] = [site.ran.length, `nightly-${site.now}-undo`];
    const { code, stdout, stderr } = await site.command(FIRST);
    expect(code, stderr).toBe(0);
    expect(stdout).toContain(`To undo it: minutehand restore backup/${undo} -n shop`);
    await site.work();
    expect(site.ran.slice(before).filter((mode) => mode !== 'check')).toEqual(['backup', 'restore']);
    expect(site.restoredBackups()).toEqual(['nightly-1-manual']);
  },
);

test.concurrent('a Backup that expires while the target is backed up is still restored', async () => {
  const site = await (await withBackup()).backUp(2);
  site.annotate(site.first('Plan'), { retention: 'daily=1' });
  const { code, stderr } = await site.command('backup/nightly-1-manual --yes --wait 5m');
  expect(code, stderr).toBe(0);
  await site.work();
  expect(site.backups().map(nameOf)).not.toContain('nightly-2-manual');
});

test.concurrent('a backup that begins during the undo Backup delays the restore', async () => {
  const site = await withBackup();
  let hasBegun = false;
  const { code, stderr } = await site.command(FIRST, {}, async () => {
    await site.work();
    if (hasBegun) return;
    hasBegun = true;
    site.requestBackup();
    // The command reads the undo Backup's result meanwhile.
    await setTimeout(1500);
  });
  expect([code, site.restoredBackups()], stderr).toEqual([0, ['nightly-1-manual']]);
});

test.concurrent("with --target and parameters, the target's Plan backs up the same server, and the undo names the same database", async () => {
  const site = await withBackup();
  site.addStaging();
  const { status: _status, ...plan } = site.first('Plan');
  const spec = { ...plan.spec, applicationRef: { kind: 'Redis', name: 'staging' } };
  site.put({ ...plan, metadata: { name: 'stage', namespace: 'shop' }, spec });
  const undo = `stage-${site.now}-undo`;
  const { stdout } = await site.command(
    `${FIRST} --target Redis/staging --parameter database=o'wiki --parameter port=6432`,
  );
  expect(stdout).toContain(
    String.raw`restore backup/${undo} --parameter port=6432 --parameter 'database=o'\''wiki' -n shop`,
  );
  expect(site.undoJobs()).toMatchObject([{ spec: { applicationRef: { name: 'staging' } } }]);
  const job = site.all('Job').find((one) => nameOf(one) === `${undo}-backup`);
  expect(Object.values(variablesOf(job))).toContain('6432');
});

test.concurrent.each([
  ['a failed dump', { exitCode: 1 }, '', 'The dump has stopped'],
  [
    'a database that the Plan excludes',
    { exitCode: 0, contents: { databases: ['other'], excluded: ['database orders'] } },
    ' --parameter database=orders',
    'leaves out orders',
  ],
  ['a target without a Plan', {}, ' --target Redis/staging', 'Redis staging has no Plan', ' --backup-first'],
])(
  '%s skips the application, and the printed command restores it',
  async (_title, dump, flags, cause, more) => {
    const site = Object.assign(await withBackup(), { dump });
    site.addStaging();
    const { code, stdout, stderr } = await site.command(FIRST + flags + (more ?? ''));
    expect([code, stderr, site.restoredBackups()]).toEqual([1, expect.stringContaining(cause), []]);
    const printed = /without an undo: minutehand restore (.*) -n shop/.exec(stdout)[1];
    expect(printed).toBe(`backup/nightly-1-manual${flags} --without-undo`);
    expect((await site.command(`${printed} --yes`)).code).toBe(0);
    await site.work();
    expect(site.first('Plan').status?.lastFailureTime).toBeUndefined();
  },
);

test.concurrent('a server without databases is restored without an undo Backup, but fails an ordinary backup', async () => {
  const site = Object.assign(await withBackup(), { dump: { exitCode: 66 } });
  const { code, stdout } = await site.command(`${FIRST} --wait 5m -o json`);
  expect(JSON.parse(stdout).restores).toMatchObject([{ state: 'succeeded', undo: { state: 'not-needed' } }]);
  expect([code, site.undoJobs()]).toEqual([0, []]);
  await site.backUp();
  expect(site.all('BackupJob').at(-1).status.conditions).toMatchObject([{ reason: 'BackupFailed' }]);
});

test.concurrent.each([
  ["orders, o'wiki", 0, ['nightly-1-manual']],
  ['billing', 1, []],
])(
  'if the server lacks the databases %s of the Plan, restore exits with %i',
  async (databases, code, restored) => {
    const site = Object.assign(await withBackup(), { dump: { exitCode: 66 } });
    site.annotate(site.first('Plan'), { 'parameter.databases': databases });
    const result = await site.command(FIRST);
    expect([result.code, site.restoredBackups()], result.stderr).toEqual([code, restored]);
  },
);

test.concurrent("if the class now names only a missing database, the Backup's own are not overwritten", async () => {
  const site = Object.assign(await withBackup(), { dump: { exitCode: 66 } });
  const backupClass = structuredClone(site.first('BackupClass'));
  for (const { parameters } of backupClass.spec.strategies) parameters.databases = 'billing';
  site.put(backupClass);
  const { code, stderr } = await site.command(FIRST);
  expect([code, stderr, site.restoredBackups()]).toEqual([
    1,
    expect.stringContaining('leaves out orders'),
    [],
  ]);
});

test.concurrent.each([
  ['an interruption', '', true],
  ['a timeout', ' --wait 1s', false],
])('%s during the backup restores nothing, and prints the command again', async (_title, flags, stops) => {
  const site = await withBackup();
  const isStopped = () => stops && site.undoJobs().length > 0;
  const { code, stdout, stderr } = await site.command(FIRST + flags, { isStopped }, async () => {});
  await site.work();
  expect([code, stderr, site.restoredBackups()]).toEqual([1, expect.stringContaining('is not finished'), []]);
  expect(stdout).not.toMatch(/could not be backed up|--without-undo/);
  const printed = /restore again: minutehand restore (.*) -n shop/.exec(stdout)[1];
  expect(printed).toBe(`backup/nightly-1-manual${flags.replace('wait ', 'wait=')}`);
  await site.command(`${printed.replace('1s', '1m')} --yes`);
  await site.work();
  expect([site.undoJobs().length, site.restoredBackups()]).toEqual([2, ['nightly-1-manual']]);
});

test.concurrent.each([
  ['plan/nightly', ['default', true], 1, 1],
  ['plan/nightly', [false, true], 0, 1],
  ['plan/nightly', ['default', 'default'], 0, 0],
  ['plan/nightly --backup-first', [true], 1, 1],
  ['plan/nightly --target Redis/staging', [true], 0, 1],
  ['plan/nightly --yes', [], 1, 1],
  ['plan/nightly --yes --backup-first', [], 1, 1],
  ['plan/nightly --yes --without-undo', [], 0, 1],
  ['plan/nightly --without-undo', [true], 0, 1],
  ['plan/nightly --dry-run=client', [], 0, 0],
  ['plan/nightly --backup-first --dry-run=client', [], 0, 0],
])(
  'at a terminal, restore %s with the answers %j makes %i backups and %i restores',
  async (line, answers, backups, restores) => {
    const site = await withBackup();
    site.addStaging();
    let asked = 0;
    async function confirm(_question, byDefault = false) {
      const answer = answers[asked++];
      return answer === 'default' ? byDefault : answer;
    }
    await site.command(line, { confirm });
    expect([asked, site.undoJobs().length, site.restoredBackups().length]).toEqual([
      answers.length,
      backups,
      restores,
    ]);
  },
);

test.concurrent('restore --lost --wait during its first restore waits for that one, and starts nothing', async () => {
  const site = await withBackup();
  site.annotate(site.first('Backup'), { recovered: '2026-01-01T00:00:00Z' });
  await site.command('--lost --yes --without-undo', {}, async () => {});
  let isWaiting = false;
  const isStopped = () => {
    isWaiting = true;
    return false;
  };
  const { code, stdout } = await site.command(
    '--lost --yes --wait 5m',
    { isStopped },
    async () => isWaiting && site.work(),
  );
  expect(stdout).toMatch(/is already restoring it.* succeeded/s);
  expect([code, site.undoJobs(), site.restoredBackups()]).toEqual([0, [], ['nightly-1-manual']]);
});

test.concurrent.each([
  ['--lost', 101, 'refused'],
  ['--lost', 50, 'refused'],
  ['--lost', 49, 'created'],
  ['--lost backup/nightly-1-manual', 50, 'refused'],
  ['--lost backup/nightly-1-manual', 49, 'created'],
  ['backup/nightly-1-manual', 101, 'created'],
  ['plan/nightly', 101, 'created'],
])('restore %s of 100 bytes, after an undo Backup of %i bytes, is %s', async (subject, sizeBytes, state) => {
  const site = await withBackup();
  site.annotate(site.first('Backup'), { recovered: '2026-01-01T00:00:00Z' });
  site.dump = { ...site.dump, sizeBytes };
  const { stdout } = await site.command(`${subject} --yes -o json`);
  expect(JSON.parse(stdout).restores).toMatchObject([{ state, undo: { state: 'taken' } }]);
  expect(site.restoredBackups()).toHaveLength(state === 'created' ? 1 : 0);
});

test.concurrent.each([
  ['', false],
  [' --without-undo', true],
])(
  'restore --lost --yes%s of a server without databases says that it is unchecked: %s',
  async (flags, says) => {
    const site = Object.assign(await withBackup(), { dump: { exitCode: 66 } });
    site.annotate(site.first('Backup'), { recovered: '2026-01-01T00:00:00Z' });
    const { code, stderr } = await site.command(`--lost --yes${flags}`);
    expect([code, stderr.includes('unchecked'), site.restoredBackups().length]).toEqual([0, says, 1]);
  },
);

test.concurrent('a target without a Plan is restored with a warning that there is no undo', async () => {
  const site = await withBackup();
  site.addStaging();
  const { code, stderr } = await site.command(`${FIRST} --target Redis/staging`);
  expect([code, stderr]).toEqual([0, expect.stringContaining('has no Plan, so no undo Backup is taken')]);
});

test.concurrent('if the Plans cannot be read, --yes restores nothing', async () => {
  const site = await withBackup();
  site.store.setListing(PLAN, { state: 'unreadable', reason: '403' });
  const { code, stdout } = await site.command('backup/nightly-1-manual --yes');
  expect([code, stdout, site.restoredBackups()]).toEqual([1, expect.stringContaining('--without-undo'), []]);
});

test.concurrent.each([
  ['restore', {}, 1, restore, 'nightly-1-manual'],
  ['restore', { backupFirst: false }, 0, restore, 'nightly-1-manual'],
  ['restoreMany', {}, 1, restoreMany, ['plan/nightly']],
  ['restoreMany', { backupFirst: false }, 0, restoreMany, ['plan/nightly']],
])("the library's %s with %j takes %i undo Backups", async (_name, options, count, method, subject) => {
  const site = await withBackup();
  const { status } = await site.library(method, subject, options);
  expect([status, site.undoJobs().length, site.restoredBackups().length]).toEqual(['complete', count, 1]);
});

test.concurrent("the library's restore rejects if the undo Backup fails, and names the option that declines it", async () => {
  const site = Object.assign(await withBackup(), { dump: { exitCode: 1 } });
  await expect(site.library(restore, 'nightly-1-manual')).rejects.toThrow(
    /has stopped.*`backupFirst` to false/s,
  );
  expect(site.restoredBackups()).toEqual([]);
});

test.concurrent("while both pods wait for their tick, only the restore's is reported as pod Succeeded", async () => {
  const site = await withBackup();
  let shown = '';
  const stderr = {
    isTerminal: false,
    write(text) {
      shown += text;
    },
  };
  let ended = 0;
  await site.command(`${FIRST} --wait 5m`, { stderr }, async () => {
    await site.tick();
    await site.runPods();
    ended += 1;
    while (shown.split('the next tick records').length <= ended) {
      // The command reads the pods again after five seconds.
      site.now += 5;
      await setTimeout(500);
    }
    await site.work();
  });
  expect(shown.match(/.*pod Succeeded/g)).toEqual([expect.stringContaining('RestoreJob')]);
  expect(shown).toMatch(/-undo: .*nothing is restored yet/);
});
