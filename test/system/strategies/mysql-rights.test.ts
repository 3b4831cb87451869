/** The rules by which a backup records the rights of MariaDB's and MySQL's accounts, and a restore compares them. */

import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { execa } from 'execa';
import { expect, test } from 'vitest';
import { SCRIPTS } from '#tools/gen/scripts.ts';
import { suiteResources } from './pods.ts';

const cwd = await (await suiteResources()).directory();
/** The tables write a backtick as ", and the account as A. */
const spelled = (text: string) => text.replaceAll(/\bA\b/g, '"a"@"%"').replaceAll('"', '`');

async function awk(file: string, input: string, ...words: string[]): Promise<string> {
  const options = { cwd, input, env: { LC_ALL: 'C' } };
  return (await execa('awk', ['-f', `${SCRIPTS}/mysql/${file}`, ...words], options)).stdout;
}

async function record(lines: string, all = 0): Promise<string> {
  await writeFile(join(cwd, 'backed-up'), 'shop\n');
  const shown = spelled(`${lines.startsWith('CREATE') ? '' : 'CREATE USER A\n'}${lines}\n`);
  return awk('grantees.awk', shown, 'engine=mariadb', `all=${all}`);
}

const HOLDER = 'holder\tshop\tA';

test.each([
  [
    'DENY SELECT ("n") ON "shop"."cards" TO A',
    0,
    [HOLDER, 'denial\tA\tDENY SELECT ("n") ON "shop"."cards" TO A'],
  ],
  ['DENY FILE ON *.* TO A', 1, ['denial\tA\tDENY FILE ON *.* TO A', 'unrelated\tA']],
  ['DENY FILE ON *.* TO PUBLIC', 0, ['holder\tshop\tPUBLIC', 'denial\tPUBLIC\tDENY FILE ON *.* TO PUBLIC']],
  [
    'GRANT SELECT ON "shop".* TO PUBLIC',
    0,
    [HOLDER, 'holder\tshop\tPUBLIC', 'privilege\tPUBLIC\tGRANT SELECT ON "shop".* TO PUBLIC'],
  ],
  ["THROTTLE A IDENTIFIED BY PASSWORD '*1'", 0, [HOLDER, 'global\tA\tTHROTTLE A ...']],
  ['GRANT PROCESS ON *.* TO A', 0, []],
  ['GRANT PROCESS ON *.* TO A', 1, ['global\tA\tGRANT PROCESS ON *.* TO A', 'unrelated\tA']],
])('a backup of shop that is shown %s (all accounts: %i) records %j', async (line, all, expected) => {
  const lines = (await record(line, all)).split('\n').filter((one) => !/^(options|password|$)/.test(one));
  expect(lines.toSorted()).toEqual(expected.map(spelled).toSorted());
});

test.each([
  ['GRANT SELECT, INSERT ON "shop".* TO A', 'GRANT SELECT ON "shop".* TO A', true],
  ['GRANT SELECT ON "shop".* TO A', 'GRANT SELECT, INSERT ON "shop".* TO A', false],
  ['GRANT SELECT ON "shop".* TO A', 'GRANT ALL PRIVILEGES ON "wiki".* TO A', true],
  ['GRANT SELECT ON "shop".* TO A', 'GRANT SELECT ON "shop"."t" TO A', true],
  ['GRANT SELECT ("n") ON "shop"."t" TO A', 'GRANT ALL PRIVILEGES ON "shop".* TO A', false],
  ['GRANT EXECUTE ON PROCEDURE "shop"."p" TO A', 'GRANT EXECUTE ON *.* TO A', false],
  ['GRANT EXECUTE ON PROCEDURE "shop"."p" TO A', 'GRANT EXECUTE ON FUNCTION "shop"."p" TO A', true],
  ['GRANT SELECT ("m", "n") ON "shop"."t" TO A', 'GRANT SELECT ("n", "o", "m") ON "shop"."t" TO A', false],
  ['GRANT SELECT ("m", "n") ON "shop"."t" TO A', 'GRANT SELECT ("m"), UPDATE ("n") ON "shop"."t" TO A', true],
  ['GRANT SELECT ON "shop".* TO A WITH GRANT OPTION', 'GRANT ALL PRIVILEGES ON "shop".* TO A', true],
  ['GRANT SELECT ON "my_shop".* TO A', String.raw`GRANT SELECT ON "my\\_shop".* TO A`, false],
  [
    'GRANT BACKUP_ADMIN,ROLE_ADMIN ON *.* TO A',
    'GRANT BACKUP_ADMIN,CLONE_ADMIN,ROLE_ADMIN ON *.* TO A',
    false,
  ],
  ['DENY SELECT ON "shop"."t" TO A', 'GRANT SELECT ON "shop"."t" TO A', true],
  ['REVOKE SELECT ON "shop".* FROM A', 'REVOKE SELECT ON "shop".* FROM A', false],
  ['GRANT "staff" TO A', 'GRANT "staff" TO A WITH ADMIN OPTION', false],
  ['GRANT "staff" TO A WITH ADMIN OPTION', 'GRANT "staff" TO A', true],
  ['CREATE USER A REQUIRE SSL', 'CREATE USER A', true],
  ['CREATE USER A', 'CREATE USER A REQUIRE SSL', false],
])(
  'if the Backup has %s and the server has %s, the restore prints the first: %s',
  async (had, has, isPrinted) => {
    await writeFile(join(cwd, 'existing'), spelled('A\n'));
    await writeFile(join(cwd, 'recorded'), await record(had, 1));
    const printed = await awk('lacking.awk', await record(has, 1), '-', 'is_backup=1', 'recorded');
    expect(printed).toBe(isPrinted ? spelled(had.replace('CREATE', 'ALTER')) : '');
  },
);

test("a restore keeps the DENY lines on its database's routines, which the server would remove", async () => {
  const kept = [
    'DENY EXECUTE, ALTER ROUTINE ON FUNCTION "shop"."f" TO A',
    'DENY EXECUTE ON PACKAGE BODY "shop"."p" TO A',
  ];
  const others = ['DENY SELECT ON "shop"."t" TO A', 'DENY EXECUTE ON FUNCTION "wiki"."f" TO A'];
  const script = `for file in sql programs; do . "\${0%/*}/$file.sh"; done
    sql_in() { :; }; show_accounts() { cat; }; print_routine_grants shop`;
  const options = {
    input: spelled(`${[...kept, ...others].join('\n')}\n`),
    env: { FORMAT: 'mariadb', engine: 'mariadb' },
  };
  const { stdout } = await execa('bash', ['-ec', script, `${SCRIPTS}/mysql/restore.sh`], options);
  expect(stdout).toBe(spelled(kept.map((line) => `${line};`).join('\n')));
});
