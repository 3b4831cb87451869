import * as z from 'zod/mini';
import { REFERENCE_ROLES } from '#core/kind/backup-rules.ts';
import type { ForecastSchedule } from '#core/kind/forecast-kind.ts';
import type { OpenContext } from '#core/kind/kind.ts';
import type { KubeObject } from '#core/object/object.ts';
import { TRANSLATORS } from './dialects.ts';

function described<T extends z.ZodMiniType>(schema: T, description: string) {
  return z.exactOptional(schema.check(z.describe(description)));
}

function matching(pattern: RegExp, example: string) {
  const params = { what: ' is not valid', fix: `use a value such as ${example}` };
  return z.string().check(
    z.meta({ pattern: pattern.source }),
    z.refine((value) => pattern.test(value), { params }),
  );
}

function fieldSchemas() {
  const path = matching(
    /^(?:metadata\.(?:labels|annotations)\.[\w./-]+|(?:spec|status|metadata)(?:\.[\w-]+(?:\[\])?)+)$/,
    'spec.schedule',
  );
  const value = z.union([z.string(), z.boolean(), z.array(z.string())]);
  const members = z.exactOptional(z.record(z.string(), value));
  const tests = z.array(
    z.strictObject({
      path,
      is: z.exactOptional(value),
      contains: z.exactOptional(z.string()),
      lacks: z.exactOptional(z.string()),
      has: members,
      not: members,
    }),
  );
  const group = matching(/^[a-z0-9][a-z0-9-]*(\.[a-z0-9-]+)+$/, 'example.com');
  const kind = matching(/^[A-Z][A-Za-z0-9]*$/, 'BackupSchedule');
  const version = matching(/^[a-z][a-z0-9]*$/, 'v1');
  const plural = matching(/^[a-z][a-z0-9-]*$/, 'backupschedules');
  const pods = z.strictObject({
    label: described(
      matching(/^[\w./-]+$/, 'example.com/run'),
      'Label of the pods (default: batch.kubernetes.io/job-name)',
    ),
    values: z
      .array(z.string())
      .check(z.describe("Its values, in which {name} is the object's name and {crc32} its checksum")),
    unless: described(tests, 'A run without a pod is not stuck if any test holds'),
  });
  const runs = z.strictObject({
    group: described(
      matching(/^[a-z0-9][a-z0-9.-]*$/, 'batch'),
      "API group of the runs (default: the schedule's)",
    ),
    version: described(version, "API version of the runs (default: the schedule's)"),
    kind,
    plural,
    expression: described(z.string(), 'Name of the expression that starts these runs (default: any)'),
    when: described(tests, 'A schedule has these runs if any test holds (default: always)'),
    schedule: described(z.array(path), "Paths of the schedule's name in a run (default: its owner)"),
    succeeded: tests.check(z.describe('The run succeeded if any test holds, unless it failed')),
    failed: tests.check(z.describe('The run failed if any test holds')),
    warnings: described(tests, 'A success is doubtful if any test holds'),
    empty: described(tests, 'A success saved nothing, and counts as a failure, if any test holds'),
    ignored: described(tests, 'The run does not count if any test holds'),
    started: described(path, 'Path of the start time'),
    running: described(tests, 'An unfinished run is pending until any test holds'),
    finished: described(z.array(path), 'Paths of the end time; the first that is set applies'),
    message: described(z.array(path), 'Paths of the error'),
    harmless: described(z.array(z.string()), 'Texts at these paths that are not errors'),
    pods: described(pods, 'The pods of a run'),
    target: described(path, 'Path of the target, if a slot has one run for each of several'),
    expires: described(z.boolean(), 'Whether even the newest successful run may be deleted (default: false)'),
    failureEvent: described(
      z.string(),
      "Reason of the Warning event about a failed run, whose name is the schedule's and its slot in Unix seconds",
    ),
  });
  const reference = z
    .strictObject({
      role: z.enum(REFERENCE_ROLES).check(z.describe('What the backup needs the target for')),
      path: described(path, 'Path of its name or URL, or of an object with its name and namespace'),
      in: described(
        z.array(kind),
        'Kinds of the referenced objects that have the path (default: the schedule)',
      ),
      group: described(z.string(), "API group of the target; '' is the core group (default: the schedule's)"),
      kind: described(kind, 'Kind of the target (default: depends on the role)'),
      namespaced: described(z.boolean(), 'Whether that kind is namespaced (default: true)'),
      program: described(z.string(), 'Name of the image or chart, for an operator or an agent'),
      when: described(tests, 'The reference applies if any test holds (default: always)'),
      unless: described(tests, 'The reference does not apply if any test holds'),
      unusable: described(tests, 'The target accepts no backups if any test holds for it'),
      allowedNamespaces: described(path, "Path of the target's list of namespaces that may use it"),
    })
    .check(
      z.refine((one) => (one.path ?? one.program ?? one.kind) !== undefined, {
        params: { what: ' has no target', fix: 'add path, kind or program' },
      }),
      z.refine(
        (one) =>
          !/^(?:policy|repository|location|operator|agent)$/.test(one.role) || !!(one.kind ?? one.program),
        {
          params: { what: ' has a role without a default kind', fix: 'add kind or program' },
        },
      ),
    );
  const database = z.strictObject({
    group: described(group, "API group of the database (default: the schedule's)"),
    version: described(version, "API version of the database (default: the schedule's)"),
    kind,
    plural,
    claimName: matching(/^[a-z\d.-]*\{name\}[a-z\d.-]*$/, 'storage-{name}-0').check(
      z.describe("Name of its first claim, in which {name} is the database's name"),
    ),
    claimLabels: described(z.record(z.string(), z.string()), 'Labels of all its claims, with {name}'),
    storageClass: described(path, 'Path of the StorageClass of its claims'),
    claimSpec: described(path, 'Path of the spec of its claims'),
  });
  const retention = z.partial(
    z.strictObject({
      latest: path,
      hourly: path,
      daily: path,
      weekly: path,
      monthly: path,
      yearly: path,
      age: path,
    }),
  );
  const backups = z.strictObject({
    retention: described(retention, 'Paths of the numbers of backups to keep, and of their maximum age'),
    database: described(database, 'The kind of database that it backs up (default: it backs up claims)'),
    references: z.array(reference).check(
      z.describe('Its source, and everything else that a backup needs'),
      z.refine((all) => all.some(({ role, path: at }) => role === 'source' && at !== undefined), {
        params: {
          what: ' has no source',
          fix: 'add an entry such as { role: source, path: spec.claimName }',
        },
      }),
    ),
  });
  return { path, tests, group, kind, version, plural, pods, runs, backups };
}

type FieldSchemas = ReturnType<typeof fieldSchemas>;
export type FieldTest = z.infer<FieldSchemas['tests']>[number];
export type PodSettings = z.infer<FieldSchemas['pods']>;
export type BackupSettings = z.infer<FieldSchemas['backups']>;
export type RunSettings = z.infer<FieldSchemas['runs']>;

/** The schema of one entry of `forecastKinds` in the configuration. */
export function recordSchema(timeZone: z.ZodMiniType<string>) {
  const { path, tests, group, kind, version, plural, pods, runs, backups } = fieldSchemas();
  const status = z.strictObject({
    handled: described(z.array(path), 'Paths of times up to which the operator has handled slots'),
    started: described(path, 'Path of the time of the last start'),
    succeeded: described(path, 'Path of the time of the last success'),
    active: described(path, 'Path that is set while a run is active'),
    duration: described(path, 'Path of the duration of the last success, such as 1m30s'),
    successes: described(path, 'Path of the number of all successful runs'),
    failures: described(path, 'Path of the number of all failed runs'),
    pods: described(pods, 'The pods of the active run, if it has no object of its own'),
  });
  const expression = z.strictObject({
    cron: path.check(z.describe('Path of the cron expression; [] walks a list')),
    name: described(z.string(), 'Name shown next to its slots'),
    zone: described(z.array(path), 'Paths of the time zone; the first that is set applies'),
    status: z.exactOptional(status),
  });
  const rule = z.union([z.boolean(), z.partial(z.strictObject({ if: path, unless: path, within: path }))]);
  const dialects = Object.keys(TRANSLATORS) as (keyof typeof TRANSLATORS)[];
  return z.strictObject({
    group,
    kind,
    version: described(version, 'API version to read from a cluster'),
    plural: described(plural, 'Resource name'),
    namespaced: described(z.boolean(), 'Whether the kind is namespaced (default: true)'),
    enabled: described(z.boolean(), 'Whether to read the kind (default: true)'),
    operator: described(z.string(), 'Name of the operator, for messages'),
    dialect: described(z.enum(dialects), 'Cron grammar (default: robfig3)'),
    timeZone: z.exactOptional(timeZone),
    expressions: described(z.array(expression).check(z.minLength(1)), 'The cron expressions of an object'),
    required: described(z.boolean(), 'Whether an object without an expression is invalid (default: false)'),
    fields: described(
      z.record(path, z.union([z.enum(['string', 'boolean', 'integer', 'list']), z.array(z.string())])),
      'The type, or the allowed values, of the field at each path',
    ),
    suspend: described(tests, 'The schedule is suspended if any test holds'),
    failed: described(tests, 'The last run failed if any test holds'),
    warnings: described(tests, 'A success is doubtful if any test holds'),
    errors: described(tests, 'The operator cannot run the schedule if any test holds'),
    message: described(z.array(path), 'Paths of the text for failed, errors and warnings'),
    runs: described(
      z.array(runs),
      'The objects that the operator creates for its runs; the first match applies',
    ),
    backups: described(backups, 'The data that it backs up, and what a backup needs'),
    usesCronJob: described(
      z.boolean(),
      'Whether the operator keeps a CronJob for each object, whose controller catches up (default: false)',
    ),
    onCreate: described(rule, 'Whether a new object runs at once'),
    onEdit: described(rule, 'Whether a changed expression catches up on a missed slot'),
    onResume: described(rule, 'Whether a resumed schedule catches up on a missed slot'),
  });
}

export type RecordSettings = z.infer<ReturnType<typeof recordSchema>>;
export type FieldTypes = NonNullable<RecordSettings['fields']>;

/** A configuration entry may omit these only if it overrides a built-in record. */
export const REQUIRED_SETTINGS = ['version', 'plural', 'expressions'] as const;

/** Declares a forecast-only kind. */
export type ForecastRecord = RecordSettings &
  Required<Pick<RecordSettings, (typeof REQUIRED_SETTINGS)[number]>> & {
    /** Fills in the operator's defaults before the paths are read. */
    readonly withDefaults?: (object: KubeObject) => KubeObject;
    /** Applies rules that paths cannot express. */
    readonly refine?: (schedule: ForecastSchedule, context: OpenContext) => ForecastSchedule;
  };
