import type { Secrets } from '#test/cluster/backups/container.ts';
import type { Site } from '#test/cluster/backups/site.ts';
import { type Facts, valueFacts } from './interfaces.ts';

/** Switches on encryption in both example classes, with the passphrase of the recorded Backups. */
export async function addPassphrase(site: Site, secrets: Secrets): Promise<void> {
  secrets['shop-passphrase'] = { PASSPHRASE: 'correct horse $battery\n' };
  const path = '/spec/strategies/0/parameters/encryptionSecret';
  const patch = JSON.stringify([{ op: 'add', path, value: 'shop-passphrase' }]);
  await site.kubectl(`patch backupclasses postgres-s3 redis-s3 --type=json -p ${patch}`);
}

/** The values that `get backups` prints for each Backup, including the result of its restore test. */
export async function backupFacts(site: Pick<Site, 'minutehand'>): Promise<Facts> {
  const { backups } = JSON.parse(await site.minutehand('get backups -o json'));
  return Object.fromEntries(
    backups.map((one) => [
      one.name,
      valueFacts(one).filter((fact) => !/\.(uid|message) =| = .*\s/.test(fact)),
    ]),
  );
}
