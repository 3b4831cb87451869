import { isObject, textMember, textMembers } from '#core/object/canonical.ts';
import { compareText } from '#core/object/key.ts';
import type { KubeObject } from '#core/object/object.ts';
import { memberAt } from '#core/object/value-at.ts';
import { listed } from '#core/text/plural.ts';
import { resolveBackupClass } from './backup-class.ts';
import { strategyRefOf } from './backup-status.ts';
import { looseReference } from './reference.ts';
import { JOB_DRIVER_GROUP, PARAMETER_PREFIX } from './resources.ts';

export type Parameters = Readonly<Record<string, string>>;

/** The objects that decide the parameters of a Job for an existing Backup. */
export interface ParameterSources {
  readonly backup: KubeObject;
  readonly strategy: KubeObject;
  readonly classes: readonly KubeObject[];
  readonly plan: KubeObject | undefined;
}

export function recordedParameters({ spec }: KubeObject): Parameters {
  const own = Object.entries(textMembers(memberAt(spec, 'driverMetadata'))).filter(([key]) =>
    key.startsWith(PARAMETER_PREFIX),
  );
  return Object.fromEntries(own.map(([key, value]) => [key.slice(PARAMETER_PREFIX.length), value]));
}

function overridableIn({ spec }: KubeObject): readonly string[] {
  const names = memberAt(spec, 'overridableParameters');
  return Array.isArray(names) ? names.map(String) : [];
}

/** The parameters of each class that selects the Backup's strategy for its kind of application, by class name. */
function parametersByClass({ backup, classes }: ParameterSources): ReadonlyMap<string, Parameters> {
  const application = looseReference(isObject(backup.spec) ? backup.spec.applicationRef : undefined);
  return new Map(
    classes.flatMap((object) => {
      const entry = resolveBackupClass({ state: 'found', object }, application);
      if (entry.state !== 'matched' || entry.strategyRef.apiGroup !== JOB_DRIVER_GROUP) return [];
      return entry.strategyRef.name === strategyRefOf(backup).name
        ? [[object.metadata.name, entry.parameters] as const]
        : [];
    }),
  );
}

/**
 * Returns the parameters of the Plan's BackupClass. Without that class, it returns those that all matching classes
 * share.
 */
function classParameters(sources: ParameterSources): Parameters {
  const byClass = parametersByClass(sources);
  const own = byClass.get(textMember(sources.plan?.spec, 'backupClassName') ?? '');
  const [first = {}, ...others] = own ? [own] : byClass.values();
  const overridable = overridableIn(sources.strategy);
  return Object.fromEntries(
    Object.entries(first).filter(
      ([name, value]) =>
        others.every((other) => other[name] === value) &&
        // Do not inherit a Secret name unless it is overridable: the Backup may have used the strategy's default
        // Secret.
        (!name.endsWith('Secret') || overridable.includes(name)),
    ),
  );
}

/** An override wins over a recorded parameter, and that wins over the BackupClass. */
export function effectiveParameters(sources: ParameterSources, overrides: Parameters = {}): Parameters {
  return { ...classParameters(sources), ...recordedParameters(sources.backup), ...overrides };
}

/** Rejects an override that no BackupClass approves. A parameter such as the image controls what a pod runs. */
export function overrideProblem(sources: ParameterSources, overrides: Parameters): string | undefined {
  const overridable = overridableIn(sources.strategy);
  const approved = [recordedParameters(sources.backup), ...parametersByClass(sources).values()];
  const [name, value] =
    Object.entries(overrides).find(
      ([key, text]) => !overridable.includes(key) && !approved.some((one) => one[key] === text),
    ) ?? [];
  if (name === undefined) return undefined;
  const free = overridable.toSorted(compareText);
  const rule =
    free.length > 0
      ? `only ${listed(free)} can have any value`
      : 'the strategy lets no parameter have any value';
  return `the parameter ${name} cannot be ${JSON.stringify(value)}, because ${rule}: first set this value in a BackupClass that uses JobBackupStrategy ${sources.strategy.metadata.name}`;
}
