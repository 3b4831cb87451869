import type { RetentionExplanation } from '#analysis/explain/explanation.ts';
import { fieldOf } from '#core/text/field-of.ts';
import { grouped } from '#core/text/plural.ts';
import type { Fact } from '#render/plan/verdict-text.ts';
import { escapeText } from '#render/text/escape-text.ts';

const MOST = 10;

function keeperText({ keeper, id, surplus }: RetentionExplanation): string {
  switch (keeper.who) {
    case 'tick':
      return `a tick deletes the rest${surplus === 0 ? '' : `, ${grouped(surplus)} now`}`;
    case 'nobody':
      return 'the rest is kept, because the label selector excludes this policy';
    case 'other': {
      const name = escapeText(keeper.name);
      return keeper.since === 'record'
        ? `the rest is left to ${name}, which writes its status`
        : `the rest is left to ${name}, because the configuration does not set ${fieldOf(id)}.retention: manage`;
    }
  }
}

function ruleText(rule: RetentionExplanation): string {
  const { kind, name, keeps, per } = rule;
  const who = escapeText(`${kind} ${name}`);
  if (keeps === undefined) return `${who}: none, so all successful runs are kept`;
  const buckets = Object.entries(keeps).map(([bucket, count]) => `${bucket} ${count}`);
  if (buckets.length === 0)
    return `${who}: ignored because it keeps nothing, so all successful runs are kept`;
  return `${who}: ${buckets.join(', ')}, for each ${per}; ${keeperText(rule)}`;
}

/** Describes each policy's retention rule and the controller that applies it. */
export function retentionFacts(rules: readonly RetentionExplanation[]): readonly Fact[] {
  const more = rules.length - MOST;
  return [
    ...rules.slice(0, MOST).map((rule, index) => ({
      label: index === 0 ? 'retention' : '',
      text: ruleText(rule),
    })),
    ...(more > 0 ? [{ label: '', text: `and ${grouped(more)} more` }] : []),
  ];
}
