// Reads the whole archive, checks each of its databases, and runs the user's check in the unpacked files.
//
// Reads: DUMP and CHECK
import { spawnSync } from 'node:child_process';
import { appendFileSync, mkdirSync } from 'node:fs';
import { shown } from '../files/paths.ts';
import { COPY, inspectCopy, removeCopy } from '../files/sqlite.ts';
import { runStep } from '../files/step.ts';
import { type Header, manifestIn, readArchive } from '../files/tar.ts';
import { removeTree } from '../files/tree.ts';
import { unpack } from '../files/unpack.ts';

const { DUMP = '', CHECK } = process.env;

function pragmaOf(header: Header | undefined): 'quick_check' | 'integrity_check' | undefined {
  return (['quick_check', 'integrity_check'] as const).find((one) => one === header?.comment);
}

function checkDatabase(header: Header | undefined): void {
  const pragma = pragmaOf(header);
  if (header === undefined || pragma === undefined) return;
  const { damage } = inspectCopy(pragma);
  if (damage) throw new Error(`The database ${shown(header.path)} in the Backup is damaged: ${damage}`);
  removeCopy();
}

async function checkArchive(): Promise<void> {
  let current: Header | undefined;
  for await (const item of readArchive(DUMP)) {
    if (!Buffer.isBuffer(item)) {
      checkDatabase(current);
      current = item;
      const obstacle = manifestIn(item)?.obstacle;
      if (obstacle) throw new Error(`A restore would fail. ${obstacle}`);
    } else if (pragmaOf(current)) appendFileSync(COPY, item);
  }
  checkDatabase(current);
}

async function runCheck(command: string): Promise<void> {
  mkdirSync('files/new', { recursive: true });
  await unpack(DUMP, 'files');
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
