/** The use case of `explain`. */

import { loadTemplatesFor } from '#app/health/next-run/templates.ts';
import {
  type ShownBackup,
  toBackupDocument,
  verdictFacts,
  withVerdicts,
} from '#app/health/status/backup-verdicts.ts';
import { readOrderLog } from '#app/health/status/order-job.ts';
import { readEvents, readHealth } from '#app/health/status/read-health.ts';
import { expectsHistory, historyState, withStoredHistory } from '#app/session/history/command-history.ts';
import { listTypes, objectsIn } from '#app/session/load/list.ts';
import { isSelected } from '#app/session/load/select.ts';
import type { Call, Loaded, Session } from '#app/session/load/session.ts';
import { didYouMean, MinutehandError, notice, type UseCaseResult } from '#app/session/result.ts';
import { withQueueElsewhere } from '#app/tick/queue-elsewhere.ts';
import { preferContextNamespace } from '#app/tick/select/context-namespace.ts';
import { findSchedule, kindsFor } from '#app/tick/select/find-schedule.ts';
import {
  ambiguousName,
  kindNames,
  matchesRef,
  type ObjectRef,
  parseOrderRef,
  parseScheduleRef,
} from '#app/tick/select/object-ref.ts';
import { type Evaluation, resultStatusOfReads } from '#app/tick/tick.ts';
import { withEvaluation } from '#app/tick/with-evaluation.ts';
import { planNameOf } from '#backups/api/plan-backups.ts';
import { BACKUP, BACKUP_JOB, PLAN, RESTORE_JOB } from '#backups/api/resources.ts';
import { backupNameOf, isOpenOrder } from '#backups/restore/open-restores.ts';
import { restorePointOf } from '#backups/restore/restore-point.ts';
import { verificationOf } from '#backups/restore-test/verification.ts';
import { toObjectDocument } from '#core/change/change-document.ts';
import type { ScheduleChanges } from '#core/change/change-set.ts';
import { toDiagnosticDocument } from '#core/change/diagnostic-document.ts';
import type { DiagnosticDocument, ObjectDocument, VerdictDocument } from '#core/change/schema-parts.ts';
import { toVerdictDocument } from '#core/change/verdict-document.ts';
import type { Entry } from '#core/decide/settle.ts';
import { createdAt } from '#core/decide/stuck-run.ts';
import type { ForecastEntry } from '#core/forecast/forecast-entry.ts';
import { handoverOf } from '#core/kind/handover.ts';
import { readManualRuns } from '#core/kind/read-runs.ts';
import { toVerificationDocument, type VerificationDocument } from '#core/kind/restore-evidence.ts';
import { type LogTail, toLogTailDocument } from '#core/model/container-log.ts';
import { diagnosticsForName, diagnosticsForObject } from '#core/model/diagnostic.ts';
import { objectsOf, typeId } from '#core/model/observed.ts';
import { referentsOf } from '#core/model/referents.ts';
import { keyId, keyOf } from '#core/object/key.ts';
import type { KubeObject, ObjectKey } from '#core/object/object.ts';
import { apiVersionOf } from '#core/object/resource.ts';
import type { PlannedOrder } from '#core/reconcile/orders.ts';
import { isFinished } from '#core/run/phase.ts';
import { configKeyOf } from '#core/text/config-key.ts';
import { formatInstant, type Instant } from '#core/time/instant.ts';
import { type Explanation, explain, explainRetention } from '#explain/explanation/explanation.ts';
import {
  type ForecastOnlyDocument,
  toExplanationDocument,
  toForecastOnlyDocument,
  toOrderDocument,
} from '#explain/explanation/explanation-document.ts';
import type { PlanExplanation } from '#explain/explanation/plan-explanation.ts';
import { toHistoryDocument } from '#health/history/history-document.ts';
import type { HistoryDocument } from '#health/history/history-schema.ts';
import type { HistoryState } from '#health/history/records.ts';
import type { ScheduleHealth } from '#health/status/health.ts';
import { toHealthDocument } from '#health/status/status-document.ts';
import type { HealthDocument } from '#health/status/status-schema.ts';
import { jobPhase } from '#kubernetes/api/job-phase.ts';
import { JOB } from '#kubernetes/api/resources.ts';
import type { Store } from '#store/port.ts';
import { explainPlan } from './explain-plan.ts';

const MAX_ORDERS = 5;

type OrderJson = ReturnType<typeof toOrderDocument>;

interface Assessment {
  readonly health?: HealthDocument;
  readonly history?: HistoryDocument;
  readonly historyState?: HistoryState;
}

export type ExplainDocument =
  | (OrderJson & { readonly logTail?: readonly string[] })
  | (ReturnType<typeof toExplanationDocument> &
      Assessment & {
        /** Set for a Plan. `latest` has the format of `get backups`. */
        readonly backup?: PlanExplanation<object>;
        readonly orders?: readonly OrderJson[];
        readonly verification?: VerificationDocument;
        readonly warnings?: readonly string[];
      })
  | (ObjectDocument &
      Partial<ForecastOnlyDocument> &
      Assessment & {
        readonly verdict: VerdictDocument;
        readonly diagnostics: readonly DiagnosticDocument[];
      });

export interface ExplainResult extends UseCaseResult<ExplainDocument> {
  readonly explanation?: Explanation;
  /** Set in place of `explanation` for an invalid or unreadable schedule. */
  readonly undecided?: ScheduleChanges;
  /** Set in place of `explanation` for a forecast-only schedule. */
  readonly external?: { readonly schedule: ForecastEntry; readonly now: Instant };
  readonly orders: readonly PlannedOrder[];
  /** Set for an order that is explained by itself. A schedule has it in `health`. */
  readonly logTail?: LogTail | undefined;
  readonly health?: ScheduleHealth | undefined;
  readonly historyState?: HistoryState | undefined;
}

/** Explains the decision for a schedule, or the state of an order. `name` is `KIND/NAME`. */
export async function explainObject(call: Call, name: string): Promise<ExplainResult> {
  const { ports } = call;
  const order = parseOrderRef(ports, name);
  const refIn = ({ forecastKinds }: Loaded): ObjectRef =>
    order ?? parseScheduleRef({ ...ports, forecastKinds }, name, true);
  return withEvaluation(
    { ...call, focus: name.split('/')[1], needsInstallation: order !== undefined, onlyReads: true },
    (evaluation) => (order ? explainOrder : explainSchedule)(evaluation, refIn(evaluation)),
    async (session) => [
      await narrowSessionToBackupObject(order ? session : await withStoredHistory(session), refIn(session)),
      kindsFor(session, refIn(session)),
    ],
  );
}

/** The names of runs and Jobs keep at least this much of their owner's name. */
const KEPT_PREFIX = 25;

/** On a cluster, limits a session to one backup object's namespace, and drops the history of other Plans as it is read. */
async function narrowSessionToBackupObject(session: Session, { types, name }: ObjectRef): Promise<Session> {
  const { store } = session;
  const { namespaces } = session.selection;
  if (session.ref.kind !== 'cluster' || types.some(({ group }) => group !== PLAN.group)) return session;
  const bounds = namespaces && { namespaces };
  const drivers = session.drivers.filter(({ orders }) => orders.includes(BACKUP));
  const restores = drivers.length > 0 ? objectsIn(await store.list(RESTORE_JOB, bounds)) : [];
  const restored = new Set(restores.map(backupNameOf));
  const isPlan = types.includes(PLAN);
  // The backups and restore tests of all namespaces share one queue.
  const queueTypes = session.settings.maxRunningBackups === undefined ? [] : [BACKUP, BACKUP_JOB];
  const isRelated = (object: KubeObject): boolean => {
    const own = object.metadata.name;
    if (object.kind === JOB.kind)
      return jobPhase(object) !== 'succeeded' || own.startsWith(`${name}-`.slice(0, KEPT_PREFIX));
    if (queueTypes.length > 0 && verificationOf(object).verifyingSince !== undefined) return true;
    if (own === name || (planNameOf(object) ?? name) === name) return true;
    return object.kind === BACKUP.kind ? !isPlan || restored.has(own) : isOpenOrder(object);
  };
  const list: Store['list'] = (type, narrowing) =>
    store.list(type, {
      ...(!queueTypes.includes(type) && bounds),
      ...narrowing,
      ...([JOB, BACKUP, BACKUP_JOB].includes(type) && {
        records: 'status',
        reduce: (page) => page.filter(isRelated),
      }),
    });
  return withQueueElsewhere({
    ...session,
    drivers,
    kinds: session.kinds.filter(({ resource }) => resource === PLAN),
    store: { ...store, list },
  });
}

/** The schedule's unfinished orders, or its latest one if all have finished. */
function ordersOf({ runs }: Entry, works: ReadonlyMap<string, PlannedOrder>): readonly PlannedOrder[] {
  const driven = runs
    .toSorted((a, b) => (a.slot ?? createdAt(a.object) ?? 0) - (b.slot ?? createdAt(b.object) ?? 0))
    .flatMap((run) => {
      const work = works.get(keyId(keyOf(run.object)));
      return work === undefined ? [] : [{ run, work }];
    });
  const unfinished = driven.filter(({ run }) => !isFinished(run));
  const chosen = unfinished.length === 0 ? driven.slice(-1) : unfinished.slice(-MAX_ORDERS);
  return chosen.map(({ work }) => work);
}

/** Also lists the classes and Backups of a Plan, which a tick without the Job driver does not read. */
async function readPlan(
  { store, tick, hasConfig, installation, ports, now }: Evaluation,
  { kind, schedule }: Entry,
): Promise<PlanExplanation<ShownBackup> | undefined> {
  if (kind.resource !== PLAN) return undefined;
  const unread = (kind.healthTypes ?? []).filter((type) => !tick.observed.has(typeId(type)));
  const listed = await listTypes({ store }, unread, () => ({ optional: true }));
  const hasDriver =
    tick.settings.writers['job-driver'] === 'manage' || !(hasConfig || installation.state === 'found');
  const referents = referentsOf(new Map([...tick.observed, ...listed]));
  const templates = await loadTemplatesFor([{ kind, schedule }], ports.drivers);
  return explainPlan({ store, now }, schedule.object, referents, tick.settings, hasDriver, templates?.render);
}

function whyUnscheduled(
  health: ScheduleHealth | undefined,
  isLate: boolean,
): { why: string; fix: string } | undefined {
  if (health?.unscheduled) return health.unscheduled;
  return isLate ? { why: 'no tick has started its due slot', fix: 'check the log of the ticks' } : undefined;
}

async function explainSchedule(evaluation: Evaluation, ref: ObjectRef): Promise<ExplainResult> {
  const { changeSet, tick, now } = evaluation;
  const schedule = findSchedule(evaluation, ref);
  const { type, key, verdict } = schedule;
  const entry = tick.reconciliation.entries.get(keyId(key));
  const named = { ...changeSet, schedules: [schedule] };
  const reading = await readHealth(evaluation, tick, named, { startsHistory: 'forecastOnly', logs: {} });
  const [health] = reading.rows;
  const state = historyState(evaluation, reading.rows);
  const assessed = health && {
    health: toHealthDocument(health),
    ...toHistoryDocument(health.history, true),
    ...(state && { historyState: state }),
  };
  const diagnostics = [...diagnosticsForObject(evaluation.diagnostics, key), ...reading.diagnostics];
  const shownState = expectsHistory(evaluation) ? state : undefined;
  const result = { status: resultStatusOfReads(evaluation), diagnostics, health, historyState: shownState };
  if (entry?.decision === undefined) {
    const document = {
      formatVersion: 1,
      ...toObjectDocument(apiVersionOf(type), key),
      now: formatInstant(now),
      verdict: toVerdictDocument(verdict),
      ...assessed,
      diagnostics: diagnostics.map(toDiagnosticDocument),
    };
    if (entry === undefined || verdict.code !== 'observed')
      return { ...result, undecided: schedule, orders: [], document: () => document };
    const external = { schedule: entry, now };
    return {
      ...result,
      external,
      orders: [],
      document: () => ({ ...document, ...toForecastOnlyDocument(entry, now) }),
    };
  }
  if (health?.unscheduled === undefined && !isSelected(entry.schedule.object, evaluation.config))
    evaluation.notices.push(
      notice('ticks ignore this schedule: the configured namespaces or selector exclude it', 'warning'),
    );
  const events = (await readEvents(evaluation, [schedule]))(entry.schedule.object);
  const source = {
    entry,
    verdict,
    now,
    graceSeconds: changeSet.graceSeconds,
    events,
    history: health?.history,
  };
  const backup = await readPlan(evaluation, entry);
  let explanation: Explanation = {
    ...explain(source, readManualRuns(entry.kind, entry.schedule, tick.observed)),
    retention: explainRetention(entry, { ...tick, changes: changeSet.retention }),
    backup,
  };
  const isLate =
    evaluation.ref.kind === 'cluster' &&
    verdict.code === 'fired' &&
    health?.reason === 'SlotNotStarted' &&
    !health.cause;
  const unscheduled = whyUnscheduled(health, isLate);
  const handBack = handoverOf(entry.kind, entry.schedule.object)?.handBack;
  if (unscheduled && handBack) explanation = { ...explanation, unscheduled: { ...unscheduled, handBack } };
  const orders = ordersOf(entry, tick.reconciliation.works);
  const document = (): ExplainDocument => ({
    ...toExplanationDocument(explanation),
    ...(backup && { backup: { ...backup, latest: backup.latest.map(toBackupDocument) } }),
    ...assessed,
    ...(health?.verification && { verification: toVerificationDocument(health.verification) }),
    ...(health?.warnings?.length ? { warnings: health.warnings } : {}),
    ...(orders.length === 0 ? {} : { orders: orders.map((order) => toOrderDocument(order, now)) }),
  });
  return { ...result, explanation, orders, document };
}

function orderNotFoundMessage(
  { ports, tick }: Evaluation,
  ref: ObjectRef,
  known: readonly { readonly key: ObjectKey }[],
): string {
  const { types, name } = ref;
  const off = ports.drivers.find(
    (driver) => driver.orders.some((type) => types.includes(type)) && !tick.drivers.includes(driver),
  );
  if (off !== undefined) {
    const kinds = kindNames({ types: off.orders, name });
    return `cannot explain ${kinds} "${name}": its driver is off; set ${configKeyOf(off.id)}: manage, or pass the configuration of the tick with \`config\``;
  }
  const foreign = types
    .flatMap((type) => objectsOf(tick.observed, type))
    .find(({ object }) => object.metadata.name === name);
  if (foreign !== undefined)
    return `${foreign.object.kind} ${name} is managed by another controller; if a schedule created it, explain the schedule`;
  const names = known
    .filter(({ key }) => types.some(({ kind }) => kind === key.kind))
    .map(({ key }) => key.name);
  return `no ${kindNames(ref)} named ${name} was found${didYouMean(name, names)}`;
}

function withVerdictFacts(order: PlannedOrder, { tick, now }: Evaluation): PlannedOrder {
  const { work } = order;
  if (work.type !== BACKUP) return order;
  const input = { referents: referentsOf(tick.observed), settings: tick.settings, now };
  const facts = withVerdicts([restorePointOf(work.source.object)], input).flatMap(verdictFacts);
  return { ...order, work: { ...work, facts: [...work.facts, ...facts] } };
}

async function explainOrder(evaluation: Evaluation, ref: ObjectRef): Promise<ExplainResult> {
  const { tick, now, diagnostics } = evaluation;
  const known = [...tick.reconciliation.works.values()].map((order) => ({
    order,
    key: keyOf(order.work.source.object),
  }));
  const matches = preferContextNamespace(
    evaluation,
    known.filter(({ key }) => matchesRef(key, ref)),
  );
  const [match] = matches;
  if (match === undefined)
    throw new MinutehandError(
      'NotFound',
      orderNotFoundMessage(evaluation, ref, known),
      diagnosticsForName(diagnostics, ref.name),
    );
  if (matches.length > 1) throw ambiguousName(matches, 'objects');
  const order = withVerdictFacts(match.order, evaluation);
  const { outcome, source } = order.work;
  const log = outcome === 'succeeded' ? undefined : await readOrderLog(evaluation, source.object);
  return {
    status: resultStatusOfReads(evaluation),
    diagnostics: [...diagnosticsForObject(diagnostics, match.key), ...(log?.diagnostics ?? [])],
    logTail: log?.logTail,
    orders: [order],
    document: () => ({ ...toOrderDocument(order, now), ...toLogTailDocument(log?.logTail) }),
  };
}
