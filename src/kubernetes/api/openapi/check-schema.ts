import type { Finding } from '#core/kind/kind.ts';
import { isObject } from '#core/object/canonical.ts';
import type { FieldPath, Json } from '#core/object/object.ts';
import { valueAt } from '#core/object/value-at.ts';
import { nearestName } from '#core/text/nearest-name.ts';
import { type FieldCursor, isList, type ObjectField, pathOf, report } from '#kubernetes/api/field.ts';
import {
  type FieldProblem,
  type Issue,
  issueFinding,
  pathText,
  unsupported,
  wrongType,
} from '#kubernetes/api/issue.ts';
import { quantityProblem } from '#kubernetes/api/quantity.ts';
import { booleanProblem, integerProblem } from '#kubernetes/api/read-scalar.ts';
import { GITOPS_TYPES } from './gitops-types.ts';
import { KUBERNETES_VERSION, NEWER_FIELDS } from './newer-fields.ts';
import { MAY_BE_OMITTED, POD_RULES } from './pod-rules.ts';
import { forbidden, isSet, pattern, type Rule, required, when } from './rule.ts';
import { elementType, STRUCTS, type Struct } from './types.ts';

function oneOf(first: string, second: string): readonly Rule[] {
  return [
    when((value) => !isSet(value[second]), required(first)),
    when((value) => isSet(value[first]), forbidden(second, `may not be set together with ${first}`)),
  ];
}

/** The rules of Flux's CRDs that go beyond the types of their fields. */
const GITOPS_RULES: Readonly<Record<string, readonly Rule[]>> = {
  HelmReleaseSpec: [
    ...oneOf('chart', 'chartRef'),
    pattern('releaseName', /^.{1,53}$/, 'must have at most 53 characters'),
  ],
  KubeConfig: oneOf('secretRef', 'configMapRef'),
  GitRepositorySpec: [pattern('url', /^(?:https?|ssh):\/\//, 'must start with https://, http:// or ssh://')],
  HelmRepositorySpec: [pattern('url', /^(?:https?|oci):\/\//, 'must start with https://, http:// or oci://')],
  OCIRepositorySpec: [pattern('url', /^oci:\/\//, 'must start with oci://')],
};

/** One of the structs on the path from the root of a manifest to a field. */
interface Level {
  readonly struct: Struct;
  readonly path: FieldPath;
}

interface Candidate {
  readonly struct: Struct;
  readonly text: string;
  /** Levels that the field would move up or down. */
  readonly distance: number;
}

const MAX_DISTANCE = 6;

function descendants(parent: Candidate): readonly Candidate[] {
  if (parent.distance > MAX_DISTANCE) return [];
  const below = Object.entries(parent.struct).flatMap(([name, type]) => {
    const struct = STRUCTS[elementType(type)];
    if (struct === undefined) return [];
    const text = `${parent.text}.${name}${type.startsWith('[]') ? '[*]' : ''}`;
    return descendants({ struct, text, distance: parent.distance + 1 });
  });
  return [parent, ...below];
}

/** The closest place where the schema has a field of this name. */
function findHome(name: string, levels: readonly Level[]): string | undefined {
  const homes = levels
    .flatMap(({ struct, path }, index) =>
      descendants({ struct, text: pathText(path), distance: levels.length - 1 - index }),
    )
    .filter(({ struct }) => Object.hasOwn(struct, name));
  const [closest] = homes.sort((a, b) => a.distance - b.distance);
  return closest && `${closest.text}.${name}`.replace(/^\./, '');
}

/** Says how to fix an unknown field in the last of `levels`: correct its spelling, or move it. */
function adviseOnField(name: string, levels: readonly Level[]): string | undefined {
  const siblings = Object.keys(levels.at(-1)?.struct ?? {});
  // A single typo, or `name` for `claimName`, is more likely than a field at the wrong level.
  const likely =
    nearestName(name, siblings, name.length) ??
    (name === 'name' ? siblings.find((one) => /^(?:claim|secret)Name$/.test(one)) : undefined);
  const home = likely === undefined ? findHome(name, levels) : undefined;
  if (home !== undefined) return `move it to ${home}`;
  const nearest = likely ?? nearestName(name, siblings);
  return nearest && `did you mean ${nearest}?`;
}

const SCALARS: Readonly<Record<string, (value: Json) => FieldProblem | undefined>> = {
  any: () => undefined,
  string: (value) => (typeof value === 'string' ? undefined : wrongType(value, 'a string')),
  boolean: booleanProblem,
  int32: (value) => integerProblem(value, 32),
  int64: (value) => integerProblem(value, 64),
  IntOrString: (value) => (typeof value === 'string' ? undefined : integerProblem(value, 32)),
  Duration: (value) => {
    if (typeof value === 'string' && /^(?:\d+(?:\.\d+)?(?:ms|s|m|h))+$/.test(value)) return undefined;
    const fix = 'use the units ms, s, m and h, as in 1h30m';
    return { kind: 'invalid', value, detail: 'must be a duration', fix };
  },
  Quantity: (value) => {
    const detail = quantityProblem(value);
    return detail === undefined ? undefined : { kind: 'invalid', value, detail };
  },
};

interface Walk {
  readonly levels: readonly Level[];
  readonly unknown: Finding[];
}

function child(up: FieldCursor, key: string | number): FieldCursor {
  return { up, key, check: up.check };
}

function unknownField(field: ObjectField, key: string, type: string, levels: readonly Level[]): Finding {
  const path = pathOf(field, [key]);
  return {
    code: 'UnknownField',
    // kubectl apply removes null values before the server sees them.
    severity: field.value[key] === null ? 'warning' : 'error',
    path,
    what: `${pathText(path)} is not a field of ${type}`,
    why: 'kubectl rejects unknown fields by default; other clients drop them',
    fix:
      adviseOnField(key, levels) ??
      `remove it, or use --validate=warn if it is newer than ${type in GITOPS_TYPES ? 'this version of Minutehand' : `Kubernetes ${KUBERNETES_VERSION}`}`,
  };
}

function checkStruct(field: ObjectField, type: string, walk: Walk): void {
  const struct = STRUCTS[type] ?? {};
  const levels = [...walk.levels, { struct, path: pathOf(field, []) }];
  for (const [key, value = null] of Object.entries(field.value)) {
    if (NEWER_FIELDS[type]?.includes(key)) continue;
    const declared = Object.hasOwn(struct, key) ? struct[key] : undefined;
    if (declared === undefined) walk.unknown.push(unknownField(field, key, type, levels));
    else checkValue(child(field, key), value, declared.replace('!', ''), { ...walk, levels });
  }
  for (const [key, declared] of Object.entries(struct)) {
    if (declared.endsWith('!') && !MAY_BE_OMITTED.has(`${type}.${key}`)) required(key)(field);
  }
  for (const rule of POD_RULES[type] ?? GITOPS_RULES[type] ?? []) rule(field);
}

function checkList(field: FieldCursor, value: Json, type: string, walk: Walk): void {
  if (!isList(value)) {
    report(field, [], { ...wrongType(value, 'a list'), fix: 'start each item with "- ", or write [a, b]' });
    return;
  }
  const empty = type in STRUCTS ? {} : null;
  for (const [index, item] of value.entries()) checkValue(child(field, index), item ?? empty, type, walk);
}

function checkValue(field: FieldCursor, value: Json, type: string, walk: Walk): void {
  if (value === null) return;
  const scalar = SCALARS[type];
  if (scalar !== undefined) {
    const fault = scalar(value);
    if (fault !== undefined) report(field, [], fault);
  } else if (type.startsWith('[]')) checkList(field, value, type.slice(2), walk);
  else if (type.includes('|')) {
    if (!type.split('|').includes(String(value))) report(field, [], unsupported(value, type.split('|')));
  } else if (!isObject(value)) report(field, [], wrongType(value, 'an object'));
  else if (type.startsWith('{}')) {
    for (const [key, item = null] of Object.entries(value))
      checkValue(child(field, key), item, type.slice(2), walk);
  } else checkStruct({ ...field, value }, type, walk);
}

/**
 * Checks the value at `path` against a type of Kubernetes' OpenAPI schema and the server's rules for its values.
 * Ticks never call this, because a stored object may come from a newer server.
 */
export function checkSchema(manifest: Json, path: readonly string[], type: string): readonly Finding[] {
  const issues: Issue[] = [];
  const unknown: Finding[] = [];
  const root = { up: undefined, key: '', check: { base: path, issues } };
  checkValue(root, valueAt(manifest, path) ?? null, type, { levels: [], unknown });
  return [...issues.map(issueFinding), ...unknown];
}
