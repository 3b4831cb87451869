import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { cronJob, list } from '#test/support/manifests.ts';
import { runMinutehand } from '#test/support/run-cli.ts';
import { temporaryFolder } from '#test/support/temporary-folder.ts';
import { NOW, SOURCE } from './captured.ts';

/** Few, large CronJobs reach the size of a cluster with hundreds of ordinary ones and their runs. */
function largeCronJob(name: string): ReturnType<typeof cronJob> {
  const env = [{ name: 'PGPASSWORD', value: 'hunter2' }];
  const volumeMounts = [{ name: 'data', mountPath: '/step/one/two/three'.repeat(10_000) }];
  const container = { name: 'main', image: 'a:1', env, volumeMounts };
  const volumes = [{ name: 'data', emptyDir: {} }];
  const template = { spec: { restartPolicy: 'Never', containers: [container], volumes } };
  return cronJob(name, { spec: { jobTemplate: { spec: { template } } } });
}

test('a capture of more than 16 MiB is masked, has one object per line, and is read by plan and diff', async () => {
  const names = Array.from({ length: 90 }, (_, index) => `job-${index}`);
  const cwd = await temporaryFolder(
    Object.fromEntries(names.map((name) => [`in/${name}.json`, list(largeCronJob(name))])),
  );
  const run = (...argv: string[]) => runMinutehand(argv, { cwd });
  const { code, stdout: text } = await run('capture', ...SOURCE);
  expect(code).toBe(0);
  expect(text.length).toBeGreaterThan(16 * 1024 * 1024);
  expect(text.includes('hunter2')).toBe(false);
  expect(text.split('\n').filter((line) => line.includes('"object":{'))).toHaveLength(90);
  await writeFile(join(cwd, 'capture.yaml'), text);

  const source = await run('plan', ...SOURCE);
  expect(source.stdout).toContain('90 schedules');
  expect((await run('plan', '--from', 'capture.yaml')).stdout).toBe(source.stdout);
  expect((await runMinutehand(['plan', '--from', '-'], { stdin: text })).stdout).toBe(source.stdout);
  const file = 'in/job-0.json';
  const diff = await run('diff', '-f', file, '--base', file, '--statuses', 'capture.yaml', '--now', NOW);
  expect(diff).toMatchObject({ code: 0, stderr: '' });
});
