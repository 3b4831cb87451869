import { chmod } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { readBackupStorage } from '#source/backup-storage.ts';
import { temporaryFolder } from '#test/support/temporary-folder.ts';

const SECRET = { RCLONE_AZUREBLOB_ACCOUNT: 'shop', RCLONE_AZUREBLOB_KEY: 'AAAA' };
const fails = (message: string) => `echo '2026/06/10 03:00:00 NOTICE: ${message}' >&2; exit 1`;
const NOT_FOUND = fails('Failed to list: directory not found');
const ARCHIVED = fails('Failed to copy with 2 errors: last error was: blob in archive tier');
const TWO_RECORDS = `echo '[{"Name":"a.json","Size":2},{"Name":"b.json","Size":2}]'`;

/** Reads through a stand-in for rclone, which runs a shell command for each verb. `$last` is its last argument. */
async function read(verbs: Record<string, string>, settings = {}) {
  const cases = Object.entries(verbs).map(([verb, command]) => `*' ${verb} '*) ${command} ;;`);
  const lines = ['#!/bin/sh', 'for last; do :; done', 'case "$*" in', ...cases, 'esac'];
  const cwd = await temporaryFolder({ rclone: lines.join('\n') });
  await chmod(join(cwd, 'rclone'), 0o755);
  return readBackupStorage(
    ':azureblob:backups/shop/',
    { ...SECRET, ...settings },
    { cwd, env: { PATH: cwd } },
  );
}

test('a namespace without a directory is empty if the directory above it exists', async () => {
  expect(await read({ lsjson: NOT_FOUND, lsf: '[ "$last" = :azureblob:backups/ ]' })).toEqual(new Map());
});

test('a record in an archive tier gets the error, and the other record is read', async () => {
  const files = await read({ lsjson: TWO_RECORDS, copy: `printf {} >"$last/b.json"; ${ARCHIVED}` });
  expect(Object.fromEntries(files)).toEqual({
    'a.json': { sizeBytes: 2, error: 'blob in archive tier' },
    'b.json': { sizeBytes: 2, text: '{}' },
  });
});

test.each([
  ['a missing container', /^Failed to list: directory not found$/, { lsjson: NOT_FOUND, lsf: NOT_FOUND }],
  ['no readable record', /archive tier$/, { lsjson: TWO_RECORDS, copy: ARCHIVED }],
  [
    'a wrong Azure key',
    /^AuthorizationFailure; check the login/,
    { lsjson: fails('Failed to list\nERROR CODE: AuthorizationFailure\n--------') },
  ],
])('with %s, the read fails with %s', async (_, message, verbs) => {
  await expect(read(verbs)).rejects.toThrow(message);
});

test("rclone's error names a key of the Secret that was ignored", async () => {
  await expect(read({ lsjson: fails('no login') }, { RCLONE_AZUREBLOB_USE_AZ: 'true' })).rejects.toThrow(
    "no login; the Secret's RCLONE_AZUREBLOB_USE_AZ can only be set in your environment",
  );
});
