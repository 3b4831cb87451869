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
  test('shows a tick, a diff and the status in two screens', async () => {
    const output = await demo();
    expect(output).toMatch(/^fired +CronJob shop.sync.*^guard +extra-run.*^overdue .*^healthy /ms);
    expect(output.split('\n').length).toBeLessThan(80);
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
