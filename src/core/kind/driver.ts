import type {
  AnnotateChange,
  OrderApply,
  OrderCreate,
  OrderDelete,
  OrderRelease,
} from '#core/model/change.ts';
import type { Observed } from '#core/model/observed.ts';
import type { ReferentList, Referents } from '#core/model/referents.ts';
import type { FieldValue } from '#core/object/field-value.ts';
import { compareText } from '#core/object/key.ts';
import type { Json, JsonObject, KubeObject, SourcedObject } from '#core/object/object.ts';
import type { ResourceType } from '#core/object/resource.ts';
import type { PartPlay } from '#core/run/pod-simulator.ts';
import type { Rehearsal } from '#core/run/start-problem.ts';
import type { Instant } from '#core/time/instant.ts';
import type { EventDraft, Finding, Settings } from './kind.ts';

/** A reference to an object of any group and kind. */
export interface LiveReference {
  readonly group: string;
  readonly kind: string;
  readonly namespace: string;
  readonly name: string;
  /** A store may leave out everything else. */
  readonly isMetadataOnly?: boolean;
}

/** Objects that carry all of these labels. */
export interface LabelledReference {
  readonly type: ResourceType;
  /** Empty means all selected namespaces. */
  readonly namespace: string;
  readonly labels: Readonly<Record<string, string>>;
  /** Lets a store drop the fields that are not needed, page by page. */
  readonly compact?: (object: KubeObject) => KubeObject;
}

/** `unserved`: the group has no such namespaced kind. `failed`: a permission error or a transient failure. */
export type LiveObject =
  | { readonly state: 'found'; readonly object: KubeObject }
  | { readonly state: 'missing' }
  | { readonly state: 'unserved' }
  | { readonly state: 'failed'; readonly reason: string };

/** The reads that drivers need in addition to a tick's lists. */
export interface Wants {
  readonly objects: readonly LiveReference[];
  readonly labelled: readonly LabelledReference[];
  /** Lists that depend on earlier results. It is called until it names no new list. */
  readonly followUp?: (live: Live) => readonly LabelledReference[];
  /** Whether the template engine is needed. A function is called after all reads. */
  readonly templates: boolean | ((live: Live) => boolean);
}

/** The results of `Wants`. Anything that was not requested is `failed` or `unreadable`. */
export interface Live {
  readonly object: (reference: LiveReference) => LiveObject;
  readonly labelled: (reference: LabelledReference) => ReferentList;
}

export type Rendered =
  | { readonly ok: true; readonly text: string }
  | { readonly ok: false; readonly problem: string; readonly undefinedVariable?: string };

/** Creates a pure renderer for one order. All its templates share the context and one size and step budget. */
export type RenderTemplate = (context: JsonObject) => (template: string) => Rendered;

export interface DriverInput {
  readonly observed: Observed;
  readonly referents: Referents;
  readonly settings: Settings;
  readonly now: Instant;
  /** Whether the tick selects an order. `observed` has only those. Default: all. */
  readonly isSelected?: (order: KubeObject) => boolean;
  /** Also has the orders that the tick does not select. Default: `observed`. */
  readonly unfiltered?: Observed;
}

/** The input after the driver's `Wants` were read. */
export interface OrderInput extends DriverInput {
  readonly live: Live;
  /** Set only if `wants` requested templates. */
  readonly render?: RenderTemplate;
}

/** The input for checking references between manifests. */
export interface FollowInput extends DriverInput {
  readonly objects: readonly SourcedObject[];
  readonly render: RenderTemplate;
  /** Returns the template's syntax error, if any. */
  readonly syntaxProblem: (template: string) => string | undefined;
}

/**
 * An order's state after the tick. `foreign`: it belongs to another driver. `pending`: it cannot start yet.
 * `waiting`: it started but lacks a prerequisite. `unreadable`: a read failed, so it is unchanged.
 * `releasing`: its finalizers are being removed.
 */
export const ORDER_STATES = [
  'foreign',
  'pending',
  'waiting',
  'started',
  'running',
  'suspended',
  'succeeded',
  'failed',
  'finished',
  'releasing',
  'deleting',
  'unreadable',
  'invalid',
  'observed',
] as const;
export type OrderState = (typeof ORDER_STATES)[number];

/** A labelled detail for `explain`, such as the class, strategy or Job. */
export interface OrderFact {
  readonly label: string;
  readonly text: string;
}

/** A write for an order, with its fallbacks if it is rejected. */
export type OrderStep =
  | {
      readonly verb: 'create';
      readonly change: OrderCreate;
      /** Whether an existing object with this name is the intended one. */
      readonly isWanted: (existing: KubeObject) => boolean;
      /** The status and event after a rejection. A `forbidden` create (quota, RBAC) may succeed in a later tick. */
      readonly refused: (message: string, kind: 'forbidden' | 'invalid') => OrderEnd;
      /** The status and event after any other error. The create may have arrived. Default: nothing is recorded. */
      readonly unconfirmed?: (message: string) => OrderEnd;
      /** Handles a name conflict. Undefined means retry in the next tick. */
      readonly taken: (existing: KubeObject) => OrderEnd | undefined;
    }
  | {
      readonly verb: 'apply';
      readonly change: OrderApply;
      /** Returns the status fields to write instead if `missing` pods could not be created. */
      readonly without?: (missing: number) => JsonObject;
      /** It is not an error if the CRD has no status subresource. */
      readonly optional?: boolean;
    }
  | {
      readonly verb: 'annotate';
      readonly change: AnnotateChange;
      /** Whether to retry on an object that has changed since it was read. Default: no. */
      readonly isStill?: (fresh: KubeObject) => boolean;
      /** If the write is denied, the tick warns and the remaining steps continue. */
      readonly optional?: boolean;
    }
  | {
      readonly verb: 'release';
      readonly finalizers: readonly string[];
    }
  /** Deletes the order after its TTL. If it is `optional` and denied, the tick only warns. */
  | { readonly verb: 'delete'; readonly change: OrderDelete; readonly optional?: boolean }
  | PartStep;

/**
 * A write to one of an order's pods. Adjacent steps of a `batch` can run concurrently. A failed create skips later
 * batches but not the other steps.
 */
export type PartStep =
  | {
      readonly verb: 'add';
      readonly batch: number;
      readonly change: OrderCreate;
      readonly isWanted: (existing: KubeObject) => boolean;
      readonly failed: (message: string) => EventDraft;
    }
  | {
      readonly verb: 'free' | 'remove';
      readonly batch: number;
      readonly change: OrderRelease | OrderDelete;
      /** Whether the write still applies to a pod that changed after it was read. */
      readonly isStill: (fresh: KubeObject) => boolean;
    };

/** The status that replaces the remaining steps of an order after a rejected create. */
export interface OrderEnd {
  /** All status fields that Minutehand owns. */
  readonly status: JsonObject;
  readonly event: EventDraft;
  readonly state: OrderState;
  readonly reason: string;
  readonly detail: string;
}

/** The next time at which an order must be reconciled, unless it or one of its pods changes first. */
export interface OrderTimer {
  readonly at: Instant;
  readonly reason: 'deadline' | 'backoff' | 'ttl';
}

/** The state and planned steps of an order: a BackupJob, RestoreJob, managed Job or object awaiting finalization. */
export interface OrderPlan {
  readonly type: ResourceType;
  readonly source: SourcedObject;
  readonly state: OrderState;
  /** Set if the order is finished. */
  readonly outcome?: 'succeeded' | 'failed';
  /** The reason in the order's condition. */
  readonly reason?: string;
  readonly detail?: string;
  /** The order could start, and the driver decided against it. A follow-up applies such a plan too. */
  readonly replacesStart?: true;
  /** Times at which the decision can change without any other event. */
  readonly turns?: readonly OrderTimer[];
  /** Applied in order, stopping at the first failure. */
  readonly steps: readonly OrderStep[];
  /** Emitted after all steps succeed. */
  readonly events: readonly EventDraft[];
  readonly findings: readonly Finding[];
  readonly facts: readonly OrderFact[];
}

export interface CompletedOrders {
  readonly type: ResourceType;
  /** A field value that exactly these orders have. */
  readonly field: FieldValue;
}

export interface Lookup {
  readonly type: ResourceType;
  readonly namespace: string;
  readonly name: string;
}

/**
 * A type that stores results, such as Backup. If its list is too large, only the hourly sweeps read it whole, and
 * other ticks read the active objects.
 */
export interface Archive {
  readonly type: ResourceType;
  /** It is swept in the namespaces that have objects of these types. */
  readonly sweptWith: readonly ResourceType[];
  /** Selects the objects that the hourly cluster-wide scan keeps. */
  readonly needsWork: (object: KubeObject) => boolean;
  readonly active: ActiveObjects;
}

/** How a tick finds the objects of an archive that cannot wait for a sweep. */
export interface ActiveObjects {
  /** The driver sets this label to `true` on the objects that every tick needs. */
  readonly label: string;
  /** The label with the name of an object's schedule. */
  readonly scheduleLabel: string;
  /** The schedules of which this tick needs all objects. */
  readonly neededInFull: (observed: Observed) => readonly KubeObject[];
}

/**
 * Executes orders, using only the state in the API. An order is an object that asks for work, such as a BackupJob or a
 * managed Job. All functions are pure, except `loadTemplates`.
 *
 * A tick uses a driver in four steps:
 * 1. It lists `orders`. While one is unfinished, it also lists `types`.
 * 2. It calls `wants`, and reads the further objects that the driver names.
 * 3. It calls `works`, which returns the planned writes for each order.
 * 4. It checks those writes against `creates`, `mayEnd` and `checkExpiry`, and applies them.
 */
export interface Driver {
  /** The configuration uses this id in camel case: `job-driver` becomes `jobDriver`. */
  readonly id: string;
  /** The driver's mode on a cluster if the configuration sets none. */
  readonly unset: 'observe' | 'off';

  // Step 1: the lists.

  /** The order types. Selectors apply to them as they do to schedules. */
  readonly orders: readonly ResourceType[];
  /** Filters that match completed orders. Such orders accumulate, so lists exclude them if the server can. */
  readonly spent: readonly CompletedOrders[];
  /** Other types that the driver reads. They are listed only while an order is unfinished. */
  readonly types: readonly ResourceType[];
  /** The subset of `types` that is listed only in the namespaces that `openIn` returns. */
  readonly beside: readonly ResourceType[];
  /** Returns the namespaces with unfinished orders. */
  readonly openIn: (observed: Observed) => readonly string[];
  /** The types in which the driver stores results. */
  readonly archives?: readonly Archive[];
  /** The objects of `beside` and `archives` that unfinished orders need. Without it, those types are always listed. */
  readonly lookups?: (observed: Observed) => readonly Lookup[];
  /**
   * The schedules that an order refers to. A label selector selects the order with any of them. Empty if those schedules
   * are gone; undefined if the order is independent of schedules, or if they could not be read.
   */
  readonly schedulesOf?: (order: KubeObject, referents: Referents) => readonly KubeObject[] | undefined;

  // Step 2: further reads.

  /** Names the objects that `works` needs in addition to the lists, such as an order's pods. */
  readonly wants: (input: DriverInput) => Wants;
  /** Loads the driver's template language, which most ticks do not need. */
  readonly loadTemplates?: () => Promise<Pick<FollowInput, 'render' | 'syntaxProblem'>>;

  // Step 3: the plan.

  /** Returns the state and the planned writes of every order, including those that need no changes. */
  readonly works: (input: OrderInput) => readonly OrderPlan[];
  /**
   * If set, the tick that creates an order also starts it. `rereads` are the types that it lists again first, because
   * a new object of those can forbid the start.
   */
  readonly followUp?: { readonly rereads: readonly ResourceType[] };

  // Step 4: the limits on its writes.

  /** The types that the driver may create. */
  readonly creates: readonly ResourceType[];
  /** Whether the driver may delete, or remove a finalizer from, the order or one of its pods. */
  readonly mayEnd: (object: KubeObject, order: KubeObject, verb: 'delete' | 'release') => boolean;
  /** Describes each of these objects that retention must not mark for deletion. */
  readonly checkExpiry?: (
    expiring: readonly KubeObject[],
    input: Omit<DriverInput, 'observed'>,
  ) => ReadonlyMap<KubeObject, string>;

  // Validation of manifests.

  /** Known field names by `typeId` and parent path. */
  readonly knownFields: Readonly<Record<string, Readonly<Record<string, readonly string[]>>>>;
  /** Validates one object offline. Returns no findings for types that Minutehand does not validate. */
  readonly check: (object: KubeObject) => readonly Finding[];
  /** Validates an update of a built-in type. CRDs have their own transition rules. */
  readonly checkChange: (old: KubeObject, fresh: KubeObject) => readonly Finding[];
  /** Follows an object's references. Reports missing referents and templates that fail to render. */
  readonly follow: (object: KubeObject, input: FollowInput) => readonly Finding[];

  // Forecasts, which write nothing.

  /** Plans a run that a schedule has not created yet. Undefined if it belongs to another driver. */
  readonly rehearse?: (order: KubeObject, input: OrderInput) => Rehearsal | undefined;
  /** Simulates the order's pods for `simulate`. Without it, a simulated order ends after a fixed duration. */
  readonly play?: PartPlay;
}

export function liveId({ group, kind, namespace, name }: LiveReference): string {
  return JSON.stringify([group, kind, namespace, name]);
}

/** A lookup key that does not depend on the order of the labels. */
export function labelledId(search: Omit<LiveReference, 'name'> & Pick<LabelledReference, 'labels'>): string {
  const pairs = Object.entries(search.labels).sort(([a], [b]) => compareText(a, b));
  return JSON.stringify([search.group, search.kind, search.namespace, pairs]);
}

export type RenderedValue =
  | { readonly ok: true; readonly value: Json }
  /** `problem` includes the field path. */
  | { readonly ok: false; readonly problem: string };
