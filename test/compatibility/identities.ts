/** The servers whose Backups identify their data directory. */

import { prepareShop } from '#test/system/strategies/contract/mysql-engine.ts';
import { imagePath, startServer } from '#test/system/strategies/contract/mysql-server.ts';
import { Database } from '#test/system/strategies/contract/postgres.ts';
import type { Setup } from '#test/system/strategies/contract/site.ts';
import type { openResources } from '#test/system/strategies/pods.ts';
import { startWithRoles } from '#test/system/strategies/postgres-backup.ts';

export interface IdentifiedServer {
  readonly setup: Setup;
  /** As the server itself reports it. */
  readonly identity: string;
}

type Start = (
  resources: Awaited<ReturnType<typeof openResources>>,
  stack: AsyncDisposableStack,
) => Promise<IdentifiedServer>;

export const IDENTIFIED_SERVERS: Readonly<Record<string, Start>> = {
  async postgres(_resources, stack) {
    const server = await startWithRoles(17);
    stack.defer(server.stop);
    const db = await Database.on(server, 'the administrator');
    return { setup: db.setup, identity: await db.sql('SELECT system_identifier FROM pg_control_system()') };
  },
  async mariadb(resources) {
    const path = await imagePath('mariadb', await resources.directory());
    const server = await startServer('mariadb', path, resources);
    const { setup } = await prepareShop(server, 'the administrator');
    const identity = await server.sql(`SELECT unix_timestamp(create_time) FROM information_schema.tables
      WHERE table_schema = 'mysql' AND table_name = 'global_priv'`);
    return { setup, identity };
  },
};
