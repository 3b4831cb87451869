import { stdin, stdout } from 'node:process';
import { createInterface } from 'node:readline';
import { instant } from '#core/time/instant.ts';
import { newLockHolderId } from '#store/directory/files/holder.ts';
import type { DirectoryStore } from '#store/directory/open-directory-store.ts';
import { openDirectoryStore } from '#store/directory/open-directory-store.ts';

/** Reads one command per line (`open DIR`, `take` or `give`) and prints one line for each. */
let store: DirectoryStore | undefined;

async function obey(line: string): Promise<string> {
  if (line.startsWith('open ')) {
    const state = line.slice(5);
    const now = instant(Date.now() / 1000);
    store = await openDirectoryStore({
      manifests: [],
      complete: true,
      state,
      now,
      holder: newLockHolderId(),
      clock: Date.now,
    });
    return 'opened';
  }
  if (line === 'give') {
    await store?.close();
    return 'gave';
  }
  const prepared = await store?.prepare();
  return prepared?.ok ? 'won' : (prepared?.diagnostic.code ?? 'not open');
}

for await (const line of createInterface({ input: stdin })) stdout.write(`${await obey(line)}\n`);
