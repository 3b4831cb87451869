/** The schemas of the library's arguments. */

import * as z from 'zod/mini';
import { REJECTED_WRITES } from '#app/session/config/parsers.ts';
import { isObject } from '#core/object/canonical.ts';
import { GUARD_NAMES } from '#review/diff/diff.ts';
import { strict } from './check.ts';

// The shapes of the library's arguments. The use cases check what the values mean.

const is = <T>(what: string, test: (value: unknown) => boolean) => z.custom<T>(test, `must be ${what}`);
/** Unlike `instanceof`, accepts objects from another realm or another copy of a package. */
const hasMethod = (name: string) => (value: unknown) => typeof Object(value)[name] === 'function';

export const string = z.string();
export const strings = z.array(string);
const parameters = z.record(string, string);
const boolean = z.boolean();
const number = is<number>('a non-negative number', (value) => typeof value === 'number' && value >= 0);
const date = is('a Date', hasMethod('getTime'));
const object = is('an object', isObject);
const callback = is('a function', (value) => typeof value === 'function');
const pathOr = (what: string, test: (value: unknown) => boolean) =>
  is(`a path or ${what}`, (value) => typeof value === 'string' || test(value));
const plugins = z.array(is('an object with an id', (value) => typeof Object(value).id === 'string'));

export const hostOptions = strict(
  {},
  { clock: callback, cwd: string, env: object, kinds: plugins, drivers: plugins },
);
export const filesOptions = strict({}, { recursive: boolean });

const repository = {
  revision: string,
  entries: strings,
  target: string,
  renderer: z.union([string, strings]),
  checkouts: z.record(string, string),
  fetch: boolean,
  cacheDir: string,
};
export const repositoryOptions = strict({}, { ...repository, kind: z.literal('repository'), dir: string });
const sources = [
  strict({ kind: z.literal('paths'), paths: strings }, { recursive: boolean }),
  strict({ kind: z.literal('revision'), revision: string, paths: strings }, { recursive: boolean }),
  strict({ kind: z.literal('kustomization'), dir: string }, { revision: string }),
  strict({ kind: z.literal('repository'), dir: string }, repository),
  strict({ kind: z.literal('rendered'), name: string, manifests: object }),
] as const;
const manifests = z.discriminatedUnion('kind', sources, 'must be manifests, such as files(path)');

const kubeconfig = pathOr('a KubeConfig', hasMethod('applyToHTTPSOptions'));
const connection = { kubeconfig, context: string, cluster: string, user: string, as: string };
const usesCurrentContext = z.refine<Record<string, unknown>>(
  ({ kubeconfig, context, cluster, user }) =>
    !isObject(kubeconfig) || (context ?? cluster ?? user) === undefined,
  'cannot combine a KubeConfig with context, cluster or user; call its setCurrentContext',
);
export const clusterOptions = strict({}, { ...connection, kind: z.literal('cluster') }).check(
  usesCurrentContext,
);
const cluster = strict({ kind: z.literal('cluster') }, connection).check(usesCurrentContext);
const capture = strict({ kind: z.literal('capture'), file: string });
export const store = z.discriminatedUnion(
  'kind',
  [cluster, capture, strict({ kind: z.literal('directory'), manifests }, { state: string })],
  'must be a store: directoryStore(manifests), clusterStore() or captureStore(file)',
);
const base = z.discriminatedUnion('kind', [...sources, cluster], 'must be manifests or clusterStore()');
const statuses = z.discriminatedUnion(
  'kind',
  [cluster, capture, strict({ kind: z.literal('state'), state: string })],
  "must be clusterStore(), captureStore(file) or { kind: 'state', state }",
);

const guard = strict({ name: z.enum(['recommended', ...GUARD_NAMES]) }, { above: number }).check(
  z.refine<Record<string, unknown>>(
    ({ name, above }) => name !== 'peak' || above !== undefined,
    'needs `above`',
  ),
);
const acknowledge = z.array(strict({ name: z.enum(GUARD_NAMES) }, { namespace: string, object: string }));
const podEnd = z.object({
  seconds: number,
  end: strict({ exitCode: z.int() }, { disrupted: boolean }),
});
const places = z.array(z.object({ first: number, last: number }));
const names = z.union(
  [strings, strict({ all: z.literal(true) }, { kind: string })],
  'must be a list of names or { all: true, kind }',
);

const restoreSubjects = z.union(
  [
    strings,
    strict({ all: z.literal(true) }, { backups: strings }),
    strict({ lost: z.literal(true) }, { backups: strings }),
  ],
  'must be a list of plan/NAME and backup/NAME, { all: true, backups } or { lost: true, backups }',
);

const deleteSubjects = z.union(
  [strings, strict({ plan: string })],
  'must be a list of backup/NAME, or { plan }',
);

const common = {
  config: pathOr('an object', isObject),
  now: date,
  namespace: string,
  allNamespaces: boolean,
  selector: string,
  exclude: strings,
  verbose: boolean,
  graceSeconds: number,
  dst: z.literal('safe'),
  events: z.enum(['on', 'off']),
  maxCreates: number,
  maxCreatesPerLane: number,
  maxDeletes: number,
  signal: is('an AbortSignal', hasMethod('addEventListener')),
};
const plan = {
  ...common,
  full: boolean,
  shard: z.object({ index: number, count: number }),
  prune: boolean,
  savedPlan: pathOr('the data of a plan', isObject),
  planMaxAgeSeconds: number,
};
const reconcile = {
  ...plan,
  dryRun: z.literal('server', 'must be "server"; use plan for a client dry run'),
  lease: z.object({ namespace: string, name: string }),
  rejectedWrites: z.enum(REJECTED_WRITES),
  sinks: z.array(callback),
  onProgress: callback,
};
const simulate = {
  ...common,
  object: string,
  windowSeconds: number,
  durations: z.array(strict({ seconds: number }, { kind: string })),
  pods: z.array(strict({ ends: z.tuple([podEnd], podEnd) }, { order: string, places })),
  outcome: z.enum(['succeeded', 'failed']),
  tickOffsetSeconds: number,
  onProgress: callback,
};
const validate = { ...common, policies: strings, validate: z.enum(['strict', 'warn']) };
const diff = {
  statuses,
  windowSeconds: number,
  prune: boolean,
  guards: z.array(guard),
  acknowledge,
  trailersFrom: string,
};
const write = { ...common, dryRun: z.enum(['client', 'server']) };
const run = { ...write, despiteRunning: boolean };
const restore = {
  ...run,
  target: string,
  name: string,
  waitSeconds: number,
  parameters,
  backupFirst: boolean,
  stopWorkloads: boolean,
};
const follow = { follow: boolean, container: string, onLines: callback };
const named = { store, name: string };

/** For each method: its positional arguments, its options, and those options that are required. */
export const SIGNATURES = {
  plan: [{ store }, plan],
  reconcile: [{ store }, reconcile],
  diff: [
    { base, head: manifests },
    { ...validate, ...diff },
  ],
  validate: [{ manifests }, validate],
  status: [{ store }, { ...common, schedule: string, history: z.boolean() }],
  coverage: [{ store }, { ...common, suggest: boolean }],
  next: [{ store }, { ...common, schedule: string, count: number, windowSeconds: number, timeZone: string }],
  timeline: [
    { store },
    { ...common, schedule: string, start: date, windowSeconds: number, timeZone: string },
  ],
  simulate: [{ store }, simulate],
  explain: [named, common],
  getBackups: [{ store }, { ...common, application: string, plan: string }],
  getHandovers: [{ store }, common],
  capture: [{ store }, common],
  logs: [named, { ...common, ...follow, tail: number }],
  run: [named, { ...run, ...follow, waitSeconds: number, env: parameters, args: strings }],
  restore: [named, restore],
  restoreMany: [
    { store, names: restoreSubjects },
    { ...restore, before: date, writer: string },
  ],
  verify: [named, { ...write, waitSeconds: number, parameters }],
  importBackups: [
    { store },
    { ...write, own: boolean, source: string, writer: string, fromNamespace: string },
  ],
  download: [
    named,
    { ...common, to: string, source: string, before: date, writer: string, onProgress: callback },
  ],
  deleteBackups: [
    { store, names: deleteSubjects },
    { ...write, source: string },
  ],
  backfill: [
    named,
    { ...run, from: date, to: date, waitSeconds: number, despiteExclusion: boolean, repeat: boolean },
    { from: date },
  ],
  suspend: [named, write],
  resume: [named, write],
  suspendMany: [
    { store, names },
    { ...write, all: boolean },
  ],
  resumeMany: [{ store, names }, write],
  mute: [
    { store, names },
    { ...write, all: boolean, forSeconds: number, until: date },
  ],
  adopt: [named, { ...write, resetAnchor: boolean }],
  adoptMany: [
    { store, names },
    { ...write, resetAnchor: boolean },
  ],
  testNotifications: [{}, { config: common.config, signal: common.signal, sink: string }],
  sendSummary: [
    { store },
    {
      config: common.config,
      now: common.now,
      signal: common.signal,
      sink: string,
      dryRun: z.literal('client'),
    },
  ],
} as const;
