/** Follows a container's variables to the Secrets, ConfigMaps and texts that they come from. */

import type { Json } from '#core/object/object.ts';
import { itemsAt, textAt, textMember } from '#core/object/value-at.ts';

export interface KeySource {
  readonly kind: 'Secret' | 'ConfigMap';
  readonly name: string;
  readonly key: string;
}

/** A place that may hold a value. Only a pod can see whether a key exists. */
export type Source = KeySource | { readonly kind: 'Text'; readonly text: string };

/** A login with which a server is started. */
export interface WorkloadLogin {
  /** Empty for the engine's administrator. */
  readonly user: readonly Source[];
  /** Empty if the server accepts the user without a password. */
  readonly password: readonly Source[];
  /** The container's `env` names the password, so its source exists. Otherwise `envFrom` may bring it. */
  readonly isDeclared: boolean;
}

export interface PodContainer {
  readonly container: Json;
  readonly pod: Json | undefined;
}

export const nameOf = (item: Json): string => textMember(item, 'name') ?? '';

export const textSource = (text: string): Source => ({ kind: 'Text', text });

/** A value that is one reference to another variable. */
const REFERENCE = /^\$\(([^)]+)\)$/;

/** Finds the key behind a file of a Secret or ConfigMap volume, or of one source of a projected volume. */
function projectedKey(projection: Json, file: string): KeySource | undefined {
  const secret = textAt(projection, 'secret', 'secretName') ?? textAt(projection, 'secret', 'name');
  const name = secret ?? textAt(projection, 'configMap', 'name');
  if (name === undefined) return undefined;
  const kind = secret ? 'Secret' : 'ConfigMap';
  const items = itemsAt(projection, secret ? 'secret' : 'configMap', 'items');
  if (items.length === 0) return { kind, name, key: file };
  const item = items.find((one) => textMember(one, 'path') === file);
  const key = textMember(item, 'key');
  return key === undefined ? undefined : { kind, name, key };
}

function fileSources(path: string, { container, pod }: PodContainer): readonly Source[] {
  return itemsAt(container, 'volumeMounts').flatMap((mount) => {
    const directory = textMember(mount, 'mountPath')?.replace(/\/*$/, '/') ?? '/';
    const volume = itemsAt(pod, 'volumes').find((one) => nameOf(one) === nameOf(mount));
    if (volume === undefined || !`${path}/`.startsWith(directory)) return [];
    const file = textMember(mount, 'subPath') ?? path.slice(directory.length);
    if (!/^[-.\w/]+$/.test(file)) return [];
    const projections = [volume, ...itemsAt(volume, 'projected', 'sources')];
    return projections
      .flatMap((one) => projectedKey(one, file) ?? [])
      .filter(({ key }) => !key.includes('/'));
  });
}

/** The keys that `envFrom` would turn into this variable. A later item wins, so it comes first. */
function importedSources(variable: string, container: Json): readonly Source[] {
  const sources: Source[] = [];
  for (const item of itemsAt(container, 'envFrom').toReversed()) {
    const prefix = textMember(item, 'prefix') ?? '';
    if (!variable.startsWith(prefix) || variable === prefix) continue;
    const key = variable.slice(prefix.length);
    const secret = textAt(item, 'secretRef', 'name');
    const configMap = textAt(item, 'configMapRef', 'name');
    if (secret) sources.push({ kind: 'Secret', name: secret, key });
    if (configMap) sources.push({ kind: 'ConfigMap', name: configMap, key });
  }
  return sources;
}

function referencedKey(item: Json, field: string, kind: KeySource['kind']): readonly Source[] {
  const name = textAt(item, 'valueFrom', field, 'name');
  const key = textAt(item, 'valueFrom', field, 'key');
  return name && key ? [{ kind, name, key }] : [];
}

/** @param env the items before the one that asks, because a reference sees only those */
function sourcesAmong(variable: string, container: Json, env: readonly Json[]): readonly Source[] {
  const index = env.findLastIndex((one) => nameOf(one) === variable);
  const item = env[index];
  if (item === undefined) return importedSources(variable, container);
  const text = textMember(item, 'value');
  if (!text)
    return [
      ...referencedKey(item, 'secretKeyRef', 'Secret'),
      ...referencedKey(item, 'configMapKeyRef', 'ConfigMap'),
    ];
  const other = REFERENCE.exec(text)?.[1];
  return other === undefined ? [textSource(text)] : sourcesAmong(other, container, env.slice(0, index));
}

/** Whether the container's own `env` sets the variable, or its `_FILE` variant. */
export function isDeclared(variable: string, { container }: PodContainer): boolean {
  return itemsAt(container, 'env').some((one) => [variable, `${variable}_FILE`].includes(nameOf(one)));
}

/** The places of a variable's value, in the order in which they apply. Images also accept a file in `NAME_FILE`. */
export function sourcesOf(variable: string, within: PodContainer): readonly Source[] {
  const env = itemsAt(within.container, 'env');
  const file = env.findLast((one) => nameOf(one) === `${variable}_FILE`);
  const path = textMember(file, 'value');
  return path ? fileSources(path, within) : sourcesAmong(variable, within.container, env);
}

/** The value that the container's own `env` states for a variable. */
export function textOf(variable: string, within: PodContainer): string | undefined {
  const [source] = sourcesOf(variable, within);
  return source?.kind === 'Text' ? source.text : undefined;
}
