import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { describeWith, suiteResources } from '#test/system/strategies/pods.ts';
import { TOOLS } from '#test/system/strategies/postgres-server.ts';
import { ROLES, succeeds } from './contract.ts';
import { ImageSite } from './image-site.ts';
import { prepareShop } from './mysql-engine.ts';
import { imagePath, MISSING_MYSQL, startServer } from './mysql-server.ts';
import { statefulSet } from './site.ts';

const MYSQL_9 = join(TOOLS, 'mysql-9');
const NOTES = `CREATE TABLE notes (id int PRIMARY KEY, meaning VECTOR(3));
  INSERT INTO notes VALUES (1, string_to_vector('[0.1, -2.5e-30, 3.1415927]')), (2, 0x275c0a000000803f0000c0bf), (3, NULL)`;
const BYTES = 'SELECT hex(meaning) FROM notes ORDER BY id';

describeWith(
  [...MISSING_MYSQL, ...(existsSync(MYSQL_9) ? [] : ['MySQL 9']), 'helm', 'rclone'],
  'MySQL 9',
  async () => {
    const resources = await suiteResources();
    const { directory } = resources;
    const path = await imagePath('mysql', await directory(), MYSQL_9);
    const images = [
      [/\/mysql:9/, path],
      [/\/mysql:8/, await imagePath('mysql', await directory())],
    ] as const;
    const server = await startServer('mysql', path, resources);

    test.each(ROLES)(
      'a VECTOR column that %s backs up passes its test and restores exactly',
      async (role) => {
        const shop = await prepareShop(server, role);
        await shop.sql(NOTES);
        const application = statefulSet('8Gi', { image: 'mysql:9.6' });
        const site = await ImageSite.with(images, { ...shop.setup, application }, await directory());
        await site.takeAndTest('SELECT vector_dim(meaning) = 3 FROM shop.notes WHERE id = 1');
        const original = [await shop.state(), await shop.sql(BYTES)];
        await shop.sql('UPDATE notes SET meaning = NULL');
        await shop.change();
        succeeds(await site.restoreNewest());
        expect([await shop.state(), await shop.sql(BYTES)]).toEqual(original);
      },
    );
  },
);
