import { plural } from '#core/text/plural.ts';
import { escapeText } from '#render/text/escape-text.ts';

/** An admission rule that could not be evaluated. */
interface OpenRule {
  readonly owner: string;
  readonly part: string;
  readonly reason: string;
}

/** Groups the rules by owner and reason, one line per group. */
function lines(open: readonly OpenRule[]): readonly string[] {
  const groups = Map.groupBy(open, ({ owner, reason }) => `${owner}\n${reason}`);
  return [...groups.values()].map((rules) => {
    const parts = rules.map(({ part }) => part).filter((part) => part !== '');
    return `  ${escapeText(`${[rules[0]?.owner, ...parts].join(', ')}: ${rules[0]?.reason}`)}\n`;
  });
}

/** Lists the admission rules that could not be evaluated. Empty if there are none. */
export function openRulesText(open: readonly OpenRule[]): string {
  if (open.length === 0) return '';
  return `${plural(open.length, 'admission rule')} could not be evaluated offline:\n${lines(open).join('')}`;
}
