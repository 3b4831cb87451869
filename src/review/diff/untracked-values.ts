/** Redacts the values that a renderer has taken from outside the repository, because a pipeline keeps its secrets there. */

import { type FieldDiff, pointerKeys } from '#core/change/field-diff.ts';
import { withoutKnownSecrets } from '#core/mask/known-secrets.ts';
import type { Diagnostic } from '#core/model/diagnostic.ts';
import { isObject } from '#core/object/canonical.ts';
import type { Json } from '#core/object/object.ts';
import type { ManifestEdit } from '#review/diff/compare/fields/manifest-edit.ts';
import type { Diff, ReferentDiff, ScheduleDiff } from './diff.ts';

/** The fields that name, select or time something. Templates compose them, so no file has them whole. */
const UNREDACTED_FIELD =
  /^(?:apiVersion|kind|name|namespace|key|image|schedule|cron|timeZone|labels|matchLabels|selector|resources|mountPath|subPath)$|[a-z](?:Name|Policy)$/;
/** An earlier mask, or a word of a command, a value or a file. */
const WORD = /\(masked \d+\)|[^\s"'=]+/g;

interface WordRedactor {
  readonly isTracked: (word: string) => boolean;
  /** The replacement of each word. A tracked word is its own. */
  readonly shown: Map<string, string>;
  readonly hidden: string[];
}

function redactWord(word: string, { isTracked, shown, hidden }: WordRedactor): string {
  return shown.getOrInsertComputed(word, () => {
    if (word.startsWith('(masked ') || isTracked(word)) return word;
    return `(not in Git ${hidden.push(word)})`;
  });
}

function redactValue(value: Json, redactor: WordRedactor): Json {
  if (typeof value === 'string') return value.replace(WORD, (word) => redactWord(word, redactor));
  if (Array.isArray(value)) return value.map((item) => redactValue(item, redactor));
  if (!isObject(value)) return value;
  const members = Object.entries(value).map(([key, member]) => [
    key,
    UNREDACTED_FIELD.test(key) ? member : redactValue(member, redactor),
  ]);
  return Object.fromEntries(members);
}

function redactEdit({ before, after }: ManifestEdit, redactor: WordRedactor): ManifestEdit {
  return { before: before && redactValue(before, redactor), after: redactValue(after, redactor) };
}

function redactField(field: FieldDiff, redactor: WordRedactor): FieldDiff {
  if (pointerKeys(field.path).some((key) => UNREDACTED_FIELD.test(key))) return field;
  const { before, after } = field;
  return {
    ...field,
    ...(before !== undefined && { before: redactValue(before, redactor) }),
    ...(after !== undefined && { after: redactValue(after, redactor) }),
  };
}

/** A message can quote a command. */
function redactDiagnostic(problem: Diagnostic, { hidden }: WordRedactor): Diagnostic {
  const { code, what, fix } = problem;
  if (code !== 'BrokenCommand' && code !== 'DuplicateVariable') return problem;
  const message = { ...problem, what: withoutKnownSecrets(what, hidden) };
  return fix === undefined ? message : { ...message, fix: withoutKnownSecrets(fix, hidden) };
}

function redactObject<T extends ScheduleDiff | ReferentDiff>(diff: T, redactor: WordRedactor): T {
  const fields = diff.fields.map((field) => redactField(field, redactor));
  const edit = diff.edit && { edit: redactEdit(diff.edit, redactor) };
  // The messages come last, because the fields and the edit determine which words are redacted.
  const broken = diff.broken.map((problem) => redactDiagnostic(problem, redactor));
  const fixed = diff.fixed.map((problem) => redactDiagnostic(problem, redactor));
  return { ...diff, ...edit, fields, broken, fixed };
}

/** Equal words get equal numbers, so that a changed value still shows as a change. */
export function withoutUntrackedValues(diff: Diff, isTracked: WordRedactor['isTracked']): Diff {
  const redactor: WordRedactor = { isTracked, shown: new Map(), hidden: [] };
  const schedules = diff.schedules.map((schedule) => redactObject(schedule, redactor));
  const referents = diff.referents.map((referent) => redactObject(referent, redactor));
  const unresolved = diff.unresolved.map((change) =>
    change.edit ? { ...change, edit: redactEdit(change.edit, redactor) } : change,
  );
  const broken = diff.broken.map((problem) => redactDiagnostic(problem, redactor));
  return { ...diff, schedules, referents, unresolved, broken };
}
