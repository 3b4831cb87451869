import { execa } from 'execa';
import { expect, test } from 'vitest';
import { SCRIPTS } from '#tools/gen/scripts.ts';

const SCRIPT = `. ./shared/restore-destination.sh
  fail_restore() { echo "$*"; exit; }
  choose_destination "$@"
  echo "\${new_name:-own names}"`;
const [OWN, DRILL, REJECTED] = [/^own names$/, /^drill$/, /database=NAME.*into=/];
const OTHER = { OTHER_TARGET: 'true' };

test.each([
  ['orders,wiki', '', '', {}, OWN],
  ['orders,wiki', '', '', OTHER, OWN],
  ['orders,wiki', 'orders', 'orders', {}, OWN],
  ['orders', 'orders', 'orders', OTHER, OWN],
  ['orders', 'app', 'app', { PLAN_SELECTS: 'orders' }, OWN],
  ['orders', 'app', 'app', { PLAN_SELECTS: 'orders', ...OTHER }, REJECTED],
  ['orders', 'drill', '', {}, DRILL],
  ['orders', 'drill', 'drill', OTHER, DRILL],
  ['orders', 'drill', 'drill', {}, REJECTED],
  ['orders', 'app', '', { INTO: 'drill' }, DRILL],
  ['orders,wiki', 'drill', '', {}, REJECTED],
  ['drill,orders', 'drill', '', {}, REJECTED],
  ['drill,orders', 'drill', 'drill', OTHER, REJECTED],
  ['orders,wiki', 'drill', '', { DATABASE: 'orders' }, REJECTED],
  ['orders,wiki', 'orders', '', { DATABASE: 'orders' }, OWN],
  ['orders,wiki', 'drill', '', { DATABASE: '*' }, OWN],
  ['orders,wiki', '', '', { INTO: 'drill' }, /needs one database/],
  ['orders,wiki', '', '', { DATABASE: 'order' }, /It has orders, wiki\./],
])(
  'a Backup of %s with "%s" in the connection, usually "%s", and %j gives %s',
  async (stored, named, usual, env, expected) => {
    const { stdout } = await execa('sh', ['-euc', SCRIPT, 'sh', stored.replace(',', '\n'), named, usual], {
      cwd: SCRIPTS,
      env,
    });
    expect(stdout).toMatch(expected);
  },
);
