/** Records a Backup of the class `files`: its archive, and the record that says what the archive holds. */
import assert from 'node:assert/strict';
import { prepareFiles } from '#test/system/strategies/contract/files.ts';
import { treeAt } from '#test/system/strategies/files-tree.ts';
import { openCheckout } from './checkout.ts';
import { type StoredBackups, storedBackupsOf } from './stored-backups.ts';

export interface FilesRecording {
  readonly backups: StoredBackups;
  /** The claim's entries, without the excluded directory "cache" and the database's files. */
  readonly tree: Record<string, string>;
}

/** The photo has most of the size, and the notes are most of the files. The database's only row is in its log. */
const DATA = `
  mkdir -m 750 uploads empty notes cache
  echo secret >secret.key && chmod 600 secret.key
  yes | head -c 2000000 >"uploads/mum's photo.jpg"
  ln secret.key uploads/key && ln -s ../secret.key uploads/link
  echo >"$(printf 'caf\\351')" && echo >uploads/$(printf 'long%.0s' {1..40}) && echo old >cache/page
  for n in {1..200}; do echo $n >notes/$n; done
  sqlite3 app.db '.dbconfig no_ckpt_on_close on' "PRAGMA journal_mode = wal; CREATE TABLE notes AS SELECT 'first'"
  find . -mindepth 1 -exec touch -h -d '2026-01-02 03:04:05Z' {} +`;

export function comparableTree(claim: string): Record<string, string> {
  const entries = Object.entries(treeAt(claim));
  return Object.fromEntries(entries.filter(([path]) => !/^(cache|app\.db)/.test(path)));
}

export async function recordFiles(root: string): Promise<FilesRecording> {
  await using stack = new AsyncDisposableStack();
  const { resources, ChartSite } = await openCheckout(stack, root);
  const { claim, setup } = await prepareFiles(await resources.directory(), DATA);
  const site = await ChartSite.open(
    { ...setup, parameters: { exclude: 'cache' } },
    await resources.directory(),
  );
  const taken = await site.take();
  assert(taken.ok, `${taken.message}`);
  assert(site.newest().contents.files);
  return {
    backups: { ...storedBackupsOf(site), setup: { ...setup, claims: {} } },
    tree: comparableTree(claim),
  };
}
