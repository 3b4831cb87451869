// Reads the whole archive, checks each of its databases, and runs the user's check in the unpacked files.
//
// Reads: DUMP and CHECK
import { spawnSync } from 'node:child_process';
import { appendFileSync, mkdirSync } from 'node:fs';
import { onDisk, shown } from '../files/paths.ts';
import { COPY, inspectCopy, removeCopy } from '../files/sqlite.ts';
import { remark, runStep } from '../files/step.ts';
import { type Header, manifestIn, readArchive } from '../files/tar.ts';
import { removeTree } from '../files/tree.ts';
import { unpack } from '../files/unpack.ts';

const { DUMP = '', CHECK } = process.env;

const isDatabase = (header: Header | undefined): boolean =>
  /^(quick|integrity)_check$/.test(header?.comment ?? '');

function checkDatabase(header: Header | undefined): void {
  if (header === undefined || !isDatabase(header)) return;
  const { damage } = inspectCopy();
  if (damage) throw new Error(`The database ${shown(header.path)} in the Backup is damaged: ${damage}`);
  removeCopy();
}

async function checkArchive(): Promise<void> {
  let current: Header | undefined;
  for await (const item of readArchive(DUMP)) {
    if (!Buffer.isBuffer(item)) {
      checkDatabase(current);
      current = item;
      if (item.path === '.' && item.comment) remark('warning', onDisk(item.comment).toString());
      const obstacle = manifestIn(item)?.obstacle;
      if (obstacle) throw new Error(`A restore would fail. ${obstacle}`);
    } else if (isDatabase(current)) appendFileSync(COPY, item);
  }
  checkDatabase(current);
}

async function runCheck(command: string): Promise<void> {
  mkdirSync('files/new', { recursive: true });
  await unpack(DUMP, {
    placeOf: (path) => (path === '.' ? 'files/new' : `files/new/${path}`),
    work: 'files',
  });
  // The output may quote the files, so it goes only to the pod's log.
  const { status } = spawnSync('bash', ['-eo', 'pipefail', '-c', command], {
    cwd: 'files/new',
    stdio: ['ignore', 1, 1],
  });
  removeTree('files');
  if (status !== 0) throw new Error(`The check failed: its command exited with ${status ?? 'a signal'}.`);
}

await runStep(async () => {
  await checkArchive();
  if (CHECK?.trim()) await runCheck(CHECK);
});
