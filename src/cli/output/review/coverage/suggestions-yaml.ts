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

function headingOf(suggestions: readonly Suggestion[]): readonly string[] {
  const targets = new Set(suggestions.flatMap(({ target }) => target ?? []));
  return targets.size === 0 ? [] : [`In ${[...targets].join(', ')}:`];
}

/** Each note stands alone, but the reason for a missing Plan and its fix belong together. */
function notesOf({ comments }: Suggestion): readonly (readonly string[])[] {
  return comments.at(-1)?.startsWith('Fix: ') ? [comments] : comments.map((line) => [line]);
}

/** A note appears once, with all targets that have it. A note about another object does not repeat an explanation. */
function suggestionBlocks(suggestions: readonly Suggestion[]): readonly string[] {
  const all = suggestions.flatMap((one) =>
    one.plan ? [] : notesOf(one).map((note) => ({ ...one, id: note.join() })),
  );
  const unprinted = Map.groupBy(all, ({ id }) => id);
  const explained = new Set<string>();
  const withoutRepeats = (line: string): string => {
    const [fact, ...reasons] = line.split(/(?<=\.) (?=[A-Z])/);
    return [fact, ...reasons.filter((one) => !explained.has(one) && explained.add(one))].join(' ');
  };
  return suggestions.flatMap((one) => {
    if (one.plan) return `---\n${commentsOf([...headingOf([one]), ...one.comments])}${toYaml(one.plan)}`;
    const fresh = notesOf(one).flatMap((note) => {
      const sharing = unprinted.get(note.join());
      unprinted.delete(note.join());
      return sharing
        ? { heading: headingOf(sharing), lines: note.length > 1 ? note : note.map(withoutRepeats) }
        : [];
    });
    return [...Map.groupBy(fresh, ({ heading }) => heading.join()).values()].map((notes) =>
      commentsOf([...(notes[0]?.heading ?? []), ...notes.flatMap(({ lines }) => lines)]),
    );
  });
}

/** Takes the first Backups of the suggested Plans, and of no other namespace if they are all in one. */
function firstBackupsCommand(namespaces: ReadonlySet<string>): string {
  const selector = Object.entries(SUGGESTED_LABELS).map((label) => label.join('='));
  const scope = namespaces.size === 1 && !namespaces.has('') ? ['-n', ...namespaces] : ['-A'];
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
  return [...suggestionBlocks(suggestions), commentsOf(closing)].filter(Boolean).join('\n');
}
