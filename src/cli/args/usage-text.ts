import {
  AliasNotFoundError,
  type ApplicationText,
  ArgumentParseError,
  ArgumentScannerError,
  EnumValidationError,
  FlagNotFoundError,
  InvalidNegatedFlagSyntaxError,
  text_en,
  UnexpectedFlagError,
  UnexpectedPositionalError,
  UnsatisfiedFlagError,
  UnsatisfiedPositionalError,
} from '@stricli/core';
import { withoutUrlPaths } from '#core/mask/known-secrets.ts';
import { nearestName } from '#core/text/nearest-name.ts';
import { escapeText } from '#render/text/escape-text.ts';
import { diffAdvice } from './diff-advice.ts';

function shown(text: string): string {
  const withoutLogin = text.replace(/^(s3:\/\/).*@/i, '$1…@');
  return `"${escapeText(withoutUrlPaths(withoutLogin))}"`;
}

function oneOf(words: readonly string[]): string {
  return words.length < 2 ? words.join('') : `one of ${words.join(', ')}`;
}

/** Hints for flags that users expect from other commands. */
const HINTS: ReadonlyMap<string, string> = new Map([
  ['dry-run', 'use minutehand plan to preview a tick'],
  ['filename', 'this command does not read manifests'],
  ['prune', 'preview pruning with minutehand reconcile -f PATH --prune --dry-run=client'],
  ['context', 'this command does not connect to a cluster'],
  ['kubeconfig', 'this command does not connect to a cluster'],
  ['timeout', 'run, restore and verify take a time limit as --wait DURATION'],
  ['at', 'restore takes a time as --before, and other commands as --now'],
  ['database', 'restore and verify take it as --parameter database=NAME'],
  ['watch', 'repeat the command with watch, or follow a manual run with run --wait'],
]);

/** Hints for flags that users of `install` expect from Helm. */
const INSTALL_HINTS: ReadonlyMap<string, string> = new Map([
  ['filename', "pass a file with the chart's values as --values FILE"],
  [
    'namespace',
    "the release is always in the namespace minutehand; name your jobs' namespace with --jobs-in",
  ],
  ['set-string', 'put such a value in a file, and pass --values FILE'],
  ['set-json', 'put such a value in a file, and pass --values FILE'],
  ['reset-values', 'every earlier value is kept; remove one with --set KEY=null'],
  ['reuse-values', 'every earlier value is kept without it'],
  ['timeout', 'pass a time limit as --wait DURATION'],
]);

export const RESTORE_HINT =
  'run does not restore: use minutehand restore backup/NAME, or in a script minutehand restore backup/NAME --yes';

/** Hints for the flags of a restore. */
const RUN_HINTS: ReadonlyMap<string, string> = new Map([
  ...HINTS,
  ...['backup', 'target', 'name', 'parameter', 'yes'].map((flag) => [flag, RESTORE_HINT] as const),
]);

/** What to use for the commands that users expect from kubectl and from backup tools. */
const COMMAND_HINTS: readonly (readonly [RegExp, string])[] = [
  [/^backups?$/, 'minutehand run plan/NAME to take a backup, or minutehand get backups'],
  [/^(create|trigger|start|wait)$/, 'minutehand run KIND/NAME, with --wait for its result'],
  [/^(upgrade|update|setup|init)$/, 'minutehand install, which also upgrades'],
  [/^uninstall$/, 'helm uninstall minutehand -n minutehand'],
  [/^(pause|stop)$/, 'minutehand suspend KIND/NAME'],
  [/^(silence|snooze|unmute)$/, 'minutehand mute KIND/NAME --for DURATION, or --for 0 to end it'],
  [/^(apply|edit|patch|delete)$/, 'kubectl to change objects, and minutehand diff to preview the effect'],
];

function hintsFor(flags: object): ReadonlyMap<string, string> {
  if ('jobs-in' in flags) return INSTALL_HINTS;
  return 'env' in flags && 'arg' in flags ? RUN_HINTS : HINTS;
}

function hintText(flag: string, flags: object): string | undefined {
  const hint = hintsFor(flags).get(flag.replace(/=.*$/s, ''));
  return hint === undefined ? undefined : `; ${hint}`;
}

/** Common guesses for --filename. */
const FOR_FILENAME = ['file', 'files', 'manifest', 'manifests'];

function suggestFlag(input: string, flags: readonly string[]): string {
  const reported = suggestion(input, flags, '--');
  if (reported !== '' || !flags.includes('filename') || nearestName(input, FOR_FILENAME) === undefined)
    return reported;
  return '; did you mean --filename (-f)?';
}

/** Stricli suggests too many corrections, so keep only a close one. */
function suggestion(input: string, corrections: readonly string[], prefix: string): string {
  const nearest = nearestName(input, corrections);
  return nearest === undefined ? '' : `; did you mean ${prefix}${nearest}?`;
}

function messageOf(problem: unknown): string {
  return problem instanceof Error ? problem.message : String(problem);
}

/** The prefix of an error about a flag or argument. Empty for a choice, because the message lists the values. */
function where(name: string): string {
  if (name.includes('|')) return '';
  return /^[a-z]/.test(name) ? `--${name}: ` : `${name}: `;
}

function scannerMessage(problem: ArgumentScannerError, flags: object): string {
  // Stricli's own formatter dispatches on class names, which minification changes.
  if (problem instanceof FlagNotFoundError) {
    const { input, corrections } = problem;
    return `unknown flag --${escapeText(withoutUrlPaths(input))}${hintText(input, flags) ?? suggestFlag(input, corrections)}`;
  }
  if (problem instanceof AliasNotFoundError)
    return `unknown flag -${escapeText(problem.input)}${problem.input === 'w' ? (hintText('watch', flags) ?? '') : ''}`;
  if (problem instanceof ArgumentParseError) {
    const { externalFlagNameOrPlaceholder, input, exception } = problem;
    return `${where(externalFlagNameOrPlaceholder)}${shown(input)} ${escapeText(messageOf(exception))}`;
  }
  if (problem instanceof EnumValidationError)
    return `--${problem.externalFlagName} cannot be ${shown(problem.input)}: use ${oneOf(problem.values)}`;
  if (problem instanceof UnsatisfiedFlagError)
    return `--${problem.externalFlagName} needs a value${problem.externalFlagName === 'dry-run' ? ': use --dry-run=client or --dry-run=server' : ''}`;
  return countMessage(problem, flags);
}

/** The argument of a command that takes none is probably a path, or for `diff` a revision. */
function argumentHint(input: string, flags: object): string {
  const isPath = /^[./]|(?:\/|\.ya?ml|\.json)$/.test(input);
  if ('base' in flags && !isPath) return `\n  ${diffAdvice(input)}`;
  return 'filename' in flags ? `; did you mean -f ${input}?` : '';
}

function countMessage(problem: ArgumentScannerError, flags: object): string {
  if (problem instanceof UnexpectedFlagError) {
    const { externalFlagName, previousInput, input } = problem;
    return `--${externalFlagName} is given twice, with ${shown(previousInput)} and ${shown(input)}: keep one`;
  }
  if (problem instanceof UnexpectedPositionalError) {
    const { expectedCount, input } = problem;
    if (expectedCount === 0) {
      return `unexpected argument ${shown(input)}: this command takes none${argumentHint(escapeText(input), flags)}`;
    }
    return expectedCount === 1
      ? `unexpected argument ${shown(input)}: this command takes only one`
      : `unexpected argument ${shown(input)} after ${expectedCount} others: use KIND/NAME`;
  }
  if (problem instanceof UnsatisfiedPositionalError)
    return `${oneOf(problem.placeholder.split('|'))} is missing`;
  if (problem instanceof InvalidNegatedFlagSyntaxError)
    return `--${problem.externalFlagName} takes no value, found ${shown(problem.valueText)}`;
  return escapeText(problem.message);
}

export function usageText(flags: object): ApplicationText {
  return {
    ...text_en,
    exceptionWhileParsingArguments: (problem) =>
      `error: ${problem instanceof ArgumentScannerError ? scannerMessage(problem, flags) : escapeText(messageOf(problem))}`,
    noCommandRegisteredForInput: ({ input, corrections }) => {
      const commands = corrections.map((one) => one.replaceAll('`', ''));
      if (input.startsWith('-')) return `error: no command follows ${shown(input)}: put the command first`;
      const [, hint] = COMMAND_HINTS.find(([words]) => words.test(input)) ?? [];
      return `error: unknown command ${shown(input)}${hint ? `; use ${hint}` : suggestion(input, commands, '')}`;
    },
  };
}
