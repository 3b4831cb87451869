import { join } from 'node:path';
import { expect, test } from 'vitest';
import { type CliResult, runMinutehand } from '#test/support/run-cli.ts';
import { openPullRequest, type PullRequest } from '#test/system/pull-request/repository.ts';

const TRAILER = 'Minutehand-Acknowledge: stops=finance/ledger-dump';

/** Checks out the merge of a branch that removes a CronJob, with these messages on further commits. */
async function openRemoval(...messages: readonly string[]): Promise<PullRequest> {
  const pull = await openPullRequest();
  await pull.push(2, { 'deploy/ledger-dump.yaml': () => '# removed\n' });
  for (const message of messages) await pull.push(3, {}, message);
  pull.checkOutMerge();
  return pull;
}

function diff(cwd: string, ...flags: readonly string[]): Promise<CliResult> {
  const sides = flags.includes('--base') ? [] : ['--base', 'git:origin/main'];
  return runMinutehand(['diff', '-f', 'deploy', '--fail-on', 'recommended', ...sides, ...flags], { cwd });
}

test('the trailer that a failing report prints makes the check pass, and the effect stays in the report', async () => {
  const failed = await diff((await openRemoval()).checkout);
  const line = failed.stdout.trimEnd().split('\n').at(-1) ?? '';
  expect([failed.code, line]).toEqual([3, TRAILER]);
  const { code, stdout } = await diff((await openRemoval(`Retire it\n\n${line}`, 'later')).checkout);
  expect(code).toBe(0);
  expect(stdout).toMatch(/^removed +CronJob finance.ledger-dump.*^acknowledged +stops: .* \(commit \w+\)$/ms);
});

test('a trailer in the base, or after the head, does not count', async () => {
  const pull = await openPullRequest();
  await pull.push(2, {}, TRAILER);
  await pull.push(3, { 'deploy/ledger-dump.yaml': () => '# removed\n' });
  await pull.push(4, {}, TRAILER);
  pull.checkOutHead();
  expect(await diff(pull.checkout, '--base', 'git:HEAD~2', '--head', 'git:HEAD~1')).toMatchObject({
    code: 3,
  });
});

test('a trailer after the head counts if --trailers-from names its commit', async () => {
  const pull = await openRemoval(TRAILER);
  pull.checkOutHead();
  const sides = ['--base', 'git:HEAD~2', '--head', 'git:HEAD~1'];
  expect(await diff(pull.checkout, ...sides)).toMatchObject({ code: 3 });
  expect(await diff(pull.checkout, ...sides, '--trailers-from', 'HEAD')).toMatchObject({ code: 0 });
});

test('a malformed trailer leaves the check failing, and the comment says why', async () => {
  const { checkout } = await openRemoval('Minutehand-Acknowledge: stop=finance/ledger-dump');
  const { code, stdout } = await diff(checkout, '-o', 'markdown');
  expect(code).toBe(3);
  expect(stdout).toMatch(/\*\*Warning\*\*: InvalidTrailer: .* is not a known guard/);
});

test('a shallow clone that hides the trailer fails with a warning', async () => {
  const pull = await openRemoval(TRAILER, 'later');
  const cwd = join(pull.folder, 'shallow');
  pull.git(
    'clone',
    '--depth=1',
    '--no-single-branch',
    '--branch=change',
    `file://${pull.folder}/origin.git`,
    cwd,
  );
  expect(await diff(cwd)).toMatchObject({ code: 3, stdout: expect.stringContaining('the clone is shallow') });
});
