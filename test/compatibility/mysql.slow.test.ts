/** Uses the Backups that the releases took of MariaDB 10.11 and MySQL 8.4, and the journals of their killed restores. */

import { beforeAll, expect, onTestFinished, test } from 'vitest';
import { failure, succeeds } from '#test/system/strategies/contract/mysql-cases.ts';
import { putBack } from '#test/system/strategies/contract/mysql-engine.ts';
import {
  type Format,
  imagePath,
  loginOf,
  MISSING_MYSQL,
  type Server,
  startServer,
} from '#test/system/strategies/contract/mysql-server.ts';
import type { ChartSite } from '#test/system/strategies/contract/site.ts';
import { describeWith, suiteResources } from '#test/system/strategies/pods.ts';
import { replay } from './binary-log.ts';
import { releasesWith, unpacked } from './interfaces.ts';
import { type AccountsRecording, ENCRYPTION, LATITUDES } from './record-accounts.ts';
import type { MysqlRecording } from './record-mysql.ts';
import { openStoredBackups } from './stored-backups.ts';
import { testedReleases } from './tested-releases.ts';

async function define(format: Format, release: string): Promise<void> {
  const { backups, user, logs }: MysqlRecording = unpacked(`${release}/${format}`);
  const [original, changed] = logs;
  const resources = await suiteResources();
  let server: Server;
  let originalState: string[];
  let changedState: string[];

  beforeAll(async () => {
    server = await startServer(format, await imagePath(format, await resources.directory()), resources);
    await replay(server, [original]);
    originalState = await server.state();
    await server.sql(changed);
    changedState = await server.state();
    expect(changedState).not.toEqual(originalState);
  });

  /** Returns a site with the released Backup, after the server has repeated these changes. */
  async function siteAfter(changes: readonly string[]): Promise<ChartSite> {
    await replay(server, changes);
    const secrets = { db: { ...backups.setup.secrets.db, port: server.port } };
    return openStoredBackups(backups, await resources.directory(), { secrets, image: { path: server.path } });
  }

  test('its Backup lists its database, passes its test and restores exactly', async () => {
    const site = await siteAfter([original, changed]);
    expect(site.newest().contents?.databases).toEqual(['shop']);
    succeeds(await site.verify('SELECT count(*) = 2 FROM orders'));
    succeeds(await site.restoreNewest());
    expect(await server.state()).toEqual(originalState);
  });

  test('after its killed restore, the next restore is exact', async () => {
    const site = await siteAfter(logs);
    succeeds(await site.restoreNewest());
    expect(await server.state()).toEqual(originalState);
  });

  test('after its killed restore, a restore that fails puts the old data back', async () => {
    const site = await siteAfter(logs);
    // The Backup's last table has no primary key.
    const setting = format === 'mysql' ? 'sql_require_primary_key' : 'innodb_force_primary_key';
    await server.sql(`SET GLOBAL ${setting} = 1`);
    onTestFinished(async () => void (await server.sql(`SET GLOBAL ${setting} = DEFAULT`)));
    expect(await site.restoreNewest()).toMatchObject(failure('put back the data from before it'));
    expect(await server.state()).toEqual(changedState);
  });

  test('after its killed restore, a backup fails and names a command that puts the old data back', async () => {
    const site = await siteAfter(logs);
    const result = await site.take();
    expect(result).toMatchObject(failure('was interrupted'));
    await putBack({ server, login: loginOf(server, user) }, `${result.message}`);
    expect(await server.state()).toEqual(changedState);
  });

  if (releasesWith('accounts').includes(release))
    test('its encrypted Backup brings back an account with its password, and exact FLOAT values', async () => {
      const recording: AccountsRecording = unpacked(`${release}/accounts`);
      await replay(server, []);
      const secrets = { db: { ...recording[format].setup.secrets.db, port: server.port }, ...ENCRYPTION };
      const changes = { secrets, image: { path: server.path } };
      const site = await openStoredBackups(recording[format], await resources.directory(), changes);
      succeeds(await site.restoreNewest());
      const rows = await server.sql(
        'SELECT lat * 1e0 FROM shop.places ORDER BY 1',
        ...loginOf(server, 'wiki'),
      );
      expect(rows.split('\n').map(Number)).toEqual(LATITUDES.map(Math.fround));
    });
}

for (const release of testedReleases('0.4.0')) {
  describeWith(['helm', 'mariadbd', 'mariadb-dump', 'rclone'], `MariaDB and ${release}`, () =>
    define('mariadb', release),
  );
  describeWith(['helm', ...MISSING_MYSQL, 'rclone'], `MySQL and ${release}`, () => define('mysql', release));
}
