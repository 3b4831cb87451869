import { argv, stdout } from 'node:process';
import { instant } from '#core/time/instant.ts';
import { newLockHolderId } from '#store/directory/files/holder.ts';
import { openDirectoryStore } from '#store/directory/open-directory-store.ts';
import { CRON_JOB, cronJob } from '#test/store/fixtures.ts';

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
