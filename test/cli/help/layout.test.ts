import { expect, test } from 'vitest';
import { COMMANDS } from '#test/support/commands.ts';
import { runMinutehand } from '#test/support/run-cli.ts';

const PARTS = ['Usage', 'Examples', 'Argument', 'Flags', 'Environment', 'Files', 'Exit codes'];

/** The section titles of a help page in order, with all flag sections merged into one. */
function titlesOf(help: string): readonly string[] {
  const titles = [...help.matchAll(/^([A-Z][A-Za-z ]+?)(?: \(.*\))?:/gm)].map(([, title = '']) => title);
  const parts = titles
    .map((title) => (title.endsWith('flags') ? 'Flags' : title))
    .filter((title) => PARTS.includes(title));
  return parts.filter((title, at) => title !== parts[at - 1]);
}

/** Each flag with the title of its section. */
function flagsOf(help: string): readonly (readonly [flag: string, title: string])[] {
  let title = '';
  return help.split('\n').flatMap((line) => {
    title = /^([A-Z].*):$/.exec(line)?.[1] ?? title;
    const flag = /^ {2}(?:-[A-Za-z], | {4})(--[a-z-]+)/.exec(line)?.[1];
    return flag === undefined ? [] : [[flag, title] as const];
  });
}

async function helpOf(verb: string): Promise<string> {
  return (await runMinutehand([verb, '--help'])).stdout;
}

test.each(Object.keys(COMMANDS))(
  'the help of %s starts with its summary and has its sections in the standard order',
  async (verb) => {
    const help = await helpOf(verb);
    expect(help.split('\n')[0]).toBe(`${COMMANDS[verb]?.brief}.`);
    const titles = titlesOf(help);
    expect(titles).toEqual(PARTS.filter((part) => titles.includes(part)));
    expect(titles).toEqual(expect.arrayContaining(['Usage', 'Examples', 'Flags', 'Exit codes']));
    expect(help).not.toMatch(/ \n|\n\n\n/);
  },
);

test('a flag shared by several commands appears in the same help section, unless it is required', async () => {
  const titles = new Map<string, Set<string>>();
  for (const verb of Object.keys(COMMANDS)) {
    const help = await helpOf(verb);
    const needed = new Set(
      /^Usage: .*$/m
        .exec(help)?.[0]
        .match(/ --[a-z-]+/g)
        ?.map((one) => one.trim()),
    );
    const flags = flagsOf(help);
    // A command with only one flag section does not group its flags.
    if (new Set(flags.map(([, title]) => title)).size === 1) continue;
    for (const [flag, title] of flags)
      if (!needed.has(flag)) titles.set(flag, (titles.get(flag) ?? new Set()).add(title));
  }
  // --target is a cluster with --repo, and an application in `run`.
  titles.delete('--target');
  expect([...titles].filter(([, several]) => several.size > 1)).toEqual([]);
});

test.each([
  ['backfill', 'minutehand backfill KIND/NAME --from TIME [-f PATH] [flags]'],
  ['validate', 'minutehand validate -f PATH [flags]'],
  ['next', 'minutehand next [KIND/NAME] [-f PATH] [flags]'],
  ['adopt', 'minutehand adopt [KIND/NAME] [-f PATH] [flags]'],
  ['completion', 'minutehand completion bash|zsh|fish [flags]'],
])('the usage line of %s shows its required arguments', async (verb, usage) => {
  expect(await helpOf(verb)).toContain(`\nUsage: ${usage}\n`);
});

test.each([
  ['reconcile', ['KUBECONFIG', 'NO_COLOR', './.minutehand', '~/.kube/config']],
  ['plan', ['KUBECONFIG', 'NO_COLOR', '/var/run/secrets/kubernetes.io/serviceaccount']],
  ['validate', ['GITHUB_WORKSPACE, CI_PROJECT_DIR', 'NO_COLOR']],
])('the help of %s lists the environment variables and files that it reads', async (verb, words) => {
  const [, around = ''] = /\n(?:Environment|Files):\n([\s\S]*)\nExit codes:/.exec(await helpOf(verb)) ?? [];
  for (const word of words) expect(around).toContain(`  ${word}`);
});
