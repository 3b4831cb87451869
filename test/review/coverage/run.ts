import { runMinutehand } from '#test/support/run-cli.ts';
import { temporaryFolder } from '#test/support/temporary-folder.ts';

/** Runs `diff` on two files. Each object is a document, so that charts are recognized. */
export async function diffObjects(base: readonly object[], head: readonly object[], guards = 'unprotected') {
  const stream = (objects: readonly object[]) =>
    objects.map((one) => JSON.stringify(one, null, 1)).join('\n---\n');
  const cwd = await temporaryFolder({ 'base/all.yaml': stream(base), 'head/all.yaml': stream(head) });
  const sides = ['--base', 'base', '-f', 'head', '--now', '2026-11-29T12:00:00Z'];
  const result = await runMinutehand(['diff', ...sides, '--fail-on', guards, '-o', 'json'], { cwd });
  return { ...result, json: result.stdout === '' ? undefined : JSON.parse(result.stdout) };
}
