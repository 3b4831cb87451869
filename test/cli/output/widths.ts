import { stripVTControlCharacters } from 'node:util';
import { expect, test } from 'vitest';
import { runOnFakeCluster } from '#test/support/run-on-fake-cluster.ts';

export const onCluster = (objects, flags) => (line, terminal) =>
  runOnFakeCluster(`${line} ${flags}`, objects, { terminal });

export function testWidths(line, run, wanted) {
  test.each([80, 120])('fits %i columns, with whole names and reasons', async (columns) => {
    const { stdout, stderr } = await run(line, { stdout: true, columns });
    const text = stripVTControlCharacters(stdout);
    expect(text.split('\n').filter((one) => one.length > columns)).toEqual([]);
    for (const words of wanted) expect(text.replace(/\s+/g, ' '), stderr).toContain(words);
  });

  // These two have no further columns.
  if (line === 'timeline' || line === 'plan') return;

  test('with -o wide prints on a terminal what it prints to a pipe', async () => {
    const wide = await run(`${line} -o wide --no-color`, { stdout: true, columns: 100 });
    const piped = await run(line, {});
    // Each run has its own server, and delete names it.
    const withoutPort = (text: string) => text.replace(/(?<=127\.0\.0\.1):\d+/, '');
    expect(withoutPort(wide.stdout)).toBe(withoutPort(piped.stdout));
  });
}
