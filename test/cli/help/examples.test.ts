import { existsSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import type { Io } from '#cli/io.ts';
import { parseCommandLine } from '#cli/parse.ts';
import { COMMANDS } from '#test/support/commands.ts';
import { REGISTRY } from '#test/support/registry.ts';
import { runMinutehand } from '#test/support/run-cli.ts';
import { temporaryFolder } from '#test/support/temporary-folder.ts';

/** The arguments before any pipe or redirection. */
function argvOf(line: string): readonly string[] {
  const [own = ''] = line.split(/ (?:>>?|\|) /);
  return (own.match(/'[^']*'|\S+/g) ?? []).map((word) => word.replace(/^'|'$/g, ''));
}

const HELP = await Promise.all(
  ['', ...Object.keys(COMMANDS)].map((verb) => runMinutehand(`help ${verb}`.trim().split(' '))),
);
const LINES = HELP.flatMap(({ stdout }) => stdout.match(/(?<=^ {2}minutehand ).*/gm) ?? []);
/** The examples that can run here, because their input is in the repository. */
const RUNNABLE = LINES.filter((line) => {
  const [verb = '', ...rest] = argvOf(line);
  const paths = rest.filter((word) => /^(?:examples|policies)\//.test(word));
  return (
    ['version', 'completion'].includes(verb) || (paths.length > 0 && paths.every((path) => existsSync(path)))
  );
});

describe('help examples', () => {
  test('number at least two for every command', () => {
    for (const [verb, { examples }] of Object.entries(COMMANDS)) {
      const own = Object.values(examples).filter((line) => `${line}`.startsWith(verb));
      expect(own.length, verb).toBeGreaterThanOrEqual(2);
    }
  });

  test.each(Object.keys(COMMANDS))('appear verbatim before the flags in the help of %s', async (verb) => {
    const { stdout } = await runMinutehand([verb, '--help']);
    const [, shown = ''] = /\n\nExamples:\n([\s\S]*?)\n\n(?=\S)/.exec(stdout) ?? [];
    const wanted = Object.entries(COMMANDS[verb].examples).map(([about, line]) => {
      return [`# ${about}`, ...(Array.isArray(line) ? line : [`minutehand ${line}`])]
        .map((one) => `  ${one}\n`)
        .join('');
    });
    expect(`${shown}\n`).toBe(wanted.join('\n'));
    expect(stdout.indexOf('\nExamples:')).toBeLessThan(stdout.search(/\n(?:.* f|F)lags:\n/));
  });

  test.each([...new Set(LINES)])('parse without an error: %s', async (line) => {
    let said = '';
    const output = {
      write: (text: string) => {
        said += text;
      },
      isTerminal: false,
    };
    const asked = await parseCommandLine(argvOf(line), {
      ...REGISTRY,
      stdout: output,
      stderr: output,
    } as Partial<Io> as Io);
    expect({ said, type: typeof asked }).toEqual({ said: '', type: 'object' });
  });

  test.each([...new Set(RUNNABLE)])('run successfully: %s', async (line) => {
    const directory = await temporaryFolder();
    const argv = argvOf(line).map((word) => word.replace('/tmp/', `${directory}/`));
    const { code, stderr } = await runMinutehand(argv);
    expect({ code, stderr: stderr.split('\n').filter((row) => /\berror\b/.test(row)) }).toEqual({
      code: line.includes('--detailed-exitcode') ? expect.toBeOneOf([0, 2]) : 0,
      stderr: [],
    });
  });
});
