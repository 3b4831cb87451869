/** The result of `coverage --suggest`, as YAML for Git. */

import { SUGGESTED_LABELS } from '#app/review/coverage/suggest/suggestion.ts';
import { maskText, newMask } from '#core/mask/mask.ts';
import { shell } from '#core/text/shell-quote.ts';
import { escapeText } from '#render/text/escape-text.ts';
import { toYaml } from '#render/text/yaml.ts';
import type { CoverageReport, Suggestion } from '#review/coverage/coverage.ts';

/** A comment stays on one line, so that its commands can be copied. */
function commentsOf(lines: readonly string[]): string {
  return lines.map((line) => `# ${escapeText(maskText(line, newMask()))}\n`).join('');
}

function suggestionYaml({ target, comments, plan }: Suggestion): string {
  const head = commentsOf([...(target === undefined ? [] : [`In ${target}:`]), ...comments]);
  return plan ? `---\n${head}${toYaml(plan)}` : head;
}

/** Takes the first Backups of the suggested Plans, and of no other namespace if they are all in one. */
function firstBackupsCommand(namespaces: ReadonlySet<string>): string {
  const selector = Object.entries(SUGGESTED_LABELS).map((label) => label.join('='));
  const scope = namespaces.size === 1 ? ['-n', ...namespaces] : ['-A'];
  return [
    shell`minutehand run plans -l ${selector.join(',')}`,
    ...scope.map((word) => shell`${word}`),
    '--wait 1h',
  ].join(' ');
}

export function suggestionsYaml({ suggestions = [], rows, complete }: CoverageReport): string {
  const namespaces = new Set(suggestions.flatMap(({ plan, namespace }) => (plan ? namespace : [])));
  const nothing = rows.length === 0 ? 'No database or claim was found.' : 'There is no Plan to suggest.';
  const closing = [
    ...(complete ? [] : ['Some input was not read or rendered, so more data may lack a backup.']),
    ...(suggestions.length === 0 ? [nothing] : []),
    ...(namespaces.size > 0
      ? [`The times are in UTC. To take the first Backups: ${firstBackupsCommand(namespaces)}`]
      : []),
  ];
  return [...suggestions.map(suggestionYaml), commentsOf(closing)].filter(Boolean).join('\n');
}
