import * as z from 'zod/mini';
import { pathText } from '#api/issue.ts';
import { zodFindings } from '#api/zod-findings.ts';
import type { Finding } from '#core/kind/kind.ts';
import type { FieldPath, Json } from '#core/object/object.ts';
import { nearestName } from '#core/text/nearest-name.ts';
import type { SettingProblem } from './config-schema.ts';

export interface ConfigFinding extends Finding {
  readonly atKey: boolean;
}

function finding(path: FieldPath, { what, fix }: SettingProblem, atKey = false): ConfigFinding {
  const text = fix === undefined ? { what } : { what, fix };
  return { code: 'InvalidConfig', severity: 'error', path, ...text, atKey };
}

/** The setting names that are valid at `path`. */
function settingsAt(schema: z.core.$ZodType, path: FieldPath): readonly string[] {
  if (schema instanceof z.ZodMiniArray) return settingsAt(schema._zod.def.element, path.slice(1));
  if (schema instanceof z.ZodMiniOptional || schema instanceof z.ZodMiniExactOptional)
    return settingsAt(schema._zod.def.innerType, path);
  if (!(schema instanceof z.ZodMiniObject)) return [];
  const [key, ...rest] = path;
  if (key === undefined) return Object.keys(schema.shape);
  const member: z.core.$ZodType | undefined = schema.shape[key];
  return member === undefined ? [] : settingsAt(member, rest);
}

/** An unknown setting is an error, because the user would assume that it takes effect. */
function unknownSetting(path: FieldPath, known: readonly string[]): ConfigFinding {
  const nearest = nearestName(String(path.at(-1) ?? ''), known);
  const fix = nearest === undefined ? `use one of ${known.join(', ')}` : `did you mean "${nearest}"?`;
  return finding(path, { what: `unknown setting "${pathText(path)}"`, fix }, true);
}

function readPath(issue: z.core.$ZodIssue): FieldPath {
  return issue.path.map((key) => (typeof key === 'symbol' ? String(key) : key));
}

/** Appends a custom rule's message to the setting's name. */
function ruleFinding(issue: z.core.$ZodIssueCustom): ConfigFinding {
  const path = readPath(issue);
  const { what = '', fix } = issue.params ?? {};
  const fixed = typeof fix === 'string' ? { fix } : {};
  return finding(path, { what: `${pathText(path)}${what}`, ...fixed });
}

export function configFindings(
  schema: z.core.$ZodType,
  issues: readonly z.core.$ZodIssue[],
  value: Json,
): readonly ConfigFinding[] {
  return issues.flatMap((issue): ConfigFinding[] => {
    const path = readPath(issue);
    if (issue.code === 'custom') return [ruleFinding(issue)];
    if (issue.code === 'unrecognized_keys') {
      const known = settingsAt(schema, path);
      return issue.keys.map((key) => unknownSetting([...path, key], known));
    }
    const [reported] = zodFindings([issue], value, []);
    if (reported === undefined) return [];
    if (issue.code !== 'invalid_type' || issue.expected !== 'object') return [finding(path, reported)];
    const fix = `valid settings under ${pathText(path)}: ${settingsAt(schema, path).join(', ')}`;
    return [finding(path, { what: reported.what, fix })];
  });
}
