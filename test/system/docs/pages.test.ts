import { existsSync, globSync, readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { marked, type Token } from 'marked';
import { describe, expect, test } from 'vitest';
import { runMinutehand } from '#test/support/run-cli.ts';
import { temporaryFolder } from '#test/support/temporary-folder.ts';

const read = (path: string) => readFileSync(path, 'utf8');
const PAGES = globSync(['*.md', 'test/README.md', 'docs/**/*.md', '{examples,policies,charts}/**/README.md']);

function tokensOf(page: string, ...types: string[]) {
  const found: Token[] = [];
  marked.walkTokens(marked.lexer(read(page)), (token) => void found.push(token));
  return found.filter(({ type }) => types.includes(type)) as { text: string; href: string; lang?: string }[];
}

function resolves(page: string, href: string) {
  const [path, anchor] = href.split('#');
  const target = path ? join(dirname(page), path) : page;
  const slug = (text: string) =>
    text
      .toLowerCase()
      .replace(/[^\w -]/g, '')
      .replaceAll(' ', '-');
  return (
    existsSync(target) && (!anchor || tokensOf(target, 'heading').some(({ text }) => slug(text) === anchor))
  );
}

describe.each(PAGES)('%s', (page) => {
  test('has no broken links and names only existing npm scripts', () => {
    const links = tokensOf(page, 'link', 'image').map(({ href }) => href);
    expect(links.filter((href) => !href.includes(':') && !resolves(page, href))).toEqual([]);
    const { scripts } = JSON.parse(read('package.json'));
    expect((read(page).match(/(?<=npm run )[a-z][\w:]*/g) ?? []).filter((name) => !scripts[name])).toEqual(
      [],
    );
  });

  // The examples in the generated CLI reference are run by the tests of the help.
  const commands = tokensOf(page, 'code')
    .filter(({ lang }) => lang === 'sh' && page !== 'docs/reference/cli.md')
    .flatMap(({ text }) => text.replaceAll('\\\n', '').match(/(?<=^minutehand )[^#|>\n]+/gm) ?? []);
  if (commands.length === 0) return;

  test('uses existing flags, and its commands on the examples succeed', async () => {
    const scratch = await temporaryFolder();
    for (const command of commands) {
      const words = command.replaceAll('/tmp/', `${scratch}/`).match(/'[^']*'|"[^"]*"|\S+/g) ?? [];
      const help = await runMinutehand([...words.slice(0, 2).filter((word) => /^\w/.test(word)), '--help']);
      const flags = words.flatMap((word) => /^--[\w-]+/.exec(word) ?? []);
      expect([help.code, flags.filter((flag) => !help.stdout.includes(flag))], command).toEqual([0, []]);
      if (!/-f examples\//.test(command) || command.includes('git:')) continue;
      const { code, stderr } = await runMinutehand(words.map((word) => word.replace(/^['"]|['"]$/g, '')));
      expect(code, `${command}\n${stderr}`).toBe(0);
    }
  });
});

test('the index links to every page of the manual', () => {
  const index = read('docs/README.md');
  expect(globSync('*/*.md', { cwd: 'docs' }).filter((page) => !index.includes(`(${page})`))).toEqual([]);
});

test('every page that the program, chart, policies and examples name exists, with its anchor', () => {
  const files = globSync(['src/**/*.ts', '{charts,examples,policies}/**/*.{yaml,json,txt,tpl,sh}']);
  const named = files.flatMap((file) => read(file).match(/(?<![\w/])docs\/[\w/-]+\.md(?:#[\w-]+)?/g) ?? []);
  expect(named).not.toEqual([]);
  expect(named.filter((href) => !resolves('README.md', href))).toEqual([]);
});

test("nothing advises npx for minutehand, which outside a clone would run a stranger's package", () => {
  const files = [...PAGES, ...globSync('{src,charts,examples}/**/*.{ts,yaml,txt,tpl,sh}')];
  expect(files.filter((file) => /\bnpx\s+(-\S+\s+)*minutehand/.test(read(file)))).toEqual([]);
});

/** A command on the examples, and the excerpt of its output that follows it. */
const SAMPLE = /^minutehand (.* -f examples\/.*)\n```\n\n```text\n(.*(?:\n(?!```).*)*)/gm;

test.each([
  'README.md',
  'docs/guides/coverage.md',
  'docs/guides/getting-started.md',
  'docs/guides/scheduling.md',
  'docs/guides/status.md',
  'docs/guides/troubleshooting.md',
  'docs/guides/validation.md',
  'docs/reference/state-directory.md',
])('%s shows the real output of its commands', async (page) => {
  const scratch = await temporaryFolder();
  const samples = [...read(page).matchAll(SAMPLE)];
  expect(samples).not.toEqual([]);
  for (const [, command = '', shown] of samples) {
    const { stdout, stderr } = await runMinutehand(command.replace('/tmp/', `${scratch}/`).split(' '));
    expect(stdout + stderr, command).toContain(shown);
  }
});

test('no page has a retention rule in a flow mapping, where a second rule would become a key', () => {
  expect(PAGES.filter((page) => /\{[^}\n]*minutehand.dev\/retention: [a-z]/.test(read(page)))).toEqual([]);
});
