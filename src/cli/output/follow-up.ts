import type { CommonFlags } from '#cli/args/flags.ts';
import { CLUSTER_FLAGS } from '#cli/args/options.ts';
import { shellQuote } from '#core/text/shell-quote.ts';
import { escapeText } from '#render/text/escape-text.ts';

const SOURCE_FLAGS = ['kustomize', 'repo', 'target', 'cache-dir', 'from', 'state'] as const;
const NAMED = [...SOURCE_FLAGS, ...CLUSTER_FLAGS, 'config'] as const;

/** Quotes text as one shell word. */
export function shellWord(text: string): string {
  return shellQuote(escapeText(text));
}

function givenFlags(names: readonly (typeof NAMED)[number][], flags: CommonFlags): readonly string[] {
  return names.flatMap((name) => {
    const value = flags[name];
    return value === undefined ? [] : [`--${name}`, value];
  });
}

/** Builds a suggested kubectl command for the same cluster. */
export function kubectlCommand(words: readonly string[], flags: CommonFlags): string {
  return ['kubectl', ...words, ...givenFlags(CLUSTER_FLAGS, flags)].map(shellWord).join(' ');
}

/** Ctrl-C ends only the wait. */
export function cancelRestoreText(namespace: string, name: string, flags: CommonFlags): string {
  return `To cancel it: ${kubectlCommand(['delete', 'restorejob', name, '-n', namespace], flags)}`;
}

/** Builds a suggested command that reads the same store. */
export function followUp(words: readonly string[], flags: CommonFlags): string {
  const { filename = [], recursive = false, namespace } = flags;
  const parts = [
    ...words,
    ...filename.flatMap((path) => ['-f', path]),
    ...(recursive ? ['-R'] : []),
    ...(flags.entry ?? []).flatMap((path) => ['--entry', path]),
    ...(flags.renderer ?? []).flatMap((command) => ['--renderer', command]),
    ...(flags.exclude ?? []).flatMap((glob) => ['--exclude', glob]),
    ...(namespace === undefined ? [] : ['-n', namespace]),
    ...givenFlags(NAMED, flags),
  ];
  return ['minutehand', ...parts.map(shellWord)].join(' ');
}
