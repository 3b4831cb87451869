/** One history of alerts. A release runs its first half, and any build can continue from the Lease that it left. */
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import type { RequestListener } from 'node:http';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import { cronJob, list } from '#test/support/manifests.ts';
import {
  type Facts,
  type Files,
  inDirectory,
  jsonFacts,
  missingFacts,
  type Run,
  valueFacts,
  withServer,
} from './interfaces.ts';

const LEASE = 'state/coordination.k8s.io/lease/minutehand/minutehand-notifications.json';
const NAMES = ['open', 'flapping', 'recovered', 'muted', 'deleted'];
/** The long names in this namespace overflow the share of its sink. */
const CROWD = 'crowd'.padEnd(63, 'd');
const SINKS = [
  ...['ops', 'down'].map((name) => ({ name, type: 'webhook', namespaces: ['shop'] })),
  { name: 'crowd', type: 'webhook', namespaces: [CROWD] },
  ...Array.from({ length: 17 }, (_, index) => ({
    name: `idle-${index}`,
    type: 'slack',
    namespaces: ['idle'],
  })),
];

interface Tick {
  readonly minute: number;
  readonly broken: readonly string[];
  /** The sink "down" answers 503, with a Retry-After of five minutes. */
  readonly isDown?: boolean;
  readonly isIncomplete?: boolean;
}

const BEFORE: Tick[] = [
  { minute: 0, broken: NAMES, isDown: true },
  { minute: 1, broken: ['open', 'muted', 'deleted'] },
  { minute: 2, broken: ['open', 'flapping'] },
  { minute: 3, broken: ['open', 'flapping'], isIncomplete: true },
];
const AFTER: Tick[] = [
  { minute: 4, broken: ['open', 'flapping'], isIncomplete: true },
  { minute: 13, broken: ['open', 'flapping'], isIncomplete: true },
  { minute: 14, broken: ['open', 'recovered'] },
  { minute: 24 * 60, broken: ['open'] },
];

function manifests({ minute, broken }: Tick): string {
  const schedule = (name: string, namespace: string, isBroken: boolean) =>
    cronJob(name, {
      metadata: {
        namespace,
        annotations: name === 'muted' && minute > 1 ? { 'minutehand.dev/mute': 'true' } : {},
      },
      spec: { schedule: isBroken ? 'every day' : '0 3 10 6 *' },
      status: { lastScheduleTime: '2026-06-10T03:00:00Z', lastSuccessfulTime: '2026-06-10T03:01:00Z' },
    });
  const names = NAMES.filter((name) => name !== 'deleted' || minute < 2);
  return list(
    ...names.map((name) => schedule(name, 'shop', broken.includes(name))),
    ...Array.from({ length: 90 }, (_, index) => schedule(`n${index}`.padEnd(52, 'x'), CROWD, minute < 14)),
  );
}

function stateFacts(lease: string): Facts {
  const state = lease && JSON.parse(JSON.parse(lease).metadata.annotations['minutehand.dev/notifications']);
  return { state: valueFacts(state) };
}

function runTicks(run: Run, history: readonly Tick[], state: Files) {
  const ticks: string[][] = [];
  const bodies: unknown[] = [];
  const receiver: RequestListener = async (request, response) => {
    const sink = request.url?.slice(1);
    const body = JSON.parse(await text(request));
    const events = body.events.map(
      ({ status, name, since, endedAt, flapping, missed }) =>
        `${status} ${name} since=${since} endedAt=${endedAt} flapping=${flapping} missed=${missed}`,
    );
    const lines = sink === 'crowd' ? [`${events.length} events, ${body.untracked} untracked`] : events;
    bodies.push(body);
    ticks.at(-1)?.push(...lines.map((line: string) => `${sink}: ${line}`));
    if (sink === 'down' && history[ticks.length - 1]?.isDown)
      response.writeHead(503, { 'Retry-After': '300' });
    response.end();
  };
  return withServer(receiver, (url) => {
    const sinks = SINKS.map((sink) => ({ ...sink, urlFile: `urls/${sink.name}` }));
    const files = {
      ...state,
      ...Object.fromEntries(sinks.map(({ name, urlFile }) => [urlFile, `${url}/${name}`])),
      'config.yaml': JSON.stringify({ notifications: { cluster: 'prod', remindAfter: '24h', sinks } }),
      'in/more.yaml': '',
    };
    return inDirectory(files, async (cwd) => {
      const lease = () => (existsSync(join(cwd, LEASE)) ? readFileSync(join(cwd, LEASE), 'utf8') : '');
      for (const tick of history) {
        writeFileSync(join(cwd, 'in/schedules.json'), manifests(tick));
        writeFileSync(
          join(cwd, 'in/more.yaml'),
          tick.isIncomplete ? 'apiVersion: batch/v1\nkind: CronJob\nspec: {' : '',
        );
        const now = new Date(Date.parse('2026-06-10T04:00:00Z') + tick.minute * 60_000).toISOString();
        const [before, seen] = [lease(), [] as string[]];
        ticks.push(seen);
        const { code } = await run(`reconcile -f in --config config.yaml --state state --now ${now}`, cwd);
        const lost = missingFacts(stateFacts(before), stateFacts(lease()));
        seen.sort().push(`exit ${code}`, `the state is ${lost.length === 0 ? 'kept' : 'changed'}`);
      }
      return { lease: lease(), ticks, payloads: { webhook: jsonFacts(bodies) } as Facts };
    });
  });
}

/** The messages and exit code of each later tick, and the fields of the messages. */
export const continueFrom = (run: Run, lease: string) => runTicks(run, AFTER, { [LEASE]: lease });

export async function recordNotifications(run: Run) {
  const { lease } = await runTicks(run, BEFORE, {});
  return { ...(await continueFrom(run, lease)), lease };
}
