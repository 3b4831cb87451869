import { once } from 'node:events';
import { existsSync } from 'node:fs';
import { readFile, writeFile } from 'node:fs/promises';
import { type AddressInfo, createServer } from 'node:net';
import { execa } from 'execa';
import { expect, onTestFinished, test } from 'vitest';
import { backupDestinationOfPlan } from '#app/backups/import/destinations.ts';
import { storedBackups } from '#app/backups/import/stored-backups.ts';
import { recordedParameters } from '#backups/api/parameters.ts';
import { renderTemplate } from '#backups/driver/templates/template.ts';
import { restorePointOf } from '#backups/restore/restore-point.ts';
import { observedOf, referentsOf } from '#core/model/referents.ts';
import { keyOf } from '#core/object/key.ts';
import { PATH } from '#test/cluster/backups/services.ts';
import { until } from '#test/cluster/support/until.ts';
import { freePort } from '#test/support/free-port.ts';
import { describeWith, suiteResources } from '#test/system/strategies/pods.ts';
import { fails, passes } from '#test/system/strategies/stored-dumps.ts';
import { documentedCommands } from './contract.ts';
import { refusing } from './refusals.ts';
import { ChartSite, chartObjects } from './site.ts';

describeWith(['helm', 'rclone', 'busybox'], "a user's own command class", async () => {
  const { directory } = await suiteResources();
  const valuesWith = (parameters) => ({
    classes: { tally: { type: 'command', image: 'tally:2', parameters } },
  });
  const classOf = async (parameters) =>
    (await chartObjects(valuesWith(parameters))).find(({ metadata }) => metadata.name === 'tally');
  const bare = await classOf({});
  /** Adds the parameters as the chart would, because each rendering costs more than a backup. */
  function setupOf(parameters) {
    const strategies = bare.spec.strategies.map((one) => ({
      ...one,
      parameters: { ...one.parameters, ...parameters },
    }));
    return { className: 'tally', values: valuesWith({}), objects: [{ ...bare, spec: { strategies } }] };
  }
  async function backedUp(parameters) {
    const site = await ChartSite.open(setupOf(parameters), await directory());
    expect(await site.take()).toMatchObject(passes());
    return site;
  }
  const MISTAKEN = { dump: 'echo data', restore: 'echo mistaken >&2; false', test: 'false' };

  test('the chart passes the parameters of a class on as they are', async () => {
    const dump = `echo "$DATA_PATH" '{{ a }} ä}\\\t' |\n  gzip >>"$CONTENTS" && : <&2`;
    const parameters = { ...MISTAKEN, dump, atomic: 'true' };
    expect([await classOf(parameters)]).toEqual(setupOf(parameters).objects);
  });

  test('corrected restore and test commands reach a stored Backup, also without its Plan', async () => {
    const site = await backedUp(MISTAKEN);
    expect(await site.health()).toMatchObject({ state: 'healthy' });
    expect(await site.restoreNewest()).toMatchObject({ ...fails('mistaken'), isRetried: false });
    await site.use(setupOf({ ...MISTAKEN, restore: 'grep data', test: 'grep data' }));
    expect(await site.verify()).toMatchObject(passes());
    expect(await site.restoreNewest()).toMatchObject(passes());
    site.store.remove(keyOf(site.first('Plan')));
    expect(await site.restoreNewest()).toMatchObject(passes());
  });

  test('after a change of the dump command, a stored Backup keeps its own restore command', async () => {
    const site = await backedUp({ dump: 'echo data', restore: 'grep data' });
    await site.use(setupOf({ dump: 'echo data | gzip', restore: 'gzip -d' }));
    expect(await site.restoreNewest()).toMatchObject(passes());
  });

  test("DB_CA_FILE names the Secret's ca.crt", async () => {
    const setup = setupOf({ dump: 'cat "$DB_CA_FILE"' });
    const site = await ChartSite.open(
      { ...setup, secrets: { db: { 'ca.crt': 'the CA' } } },
      await directory(),
    );
    expect(await site.take()).toMatchObject(passes());
    expect(await readFile(site.artifactPath(), 'utf8')).toBe('the CA');
  });

  async function refusedClass(more = {}) {
    const listener = createServer((socket) => socket.resume().on('error', () => {}));
    await once(listener.listen(0, '127.0.0.1'), 'listening');
    onTestFinished(() => void listener.close());
    const port = `${(listener.address() as AddressInfo).port}`;
    const connect = ': <"/dev/tcp/$DB_HOST/$DB_PORT"';
    const setup = setupOf({ dump: `${connect}; echo data`, restore: connect });
    const secrets = { db: { host: '127.0.0.1', port }, ...more };
    const site = await ChartSite.open({ ...setup, secrets }, await directory());
    return { site, server: await refusing(site, directory) };
  }

  test('the commands start once the server accepts connections, and SIGTERM before that changes nothing', async () => {
    const { site, server } = await refusedClass();
    expect(await server.opensLate(() => site.take())).toMatchObject(passes());
    expect(await server.cancelsRestore()).toMatchObject({ outcome: 'unchanged', isRetried: true });
    expect(await server.opensLate(() => site.restoreNewest())).toMatchObject(passes());
  });

  test.each([
    ['2', 'Connection refused', true],
    ['soon', 'CONNECT_WAIT_SECONDS must be a whole number', false],
  ])(
    'with CONNECT_WAIT_SECONDS=%s and a closed port, a backup fails with "%s"',
    async (seconds, text, hasWaited) => {
      const own = { DB_HOST: '127.0.0.1', DB_PORT: `${await freePort()}`, CONNECT_WAIT_SECONDS: seconds };
      const { site, server } = await refusedClass({ 'db-backup': own });
      expect(await server.staysClosed(() => site.take())).toMatchObject({ ...fails(text), hasWaited });
    },
  );

  test('a restore command that is killed is retried', async () => {
    const site = await backedUp({ dump: 'echo data', restore: 'kill -9 $$' });
    expect(await site.restoreNewest()).toMatchObject({ ...fails('interrupted'), isRetried: true });
  });

  test.each([
    [99, 'false', 'unchanged', 'Sorry. The target was not changed.'],
    [98, 'true', 'partly-changed', 'has failed. Sorry.; see'],
    [3, 'true', 'unchanged', 'exited with 3: Sorry. The target was not changed.'],
    [3, 'false', 'partly-changed', 'exited with 3: Sorry. The restore is not atomic'],
  ])('the status %i with atomic=%s gives the outcome %s', async (status, atomic, outcome, message) => {
    const site = await backedUp({ dump: 'echo data', restore: `echo Sorry >&2; exit ${status}`, atomic });
    expect(await site.restoreNewest()).toMatchObject({ ...fails(message), outcome, isRetried: false });
  });

  const TRAP = (status: number) =>
    `trap "sleep 0.2; touch $MARKS/undone; exit ${status}" TERM; touch $MARKS/loading; for i in $(seq 200); do sleep 0.1 || true; done`;
  test.each([
    ['a trap that exits with 99', 'unchanged', TRAP(99)],
    ['a trap that exits with 0', 'partly-changed', TRAP(0)],
    ['a program that cleans up', 'partly-changed', `sh -c '${TRAP(1)}'; true`],
  ])('a cancelled restore waits for %s, and is %s', async (_, outcome, command) => {
    const marks = await directory();
    const site = await backedUp({ dump: 'echo data', restore: `export MARKS=${marks}; ${command}` });
    const cancel = new AbortController();
    const result = site.restoreNewest({}, cancel.signal);
    await until('the load starts', () => existsSync(`${marks}/loading`) || undefined);
    cancel.abort('SIGTERM');
    expect(await result).toMatchObject({ ok: false, outcome, isRetried: true });
    expect(existsSync(`${marks}/undone`)).toBe(true);
  });

  async function backedUpFile() {
    const data = await directory();
    await writeFile(`${data}/a`, 'first');
    const commands = { dump: 'cat "$DATA_PATH"', restore: 'cat >new; mv -f new "$DATA_PATH"' };
    const setup = { ...setupOf(commands), claims: { data }, parameters: { dataClaim: 'data', path: 'a' } };
    const site = await ChartSite.open(setup, await directory());
    await site.take();
    return { site, data };
  }

  test("a restore aimed elsewhere by today's Plan leaves that file alone", async () => {
    const { site, data } = await backedUpFile();
    await writeFile(`${data}/b`, 'unrelated');
    await site.use({ ...site.setup, parameters: { dataClaim: 'data', path: 'b' } });
    expect(await site.restoreNewest()).toMatchObject({ ...fails('would overwrite b'), outcome: 'unchanged' });
    expect(await readFile(`${data}/b`, 'utf8')).toBe('unrelated');
  });

  test('a repeated restore is exact', async () => {
    const { site, data } = await backedUpFile();
    for (const text of ['second', 'third']) {
      await writeFile(`${data}/a`, text);
      expect(await site.restoreNewest()).toMatchObject(passes());
      expect(await readFile(`${data}/a`, 'utf8')).toBe('first');
    }
  });

  test.each([
    ['excluded logs', { excluded: ['logs'] }, 'Succeeded'],
    ['unchecked The index.', { unchecked: ['The index.'] }, 'Succeeded'],
    ['uncertain Views.', { uncertain: ['Views.'] }, 'BackupWarning'],
    ['missing "ä}\\\tb', { missing: ['"ä}\\ b'] }, 'BackupIncomplete'],
    ['stale Behind.\nlagSeconds 90\nlagSeconds 0', { stale: ['Behind.'], lagSeconds: 90 }, 'BackupStale'],
  ])('the facts %j become the record %j and the health reason %s', async (lines, contents, reason) => {
    const site = await backedUp({ dump: `echo data; echo '${lines}' >>"$CONTENTS"` });
    expect(site.newest().contents).toEqual(contents);
    const text = await readFile(`${site.artifactPath()}.json`, 'utf8');
    const files = new Map(Object.entries({ 'a.dump': { sizeBytes: 5 }, 'a.dump.json': { text } }));
    const destination = {
      namespace: 'shop',
      plan: 'nightly',
      extension: '.dump',
      parameters: {},
      parametersFor: () => ({}),
    };
    const [{ backup }] = storedBackups(files, [destination], site.now);
    expect(restorePointOf(backup), 'after an import').toMatchObject({
      contents,
      warnings: site.newest().warnings,
    });
    expect((await site.health()).reason).toBe(reason);
  });

  test.each([
    ['mariadb', 'mariadb'],
    ['deleted', 'mysql'],
  ])(
    'under a Plan of the class mysql, a dump of the class %s is imported as %s',
    async (backupClassName, format) => {
      const site = await backedUp({ dump: 'echo data' });
      const record = JSON.parse(await readFile(`${site.artifactPath()}.json`, 'utf8'));
      const text = JSON.stringify({ ...record, backup: { ...record.backup, backupClassName } });
      await site.use({ ...site.setup, className: 'mysql' });
      const referents = referentsOf(observedOf(site.store.objects().map((object) => ({ object }))));
      const destination = backupDestinationOfPlan(site.first('Plan'), referents, renderTemplate);
      const files = new Map(Object.entries({ 'a.dump': { sizeBytes: 5 }, 'a.dump.json': { text } }));
      const [{ backup }] = storedBackups(files, [destination], site.now);
      expect(recordedParameters(backup)).toEqual({
        claim: 'backups',
        format,
        image: expect.stringContaining(format),
        imagePattern: expect.stringContaining(format),
      });
    },
  );

  test('a thousand databases shorten their list, and hide neither the checksum nor missing data', async () => {
    const dump = 'echo data; { seq -f "databases tenant_%g" 1000; echo missing One.; } >>"$CONTENTS"';
    expect((await backedUp({ dump })).newest()).toMatchObject({
      checksum: expect.stringMatching(/^sha256:/),
      contents: { missing: ['One.'], truncated: ['databases'] },
    });
  });

  test("the manual's commands download, check and decrypt an artifact, and reject a changed one", async () => {
    const secrets = { 'backup-encryption': { PASSPHRASE: 'open sesame' } };
    const site = await ChartSite.open({ ...setupOf({ dump: 'echo data' }), secrets }, await directory());
    await site.take();
    const [cwd, KEY] = [await directory(), site.artifactPath()];
    const run = async (heading) =>
      execa('sh', ['-ec', await documentedCommands('docs/backups/storage.md', heading)], {
        cwd,
        env: { PATH, KEY },
      });
    await writeFile(`${cwd}/passphrase.txt`, 'open sesame\n');
    await run('Download without Minutehand');
    expect(await readFile(`${cwd}/dump`, 'utf8')).toBe('data\n');
    await writeFile(KEY, 'overwritten');
    await expect(run('Download without Minutehand')).rejects.toThrow('FAILED');
  });
});
