/** Pastes the commands that Minutehand prints into real shells. */
import { chmod, readdir, readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { execa } from 'execa';
import { describe, expect, test } from 'vitest';
import { loadAdvice } from '#backups/storage/load-command.ts';
import { followUp } from '#cli/output/follow-up.ts';
import { shell } from '#core/text/shell-quote.ts';
import { fitCommand } from '#render/text/wrap.ts';
import { QUOTED_TEMPLATE, sourceLines } from '#test/support/printed-commands.ts';
import { temporaryFolder } from '#test/support/temporary-folder.ts';
import { describeWith } from '#test/system/strategies/pods.ts';

const NAMES = [
  'a b',
  '$(>ran)',
  '`>ran`',
  'a;>ran',
  "'; >ran; '",
  String.raw`\'; true >ran #`,
  '"*"',
  '=sh',
  '~',
  '{a,b}',
];

/** The words that the shell makes of these commands. */
async function wordsIn(program, commands) {
  const cwd = await temporaryFolder();
  const script = commands.map((command) => `printf '%s\\n' ${command}`).join('\n');
  const { stdout } = await execa(program, ['-c', script], { cwd, env: { HOME: cwd } });
  expect(await readdir(cwd)).not.toContain('ran');
  return stdout.split('\n');
}

describeWith(['zsh', 'fish'], 'a printed command', () => {
  const templates = sourceLines()
    .flatMap(({ text }) => [...text.matchAll(QUOTED_TEMPLATE)])
    .map(([, template]) => template.split(/\$\{[^}]*\}/));
  const filledWith = (name) => templates.map((parts) => shell(parts, ...parts.slice(1).fill(name)));

  describe.each(['sh', 'bash', 'zsh', 'fish'])('in %s', (program) => {
    test('each command of the source keeps special names as text', async () => {
      const plain = await wordsIn(program, filledWith('PLAIN'));
      expect(plain).toContain('backup/PLAIN');
      const expected = NAMES.flatMap((name) => plain.map((word) => word.split('PLAIN').join(name)));
      expect(await wordsIn(program, NAMES.flatMap(filledWith))).toEqual(expected);
    });

    test('a wrapped follow-up command keeps special names as text', async () => {
      const command = fitCommand('', followUp(NAMES, {}), { width: 30, isFitted: true });
      expect(await wordsIn(program, [command])).toEqual(['minutehand', ...NAMES]);
    });
  });

  test('a PostgreSQL archive with a member that looks like an option of tar loads, and runs no program', async () => {
    const parts = ['1-app', '--use-compress-program=sh -c ">ran" x'];
    const members = parts.flatMap((part) => [`${part}/name`, `${part}/dump`]);
    const cwd = await temporaryFolder({
      ...Object.fromEntries(members.map((member) => [member, member])),
      'bin/psql': '#!/bin/sh\n',
      'bin/pg_restore': '#!/bin/sh\ncat; echo\n',
    });
    for (const name of ['psql', 'pg_restore']) await chmod(join(cwd, 'bin', name), 0o755);
    const path = join(cwd, "it's $(>ran).pgdump");
    await execa('tar', ['-cf', path, '--', ...members], { cwd });
    const { command } = loadAdvice(path, await readFile(path, 'latin1'), {});
    const { stdout } = await execa('sh', ['-c', command], {
      cwd,
      env: { PATH: `${cwd}/bin:${process.env.PATH}` },
    });
    expect(stdout.split('\n')).toEqual(parts.map((part) => `${part}/dump`));
    expect(await readdir(cwd)).not.toContain('ran');
  });
});
