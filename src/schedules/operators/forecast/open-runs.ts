import type { RunSource, StatusMessage } from '#core/kind/forecast-kind.ts';
import { isObject } from '#core/object/canonical.ts';
import type { Json, JsonObject, KubeObject } from '#core/object/object.ts';
import { resourceType } from '#core/object/resource.ts';
import { JOB_NAME_LABEL, type PodSelector, type Run } from '#core/run/phase.ts';
import { instant } from '#core/time/instant.ts';
import { crc32 } from './crc32.ts';
import {
  describeMatch,
  fieldsAt,
  joinedMessage,
  matchesAnyTest,
  matchMessage,
  readPath,
  timeAt,
} from './paths.ts';
import type { FieldTest, ForecastRecord, PodSettings, RunSettings } from './record.ts';

const MAX_LABEL_VALUE = 63;

/** Velero ends a name that is too long for a label with a hash of six characters. */
export function shortened(name: string): string {
  return name.length < MAX_LABEL_VALUE ? name : name.slice(0, MAX_LABEL_VALUE - 6);
}

export function podSelector(pods: PodSettings | undefined, object: KubeObject): PodSelector | undefined {
  if (pods === undefined) return undefined;
  const { name } = object.metadata;
  return {
    label: pods.label ?? JOB_NAME_LABEL,
    values: pods.values.map((one) =>
      one
        .replaceAll('{name}', name)
        .replaceAll('{crc32}', () => crc32(name))
        .slice(0, MAX_LABEL_VALUE),
    ),
    isRequired: !matchesAnyTest(object, pods.unless),
  };
}

function failureOf(
  run: KubeObject,
  { failed, message, empty }: RunSettings,
  success: StatusMessage | undefined,
): StatusMessage | undefined {
  const match = describeMatch(run, empty);
  const emptiness = success && match ? { ...success, message: `it saved nothing: ${match}` } : undefined;
  return matchMessage(run, failed, message) ?? emptiness;
}

/** A condition with one of these reasons reports progress. Its message is not an error. */
const PROGRESS_REASONS: readonly unknown[] = ['Ready', 'Started', 'Finished', 'Succeeded'];

function withoutProgress(run: KubeObject): KubeObject {
  const { status } = run;
  if (!isObject(status) || !Array.isArray(status['conditions'])) return run;
  const isProgress = (one: Json): boolean => isObject(one) && PROGRESS_REASONS.includes(one['reason']);
  return {
    ...run,
    status: { ...status, conditions: status['conditions'].filter((one) => !isProgress(one)) },
  };
}

function readRun(object: KubeObject, settings: RunSettings): Run {
  const { started, finished = [], message } = settings;
  const success = matchMessage(object, settings.succeeded, []);
  const failure = failureOf(object, settings, success);
  const end = failure ?? success;
  const began = timeAt(object, started);
  // Use the earlier time, because a run that was imported from a bucket was created after it started.
  const times = [timeAt(object, 'metadata.creationTimestamp'), began].filter((at) => at !== undefined);
  const startedAt = times.length === 0 ? undefined : instant(Math.min(...times));
  const finishedAt = end && (finished.map((path) => timeAt(object, path)).find(Boolean) ?? end.since);
  const hasBegun = settings.running
    ? matchesAnyTest(object, settings.running)
    : started === undefined || began !== undefined;
  const unfinished = hasBegun ? 'running' : 'pending';
  const text = failure?.message ?? joinedMessage(withoutProgress(object), message, settings.harmless);
  const outcome = failure ? 'failed' : end ? 'succeeded' : unfinished;
  return {
    object,
    phase: matchesAnyTest(object, settings.ignored) ? 'inert' : outcome,
    phaseText: '',
    terminating: object.metadata.deletionTimestamp !== undefined,
    manual: false,
    startedAt,
    message: text && [readPath(object, settings.target), text].filter(Boolean).join(': '),
    warning: describeMatch(object, settings.warnings),
    ...(startedAt && { slot: startedAt }),
    ...(finishedAt && { finishedAt }),
  };
}

function pathsOf(...tests: readonly (readonly FieldTest[] | undefined)[]): readonly string[] {
  return tests.flatMap((some = []) => some.map(({ path }) => path));
}

/** Keeps the metadata and the fields that the settings read. A Workflow, for example, is mostly other fields. */
function compactor(settings: RunSettings): RunSource['compact'] {
  const {
    schedule = [],
    succeeded,
    failed,
    ignored = [],
    started = [],
    finished = [],
    message = [],
  } = settings;
  const always = [
    schedule,
    pathsOf(succeeded, failed, ignored, settings.warnings, settings.running, settings.empty),
    started,
    finished,
    settings.target ?? [],
  ].flat();
  return (object) => {
    const { managedFields: _fields, annotations: _annotations, ...metadata } = object.metadata;
    const paths = matchesAnyTest(object, succeeded)
      ? always
      : [...always, ...message, ...pathsOf(settings.pods?.unless)];
    const pick = (part: 'spec' | 'status'): JsonObject =>
      Object.fromEntries(
        Object.entries(isObject(object[part]) ? object[part] : {}).filter(([field]) =>
          paths.some((path) => path.startsWith(`${part}.${field}`)),
        ),
      );
    const kept = paths.some((path) => path.startsWith('metadata.annotations')) ? object.metadata : metadata;
    return {
      apiVersion: object.apiVersion,
      kind: object.kind,
      metadata: kept,
      spec: pick('spec'),
      status: pick('status'),
    };
  };
}

export function newRunSource(record: ForecastRecord, settings: RunSettings): RunSource {
  const { group = record.group, version = record.version, kind, plural, schedule: links } = settings;
  const type = resourceType(group, version, kind, plural);
  const namesOf = (run: KubeObject): readonly unknown[] =>
    links?.flatMap((path) => fieldsAt(run, path)).map(({ value }) => value) ??
    (run.metadata.ownerReferences ?? [])
      .filter((owner) => owner.kind === record.kind)
      .map(({ name }) => name);
  /** The schedules of a namespace share one pass over its runs. */
  const indexes = new WeakMap<readonly KubeObject[], ReadonlyMap<unknown, readonly KubeObject[]>>();
  return {
    type,
    fansOut: settings.target !== undefined,
    expires: settings.expires === true,
    failureEvent: settings.failureEvent,
    compact: compactor(settings),
    podsOf: (run) => podSelector(settings.pods, run),
    read: ({ metadata: { name, namespace = '' } }, referents) => {
      const listed = referents.inNamespace(type, namespace);
      if (listed.state !== 'read') return listed;
      const index = indexes.getOrInsertComputed(listed.objects, () =>
        Map.groupBy(listed.objects, (run) => shortened(String(namesOf(run)[0]))),
      );
      const own = index.get(shortened(name)) ?? [];
      return {
        state: 'read',
        runs: own.map((run) => readRun(run, settings)).filter(({ phase }) => phase !== 'inert'),
      };
    },
  };
}
