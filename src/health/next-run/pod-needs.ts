/** Lists everything that a pod's spec names and cannot start without. */

import type { Json } from '#core/object/object.ts';
import { itemsAt, memberAt, scalarTextsAt, textAt, valueAt } from '#core/object/value-at.ts';
import type { Need } from '#core/run/start-problem.ts';

const CANNOT_START = 'the pod cannot start without it';
/** Kubernetes creates these in every namespace. */
const DEFAULT_ACCOUNT = 'default';
const ROOT_CA = 'kube-root-ca.crt';
/** This driver creates Secrets while a pod mounts its volume, and deletes them afterwards. */
const SECRETS_STORE = 'secrets-store.csi.k8s.io';
const INTERPRETER = /(?:^|\/)(?:(?:ba|da|a|z)?sh|python[\d.]*|perl)$/;

/** A ConfigMap or Secret, as a volume or a variable selects it. */
interface Selection {
  readonly kind: 'ConfigMap' | 'Secret';
  readonly selector: Json;
}

function selectionsIn(holder: Json | undefined, configMapField: string, secretField: string): Selection[] {
  const configMap = memberAt(holder, configMapField);
  const secret = memberAt(holder, secretField);
  const selections: Selection[] = [];
  if (configMap) selections.push({ kind: 'ConfigMap', selector: configMap });
  if (secret) selections.push({ kind: 'Secret', selector: secret });
  return selections;
}

/** Undefined if the pod starts without the object. */
function objectNeed({ kind, selector }: Selection): Need | undefined {
  const name = textAt(selector, 'name') ?? textAt(selector, 'secretName');
  if (!name || name === ROOT_CA || memberAt(selector, 'optional')) return undefined;
  return { kind, names: [name], fix: CANNOT_START };
}

function selectionNeeds(selection: Selection): readonly Need[] {
  const need = objectNeed(selection);
  if (need === undefined) return [];
  const holders = [selection.selector, ...itemsAt(selection.selector, 'items')];
  const keys = holders.flatMap((one) => textAt(one, 'key') ?? []);
  return keys.length === 0 ? [need] : keys.map((key) => ({ ...need, key }));
}

function variableNeeds(container: Json): readonly Need[] {
  const whole = itemsAt(container, 'envFrom').flatMap((one) =>
    selectionsIn(one, 'configMapRef', 'secretRef'),
  );
  const single = itemsAt(container, 'env').flatMap((one) =>
    selectionsIn(memberAt(one, 'valueFrom'), 'configMapKeyRef', 'secretKeyRef'),
  );
  return [...whole, ...single].flatMap(selectionNeeds);
}

/** The kubelet mounts an empty directory for a `subPath` that is not a key, so the pod still starts. */
function subPathNeeds(selection: Selection, mounts: readonly Json[]): readonly Need[] {
  const need = objectNeed(selection);
  if (need === undefined || itemsAt(selection.selector, 'items').length > 0) return [];
  return mounts.flatMap((mount): Need | [] => {
    const key = textAt(mount, 'subPath')?.replace(/^\.\//, '');
    if (!key || key === '.' || key.startsWith('..')) return [];
    const fix = `the subPath at ${textAt(mount, 'mountPath')} would be an empty directory`;
    return { ...need, key, effect: 'doubt', isLikely: true, fix };
  });
}

function volumeNeeds(volume: Json, allMounts: readonly Json[]): readonly Need[] {
  const claim = textAt(volume, 'persistentVolumeClaim', 'claimName');
  if (claim) return [{ kind: 'PersistentVolumeClaim', names: [claim], fix: CANNOT_START }];
  const storageClass = textAt(volume, 'ephemeral', 'volumeClaimTemplate', 'spec', 'storageClassName');
  if (storageClass)
    return [{ group: 'storage.k8s.io', kind: 'StorageClass', names: [storageClass], fix: CANNOT_START }];
  const mounts = allMounts.filter((one) => textAt(one, 'name') === textAt(volume, 'name'));
  // The kubelet ignores a volume that no container mounts.
  if (mounts.length === 0) return [];
  const direct = selectionsIn(volume, 'configMap', 'secret');
  const projected = itemsAt(volume, 'projected', 'sources').flatMap((one) =>
    selectionsIn(one, 'configMap', 'secret'),
  );
  return [
    ...[...direct, ...projected].flatMap(selectionNeeds),
    ...direct.flatMap((one) => subPathNeeds(one, mounts)),
  ];
}

/** The file that a container executes, itself or through an interpreter. */
function scriptOf(container: Json): string | undefined {
  const command = scalarTextsAt(container, 'command');
  if (command.length === 0) return undefined;
  const [program = '', first] = [...command, ...scalarTextsAt(container, 'args')];
  return INTERPRETER.test(program) ? first : program;
}

/** A mounted ConfigMap or Secret has no files but its keys, so a script in that directory must be one of them. */
function scriptNeeds(container: Json, volumes: readonly Json[]): readonly Need[] {
  const script = scriptOf(container) ?? '';
  const [, directory, key] = /^(\/.*)\/([\w-][\w.-]*)$/.exec(script) ?? [];
  if (key === undefined) return [];
  const mounts = itemsAt(container, 'volumeMounts');
  const mountAt = (path: string | undefined): Json | undefined =>
    mounts.find((one) => textAt(one, 'mountPath')?.replace(/\/$/, '') === path);
  const mount = mountAt(directory);
  if (mount === undefined || mountAt(script) !== undefined) return [];
  if (textAt(mount, 'subPath') || textAt(mount, 'subPathExpr')) return [];
  const volume = volumes.find((one) => textAt(one, 'name') === textAt(mount, 'name'));
  return selectionsIn(volume, 'configMap', 'secret').flatMap((selection): Need | [] => {
    const need = objectNeed(selection);
    if (need === undefined || itemsAt(selection.selector, 'items').length > 0) return [];
    return {
      ...need,
      key,
      effect: 'doubt',
      isLikely: true,
      fix: `the command runs ${script}, which would not exist`,
    };
  });
}

function accountOf(pod: Json | undefined): string {
  return textAt(pod, 'serviceAccountName') || textAt(pod, 'serviceAccount') || DEFAULT_ACCOUNT;
}

function admissionNeeds(pod: Json | undefined): readonly Need[] {
  const account = accountOf(pod);
  const named = [
    ['', 'ServiceAccount', account === DEFAULT_ACCOUNT ? undefined : account],
    ['scheduling.k8s.io', 'PriorityClass', textAt(pod, 'priorityClassName')],
    ['node.k8s.io', 'RuntimeClass', textAt(pod, 'runtimeClassName')],
  ] as const;
  return named.flatMap(([group, kind, name]) =>
    name ? { group, kind, names: [name], fix: CANNOT_START } : [],
  );
}

/** An init container with an account of its own can create the objects from which later containers take variables. */
function mayCreateObjects(pod: Json | undefined): boolean {
  return (
    itemsAt(pod, 'initContainers').length > 0 &&
    accountOf(pod) !== DEFAULT_ACCOUNT &&
    memberAt(pod, 'automountServiceAccountToken') !== false
  );
}

function asCreatedLater(need: Need): Need {
  return { ...need, effect: 'doubt', fix: `unless an init container creates it, ${CANNOT_START}` };
}

/** The certain needs come first. Pass the result to `unmetNeeds`. */
export function podNeeds(pod: Json | undefined): readonly Need[] {
  const containers = [...itemsAt(pod, 'initContainers'), ...itemsAt(pod, 'containers')];
  const volumes = itemsAt(pod, 'volumes');
  const mounts = containers.flatMap((one) => itemsAt(one, 'volumeMounts'));
  const isCreator = mayCreateObjects(pod);
  const syncsSecrets = volumes.some((one) => valueAt(one, ['csi', 'driver']) === SECRETS_STORE);
  const needs = [
    ...admissionNeeds(pod),
    ...volumes.flatMap((volume) => volumeNeeds(volume, mounts)),
    ...containers.flatMap((container) => scriptNeeds(container, volumes)),
    ...containers.flatMap((container, index) => {
      const own = variableNeeds(container);
      return isCreator && index > 0 ? own.map(asCreatedLater) : own;
    }),
  ].filter(({ kind }) => !syncsSecrets || kind !== 'Secret');
  return [...needs.filter(({ effect }) => !effect), ...needs.filter(({ effect }) => effect)];
}
