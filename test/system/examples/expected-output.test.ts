import { readdir, readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { runMinutehand } from '#test/support/run-cli.ts';
import { EXAMPLES } from '#tools/gen/examples.ts';

const WITH_OUTPUT = ['etcd-defrag', 'cron-job-dump', 'snapshot-nightly', 'snapshot-fan-out'];

describe('examples', () => {
  test('have a generator for every expected file', async () => {
    const made = new Set(EXAMPLES.map(({ path }) => path));
    for (const example of WITH_OUTPUT) {
      const folder = join('examples', example, 'expected');
      for (const name of await readdir(folder)) expect(made).toContain(join(folder, name));
    }
  });

  test('pass validate', async () => {
    for (const example of [...WITH_OUTPUT, 'demo/manifests']) {
      const { code, stdout } = await runMinutehand(['validate', '-f', join('examples', example)]);
      expect({ code, stdout }).toEqual({
        code: 0,
        stdout: expect.stringMatching(/^(?:.*\n\d+ notes?\.\n)?Checked [1-9]/s),
      });
    }
  });

  test('name the Job in cron-job-dump pg-backup-29887230', async () => {
    const plan = JSON.parse(await readFile('examples/cron-job-dump/expected/plan-managed.json', 'utf8'));
    const names = plan.schedules[0].changes.map(({ object }: { object: { name: string } }) => object.name);
    expect(names[0]).toBe('pg-backup-29887230');
  });
});
