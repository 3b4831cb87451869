import { execFile } from 'node:child_process';
import { tmpdir } from 'node:os';
import { promisify } from 'node:util';
import { describe, expect, test } from 'vitest';

async function demo(...args: string[]): Promise<string> {
  const { stdout } = await promisify(execFile)(process.execPath, ['examples/demo/demo.ts', ...args], {
    maxBuffer: 1e7,
  });
  return stdout;
}

describe('the demo', () => {
  test('begins with a failure and its cause, and shows a restore, a calendar, a follower, a diff and a tick', async () => {
    const output = await demo();
    expect(output).toMatch(
      /^1\. .*^failing .*cause: .*password.*^2\. .*^guard +extra-run.*^fired +CronJob shop.sync/ms,
    );
    expect(output).toMatch(
      /simulated.*Chosen: +backup.orders-29930520.*Passed over: backup.orders-29931960/s,
    );
    expect(output).toMatch(/last business day.*Fri 2026-10-30.*Mon 2026-11-30/s);
    expect(output).toMatch(/waits until its backup.*AwaitsSuccess 1 for 20 min/s);
    expect(output.split('\n').length).toBeLessThan(140);
  });

  test('--night is reproducible and matches its narration', async () => {
    const [first, second] = await Promise.all([demo('--night'), demo('--night')]);
    expect(second).toBe(first);
    expect(first).not.toContain(tmpdir());
    expect(first).toContain('02:30 in Berlin again');
    expect(first).toContain('supersedes      4 older slots');
    expect(first).toContain(
      '21:15 UTC: backups fired: backups-orders-20261024211500, backups-photos-20261024211500\n',
    );
    expect(first).toContain('22:15 UTC: backups held by photos-by-hand (OtherRunActive)\n');
    expect(first).toContain('22:21 UTC: pruned by the retention of photos: backups-photos-20261024211500\n');
    expect(first).toMatch(/── Next slots ──/);
  });
});
