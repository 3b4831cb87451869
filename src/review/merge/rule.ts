import type { Manifest } from '#core/model/manifest.ts';
import type { UndeployedReason } from '#core/model/undeployed.ts';
import { leavesOf } from '#core/model/unresolved.ts';
import { sameValue } from '#core/object/canonical.ts';
import { keyText } from '#core/object/key.ts';
import type { JsonObject } from '#core/object/object.ts';
import { memberAt, pointerOf } from '#core/object/value-at.ts';
import { fieldOf, hasSameContent, type Sides } from './inventory.ts';

/**
 * What a controller is about to do with an object.
 * - `sync`: apply any part of the owner's build.
 * - `create`, `update`: apply the object.
 * - `prune`: delete it, because it left the build.
 * - `delete`: delete it, because its owner is deleted.
 */
export type Step = 'sync' | 'create' | 'update' | 'prune' | 'delete';

/** Returns the setting that makes a rule apply, as a clause for a message. */
export type Condition = (owner: Manifest, object: Manifest, sides: Sides) => string | undefined;

/** The controller leaves out these steps if the condition holds. */
export type Exception = readonly [steps: readonly Step[], reason: UndeployedReason, condition: Condition];

export interface SyncFailure {
  readonly what: string;
  readonly fix: string;
  /** The object that the API server rejects. */
  readonly rejected?: Manifest;
}

/** The behaviour of one kind of Flux or Argo CD object. */
export interface Controller {
  /** The first one that matches counts. */
  readonly exceptions: readonly Exception[];
  /** It may act on a new revision before its own parent has updated it. */
  readonly racesWithOwnSpec: boolean;
  /** It deletes an object that the API server rejects, and creates it again if it can. */
  readonly forces?: readonly Condition[];
  /** It deletes and creates an object whenever it applies a change to the build. */
  readonly replaces?: readonly Condition[];
  /**
   * Why it deletes all of its objects before it creates them again.
   * @param fails the API server rejects an object of the new build
   */
  readonly reinstalls?: (
    before: Manifest,
    after: Manifest,
    sides: Sides,
    fails: () => boolean,
  ) => { readonly why: string; readonly isCertain: boolean } | undefined;
  /** Whether it applies or prunes an object although the API server rejects another one of the build. */
  readonly continuesAfterRejection: (
    object: Manifest,
    step: Step,
    rejected: Manifest,
    owner: Manifest,
  ) => boolean | 'maybe';
  /** A reason for which it refuses the whole build because of this object. */
  readonly forbids?: Condition;
  /** A reason for which a sync fails, although the build is valid. */
  readonly failsSync?: (owner: Manifest, sides: Sides) => SyncFailure | undefined;
  /** Whether it waits for a Job of the build to succeed before it takes this step. */
  readonly waitsForJob?: (job: Manifest, object: Manifest, step: Step, sides: Sides) => boolean;
  /** It never applies an object with this mark. */
  readonly ignores?: ReturnType<typeof mark>;
  /** Whether it creates an object again that something else has deleted. */
  readonly restores: (owner: Manifest) => boolean;
  /** The namespace that it creates if that is missing. */
  readonly createsNamespace?: (owner: Manifest) => string | undefined;
  /** How an earlier change can keep it from taking this step. */
  readonly protection: (
    owner: Manifest,
    object: Manifest,
    step: 'prune' | 'delete',
  ) => string | readonly string[];
}

/** A field of the owner's spec has this value. */
export function setting(path: string, value: string | boolean): Condition {
  return (owner) =>
    fieldOf(owner, `spec.${path}`) === value ? `${keyText(owner.key)} has ${path}: ${value}` : undefined;
}

export function markOf(object: Manifest, name: string): string {
  const [annotation, label] = ['annotations', 'labels'].map((field) =>
    memberAt(fieldOf(object, `metadata.${field}`), name),
  );
  return String(annotation ?? label ?? '');
}

/** An annotation or label of the object matches. */
export function mark(
  name: string,
  pattern: RegExp,
): (owner: Manifest, object: Manifest, sides?: Sides) => string | undefined {
  return (_, object) => {
    const isMentioned = object.text.includes(name) || object.output.metadata !== undefined;
    const [found] = (isMentioned && pattern.exec(markOf(object, name))) || [];
    return found && `${keyText(object.key)} has ${name}: ${found}`;
  };
}

export function when(test: (...args: Parameters<Condition>) => boolean, clause: string): Condition {
  return (owner, object, sides) =>
    test(owner, object, sides) ? `${keyText(owner.key)} ${clause}` : undefined;
}

/** The owner ignores the fields at some JSON pointers, and only those change. */
export function ignoredFields(
  pointersOf: (owner: Manifest, object: Manifest) => readonly string[],
): Condition {
  return (owner, object, { base }) => {
    const pointers = pointersOf(owner, object);
    const old = pointers.length > 0 ? base.get(object) : undefined;
    if (old === undefined || hasSameContent(old, object)) return undefined;
    const compared = ({ value }: Manifest): JsonObject =>
      Object.fromEntries(
        leavesOf(value)
          .map((leaf) => [pointerOf(leaf.path), leaf.value] as const)
          .filter(([pointer]) => !pointers.some((one) => `${pointer}/`.startsWith(`${one}/`))),
      );
    return sameValue(compared(old), compared(object))
      ? `${keyText(owner.key)} ignores ${pointers.join(', ')}`
      : undefined;
  };
}
