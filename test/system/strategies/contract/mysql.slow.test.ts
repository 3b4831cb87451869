import { expect, test } from 'vitest';
import { IS_LONG } from '#test/support/test-length.ts';
import { describeWith } from '#test/system/strategies/pods.ts';
import { APP, describeMysql, failure } from './mysql-cases.ts';
import { PROGRAMS } from './mysql-engine.ts';
import { MISSING_MYSQL } from './mysql-server.ts';

describeWith([...MISSING_MYSQL, 'mariadb-dump', 'helm'], 'MySQL', async () => {
  const given = await describeMysql('mysql');
  if (!IS_LONG) return;

  test("triggers that the binary log forbids fail the user's test and restore, until the named setting is on", async () => {
    const shop = await given(PROGRAMS.replaceAll('CREATE', 'CREATE DEFINER = app'), APP);
    const setting = 'log_bin_trust_function_creators';
    await shop.backUp();
    expect(await shop.site.verify()).toMatchObject(failure(setting));
    await shop.change();
    await shop.refuses(setting);
    await shop.set(setting, 1);
    await shop.restoresExactly();
  });

  test("a Backup by the application's user identifies the data directory", async () => {
    const shop = await given('', APP);
    await shop.backUp();
    expect(shop.site.newest().contents.identity).toMatch(/^\d+$/);
  });

  test('the class mariadb names the class mysql, and restores generated columns exactly', async () => {
    const shop =
      await given(`CREATE TABLE labels (before_it text AS (concat(name, ',')), name text, after_it text AS (upper(name)) STORED);
      INSERT INTO labels (name) VALUES ('it''s, (a),(b) \\\\'), (NULL), (',')`);
    await shop.use({ className: 'mariadb', image: {} });
    await shop.backUp();
    expect(shop.site.newest().contents.uncertain).toEqual([expect.stringContaining('order of the triggers')]);
    await shop.sql('DROP TRIGGER scale');
    await shop.backUp();
    expect(JSON.stringify(await shop.site.health())).toContain('Use the class mysql');
    await shop.change();
    await shop.restoresExactly();
  });
});
