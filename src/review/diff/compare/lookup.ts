import type { Diagnostic, DiagnosticCode } from '#core/model/diagnostic.ts';
import type { Verdict } from '#core/model/verdict.ts';
import { keyId, keyOf } from '#core/object/key.ts';
import type { KubeObject, ObjectKey, SourcedObject } from '#core/object/object.ts';
import type { Reconciliation } from '#core/reconcile/reconcile.ts';
import type { StartProblems } from '#health/next-run/next-run.ts';
import type { DiffedSchedule } from '#review/diff/compare/on-merge/merge-effects.ts';

/** The base or the head of a diff, evaluated as a tick would evaluate it. */
export interface ComparedSide {
  readonly startProblems?: StartProblems;
  /** The name given by the user. */
  readonly name: string;
  readonly reconciliation: Reconciliation;
  /** The declared objects that are compared field by field. */
  readonly sources: readonly SourcedObject[];
  /** The ConfigMaps of Minutehand's installations, with their settings as fields. */
  readonly configurations?: readonly SourcedObject[];
  /** Whether nothing runs a schedule, because the side's ticks do not read it. */
  readonly isIgnored?: ((schedule: KubeObject) => boolean) | undefined;
  /** Declared objects that could not be parsed. */
  readonly unusable: readonly ObjectKey[];
  /** Declared schedules that were not evaluated because their live objects could not be listed. */
  readonly unseen: readonly ObjectKey[];
  /** All input was read, so a missing object counts as removed. */
  readonly complete: boolean;
  /** Includes the diagnostics from reading the manifests. */
  readonly diagnostics: readonly Diagnostic[];
}

/** An index of the base or the head of a diff, by `keyId`. */
export interface Lookup {
  readonly sides: ReadonlyMap<string, DiffedSchedule>;
  readonly sources: ReadonlyMap<string, SourcedObject>;
  readonly unseen: ReadonlySet<string>;

  readonly presenceOf: (id: string) => Presence;
  /** Whether a non-schedule object is declared or could be in unreadable input. */
  readonly mayHold: (id: string) => boolean;
  /** Errors and warnings by object. Those without an object have an empty key. */
  readonly problems: ReadonlyMap<string, readonly Diagnostic[]>;
}

/** `unreadable`: invalid, or possibly in unreadable input. `unselected`: excluded by label or namespace. */
export type Presence = 'there' | 'gone' | 'unreadable' | 'unselected';

export interface ProblemChanges {
  readonly broken: readonly Diagnostic[];
  readonly fixed: readonly Diagnostic[];
}

const IGNORED: Verdict = {
  code: 'suspended',
  reason: 'NotSelected',
  detail: "Minutehand's configuration leaves it out",
};

/** These diagnostics are attributed to the object that the user intended. */
const MISNAMED: readonly DiagnosticCode[] = ['UnknownKind', 'ObsoleteVersion'];

function withMeantObject(diagnostic: Diagnostic, unusable: readonly ObjectKey[]): Diagnostic {
  const { code, object } = diagnostic;
  if (object === undefined || !MISNAMED.includes(code)) return diagnostic;
  const { name, namespace } = object;
  const meant = unusable.find((key) => key.name === name && key.namespace === (namespace || 'default'));
  return { ...diagnostic, object: meant ?? object };
}

export function indexDiffSide(side: ComparedSide): Lookup {
  const { reconciliation, sources, unusable, complete, diagnostics } = side;
  const { changeSet, entries } = reconciliation;
  const sides = new Map(
    changeSet.schedules.map((changes) => {
      const id = keyId(changes.key);
      const entry = entries.get(id) ?? reconciliation.nativeEntries?.get(id);
      const isIgnored = entry !== undefined && side.isIgnored?.(entry.schedule.object);
      return [
        id,
        isIgnored
          ? { changes: { ...changes, verdict: IGNORED, changes: [] }, entry: undefined }
          : { changes, entry },
      ];
    }),
  );
  const byId = new Map(
    [...sources, ...(side.configurations ?? [])].map((source) => [keyId(keyOf(source.object)), source]),
  );
  const problems = diagnostics
    .filter(({ severity }) => severity !== 'note')
    .map((one) => withMeantObject(one, unusable));
  const illegible = new Set(unusable.map(keyId));
  const unseen = new Set(side.unseen.map(keyId));
  return {
    sides,
    sources: byId,
    unseen,
    presenceOf: (id) => {
      // An object of a forecast-only kind may declare no schedule.
      if (sides.has(id) || (entries.has(id) && !entries.get(id)?.decision)) return 'there';
      if (unseen.has(id)) return 'unreadable';
      if (byId.has(id)) return 'unselected';
      return illegible.has(id) || !complete ? 'unreadable' : 'gone';
    },
    mayHold: (id) => byId.has(id) || illegible.has(id) || !complete,
    problems: Map.groupBy(problems, ({ object }) => (object ? keyId(object) : '')),
  };
}

const PATH_PROBLEMS: readonly DiagnosticCode[] = ['EmptyFolder', 'LinkLeavesTree', 'FileUnreadable'];

/** Leaves out file names and line numbers, which differ between the sides for the same problem. */
function problemId({ code, object, path = [], place, what }: Diagnostic): string {
  // These messages start with the path.
  if (PATH_PROBLEMS.includes(code)) return `${code}${what.replace(/^\S+/, '')}`;
  const text = code === 'DuplicateObject' ? what.replace(/: .*/s, '') : what;
  const file = place?.file.replace(/^[^:]*:/, '');
  const unplaced = file === undefined || file === '-' ? text : text.replaceAll(file, '');
  return [code, object?.name, path.join('.'), unplaced.replace(/\blines? \d+/g, '')].join('\n');
}

/** Returns the diagnostics in `found` that have no equivalent in `known`. */
export function problemsNotIn(
  found: readonly Diagnostic[],
  known: readonly Diagnostic[],
): readonly Diagnostic[] {
  if (found.length === 0) return [];
  const remaining = Map.groupBy(known, problemId);
  // Problems without an object are counted, so that an old one cannot hide a new one in another file.
  return found.filter((one) => {
    const same = remaining.get(problemId(one));
    return (one.object === undefined ? same?.pop() : same) === undefined;
  });
}

export function problemChanges(id: string, before: Lookup, after: Lookup): ProblemChanges {
  const old = before.problems.get(id) ?? [];
  const fresh = after.problems.get(id) ?? [];
  return { broken: problemsNotIn(fresh, old), fixed: problemsNotIn(old, fresh) };
}
