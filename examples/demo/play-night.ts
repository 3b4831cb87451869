import type {
  ChangeSetDocument,
  OrderChangesDocument,
  ScheduleDocument,
} from '#core/change/change-set-schema.ts';
import { runMinutehand } from '#test/support/run-cli.ts';
import { endRun, startNewRuns, takeSnapshot } from './cluster.ts';
import { type Expected, NIGHT, type Orders, type Pruned, type Step } from './night.ts';

const colour = process.stdout.isTTY === true && (process.env['NO_COLOR'] ?? '') === '';

function say(text: string): void {
  process.stdout.write(`${text}\n`);
}

function bold(text: string): string {
  return colour ? `\u001b[1m${text}\u001b[22m` : text;
}

function heading(title: string): void {
  say(`\n${bold(`── ${title} ──`)}\n`);
}

function check(holds: boolean, what: string): void {
  if (!holds) throw new Error(`unexpected result: ${what}`);
}

interface Stage {
  readonly cwd: string;
  readonly state: string;
}

async function minutehand(stage: Stage, argv: readonly string[]): Promise<string> {
  const input = ['-f', 'manifests', '--state', 'state'];
  const result = await runMinutehand([...argv, ...input], { cwd: stage.cwd, terminal: { stdout: colour } });
  check(result.code === 0, `${argv.join(' ')} ended with ${result.code}: ${result.stderr}`);
  return result.stdout;
}

function checkRuns(about: string, wanted: Expected, { verdict, changes }: ScheduleDocument): void {
  const started = changes.filter(({ verb }) => verb === 'create').map(({ object }) => object.name);
  const { starts, held } = wanted;
  check(starts === undefined || `${starts}` === `${started}`, `${about} starts ${started}`);
  const by = `${verdict.runs ?? []} (${verdict.reason})`;
  check(held === undefined || `${held.by} (${held.reason})` === by, `${about} is held by ${by}`);
  const replaced = changes.filter(({ verb, reason }) => verb === 'delete' && reason === 'Replaced').length;
  check(replaced === (wanted.replaced ?? 0), `${about} replaces ${replaced} runs`);
}

function checkSchedule(step: Step, schedule: ScheduleDocument): void {
  const { name, verdict } = schedule;
  const wanted: Expected | undefined = step.expect[name];
  const about = `${name} at ${step.at}`;
  if (wanted === undefined) {
    check(verdict.code === 'waiting' || verdict.code === 'suspended', `${about} is ${verdict.code}`);
    return;
  }
  check(verdict.code === wanted.code, `${about} is ${verdict.code}, not ${wanted.code}`);
  check(verdict.slot === wanted.slot, `${about} has the slot ${verdict.slot}, not ${wanted.slot}`);
  check(
    (verdict.superseded?.count ?? 0) === (wanted.superseded ?? 0),
    `${about} supersedes ${verdict.superseded?.count}`,
  );
  checkRuns(about, wanted, schedule);
}

function prunedText(prunes: readonly Pruned[]): string {
  return prunes
    .map(({ policy, runs }) => `pruned by the retention of ${policy}: ${runs.join(', ')}`)
    .join('; ');
}

function checkRetention({ at, prunes }: Step, retention: NonNullable<ChangeSetDocument['retention']>): void {
  const pruned = retention.map(({ name, changes }) => ({
    policy: name,
    runs: changes.map(({ object }) => object.name),
  }));
  const wanted = prunedText(prunes === undefined ? [] : [prunes]);
  check(prunedText(pruned) === wanted, `at ${at}: ${prunedText(pruned) || 'nothing is pruned'}`);
}

function ordersText(orders: Orders): string {
  return Object.entries(orders)
    .map(([name, state]) => `${name} ${state}`)
    .join(', ');
}

function checkOrders(
  at: string,
  wanted: Orders | undefined,
  works: readonly OrderChangesDocument[] = [],
): void {
  const found = ordersText(Object.fromEntries(works.map(({ name, state }) => [name, state])));
  check(found === ordersText(wanted ?? {}), `at ${at}: ${found || 'no order'}`);
}

/** Checks the plan against the narration. */
async function checkDecision(stage: Stage, step: Step): Promise<void> {
  const document: ChangeSetDocument = JSON.parse(
    await minutehand(stage, ['plan', '-o', 'json', '--now', step.at]),
  );
  check(document.schedules.length === 8, `${document.schedules.length} schedules were found`);
  for (const schedule of document.schedules) checkSchedule(step, schedule);
  checkRetention(step, document.retention ?? []);
  checkOrders(step.at, step.orders, document.works);
}

async function checkSecond(stage: Stage, { at, ordersThen }: Step): Promise<void> {
  const document: ChangeSetDocument = JSON.parse(
    await minutehand(stage, ['plan', '-o', 'json', '--now', at]),
  );
  checkOrders(`${at}, once more`, ordersThen, document.works);
}

function slotOutcomeText([name, { code, starts, held }]: readonly [string, Expected]): string {
  if (held !== undefined) return `${name} held by ${held.by.join(', ')} (${held.reason})`;
  return starts === undefined ? `${name} ${code}` : `${name} ${code}: ${starts.join(', ')}`;
}

function printSummary({ at, expect, prunes }: Step): void {
  const time = `${at.slice(11, 16)} UTC`;
  say(`\n${time}: ${Object.entries(expect).map(slotOutcomeText).join('; ')}`);
  if (prunes !== undefined) say(`${time}: ${prunedText([prunes])}`);
}

async function secondTick(stage: Stage, step: Step): Promise<string> {
  await checkSecond(stage, step);
  return minutehand(stage, ['reconcile', '--now', step.at]);
}

async function tick(stage: Stage, step: Step): Promise<void> {
  if (step.byHand !== undefined) await takeSnapshot(stage.state, step.byHand);
  for (const ending of step.ends) await endRun(stage.state, ending);
  await checkDecision(stage, step);
  const output = await minutehand(stage, ['reconcile', '--now', step.at]);
  const second = step.ordersThen === undefined ? undefined : await secondTick(stage, step);
  const again = await minutehand(stage, ['reconcile', '--now', step.at]);
  check(
    /^Nothing to do for |\nNothing to do\.\n$/.test(again),
    `another tick at ${step.at} did something:\n${again}`,
  );
  await startNewRuns(stage.state);
  if (step.title === undefined) {
    printSummary(step);
    return;
  }
  heading(step.title);
  for (const line of step.story ?? []) say(line);
  if (second !== undefined) say(`\n${output}\nA second tick:\n\n${second}\nA third tick: nothing to do.`);
  else say(`\n${output}\nA second tick: nothing to do.`);
}

export async function playNight(stage: Stage): Promise<void> {
  say(bold('Eight schedules, on the night when daylight saving time ends in Berlin'));
  say(
    'A state directory takes the place of a cluster. Between ticks, the demo marks runs as started or finished.',
  );
  heading('Forecast for the invoices');
  say(await minutehand(stage, ['next', 'cj/invoices', '--count', '3', '--now', '2026-10-24T21:00:00Z']));
  for (const step of NIGHT) await tick(stage, step);
  heading('Available backups');
  say(await minutehand(stage, ['get', 'backups', '--plan', 'sessions', '--now', '2026-10-25T06:12:00Z']));
  heading('Next slots');
  say(await minutehand(stage, ['next', '--count', '2', '--now', '2026-10-25T06:12:00Z']));
}
