/** The result of `coverage --suggest`, as YAML for Git. */

import { SUGGESTED_LABELS } from '#app/review/coverage/suggest/suggestion.ts';
import { maskText, newMask } from '#core/mask/mask.ts';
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

export function suggestionsYaml({ suggestions = [], complete }: CoverageReport): string {
  const selector = Object.entries(SUGGESTED_LABELS).map((label) => label.join('='));
  const closing = [
    ...(complete ? [] : ['Some input was not read or rendered, so more data may lack a backup.']),
    ...(suggestions.length === 0 ? ['There is no Plan to suggest.'] : []),
    ...(suggestions.some(({ plan }) => plan)
      ? [`The times are in UTC. To take the first Backups: minutehand run plans -l ${selector} -A --wait 1h`]
      : []),
  ];
  return [...suggestions.map(suggestionYaml), commentsOf(closing)].filter(Boolean).join('\n');
}
