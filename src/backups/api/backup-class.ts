import * as z from 'zod/mini';
import { absentReferent } from '#core/checks/absent-referent.ts';
import type { Finding } from '#core/kind/kind.ts';
import type { Referent, Referents } from '#core/model/referents.ts';
import { isObject, sameValue } from '#core/object/canonical.ts';
import { withoutNulls } from '#core/object/nulls.ts';
import type { FieldPath, Json, KubeObject } from '#core/object/object.ts';
import { itemsAt, memberAt } from '#core/object/value-at.ts';
import { nearestName } from '#core/text/nearest-name.ts';
import { listed } from '#core/text/plural.ts';
import { zodFindings } from '#kubernetes/api/zod-findings.ts';
import {
  APPLICATION_GROUP,
  type Application,
  applicationGroup,
  applicationOf,
  LocalReference,
  looseReference,
  ofGroup,
  TypedReference,
} from './reference.ts';
import { BACKUP_CLASS, JOB_BACKUP_STRATEGY } from './resources.ts';

export const BackupJobSpec = z.object({
  planRef: z.optional(LocalReference),
  applicationRef: TypedReference,
  backupClassName: z.string().check(z.minLength(1)),
});
export type BackupJobSpec = z.infer<typeof BackupJobSpec>;

/** Matches applications by group and kind. */
const ApplicationSelector = z.object({
  apiGroup: z.optional(z.string()),
  kind: z.string().check(z.minLength(1)),
});
type ApplicationSelector = z.infer<typeof ApplicationSelector>;

const BackupClassStrategy = z.object({
  strategyRef: TypedReference,
  application: ApplicationSelector,
  parameters: z.optional(z.record(z.string(), z.string())),
});

export const BackupClassSpec = z.object({ strategies: z.array(BackupClassStrategy) });
export type BackupClassSpec = z.infer<typeof BackupClassSpec>;

/** The result of looking up an application in a BackupClass. */
export type Resolution =
  | {
      readonly state: 'matched';
      /** The zero-based index into `spec.strategies`. */
      readonly index: number;
      readonly strategyRef: TypedReference & { readonly apiGroup: string };
      readonly parameters: Readonly<Record<string, string>>;
    }
  /** The matching entry has no strategyRef.apiGroup, so no driver handles it. */
  | { readonly state: 'strategyRefIncomplete'; readonly index: number }
  /** The matching entry names a driver's group but is otherwise invalid. */
  | {
      readonly state: 'entryInvalid';
      readonly index: number;
      readonly strategyRef: TypedReference & { readonly apiGroup: string };
      readonly what: string;
    }
  | { readonly state: 'noMatch' }
  /** `spec.strategies` is not a list. */
  | { readonly state: 'classInvalid'; readonly what: string }
  | { readonly state: 'missing' }
  | { readonly state: 'unreadable'; readonly reason: string };

const NO_FIT = 'invalid spec';

/** Matches the group and kind exactly. An entry without a kind matches nothing. */
function isFor(entry: Json, { apiGroup, kind }: ApplicationSelector): boolean {
  const selector = ApplicationSelector.safeParse(memberAt(entry, 'application')).data;
  return selector?.kind === kind && applicationGroup(selector) === applicationGroup({ apiGroup, kind });
}

/** Validates only this entry, so that errors in other entries do not affect it. */
function resolveEntry(entry: Json | undefined, index: number): Resolution {
  const { apiGroup = '', ...named } = looseReference(isObject(entry) ? entry.strategyRef : undefined);
  if (apiGroup === '') return { state: 'strategyRefIncomplete', index };
  const parsed = BackupClassStrategy.safeParse(entry);
  if (!parsed.success) {
    const [first] = zodFindings(parsed.error.issues, entry ?? null, ['spec', 'strategies', index]);
    return { state: 'entryInvalid', index, strategyRef: { apiGroup, ...named }, what: first?.what ?? NO_FIT };
  }
  const { strategyRef, parameters = {} } = parsed.data;
  return { state: 'matched', index, strategyRef: { ...strategyRef, apiGroup }, parameters };
}

/**
 * Finds the BackupClass entry for an application.
 * @param found the result of looking up the BackupClass
 */
export function resolveBackupClass(found: Referent, application: ApplicationSelector): Resolution {
  if (found.state !== 'found') return found;
  const spec = withoutNulls(found.object.spec ?? {});
  const entries = isObject(spec) ? spec.strategies : undefined;
  if (!Array.isArray(entries)) {
    const issues = BackupClassSpec.safeParse(spec).error?.issues ?? [];
    return { state: 'classInvalid', what: zodFindings(issues, spec, ['spec'])[0]?.what ?? NO_FIT };
  }
  const index = entries.findIndex((entry) => isFor(entry, application));
  return index === -1 ? { state: 'noMatch' } : resolveEntry(entries[index], index);
}

/** The kinds that the class sends to this strategy. */
export function kindsWithStrategy(
  backupClass: KubeObject,
  strategy: TypedReference,
): readonly Omit<Application, 'name'>[] {
  const kinds = itemsAt(backupClass.spec, 'strategies').map((entry) => {
    const { apiGroup, kind } = applicationOf(looseReference(memberAt(entry, 'application')));
    return { apiGroup, kind };
  });
  return kinds.filter((kind) => {
    const entry = resolveBackupClass({ state: 'found', object: backupClass }, kind);
    return entry.state === 'matched' && sameValue(entry.strategyRef, strategy);
  });
}

/** Reports a BackupClass that has no entry for the application. */
export function unmatchedApplication(
  { applicationRef, backupClassName: name }: BackupJobSpec,
  referents: Referents,
): Finding | undefined {
  const found = referents.find(BACKUP_CLASS, '', name);
  if (found.state !== 'found' || resolveBackupClass(found, applicationRef).state !== 'noMatch')
    return undefined;
  const { kind, apiGroup } = applicationOf(applicationRef);
  const groups = new Map(
    itemsAt(found.object.spec, 'strategies')
      .map((entry) => applicationOf(looseReference(memberAt(entry, 'application'))))
      .map((one) => [one.kind, one.apiGroup]),
  );
  const nearest = nearestName(kind, groups.keys());
  const other = nearest
    ? `did you mean ${nearest}?`
    : `it accepts ${listed([...groups.keys()], 8) || 'no kind'}`;
  return {
    code: 'ReferentUnusable',
    severity: 'warning',
    path: ['spec', 'applicationRef', 'kind'],
    what: `BackupClass ${JSON.stringify(name.slice(0, 60))} has no strategy for ${ofGroup(kind, apiGroup)}`,
    why: 'its backups fail immediately',
    fix: nearest === kind ? `set spec.applicationRef.apiGroup to ${groups.get(kind) || '""'}` : other,
  };
}

/** Many Plans share a strategy, whose text is long. */
const parametersOfStrategy = new WeakMap<KubeObject, readonly string[]>();

function usedParameters(strategy: KubeObject): readonly string[] {
  const names = parametersOfStrategy.get(strategy) ?? [
    ...new Set(JSON.stringify(strategy.spec ?? {}).match(/(?<=Parameters(?:\.|\[\\?["']))[\w-]+/g)),
  ];
  parametersOfStrategy.set(strategy, names);
  return names;
}

type Mistyped = readonly (readonly [key: string, what: string])[];

/** By strategy, and by the keys of the parameters, which most Plans of a class share. */
const knownMistyped = new WeakMap<KubeObject, Map<string, Mistyped>>();

/** Describes each parameter that the strategy does not use, but that resembles one that it does. */
export function mistypedParameters(
  { strategyRef, parameters = {} }: Pick<z.infer<typeof BackupClassStrategy>, 'strategyRef' | 'parameters'>,
  referents: Referents,
): Mistyped {
  const found = referents.find(JOB_BACKUP_STRATEGY, '', strategyRef.name);
  if (strategyRef.apiGroup !== JOB_BACKUP_STRATEGY.group || found.state !== 'found') return [];
  const keys = Object.keys(parameters);
  const known = knownMistyped.getOrInsertComputed(found.object, () => new Map<string, Mistyped>());
  return known.getOrInsertComputed(JSON.stringify(keys), () => findMistyped(keys, found.object));
}

function findMistyped(keys: readonly string[], strategy: KubeObject): Mistyped {
  const used = usedParameters(strategy);
  const unset = used.filter((name) => !keys.includes(name));
  return keys.flatMap((key) => {
    const meant = used.includes(key) ? undefined : nearestName(key, unset);
    return meant
      ? [
          [
            key,
            `${strategy.metadata.name} does not use the parameter ${key}; did you mean ${meant}?`,
          ] as const,
        ]
      : [];
  });
}

export function absentApplication(
  reference: TypedReference,
  { namespace, path, referents }: { namespace: string; path: FieldPath; referents: Referents },
): readonly Finding[] {
  const { apiGroup: group, kind, name } = applicationOf(reference);
  const why = 'backups and restores cannot start until the application exists';
  return absentReferent({ type: { group, kind }, namespace, name, path: [...path, 'name'], why }, referents);
}

/** Reports the class and the application of a Plan or BackupJob, if the manifests lack them. */
export function absentBackupReferents(
  { applicationRef, backupClassName: name }: BackupJobSpec,
  namespace: string,
  referents: Referents,
): readonly Finding[] {
  const why = 'a backup cannot start without its BackupClass';
  const path = ['spec', 'backupClassName'];
  const ofClass = absentReferent({ type: BACKUP_CLASS, namespace: '', name, path, why }, referents);
  const isOfChart = applicationGroup(applicationRef) !== APPLICATION_GROUP;
  const fix =
    "none, if Minutehand's chart installs this class. To check the class too, save that chart's helm template output to a file, and add the file with -f";
  return [
    ...ofClass.map((one) => (isOfChart ? { ...one, fix } : one)),
    ...absentApplication(applicationRef, { namespace, path: ['spec', 'applicationRef'], referents }),
  ];
}
