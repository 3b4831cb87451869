import { Optional } from '@marcbachmann/cel-js';
import { isObject, sameValue } from '#core/object/canonical.ts';
import type { FieldPath, Json, JsonObject } from '#core/object/object.ts';
import type { CelEvaluator } from './cel/evaluator.ts';
import type { ParsedCrd } from './crd.ts';
import { violationMessage } from './message.ts';
import { objectItems, propertySchema, type Schema, schemaAt, stringItems, textOf } from './schema.ts';
import { findSchemaViolation } from './structural.ts';
import { crdRuleOwner, type RuleName, type RuleTracker, type Violation } from './tally.ts';
import { typedValue } from './typed-value.ts';

/** Parses a rule's `fieldPath`, such as `.spec['a.b'].c`. An invalid path yields the root. */
function readFieldPath(text: string): FieldPath {
  const path: string[] = [];
  const part = /\.([A-Za-z_$][\w$-]*)|\['((?:[^'\\]|\\.)*)'\]/y;
  while (part.lastIndex < text.length) {
    const match = part.exec(text);
    if (match === null) return [];
    path.push(match[1] ?? (match[2] ?? '').replaceAll(/\\(.)/g, '$1'));
  }
  return path;
}

const RULES = 'x-kubernetes-validations';
const NAMES = ['self', 'oldSelf'];

interface Rule {
  readonly text: string;
  /** A transition rule reads `oldSelf` and applies only to updates. */
  readonly transition: boolean;
  readonly optionalOld: boolean;
  readonly source: JsonObject;
}

interface Level {
  readonly schema: Schema;
  readonly value: Json;
  /** The previous value, if one can be correlated with this one. */
  readonly old: Json | undefined;
  readonly path: FieldPath;
  /** The schema path. `[]` means any list item, `{}` any map entry. */
  readonly place: string;
}

interface TypedLevel extends Level {
  readonly self: unknown;
  readonly before: unknown;
}

/** An object after pruning and defaulting. */
interface AdmittedObject {
  readonly object: JsonObject;
  /** Undefined on create. */
  readonly old: JsonObject | undefined;
  readonly isInvalid: boolean;
}

export function createCrdValidator(evaluator: CelEvaluator, tally: RuleTracker) {
  const compiled = new WeakMap<Schema, readonly Rule[]>();

  function rulesOf(schema: Schema): readonly Rule[] {
    const known = compiled.get(schema);
    if (known !== undefined) return known;
    const rules = objectItems(schema[RULES]).map((source): Rule => {
      const text = textOf(source['rule']) ?? '';
      const both = evaluator.compile(text, NAMES);
      const transition = both.ok && both.program.names.has('oldSelf');
      return { source, text, transition, optionalOld: source['optionalOldSelf'] === true };
    });
    compiled.set(schema, rules);
    return rules;
  }

  function checkRule(
    { text, source, optionalOld }: Rule,
    name: RuleName,
    level: TypedLevel,
  ): readonly Violation[] {
    const run = (expression: string) =>
      evaluator.evaluate(expression, NAMES, variablesOf(level, optionalOld));
    const result = run(text);
    if (result.state === 'open') {
      tally.open(name, result.reason);
      return [];
    }
    tally.evaluated(name);
    if (result.state === 'value' && result.value === true) return [];
    const path = [...level.path, ...readFieldPath(textOf(source['fieldPath']) ?? '')];
    const what = violationMessage(source, `failed rule: ${text}`, result, run);
    return [{ rule: name, severity: 'error', path, what }];
  }

  function checkLevel(owner: string, level: Level): readonly Violation[] {
    const { schema, value, old } = level;
    const rules = rulesOf(schema);
    if (rules.length === 0) return [];
    const place = level.place === '' ? 'object' : level.place;
    const self = typedValue(value, schema);
    const before = old === undefined ? undefined : typedValue(old, schema);
    return rules.flatMap((rule, index): readonly Violation[] => {
      const name = { owner, part: `${place} ${index + 1}` };
      const silent = rule.transition && !rule.optionalOld && old === undefined;
      return silent ? [] : checkRule(rule, name, { ...level, self, before });
    });
  }

  function walk(owner: string, level: Level): readonly Violation[] {
    if (level.value === null) return [];
    // Validation ratcheting: unchanged values are not validated again.
    const violations =
      level.old !== undefined && sameValue(level.value, level.old) ? [] : checkLevel(owner, level);
    return [...violations, ...childLevels(level).flatMap((one) => walk(owner, one))];
  }

  return (definition: ParsedCrd, version: string, { object: value, old, isInvalid }: AdmittedObject) => {
    const schema = definition.schemas.get(version);
    if (schema === undefined) return [];
    const owner = crdRuleOwner(definition.name);
    const wrong = findSchemaViolation(value, schema);
    if (wrong !== undefined) {
      if (isInvalid) return [];
      const where = wrong.length === 0 ? 'an object' : wrong.join('.');
      tally.open({ owner, part: '' }, `${where} does not fit the schema`);
      return [];
    }
    return walk(owner, { schema, value, old, path: [], place: '' });
  };
}

/** With optionalOldSelf, `oldSelf` is a CEL optional. */
function variablesOf({ self, before }: TypedLevel, optionalOld: boolean): ReadonlyMap<string, unknown> {
  const variables = new Map([['self', self]]);
  if (optionalOld) variables.set('oldSelf', before === undefined ? Optional.none() : Optional.of(before));
  else if (before !== undefined) variables.set('oldSelf', before);
  return variables;
}

function itemsOf({ schema, value, old, path, place }: Level): readonly Level[] {
  const items = schemaAt(schema, 'items');
  if (items === undefined || !Array.isArray(value)) return [];
  const keys =
    schema['x-kubernetes-list-type'] === 'map' ? stringItems(schema['x-kubernetes-list-map-keys']) : [];
  const before = Array.isArray(old) && keys.length > 0 ? old.filter(isObject) : [];
  return value.map((item: Json, index): Level => {
    const same = isObject(item)
      ? before.find((one) => keys.every((key) => sameValue(one[key], item[key])))
      : undefined;
    return { schema: items, value: item, old: same, path: [...path, index], place: `${place}[]` };
  });
}

/** Returns the child values, each paired with its previous value. */
function childLevels(level: Level): readonly Level[] {
  const { schema, value, old, path, place } = level;
  if (Array.isArray(value)) return itemsOf(level);
  if (!isObject(value)) return [];
  return Object.entries(value).flatMap(([name, member]): readonly Level[] => {
    const property = propertySchema(schema, name);
    if (property === undefined || (place === '' && name === 'metadata')) return [];
    const isField = isObject(schema['properties']) && Object.hasOwn(schema['properties'], name);
    const below = isField ? (place === '' ? name : `${place}.${name}`) : `${place}{}`;
    const before = isObject(old) && Object.hasOwn(old, name) ? old[name] : undefined;
    return [{ schema: property, value: member, old: before, path: [...path, name], place: below }];
  });
}
