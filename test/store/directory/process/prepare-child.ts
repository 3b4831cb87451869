import { argv, getuid, setgid, setgroups, setuid, stdout } from 'node:process';
import { instant } from '#core/time/instant.ts';
import { newLockHolderId } from '#store/directory/files/holder.ts';
import { openDirectoryStore } from '#store/directory/open-directory-store.ts';
import { CRON_JOB, cronJob } from '#test/store/fixtures.ts';

const NOBODY = 65_534;

// Root may write anywhere. The user changes only after the imports, because it may be unable to enter the checkout.
if (getuid?.() === 0) {
  setgroups([]);
  setgid(NOBODY);
  setuid(NOBODY);
}

/** Prepares a state directory, lists CronJobs and prints both results as JSON. */
const store = await openDirectoryStore({
  manifests: [{ object: cronJob('harbor', 'nightly') }],
  complete: true,
  state: argv[2] ?? '',
  now: instant(1_780_000_000),
  holder: newLockHolderId(),
  clock: Date.now,
});
const prepared = await store.prepare();
const listing = await store.list(CRON_JOB);
await store.close();
stdout.write(JSON.stringify({ prepared, listing }));
