import type { Json, JsonObject, KubeObject } from '#core/object/object.ts';
import { textAt } from '#core/object/value-at.ts';
import { containersOf, withSettings } from './pod-settings.ts';
import { JOB_DRIVER_GROUP } from './resources.ts';

const DIRECTORY = '/scripts';
const VOLUME = 'strategy-scripts';

type Scripts = Readonly<Record<string, string>>;

const annotationOf = (name: string): string => `scripts.${JOB_DRIVER_GROUP}/${name}`;

export function hasScript({ spec }: KubeObject, name: string): boolean {
  return textAt(spec, 'template', 'metadata', 'annotations', annotationOf(name)) !== undefined;
}

/** Selects the scripts that a text names by their path, and those that these scripts name as `/NAME`. */
export function scriptsNamedIn(text: string, scripts: Scripts): Scripts {
  const all = Object.keys(scripts).sort();
  const used = new Set(all.filter((name) => text.includes(`${DIRECTORY}/${name}`)));
  for (const user of used) for (const name of all) if (scripts[user]?.includes(`/${name}`)) used.add(name);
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
