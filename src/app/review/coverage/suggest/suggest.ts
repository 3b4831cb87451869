/** Suggests a Plan for each database and claim that has no backup. */

import { annotatedParameters } from '#backups/api/parameters.ts';
import { applicationIn } from '#backups/api/reference.ts';
import { PLAN } from '#backups/api/resources.ts';
import { operatedServer } from '#backups/database/operators/index.ts';
import { isUncertain } from '#core/kind/backup-rules.ts';
import { typeId } from '#core/model/observed.ts';
import { sameValue } from '#core/object/canonical.ts';
import { distinctBy } from '#core/object/distinct.ts';
import { compareText, keyOf, keyText } from '#core/object/key.ts';
import type { KubeObject, ObjectKey } from '#core/object/object.ts';
import { CLAIM, STATEFUL_SET } from '#core/object/resource.ts';
import { backupSettings } from '#review/coverage/annotations.ts';
import type { CoverageRow, Suggestion } from '#review/coverage/coverage.ts';
import { describeBackups } from '#review/coverage/judge.ts';
import { chooseForClaim, chooseForOperator } from './claim-choice.ts';
import { freeName, planOf, type Timetable } from './plans.ts';
import { classRefusal, clusterComments, namespaceComments } from './prerequisites.ts';
import { type Choice, RENDER, type Refusal, type SuggestInput } from './suggestion.ts';
import { writerFinder } from './writers.ts';

interface Answer {
  /** Empty if the input states none. */
  readonly namespace: string;
  /** Names the data. */
  readonly subject: string;
  readonly outcome: Choice | Refusal;
}

/** A backup that probably works needs no second one. */
function lacksBackup({ state, backups }: CoverageRow): boolean {
  return state !== 'exempt' && backups.every(({ obstacle, isUnlikely }) => obstacle ?? isUnlikely);
}

/** Why the row's own facts allow no Plan. */
function rowRefusal(row: CoverageRow): Refusal | undefined {
  const { reason, message, backups, mentionedBy, claims } = row;
  const stopped = backups.filter(
    ({ schedule, obstacle, isUnlikely }) => schedule.kind === PLAN.kind && obstacle && !isUnlikely,
  );
  if (stopped.length > 0) return { why: describeBackups(stopped), fix: 'repair that Plan' };
  if (reason === 'Unreadable') return { why: message, fix: 'repeat this command with that permission' };
  if (reason === 'InvalidAnnotation') return { why: message, fix: 'correct it' };
  const isUnknown = mentionedBy !== undefined || isUncertain([row.key.namespace, row.key.name, ...claims]);
  return isUnknown ? { why: message, fix: RENDER } : undefined;
}

function chooseForRow(
  row: CoverageRow,
  writersOf: ReturnType<typeof writerFinder>,
  input: SuggestInput,
): Choice | Refusal {
  const { inventory } = input;
  const { key, claims } = row;
  const [name = ''] = claims;
  const isClaim = key.kind === CLAIM.kind || key.kind === STATEFUL_SET.kind;
  const type = inventory.dataTypes.find((one) => typeId(one) === typeId(isClaim ? CLAIM : key));
  const data = type && inventory.find(type, key.namespace, isClaim ? name : key.name);
  if (data === undefined) return { why: row.message, fix: RENDER };
  const choice = isClaim ? chooseForClaim(data, writersOf(data), input) : chooseForOperator(data, input);
  if ('why' in choice) return choice;
  if (choice.dataClaim && claims.length > 1)
    return {
      why: 'each replica has its own claim',
      fix: `write a Plan of the class files for each one, as with minutehand.dev/parameter.dataClaim: ${name}`,
    };
  if (row.reason === 'NoBackup') return choice;
  return { ...choice, notes: [`Its coverage is ${row.state}: ${row.message}.`, ...(choice.notes ?? [])] };
}

function subjectOf(key: ObjectKey, input: SuggestInput, volume?: string): Omit<Answer, 'outcome'> {
  const namespace = input.lacksNamespace(key) ? '' : key.namespace;
  return {
    namespace,
    subject: keyText({ ...key, namespace }) + (volume === undefined ? '' : `, volume ${volume}`),
  };
}

function plansIn(namespace: string, { inventory }: SuggestInput): readonly KubeObject[] {
  return inventory.list(PLAN, namespace || 'default');
}

/** In manifests, the databases of most operators have no claims yet, and so no row. */
function unlistedDatabases({ workloads, inventory, isSelected }: SuggestInput): readonly KubeObject[] {
  const hasRow = (object: KubeObject): boolean =>
    inventory.dataTypes.some((type) => typeId(type) === typeId(keyOf(object)));
  return workloads.filter(
    (one) =>
      operatedServer(one) && !hasRow(one) && isSelected(one) && !backupSettings(one, undefined).isExempt,
  );
}

/** One Plan covers all claims of a server, though coverage may not see that. */
function hasPlan({ application, dataClaim }: Choice, plans: readonly KubeObject[]): boolean {
  const isSame = (plan: KubeObject): boolean =>
    sameValue(applicationIn(plan), application) && !annotatedParameters(plan)['dataClaim'];
  return dataClaim === undefined && plans.some(isSame);
}

function answersFor(rows: readonly CoverageRow[], input: SuggestInput): readonly Answer[] {
  const writersOf = writerFinder(input.workloads);
  const answers = [
    ...rows.filter(lacksBackup).map((row) => ({
      ...subjectOf(row.key, input, row.volume),
      outcome: rowRefusal(row) ?? chooseForRow(row, writersOf, input),
    })),
    ...unlistedDatabases(input).map((object) => ({
      ...subjectOf(keyOf(object), input),
      outcome: isUncertain(keyText(keyOf(object)))
        ? { why: 'its name has an unknown variable', fix: RENDER }
        : chooseForOperator(object, input),
    })),
  ];
  return answers.flatMap((answer): Answer | [] => {
    const { namespace, outcome } = answer;
    if ('why' in outcome) return answer;
    if (hasPlan(outcome, plansIn(namespace, input))) return [];
    return { ...answer, outcome: classRefusal(outcome, input) ?? outcome };
  });
}

function choicesIn(answers: readonly Answer[]): readonly (Choice & Pick<Answer, 'subject'>)[] {
  const all = answers.flatMap(({ subject, outcome }) => ('why' in outcome ? [] : { ...outcome, subject }));
  const idOf = ({ application: { kind, name }, dataClaim }: Choice): string =>
    `${dataClaim ? 'files' : 'database'} ${name} ${kind} ${dataClaim}`;
  return distinctBy(all, idOf).toSorted((a, b) => compareText(idOf(a), idOf(b)));
}

/** Lists the suggestions by namespace: what it lacks, its databases, its files, and the data that gets no Plan. */
export function suggestPlans(
  rows: readonly CoverageRow[],
  input: SuggestInput,
  minutesOf: Timetable,
): readonly Suggestion[] {
  const answers = answersFor(rows, input).toSorted((a, b) => compareText(a.namespace, b.namespace));
  const byNamespace = [...Map.groupBy(answers, ({ namespace }) => namespace)].flatMap(([namespace, own]) => {
    const choices = choicesIn(own);
    const minutes = minutesOf(namespace, choices);
    const names = new Set(plansIn(namespace, input).map(({ metadata }) => metadata.name));
    const plans = choices.map((choice, index) => {
      const name = freeName(choice, names);
      names.add(name);
      return { choice, plan: planOf(choice, { namespace, name, minute: minutes[index] ?? 0 }) };
    });
    return [
      { namespace, comments: namespaceComments(namespace, plans, input) },
      ...plans.map(({ choice: { subject, notes = [] }, plan }) => ({
        namespace,
        comments: [subject, ...notes],
        plan,
      })),
      ...own.flatMap(({ subject, outcome }) =>
        'why' in outcome
          ? { namespace, comments: [`No Plan for ${subject}: ${outcome.why}.`, `Fix: ${outcome.fix}.`] }
          : [],
      ),
    ];
  });
  const general = { namespace: '', comments: clusterComments(choicesIn(answers), input) };
  return [general, ...byNamespace].filter(({ comments }) => comments.length > 0);
}
