import { createHash, randomUUID } from 'node:crypto';
import { once } from 'node:events';
import { writeFileSync } from 'node:fs';
import { chmod, mkdir, readdir, readFile, rm, stat, truncate, utimes, writeFile } from 'node:fs/promises';
import { createServer as createHttpServer, request as forward } from 'node:http';
import { createServer } from 'node:net';
import { dirname, join } from 'node:path';
import { execa } from 'execa';
import { beforeAll, expect, onTestFinished, test } from 'vitest';
import type { ArtifactState } from '#backups/storage/artifact-state.ts';
import { runContainers, type Secrets } from '#test/cluster/backups/container.ts';
import { startS3 } from '#test/cluster/backups/services.ts';
import { freePort } from '#test/support/free-port.ts';
import { podOf } from './pod-of.ts';
import { describeWith, suiteResources } from './pods.ts';
import { lossIn } from './reported-loss.ts';

const sha256 = (bytes: string | Buffer) => createHash('sha256').update(bytes).digest('hex');
const failure = (message: RegExp) => ({ exitCode: 1, message: expect.stringMatching(message) });
const passphrase = (PASSPHRASE: string) => ({ 'backup-encryption': { PASSPHRASE } });
const PHRASE = '-open $esame "ü"';
const RECORD = { name: 'a $$ $(URI) %s \\n', checksum: 'nested', sizeBytes: 1 };
const RESTORED = { exitCode: 0, output: 'customers\nowners' };

describeWith(['rclone', 'busybox'], 'backup storage', async () => {
  const { directory, start } = await suiteResources();
  const [buckets, volume] = [await directory(), await directory()];
  const { endpoint, secret } = await startS3(start, buckets);
  const s3 = (settings = {}) => ({ 'backup-s3': { ...secret, ...settings } });

  /** The Secret of a proxy that answers the chosen requests with an error, and forwards the others. */
  async function behindProxy(isRejected: (line: string) => boolean, status?, code?, sentence?) {
    const error = `<Error><Code>${code}</Code><Message>${sentence}</Message></Error>`;
    const proxy = createHttpServer((request, response) => {
      const { method, url, headers } = request;
      const relay = (answer) => answer.pipe(response.writeHead(answer.statusCode, answer.headers));
      if (isRejected(`${method} ${url}`))
        request.resume().on('end', () => response.writeHead(status).end(error));
      else request.pipe(forward(endpoint + url, { method, headers }, relay));
    }).listen(0, '127.0.0.1');
    onTestFinished(() => void proxy.close());
    await once(proxy, 'listening');
    return s3({ RCLONE_S3_ENDPOINT: `http://127.0.0.1:${proxy.address().port}` });
  }

  /** For each destination, the line of an intact artifact that replaces the deleted ones. */
  const replacements: Record<string, string> = {};
  beforeAll(async () => {
    for (const destination of ['s3', 'volume'])
      replacements[destination] = (await stored(destination)).line();
  });

  /** A Backup that is not stored yet, by default in a namespace of its own. */
  function backupOn(destination: string, parameters = {}, Namespace: string = randomUUID(), Name = 'orders') {
    const Parameters = { bucket: 'backups', claim: 'backups', ...parameters };
    const job = { Name, Namespace, UID: `${randomUUID()}`, Record: JSON.stringify(RECORD) };
    const root = destination === 's3' ? `s3://${Parameters.bucket}` : 'pvc://backups';
    const artifact = {
      URI: `${root}/${Namespace}/${Name}.${job.UID.slice(0, 8)}.pgdump`,
      Checksum: '',
      SizeBytes: '-',
    };
    const record = { Name: job.Name, Namespace, Artifact: artifact };
    const file = (suffix = '') =>
      artifact.URI.replace('s3:/', buckets).replace('pvc://backups', volume) + suffix;
    const run = async (template: string, secrets: Secrets = {}, data = '', more = {}) => {
      const pod = podOf(
        `postgres-${destination}`,
        template,
        { Parameters, Release: { Name: 'orders' }, BackupJob: job, Backup: record, ...more },
        { dump: `echo ${data} >dump; echo owners >roles`, restore: 'cat *' },
      );
      return (await runContainers(pod, { ...s3(), ...secrets }, { backups: volume })).at(-1);
    };
    return {
      job,
      record,
      artifact,
      file,
      files: () => readdir(dirname(file())).catch(() => []),
      download: (secrets?: Secrets) => run('restoreTemplate', secrets),
      line: (depth = 'listing') =>
        `${artifact.SizeBytes} ${artifact.Checksum || '-'} ${depth} ${artifact.URI}`,
      remove: (secrets?: Secrets, Artifacts = replacements[destination], named = {}) =>
        run('deleteTemplate', secrets, '', { Replacement: { Artifacts, Parameters: named } }),
      check: (Artifacts: string, secrets?: Secrets) =>
        run('checkTemplate', secrets, '', { Check: { Artifacts } }),
      async upload(secrets?: Secrets, data = 'customers', more = {}) {
        const result = await run('template', secrets, data, more);
        if (result?.exitCode !== 0) return result;
        const { checksum, sizeBytes } = JSON.parse(result.message.split('\n')[0]);
        Object.assign(artifact, { Checksum: checksum, SizeBytes: sizeBytes });
        return result;
      },
    };
  }
  type Backup = ReturnType<typeof backupOn>;

  async function uploaded(backup: Backup, secrets?: Secrets) {
    expect(await backup.upload(secrets)).toMatchObject({ exitCode: 0, output: '' });
    return backup;
  }

  const originals = new Map<string, Promise<Backup>>();

  /** A copy of an uploaded Backup, by default in a namespace of its own. That costs less than an upload. */
  async function stored(destination = 's3', secrets?: Secrets, name?: string, namespace?: string) {
    const key = JSON.stringify([destination, secrets, name]);
    const original = await originals.getOrInsertComputed(key, () =>
      uploaded(backupOn(destination, {}, undefined, name), secrets),
    );
    const copy = backupOn(destination, {}, namespace, name);
    const URI = original.artifact.URI.replace(original.job.Namespace, copy.job.Namespace);
    Object.assign(copy.artifact, original.artifact, { URI });
    copy.job.UID = original.job.UID;
    await execa('cp', ['-aT', dirname(original.file()), dirname(copy.file())]);
    return copy;
  }

  /** The layout of 0.2.0: no uid in the key, and no record. */
  async function released() {
    const backup = backupOn('s3');
    backup.artifact.URI = `s3://backups/${backup.job.Namespace}/orders.pgdump`;
    backup.artifact.Checksum = `sha256:${sha256('old')}`;
    await mkdir(dirname(backup.file()));
    await writeFile(backup.file(), 'old');
    await writeFile(backup.file('.sha256'), `${sha256('old')}\n`);
    return backup;
  }

  test.each([
    ['s3', false],
    ['s3', true],
    ['volume', false],
    ['volume', true],
  ])('stores, fetches and deletes on %s, encrypted: %s', async (destination, encrypted) => {
    const backup = await uploaded(backupOn(destination), encrypted ? passphrase(`${PHRASE}\n`) : {});
    const [bytes, roles] = [await readFile(backup.file()), await readFile(backup.file('.roles'))];
    expect([bytes.includes('customers'), roles.includes('owners')]).toEqual([!encrypted, !encrypted]);
    expect(await readFile(backup.file('.sha256'), 'utf8')).toBe(`${sha256(bytes)}\n`);
    expect(JSON.parse(await readFile(backup.file('.json'), 'utf8'))).toEqual({
      formatVersion: 1,
      backup: RECORD,
      takenAt: expect.stringMatching(/^[\d-]{10}T[\d:]{8}Z$/),
      sizeBytes: bytes.length,
      checksum: `sha256:${sha256(bytes)}`,
      encrypted,
      rolesChecksum: `sha256:${sha256(roles)}`,
      passphraseSecret: encrypted ? 'backup-encryption' : '',
      backupJobUID: backup.job.UID,
    });
    expect(await backup.download(passphrase(PHRASE))).toMatchObject(RESTORED);
    expect([await backup.remove(), await backup.remove()]).toMatchObject([{ exitCode: 0 }, { exitCode: 0 }]);
    expect(await backup.files()).toEqual([]);
  });

  test.each([
    ['s3', true],
    ['volume', false],
  ])(
    'a dump of 5 MB on %s, encrypted: %s, gets its SHA-256 sum, and changed bytes are found',
    async (destination, encrypted) => {
      const [backup, secrets] = [backupOn(destination), encrypted ? passphrase(PHRASE) : {}];
      await backup.upload(secrets, '; yes customers | head -c 5000000');
      const bytes = await readFile(backup.file());
      expect(backup.artifact).toMatchObject({ Checksum: `sha256:${sha256(bytes)}`, SizeBytes: bytes.length });
      expect([bytes.includes('customers'), (await backup.files()).length]).toEqual([!encrypted, 4]);
      const { output } = await backup.download(secrets);
      expect(sha256(output)).toBe(sha256(`${'customers\n'.repeat(500_000)}owners`));
      await writeFile(backup.file(), bytes.fill(0, 4_500_000, 4_500_100));
      expect(await backup.download(secrets)).toMatchObject(failure(/damaged/));
      expect((await backup.check(backup.line('content'), secrets)).message).toBe('{"artifacts":"C"}');
    },
  );

  test('two clusters that back up the same slot keep separate artifacts', async () => {
    const first = await uploaded(backupOn('s3', { bucket: 'backups/prefix/' }));
    const second = backupOn('s3', { bucket: 'backups/prefix/' }, first.job.Namespace);
    expect([await second.upload({}, 'other'), await second.remove()]).toMatchObject([
      { exitCode: 0 },
      { exitCode: 0 },
    ]);
    expect(await first.download()).toMatchObject(RESTORED);
  });

  test('a retry replaces an unfinished upload, but nothing replaces a finished one', async () => {
    const backup = backupOn('s3');
    await mkdir(dirname(backup.file()));
    await writeFile(backup.file(), 'cust');
    const first = await backup.upload({}, '7 >data-bytes; echo customers');
    expect(JSON.parse(first.message).dataBytes).toBe(7);
    expect(await backup.upload({}, '9 >data-bytes; echo later')).toEqual(first);
    backup.job.UID += '0';
    expect(await backup.upload({}, 'other')).toMatchObject(failure(/belongs to another Backup/));
    expect(await backup.download()).toMatchObject(RESTORED);
  });

  test.each([{ Namespace: 'stage' }, { Name: 'order' }])(
    'a copy of a Backup with %j can restore the artifact, but not delete it',
    async (change) => {
      const backup = await stored();
      Object.assign(backup.record, change);
      expect(await backup.remove()).toMatchObject(failure(/belongs to another Backup/));
      expect(await backup.download()).toMatchObject(RESTORED);
    },
  );

  test('an artifact from 0.2.0 restores without a recorded URI, and deleting it keeps similarly named files', async () => {
    const backup = await released();
    await writeFile(backup.file('.pgdump'), 'of the Backup orders.pgdump');
    for (const Artifact of [undefined, backup.artifact]) {
      Object.assign(backup.record, { Artifact });
      expect(await backup.download()).toMatchObject({ exitCode: 0, output: 'old' });
    }
    expect(await backup.remove()).toMatchObject({ exitCode: 0 });
    expect(await backup.files()).toEqual(['orders.pgdump.pgdump']);
  });

  test('an artifact of 0.2.0 that another cluster overwrote is not deleted', async () => {
    const backup = await released();
    backup.artifact.Checksum = `sha256:${sha256('ours')}`;
    expect(await backup.remove()).toMatchObject(failure(/overwritten/));
    expect(await backup.files()).toHaveLength(2);
  });

  test.each<[string, (backup: Backup) => Promise<unknown>, RegExp]>([
    ['a missing artifact', ({ file }) => rm(file()), /artifact .* does not exist/],
    [
      'a missing directory',
      ({ file }) => rm(dirname(file()), { recursive: true }),
      /artifact .* does not exist/,
    ],
    ['a truncated artifact', ({ file }) => truncate(file(), 4), /truncated: it has 4 of 10 bytes/],
    ['a damaged artifact', ({ file }) => writeFile(file(), 'x', { flag: 'r+' }), /damaged/],
    ['missing roles', ({ file }) => rm(file('.roles')), /roles does not exist/],
    ['damaged roles', ({ file }) => truncate(file('.roles'), 1), /roles does not match/],
    ['no checksum', ({ file }) => Promise.all([rm(file('.json')), rm(file('.sha256'))]), /no checksum/],
  ])('a download reports %s', async (_, damage, message) => {
    const backup = await stored();
    backup.artifact.Checksum = '';
    await damage(backup);
    const result = await backup.download();
    expect(result).toMatchObject(failure(message));
    expect(result?.message).toContain('The target was not changed.');
  });

  test.each([
    ['a wrong secret key', {}, { RCLONE_S3_SECRET_ACCESS_KEY: 'wrong' }, /denied.*credentials/],
    ['a wrong access key', {}, { RCLONE_S3_ACCESS_KEY_ID: 'wrong' }, /denied.*credentials/],
    ['a missing bucket', { bucket: 'absent' }, {}, /bucket .* does not exist/],
  ])('every container reports %s', async (_, parameters, settings, message) => {
    const { upload, download, remove, check, line } = backupOn('s3', parameters);
    for (const run of [upload, download, remove, (secrets) => check(line(), secrets)])
      expect(await run(s3(settings))).toMatchObject(failure(message));
  });

  test.each([
    ['every request', /^/, 400, 'AuthorizationHeaderMalformed', 'this server is in the region attic'],
    ['a write', /^PUT/, 403, 'AccessDenied', 'storage cap exceeded'],
    ['a read', /^GET .*GetObject/, 403, 'AccessDenied', 'download cap exceeded'],
  ])(
    'an upload keeps the sentence of a server that rejects %s',
    async (_, rejected, status, code, sentence) => {
      const secrets = await behindProxy((line) => rejected.test(line), status, code, sentence);
      expect(await backupOn('s3').upload(secrets)).toMatchObject(failure(new RegExp(`${code}: ${sentence}`)));
    },
  );

  test('an upload succeeds if the server answers the first write of each file with an internal error', async () => {
    const rejected = new Set<string>();
    function isFirstWrite(line: string): boolean {
      if (!line.startsWith('PUT') || rejected.has(line)) return false;
      rejected.add(line);
      return true;
    }
    const backup = backupOn('s3');
    await uploaded(backup, await behindProxy(isFirstWrite, 500, 'InternalError', 'Internal Error'));
    expect(await backup.files()).toHaveLength(rejected.size);
    expect(await backup.download()).toMatchObject(RESTORED);
  });

  test.each([
    ['small', ''],
    ['large', '; head -c 5000000 /dev/zero'],
  ])('an upload of a %s dump writes the record after it has read back the other files', async (_, data) => {
    const requests: string[] = [];
    function note(line: string): boolean {
      const [, method, suffix] = /^(PUT|GET) [^?]*\.pgdump([^?]*)/.exec(line) ?? [];
      if (method) requests.push(`${method} dump${suffix}`);
      return false;
    }
    expect(await backupOn('s3').upload(await behindProxy(note), data)).toMatchObject({ exitCode: 0 });
    const files = ['dump', 'dump.roles', 'dump.sha256', 'dump.json'];
    for (const method of ['PUT', 'GET'])
      expect([...new Set(requests.filter((one) => one.startsWith(method)))]).toEqual(
        files.map((file) => `${method} ${file}`),
      );
    expect(requests.slice(-2)).toEqual(['PUT dump.json', 'GET dump.json']);
  });

  test.each(['', '.roles', '.sha256', '.json'])(
    'an upload fails if the server changes the file dump%s',
    async (suffix) => {
      const backup = backupOn('s3');
      function damage(line: string): boolean {
        if (line.startsWith('GET') && line.includes(`.pgdump${suffix}?`))
          writeFileSync(backup.file(suffix), 'x', { flag: 'r+' });
        return false;
      }
      const { message } = await backup.upload(await behindProxy(damage));
      expect(message).toContain(`${backup.artifact.URI}${suffix} cannot be read back as it was written`);
      if (suffix !== '.json') expect(await backup.files()).toEqual([]);
    },
  );

  test.each([
    ['', 4],
    ['.roles', 1],
  ])(
    'a deletion that is denied for the file dump%s names the cause, and leaves %i files',
    async (suffix, left) => {
      const backup = await stored();
      const isLocked = (line: string) => line.startsWith('DELETE') && line.includes(`.pgdump${suffix}?`);
      const secrets = await behindProxy(isLocked, 403, 'AccessDenied', 'locked');
      expect(await backup.remove(secrets)).toMatchObject(failure(/Access to delete .*AccessDenied: locked/));
      expect(await backup.files()).toHaveLength(left);
    },
  );

  test('a download names the cause if one of its files cannot be read, and reports no loss', async () => {
    const backup = await stored();
    const secrets = await behindProxy((line) => /^GET .*\.roles/.test(line), 403, 'AccessDenied', 'No');
    const result = await backup.download(secrets);
    expect(result).toMatchObject(failure(/Access to read .*AccessDenied: No/));
    expect(lossIn(result.message, backup.artifact.URI)).toBeUndefined();
  });

  test('a check of one directory compares each artifact with its own record', async () => {
    const first = await stored();
    const second = await stored('s3', passphrase(PHRASE), 'orders-100', first.job.Namespace);
    const lines = [first, second].map(({ artifact }) => `- - content ${artifact.URI}`).join('\n');
    expect((await first.check(lines, passphrase(PHRASE))).message).toBe('{"artifacts":"PP"}');
    await rm(second.file('.roles'));
    expect((await first.check(lines, passphrase(PHRASE))).message).toBe('{"artifacts":"PM"}');
  });

  test('an upload or deletion fails if rclone succeeds without doing it', async () => {
    const idle = s3({ RCLONE_DRY_RUN: 'true' });
    expect(await backupOn('s3').upload(idle)).toMatchObject(failure(/cannot be read back/));
    expect(await (await released()).remove(idle)).toMatchObject(failure(/still exists/));
  });

  test('an upload that fails halfway removes what it has stored', async () => {
    const backup = backupOn('s3');
    // The dump is below this limit, and the record is above it.
    const limited = s3({ RCLONE_MAX_TRANSFER: '100B' });
    expect(await backup.upload(limited)).toMatchObject(failure(/Cannot write/));
    expect(await backup.files()).toEqual([]);
  });

  test('a deletion fails on an empty or write-protected volume', async ({ onTestFinished }) => {
    const backup = backupOn('volume');
    expect(await backup.remove()).toMatchObject(failure(/another volume/));
    await uploaded(backup);
    await chmod(dirname(backup.file()), 0o555);
    onTestFinished(() => chmod(dirname(backup.file()), 0o755));
    expect(await backup.remove()).toMatchObject(failure(/permission denied/));
  });

  test.each<[string, object, Secrets]>([
    ['a missing Secret', { encryptionSecret: 'key' }, {}],
    ['a misspelled parameter', { encrypt: 'key' }, { key: { PASSPHRASE: PHRASE } }],
    ['a misspelled key', {}, { 'backup-encryption': { password: PHRASE } }],
    ['an empty passphrase', {}, passphrase('\n')],
    ['a passphrase of several lines', {}, passphrase('-----BEGIN\nsecret')],
    ['a password in the storage Secret', {}, s3({ RCLONE_CRYPT_PASSWORD: PHRASE })],
  ])('encryption with %s stores nothing', async (_, parameters, secrets) => {
    const backup = backupOn('s3', parameters);
    expect(await backup.upload(secrets)).toMatchObject(failure(/PASSPHRASE/));
    expect(await backup.files()).toEqual([]);
  });

  test.each<[string, object, RegExp]>([
    ['a lost Secret', {}, /Secret backup-encryption is missing.*create it again.*encryption to none/],
    ['a removed parameter', { encryptionSecret: 'key' }, /encryptionSecret to key.*encryption to none/],
  ])('after %s, a backup stores nothing until the class ends the encryption', async (_, earlier, advice) => {
    const secrets = { ...passphrase(PHRASE), key: { PASSPHRASE: PHRASE } };
    const first = await uploaded(backupOn('volume', earlier, undefined, 'orders-100'), secrets);
    const next = (name: string, parameters = {}) => backupOn('volume', parameters, first.job.Namespace, name);
    const files = await first.files();
    const refused = await next('orders-101').upload();
    expect(refused).toMatchObject(failure(advice));
    expect(lossIn(refused.message, first.artifact.URI)).toBeUndefined();
    expect(await next('orders-101', { encryption: 'off' }).upload()).toMatchObject(failure(/to none/));
    expect(await first.files()).toEqual(files);

    await uploaded(next('wiki-101'));
    const plain = await uploaded(next('orders-102', { ...earlier, encryption: 'none' }), secrets);
    expect(await readFile(plain.file(), 'utf8')).toBe('customers\n');
    await uploaded(next('orders-103'));
  });

  test.each([
    [0o2775, 0o777],
    [0o777, 0o777],
    [0o775, 0o775],
    [0o755, 0o755],
  ])("on a volume whose root has the mode %i, the namespace's directory gets %i", async (root, expected) => {
    const own = await directory();
    await chmod(own, root);
    const script = '. "$0"; umask 022; directory=$VOLUME/shop; make_directory';
    await execa('sh', ['-ec', script, 'charts/minutehand/scripts/storage/volume.sh'], {
      env: { VOLUME: own },
    });
    expect((await stat(join(own, 'shop'))).mode & 0o777).toBe(expected);
  });

  test('files need a passphrase, unless the class declines it, or their Plan or an undo would be left without a Backup', async () => {
    const namespace = randomUUID();
    const files = (name: string, more = {}) =>
      backupOn('volume', { format: 'files', ...more }, namespace, name);
    const warned = {
      exitCode: 0,
      message: expect.stringMatching(/\nwarning: The files are stored unencrypted/),
    };
    const quiet = { exitCode: 0, message: expect.not.stringContaining('warning') };
    const first = files('wiki-100');
    expect(await first.upload()).toMatchObject(
      failure(/needs a passphrase. Create Secret backup-encryption/),
    );
    expect(await first.files()).toEqual([]);
    expect(await files('staging-100-undo').upload()).toMatchObject(warned);
    expect(await files('wiki-101', { encryption: 'none' }).upload()).toMatchObject(quiet);
    expect(await files('wiki-102').upload()).toMatchObject(warned);
    const encrypted = files('wiki-103');
    expect(await encrypted.upload(passphrase(PHRASE))).toMatchObject(quiet);
    expect(await readFile(encrypted.file(), 'utf8')).not.toContain('customers');
    expect(await files('wiki-104-undo').upload()).toMatchObject(failure(/previous Backup is encrypted/));
  });

  test('a BackupJob with a name of its own stores nothing after the Secret is lost', async () => {
    const first = await stored('s3', passphrase(PHRASE), 'orders-100');
    const next = backupOn('s3', {}, first.job.Namespace, 'before-upgrade');
    expect(await next.upload({}, 'customers', { Previous: first.record })).toMatchObject(
      failure(/is missing/),
    );
  });

  test('a backup without a Secret stores nothing while the previous record cannot be read', async () => {
    const first = await stored('s3', passphrase(PHRASE), 'orders-100');
    const files = await first.files();
    const denied = await behindProxy(
      (line) => /^GET .*orders-100.*json/.test(line),
      403,
      'AccessDenied',
      'No',
    );
    const next = backupOn('s3', {}, first.job.Namespace, 'orders-101');
    expect(await next.upload(denied)).toMatchObject(failure(/read the record that precedes .* was denied/));
    expect(await first.files()).toEqual(files);
  });

  const overwrite = (file: string) => writeFile(file, 'x', { flag: 'r+' });
  const LOSSES: [string, (backup: Backup) => Promise<unknown>, string, ArtifactState][] = [
    ['is missing', ({ file }) => rm(file()), PHRASE, 'Missing'],
    ['has lost its directory', ({ file }) => rm(dirname(file()), { recursive: true }), PHRASE, 'Missing'],
    ['has lost its roles', ({ file }) => rm(file('.roles')), PHRASE, 'Missing'],
    ['is truncated', ({ file }) => truncate(file(), 40), PHRASE, 'Changed'],
    ['has another byte', ({ file }) => overwrite(file()), PHRASE, 'Changed'],
    ['has changed roles', ({ file }) => overwrite(file('.roles')), PHRASE, 'Changed'],
    ['needs another passphrase', async () => {}, 'other', 'Undecryptable'],
  ];

  test.each(LOSSES.map((loss, index) => [index % 2 ? 'volume' : 's3', ...loss] as const))(
    'on %s, an artifact that %s is reported by a check and a restore, and stops a deletion',
    async (destination, _, damage, phrase, state) => {
      const old = await stored(destination);
      const newer = await stored(destination, passphrase(PHRASE));
      await damage(newer);
      const secrets = passphrase(phrase);
      const check = await newer.check(`${newer.line()}\n${old.line()}`, secrets);
      expect(check).toMatchObject({ exitCode: 0, message: `{"artifacts":"${state[0]}P"}` });
      const deletion = await old.remove(secrets, `${replacements[destination]}\n${newer.line()}`);
      expect(deletion).toMatchObject(failure(/Nothing was deleted\./));
      expect(await old.files()).toHaveLength(4);
      for (const result of [deletion, await newer.download(secrets)])
        expect(lossIn(result.message, newer.artifact.URI), result.message).toBe(state);
    },
  );

  test('a change that keeps the size and time is found only by reading the content', async () => {
    const backup = await stored();
    await overwrite(backup.file());
    await utimes(backup.file(), 1000, 1000);
    const { message } = await backup.check(`${backup.line()}\n${backup.line('content')}`);
    expect(message).toBe('{"artifacts":"PC"}');
  });

  test('damage in the first encrypted block is reported as a change, not as a missing passphrase', async () => {
    const backup = await stored('s3', passphrase(PHRASE));
    await writeFile(backup.file(), (await readFile(backup.file())).fill(1, 40));
    await utimes(backup.file(), 1000, 1000);
    expect((await backup.check(backup.line(), passphrase(PHRASE))).message).toBe('{"artifacts":"C"}');
  });

  test('a check reports an artifact that was copied back, and one without a record, as present', async () => {
    const [backup, old] = [await stored(), await released()];
    await writeFile(backup.file(), await readFile(backup.file()));
    expect((await backup.check(`${backup.line()}\n${old.line()}`)).message).toBe('{"artifacts":"PP"}');
  });

  test('a check keeps the known state of an older artifact that cannot be read', async () => {
    const secrets = passphrase(PHRASE);
    const older = await stored('volume', secrets);
    await chmod(older.file(), 0);
    const lines = [
      replacements.volume,
      ...['listing', 'content', 'passphrase'].map((depth) => older.line(depth)),
    ];
    expect((await older.check(lines.join('\n'), secrets)).message).toBe('{"artifacts":"PPCU"}');
  });

  test('SIGTERM ends a download that waits for its server', async ({ onTestFinished }) => {
    const stop = new AbortController();
    const silent = createServer((socket) => {
      socket.on('error', () => {}).resume();
      stop.abort('SIGTERM');
    });
    const address = await freePort();
    silent.listen(address, '127.0.0.1');
    onTestFinished(() => void silent.close());
    const variables = {
      Parameters: { bucket: 'backups' },
      Release: { Name: 'orders' },
      Backup: backupOn('s3').record,
    };
    const pod = podOf('postgres-s3', 'restoreTemplate', variables, { restore: 'true' });
    const secrets = s3({ RCLONE_S3_ENDPOINT: `http://127.0.0.1:${address}` });
    expect(await runContainers(pod, secrets, {}, { signal: stop.signal })).toMatchObject([
      { exitCode: 143, message: expect.stringContaining('The target was not changed.') },
    ]);
  });

  test('an unreachable endpoint fails a check and a deletion, and reports no loss', async () => {
    const backup = await stored();
    const secrets = s3({ RCLONE_S3_ENDPOINT: `http://127.0.0.1:${await freePort()}` });
    for (const result of [await backup.check(backup.line(), secrets), await backup.remove(secrets)]) {
      expect(result).toMatchObject(failure(/Cannot list/));
      expect(lossIn(result.message, backup.artifact.URI)).toBeUndefined();
    }
  });

  test.each([
    ['no replacement', '', /No artifact is known.*Nothing was deleted/],
    [
      'a replacement on another claim',
      '1 - listing pvc://other/shop/a.pgdump',
      /Pin this Backup.*Nothing was deleted/,
    ],
  ])('a deletion with %s keeps the artifact', async (_, lines, message) => {
    const backup = await stored('volume');
    expect(await backup.remove({}, lines)).toMatchObject(failure(message));
    expect(await backup.files()).toHaveLength(4);
  });

  test('a replacement in S3 with its own encryption Secret lets a deletion on a volume succeed', async () => {
    const [named, secrets] = [{ encryptionSecret: 'key' }, { key: { PASSPHRASE: PHRASE } }];
    const [old, newer] = [await stored('volume'), await uploaded(backupOn('s3', named), secrets)];
    expect(await old.remove(secrets, newer.line(), named)).toMatchObject({ exitCode: 0 });
    expect(await old.files()).toEqual([]);
  });

  test.each<[string, boolean, object, Secrets]>([
    ['the same passphrase', false, {}, passphrase('first')],
    ['a replaced passphrase', true, {}, passphrase('second')],
    ['a deleted Secret and the end of encryption', true, { encryption: 'none' }, {}],
    [
      'a kept old passphrase',
      false,
      {},
      { 'backup-encryption': { PASSPHRASE: 'second', PASSPHRASE_OLD: 'first' } },
    ],
    ['a new Secret', false, { encryptionSecret: 'key' }, { key: { PASSPHRASE: 'second' } }],
  ])(
    'whether the next backup with %s warns about older artifacts: %s',
    async (_, warns, parameters, secrets) => {
      const first = await stored('s3', passphrase('first'), 'orders-100');
      const { Namespace } = first.job;
      await stored('s3', passphrase('of another Plan'), 'orders-eu-101', Namespace);
      const { message } = await backupOn('s3', parameters, Namespace, 'orders-102-manual').upload(secrets);
      expect(message.includes('\nwarning: ')).toBe(warns);
      expect(lossIn(message, first.artifact.URI)).toBe(warns ? 'Undecryptable' : undefined);
    },
  );

  test.each<[string, Secrets]>([
    ['an older key of its Secret', { key: { PASSPHRASE: 'new', PASSPHRASE_2025: PHRASE } }],
    ['the default Secret', { key: { PASSPHRASE: 'new' }, ...passphrase(PHRASE) }],
  ])('a download finds the passphrase in %s', async (_, secrets) => {
    const backup = backupOn('s3', { encryptionSecret: 'key' });
    // The dump has several encrypted blocks.
    await backup.upload({ key: { PASSPHRASE: PHRASE } }, '$(head -c 99999 /dev/urandom | base64)');
    expect(await backup.download(secrets)).toMatchObject({ exitCode: 0 });
    expect((await backup.check(backup.line(), secrets)).message).toBe('{"artifacts":"P"}');
  });

  test('a missing or wrong passphrase fails the download', async () => {
    const backup = await uploaded(backupOn('s3', { encryptionSecret: 'key' }), {
      key: { PASSPHRASE: PHRASE },
    });
    expect(await backup.download()).toMatchObject(failure(/is encrypted, but Secret key is missing/));
    expect(await backup.download({ key: { PASSPHRASE: 'wrong' } })).toMatchObject(
      failure(/does not decrypt/),
    );
  });
});
