import * as z from 'zod/mini';
import { JOB_PARAMETER, type Parameters } from '#backups/api/parameters.ts';
import { JOB_DRIVER_GROUP } from '#backups/api/resources.ts';
import { isObject } from '#core/object/canonical.ts';
import type { Json, JsonObject, KubeObject } from '#core/object/object.ts';
import { parseJson } from '#core/object/parse-json.ts';
import { memberAt, objectAt, textMember } from '#core/object/value-at.ts';
import { zodFindings } from '#kubernetes/api/zod-findings.ts';

const Fields = z.optional(z.looseObject({}));

/** Fields for every pod of a strategy: its metadata, its spec and each of its containers. */
export const PodSettings = z.object({ metadata: Fields, pod: Fields, container: Fields });

const JobSettings = z.strictObject({
  ...PodSettings.shape,
  activeDeadlineSeconds: z.optional(z.int().check(z.minimum(1))),
  workStorageClass: z.optional(z.string()),
});
export type JobSettings = z.infer<typeof JobSettings>;

/** Reads the BackupClass parameter `minutehand.dev/job`. Returns a problem as text. */
export function jobSettingsOf(parameters: Parameters): JobSettings | string {
  const value = parseJson(parameters[JOB_PARAMETER] ?? '{}');
  const parsed = JobSettings.safeParse(value);
  if (parsed.success) return parsed.data;
  const what = isObject(value)
    ? zodFindings(parsed.error.issues, value, [])[0]?.what
    : 'it is not a JSON object';
  return `the BackupClass parameter ${JOB_PARAMETER} is invalid: ${what}; its fields are ${Object.keys(JobSettings.shape).join(', ')}`;
}

const nameOf = (item: Json): string | undefined => textMember(item, 'name');
const isNamedList = (value: Json | undefined): value is readonly Json[] =>
  Array.isArray(value) && value.every(nameOf);

/** Like a JSON merge patch, except that a list of named items replaces only the items with those names. */
function merged(base: Json | undefined, patch: Json | undefined): Json | undefined {
  if (patch === undefined) return base;
  if (isNamedList(base) && isNamedList(patch))
    return [...base.filter((one) => !patch.some((other) => nameOf(other) === nameOf(one))), ...patch];
  if (!isObject(patch)) return patch ?? undefined;
  const old = isObject(base) ? base : {};
  return Object.fromEntries(
    Object.keys({ ...old, ...patch }).flatMap((key) => {
      const value = merged(old[key], patch[key]);
      return value === undefined ? [] : [[key, value]];
    }),
  );
}

export function containersOf(template: Json): readonly Json[] {
  return ['initContainers', 'containers'].flatMap(
    (field) => memberAt(memberAt(template, 'spec'), field) ?? [],
  );
}

/** Applies `defaults` below the template's own fields, and `overrides` above them. */
export function withSettings(template: Json, defaults: Json = {}, overrides: Json = {}): JsonObject {
  const layered = (field: string, own: Json | undefined): Json | undefined =>
    merged(merged(memberAt(defaults, field), own), memberAt(overrides, field));
  const metadata = layered('metadata', memberAt(template, 'metadata'));
  const spec = layered('pod', memberAt(template, 'spec'));
  const containers = ['initContainers', 'containers'].flatMap((field) => {
    const list = memberAt(spec, field);
    return Array.isArray(list) ? [[field, list.map((one) => layered('container', one))]] : [];
  });
  return {
    ...(isObject(template) && template),
    ...(metadata !== undefined && { metadata }),
    spec: { ...(isObject(spec) && spec), ...Object.fromEntries(containers) },
  };
}

const DIRECTORY = '/scripts';
const VOLUME = 'strategy-scripts';

export type Scripts = Readonly<Record<string, string>>;

const PREFIX = `scripts.${JOB_DRIVER_GROUP}`;

/** A key has only one slash, so a script's directory goes into the prefix: `redis/dump.sh` is `redis.PREFIX/dump.sh`. */
function annotationOf(path: string): string {
  const directories = path.split('/');
  const file = directories.pop();
  return `${[...directories, PREFIX].join('.')}/${file}`;
}

/** Whether a Job has a script with this file name in any directory. */
export function hasScript({ spec }: KubeObject, file: string): boolean {
  const annotations = objectAt(spec, 'template', 'metadata', 'annotations');
  return Object.keys(annotations).some((key) => key.endsWith(annotationOf(file)));
}

const scriptUses = new WeakMap<Scripts, Map<string, readonly string[]>>();

/** Searches each script of a strategy once, however many Jobs use it. */
function scriptsUsedBy(user: string, scripts: Scripts): readonly string[] {
  const known = scriptUses.getOrInsertComputed(scripts, () => new Map<string, readonly string[]>());
  return known.getOrInsertComputed(user, () =>
    Object.keys(scripts).filter((name) => scripts[user]?.includes(`/${name}`)),
  );
}

/** Selects the scripts that a text names by their path, and those that these scripts name as `/NAME`. */
export function scriptsNamedIn(text: string, scripts: Scripts): Scripts {
  const all = Object.keys(scripts).sort();
  const used = new Set(all.filter((name) => text.includes(`${DIRECTORY}/${name}`)));
  for (const user of used) for (const name of scriptsUsedBy(user, scripts)) used.add(name);
  return Object.fromEntries(Object.entries(scripts).filter(([name]) => used.has(name)));
}

/**
 * Mounts the scripts that a pod's containers need. They travel as annotations of the pod, so a Job needs no other
 * object, and an edit of the strategy cannot change it.
 */
export function withScripts(template: JsonObject, scripts: Scripts = {}): Json {
  const used = Object.entries(scriptsNamedIn(JSON.stringify(containersOf(template)), scripts));
  if (used.length === 0) return template;
  const items = used.map(([path]) => ({
    path,
    fieldRef: { fieldPath: `metadata.annotations['${annotationOf(path)}']` },
  }));
  return withSettings(template, {
    metadata: { annotations: Object.fromEntries(used.map(([name, text]) => [annotationOf(name), text])) },
    pod: { volumes: [{ name: VOLUME, downwardAPI: { items } }] },
    container: { volumeMounts: [{ name: VOLUME, mountPath: DIRECTORY, readOnly: true }] },
  });
}
