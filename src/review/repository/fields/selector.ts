import type { Json, JsonObject } from '#core/object/object.ts';
import { fields, list, mapField, parseAs, text, texts } from './declare.ts';

const Selector = fields({
  matchLabels: mapField,
  matchExpressions: list(fields({ key: text, operator: text, values: texts })),
});

/** Reads a label selector. An absent one matches everything. */
export function selectorMatcher(selector: Json | undefined): (labels: JsonObject) => boolean {
  const { matchLabels, matchExpressions } = parseAs(Selector, selector, 'selector');
  const rules = [
    ...Object.entries(matchLabels).map(([key, value]) => ({ key, operator: 'In', values: [String(value)] })),
    ...matchExpressions,
  ];
  return (labels) =>
    rules.every(({ key, operator, values }) => {
      const value = labels[key];
      const holds = value !== undefined && (!operator.endsWith('In') || values.includes(String(value)));
      return holds !== operator.includes('Not');
    });
}
