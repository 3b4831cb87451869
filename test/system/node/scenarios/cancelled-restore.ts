import { beforeAll, expect, test } from 'vitest';
import { eventually, kubectl, list, SHOP } from '#test/system/node/support/cluster.ts';
import { POSTGRESQL } from '#test/system/node/support/databases.ts';
import { minutehand, tickUntil } from '#test/system/node/support/installation.ts';
import { work } from './backups.ts';

/* It continues with the server and the Plan of the PostgreSQL scenario. */

const { name, run, read } = POSTGRESQL;

/** Loading this table's row waits for as many seconds as the server's setting e2e.pause says. */
const SLOW_TABLE = `CREATE FUNCTION public.pause() RETURNS boolean LANGUAGE sql
    AS $$SELECT pg_sleep(coalesce(nullif(current_setting('e2e.pause', true), ''), '0')::int) IS NOT NULL$$;
  CREATE TABLE slow (id int CHECK (public.pause()));
  INSERT INTO slow VALUES (1)`;
const DATABASES = 'SELECT datname FROM pg_database ORDER BY 1';
const PAUSED = "SELECT count(*) FROM pg_stat_activity WHERE wait_event = 'PgSleep'";

async function setPause(seconds: number): Promise<void> {
  await run(`ALTER ROLE ALL SET e2e.pause = ${seconds}`);
}

async function takeBackup(): Promise<string> {
  const names = async () => (await list('backups')).map(({ metadata }) => metadata.name);
  const before = await names();
  await minutehand(`run plan/${name} -n ${SHOP}`);
  return work(name, 'the backup ends', async () =>
    (await names()).find((one) => one.startsWith(name) && !before.includes(one)),
  );
}

export function defineCancelledRestore(): void {
  let backup = '';

  beforeAll(async () => {
    await kubectl(`annotate plan/${name} minutehand.dev/verify- minutehand.dev/verify-check-`);
    await run(SLOW_TABLE);
    backup = await takeBackup();
    await run("INSERT INTO orders (item) VALUES ('after the backup')");
  });

  test('deleting the RestoreJob during the load ends the pod, and leaves the data and no other database', async () => {
    const [data, databases] = [await run(read), await run(DATABASES)];
    await setPause(3000);
    await minutehand(`restore backup/${backup} --name cancelled --yes --without-undo -n ${SHOP}`);
    await tickUntil('the load reaches the slow table', async () => (await run(PAUSED)) !== '0');

    const log = kubectl('logs --follow job/cancelled-restore --container restore');
    // The log must be open before the pod can go.
    await kubectl('logs job/cancelled-restore --container restore');
    await kubectl('delete restorejob cancelled');
    const isGone = async () => !(await kubectl('get pods -o name')).includes('cancelled-restore');
    await eventually('the pod is gone', isGone);

    expect((await log).split('\n').at(-1)).toBe('outcome: unchanged');
    expect([await run(read), await run(DATABASES), await run(PAUSED)]).toEqual([data, databases, '0']);
  });

  test('the next backup succeeds, and the Plan is healthy', async () => {
    await setPause(0);
    await takeBackup();
    const status = await minutehand(`status plan/${name} -n ${SHOP} --fail-on unhealthy,unknown`);
    expect(status).toContain('healthy');
  });
}
