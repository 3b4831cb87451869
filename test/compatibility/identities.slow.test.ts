/** `restore --lost` must recognise a data directory whose last Backup an earlier release has taken. */
import { expect, test } from 'vitest';
import { survivalDoubt } from '#app/backups/restore/lost-doubts.ts';
import { succeeds } from '#test/system/strategies/contract/contract.ts';
import { ChartSite } from '#test/system/strategies/contract/site.ts';
import { describeWith, openResources } from '#test/system/strategies/pods.ts';
import { findPostgres } from '#test/system/strategies/postgres-server.ts';
import { IDENTIFIED_SERVERS } from './identities.ts';
import { unpacked } from './interfaces.ts';
import type { IdentityRecording } from './record-identities.ts';
import { openStoredBackups } from './stored-backups.ts';
import { testedReleases } from './tested-releases.ts';

const PROGRAMS = {
  postgres: findPostgres(17) ? [] : ['PostgreSQL 17'],
  mariadb: ['mariadbd'],
};

function define({ engine, identity, backups }: IdentityRecording): void {
  test('a new Backup shows a survival only if the server has the recorded identity', async () => {
    await using stack = new AsyncDisposableStack();
    const resources = await openResources((close) => stack.defer(close));
    const server = await IDENTIFIED_SERVERS[engine](resources, stack);
    const site = await ChartSite.open(server.setup, await resources.directory());
    succeeds(await site.take());

    // A server's identity cannot be chosen, so the recording gets that of the server.
    const doubtWith = async (recorded: string) => {
      const changed = JSON.parse(JSON.stringify(backups).replaceAll(identity, recorded));
      const released = await openStoredBackups(changed, await resources.directory());
      return survivalDoubt(released.newest(), site.newest())?.message ?? '';
    };
    expect(await doubtWith(server.identity)).toContain('same data directory');
    expect(await doubtWith(identity)).not.toContain('same data directory');
  });
}

for (const release of testedReleases('0.9.0'))
  for (const recording of unpacked(`${release}/identities`) as IdentityRecording[]) {
    const programs = ['helm', 'rclone', 'busybox', ...PROGRAMS[recording.engine]];
    describeWith(programs, `the ${recording.engine} identity of ${release}`, () => define(recording));
  }
