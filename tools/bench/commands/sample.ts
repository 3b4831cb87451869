/** Runs one command line of the section `commands`, and measures it. */

import { spawn } from 'node:child_process';
import { hash } from 'node:crypto';
import { dirname, join } from 'node:path';
import { formatInstant, type Instant } from '#core/time/instant.ts';
import type { ApiServer } from '#test/cluster/support/api-server.ts';
import { endOf, TELL_USAGE, TICK_HEAP, type Usage } from '#test/cluster/support/tick-process.ts';

export interface Sample extends Usage {
  readonly requests?: number;
  /** The hash of the standard output. */
  readonly output: string;
}

export interface Place {
  readonly directory: string;
  readonly now: Instant;
  readonly server?: ApiServer;
}

/** Exit code 3 reports findings, such as the failing CronJobs, or the lines to edit for `suspend`. */
const REPORTS_FINDINGS = /^(status|coverage|suspend --all|diff .*--fail-on)/;
const WITHOUT_TIME = /^(version|--help|adopt|completion|install|notify test)/;

function libraryCall(bundle: string, method: string, { now, server }: Place): readonly string[] {
  const script = `
    const { clusterStore, createMinutehand, directoryStore, files } = require(process.argv[1]);
    const manifests = files('deploy', { recursive: true });
    const store = ${server !== undefined} ? clusterStore() : directoryStore(manifests, 'state');
    createMinutehand({ clock: () => ${now * 1000} }).${method}(${method === 'validate' ? 'manifests' : 'store'})
      .then(({ status, data }) => { process.exitCode = data && status === 'complete' ? 0 : 1; });`;
  return ['--input-type=commonjs', '--eval', script, join(dirname(bundle), 'index.cjs')];
}

function argumentsOf(bundle: string, line: string, place: Place): readonly string[] {
  const [first, method = ''] = line.split(' ');
  if (first === 'library:') return libraryCall(bundle, method, place);
  const time = WITHOUT_TIME.test(line) ? [] : ['--now', formatInstant(place.now)];
  return [...(first === 'reconcile' ? TICK_HEAP : []), bundle, ...line.split(' '), ...time];
}

export function requestCounter(server: ApiServer): () => Promise<number> {
  const tail = server.auditTail();
  return async () =>
    (await tail.next()).filter(({ userAgent }) => userAgent?.startsWith('minutehand')).length;
}

/** Throws if the command fails, because its cost would then say nothing. */
export async function takeSample(bundle: string, line: string, place: Place): Promise<Sample> {
  // A command on files must not find the user's own cluster.
  const KUBECONFIG = place.server?.kubeconfig ?? join(place.directory, 'no-kubeconfig');
  const child = spawn(process.execPath, [...TELL_USAGE, ...argumentsOf(bundle, line, place)], {
    cwd: place.directory,
    env: { ...process.env, NO_COLOR: '1', KUBECONFIG, KUBERNETES_SERVICE_HOST: undefined },
    stdio: ['ignore', 'pipe', 'pipe', 'pipe'],
  });
  const { code, usage, stdout, stderr } = await endOf(child, performance.now());
  if (usage && (code === 0 || (code === 3 && REPORTS_FINDINGS.test(line))))
    return { ...usage, output: hash('sha256', stdout) };
  throw new Error(`exit code ${code}: ${stderr.slice(-500)}`);
}
