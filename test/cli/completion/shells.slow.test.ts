import { spawnSync } from 'node:child_process';
import { existsSync } from 'node:fs';
import { chmod, mkdir, mkdtemp, rm, symlink, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { delimiter, join } from 'node:path';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { command as completion } from '#cli/command/completion.ts';
import { sharedBundle } from '#test/support/build-bundle.ts';
import { COMMANDS } from '#test/support/commands.ts';
import { runMinutehand } from '#test/support/run-cli.ts';
import { IS_LONG } from '#test/support/test-length.ts';

const HERE = import.meta.dirname;

/** How to request completions from a real shell. */
interface Shell {
  readonly name: string;
  /** The programs that must be installed. */
  readonly needs: readonly string[];
  readonly command: (line: string) => readonly [file: string, args: readonly string[], input: string];
  readonly offered: (output: string) => readonly string[];
  /** Whether the shell replaces only the text after the last `=` or `:`. */
  readonly partsWords: boolean;
  /** Whether these tests can move the cursor away from the end of the line. */
  readonly moves: boolean;
  /** Arguments and expected output that show whether a new session loads the installed script. */
  readonly loaded: readonly [args: readonly string[], said: RegExp];
}

function marked(output: string): readonly string[] {
  return [...output.matchAll(/OFFER:(.*?)\r?$/gm)].flatMap(([, word = '']) => (word === '' ? [] : [word]));
}

const SHELLS: readonly Shell[] = [
  {
    name: 'bash',
    needs: ['bash', 'script'],
    command: (line) => [
      'script',
      ['-qec', `bash --noprofile --rcfile '${join(HERE, 'ask.bash')}' -i`, '/dev/null'],
      // If the shell does not call the completer, the line is commented out and the session ends.
      `${line}\t\u0001#\rexit\r`,
    ],
    offered: marked,
    partsWords: true,
    moves: true,
    loaded: [['-ic', 'complete -p minutehand'], /^complete -F _minutehand minutehand$/m],
  },
  {
    name: 'zsh',
    needs: ['zsh'],
    command: (line) => ['zsh', ['-f', join(HERE, 'ask.zsh'), line], ''],
    offered: marked,
    partsWords: false,
    moves: true,
    loaded: [['-ic', 'print -r -- $_comps[minutehand]'], /^_minutehand$/m],
  },
  {
    name: 'fish',
    needs: ['fish'],
    command: (line) => [
      'fish',
      ['-N', '-c', 'source (minutehand completion fish | psub); complete -C $argv[1]', line],
      '',
    ],
    offered: (output) =>
      output.split('\n').flatMap((row) => (row === '' ? [] : [row.split('\t')[0]?.replace(/\/$/, '') ?? ''])),
    partsWords: false,
    moves: false,
    loaded: [['-c', 'complete -C "minutehand vers"'], /^version\t/m],
  },
];

/** The words expected at the end of a line, or at its `|`. Directories have no trailing slash. */
const CASES: readonly (readonly [line: string, words: readonly string[]])[] = [
  ['', [...Object.keys(COMMANDS), 'help']],
  ['plan --output=', ['--output=text', '--output=json', '--output=yaml']],
  ['plan --now 2026-11-29T03:00:00Z -f deploy -o ', ['text', 'json', 'yaml']],
  ['plan --filename=dep', ['--filename=deploy']],
  ['explain -f deploy cj/', ['cj/nightly']],
  ['explain cj/| -o json -f deploy', ['cj/nightly']],
];

const MORE: typeof CASES = [
  ['pl', ['plan']],
  ['plan -o j', ['json']],
  ['plan --fail-on=invalid,', ['--fail-on=invalid,failed']],
  ['diff --base gi', ['git:']],
  ['diff --report=sa', ['--report=sarif=']],
  ['diff --fail-on fires-now,c', ['fires-now,cancels']],
  ['plan -f dep', ['deploy']],
  ['plan --state st', ['store']],
  ['explain -f deploy cronjob ni', ['nightly']],
  ['nosuch ', []],
];

/** The key that moves the cursor to the left. */
const LEFT = '\u0002';

/** Some shells read these as the start of another command and do not call the completer. */
const HOSTILE = ['$(touch pwned)', '`touch pwned`', "';touch pwned;'"];

const MANIFEST = {
  apiVersion: 'batch/v1',
  kind: 'CronJob',
  metadata: { name: 'nightly', namespace: 'shop' },
  spec: { schedule: '0 3 * * *' },
};

let directory = '';
let path = '';

beforeAll(async () => {
  directory = await mkdtemp(join(tmpdir(), 'minutehand-completion-'));
  const bin = join(directory, 'bin');
  await mkdir(bin);
  await symlink(process.execPath, join(bin, 'node'));
  await writeFile(join(bin, 'minutehand'), `#!/bin/sh\nexec node '${sharedBundle()}' "$@"\n`);
  await chmod(join(bin, 'minutehand'), 0o755);
  await mkdir(join(directory, 'work', 'deploy'), { recursive: true });
  await mkdir(join(directory, 'work', 'store'));
  await writeFile(join(directory, 'work', 'deploy', 'nightly.json'), JSON.stringify(MANIFEST));
  await writeFile(join(directory, 'work', 'stray.txt'), '');
  path = `${bin}${delimiter}${process.env['PATH']}`;
});

afterAll(() => rm(directory, { recursive: true, force: true, maxRetries: 3 }));

function isThere(program: string): boolean {
  return spawnSync('/bin/sh', ['-c', `command -v ${program}`]).status === 0;
}

/** The part of a word that the shell inserts. */
function put(word: string, typed: string, { partsWords }: Shell): string {
  const last = partsWords ? Math.max(typed.lastIndexOf('='), typed.lastIndexOf(':')) + 1 : 0;
  return word.slice(last);
}

describe.each(SHELLS)('completion in $name', (shell) => {
  const missing = shell.needs.filter((program) => !isThere(program));
  if (missing.length > 0)
    console.log(`skipped: ${missing.join(', ')} is not installed (completion of ${shell.name})`);

  function ask(line: string): readonly string[] {
    const [before = '', after = ''] = line.split('|');
    const [file, args, input] = shell.command(`minutehand ${before}${after}${LEFT.repeat(after.length)}`);
    const env = {
      ...process.env,
      PATH: path,
      TERM: 'dumb',
      HOME: directory,
      XDG_CONFIG_HOME: directory,
      // Otherwise some shells start in vi mode.
      EDITOR: '',
      VISUAL: '',
    };
    const options = { cwd: join(directory, 'work'), env, input, encoding: 'utf8', timeout: 30_000 } as const;
    const { stdout, error } = spawnSync(file, args, options);
    expect(error).toBeUndefined();
    return [...new Set(shell.offered(stdout))];
  }

  const cases = [...CASES, ...(IS_LONG ? MORE : [])].filter(([line]) => shell.moves || !line.includes('|'));

  test.skipIf(missing.length > 0).each(cases)('offers the expected words for "%s"', (line, words) => {
    const [before = ''] = line.split('|');
    const typed = before.slice(before.lastIndexOf(' ') + 1);
    expect([...ask(line)].sort()).toEqual(words.map((word) => put(word, typed, shell)).sort());
  });

  test.skipIf(missing.length > 0).each(IS_LONG ? HOSTILE : HOSTILE.slice(0, 1))(
    'does not execute %s',
    (word) => {
      expect(['', '--output']).toContain(ask(`plan -f ${word} --outp`).join());
      expect(existsSync(join(directory, 'work', 'pwned'))).toBe(false);
    },
  );

  test.skipIf(missing.length > 0)('is installed by the commands in the help', async () => {
    const home = await mkdtemp(join(directory, 'home-'));
    const env = { PATH: path, TERM: 'dumb', HOME: home };
    const run = (file: string, args: readonly string[]) =>
      spawnSync(file, args, { env, cwd: home, encoding: 'utf8', timeout: 30_000 });
    const lines = Object.entries(completion.examples)
      .filter(([about]) => about.startsWith(`Install for ${shell.name}`))
      .flatMap(([, line]) => (typeof line === 'string' ? `minutehand ${line}` : line));
    const installed = run(shell.name, ['-c', lines.join(' && ')]);
    expect({ status: installed.status, stderr: installed.stderr }).toEqual({ status: 0, stderr: '' });
    const [args, said] = shell.loaded;
    expect(run(shell.name, args).stdout).toMatch(said);
  });

  test.skipIf(missing.length > 0)('offers every flag of diff', async () => {
    const { stdout } = await runMinutehand(['diff', '--help']);
    const flags = [...stdout.matchAll(/^ {2}(?:-[A-Za-z], | {4})(--[a-z-]+)/gm)].map(([, flag = '']) => flag);
    expect(flags.length).toBeGreaterThan(20);
    expect([...ask('diff --')].sort()).toEqual(flags.sort());
  });
});
