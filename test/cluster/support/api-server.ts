import { stat, symlink, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import type { Assets } from './assets.ts';
import { missingReason, readAssets } from './assets.ts';
import type { AuditEntry, AuditTail } from './audit-log.ts';
import { tailAuditLog } from './audit-log.ts';
import { type ControlPlane, startControlPlane } from './control-plane.ts';
import { startControllerManager } from './controller-manager.ts';
import { kubeconfigText } from './kubeconfig.ts';
import type { KubectlResult } from './kubectl.ts';
import { runKubectl } from './kubectl.ts';
import type { Endpoint } from './request.ts';
import { request } from './request.ts';
import { borrowControlPlane } from './reused-planes.ts';
import { serverProcesses } from './server-processes.ts';
import type { Start, StartedProcess } from './started-process.ts';

export interface ApiServerOptions {
  /** If true, setting `blockOwnerDeletion` requires permission to update the owner's finalizers. */
  readonly ownerReferencesPermissionEnforcement?: boolean;
  /** If false, every read goes to etcd, so that compaction takes effect immediately. */
  readonly watchCache?: boolean;
  /** Whether requests are queued as in a real cluster. Default: false, because it takes a fifth of the start. */
  readonly priorityAndFairness?: boolean;
  /** How long events are kept, in seconds. Default: one hour. */
  readonly eventLifetime?: number;
  /** Whether the server is started and stopped for this caller alone. Default: true outside of a test run. */
  readonly isNew?: boolean;
}

/** An empty API server on loopback, and a temporary directory. */
export interface ApiServer extends Endpoint {
  readonly folder: string;
  /** The path of the administrator's kubeconfig. */
  readonly kubeconfig: string;
  /** etcd and kube-apiserver. */
  readonly processes: readonly StartedProcess[];
  kubectl(args: readonly string[], input?: string): Promise<KubectlResult>;
  /** Starts another program in the server's directory. It is stopped with the server. */
  readonly start: Start;
  /** Starts kube-controller-manager with only these controllers. It is stopped with the server. */
  controllerManager(controllers: readonly string[], flags?: readonly string[]): Promise<StartedProcess>;
  /** Every request that was completed since the caller got the server, except for the server's own and readiness checks. */
  auditLog(): Promise<readonly AuditEntry[]>;
  /** Reads the audit log incrementally. */
  auditTail(): AuditTail;
  /** Issues a token for an existing ServiceAccount. */
  tokenFor(namespace: string, serviceAccount: string): Promise<string>;
  kubeconfigFor(token: string): Promise<string>;
  /** Compacts etcd, which normally happens every five minutes. */
  compact(): Promise<void>;
  stop(): Promise<void>;
}

const ADMISSION_PLUGIN = 'OwnerReferencesPermissionEnforcement';
/** On a busy machine, a file of the long stage can use one token for over an hour. */
const TOKEN_SECONDS = 24 * 3600;

function flagsOf({
  ownerReferencesPermissionEnforcement = false,
  watchCache = true,
  priorityAndFairness = false,
  eventLifetime,
}: ApiServerOptions): readonly string[] {
  return [
    ...(ownerReferencesPermissionEnforcement ? [`--enable-admission-plugins=${ADMISSION_PLUGIN}`] : []),
    ...(watchCache ? [] : ['--watch-cache=false']),
    `--enable-priority-and-fairness=${priorityAndFairness}`,
    ...(eventLifetime === undefined ? [] : [`--event-ttl=${eventLifetime}s`]),
  ];
}

async function requestToken(server: Endpoint, namespace: string, serviceAccount: string): Promise<string> {
  const path = `/api/v1/namespaces/${namespace}/serviceaccounts/${serviceAccount}/token`;
  const { status, body, text } = await request(server, 'POST', path, {
    body: {
      apiVersion: 'authentication.k8s.io/v1',
      kind: 'TokenRequest',
      spec: { expirationSeconds: TOKEN_SECONDS },
    },
  });
  const token = (body.status as { readonly token?: string } | undefined)?.token;
  if (status !== 201 || token === undefined) throw new Error(`no token for ${serviceAccount}: ${text}`);
  return token;
}

/** The control plane's files that tests use. */
const LINKED_FILES = ['certificates', 'etcd.sock', 'service-account.key'];

async function serverOn(plane: ControlPlane, assets: Assets): Promise<ApiServer> {
  const { endpoint } = plane;
  const own = await serverProcesses();
  const { folder, start } = own;
  for (const name of LINKED_FILES) await symlink(join(plane.folder, name), join(folder, name));
  let written = 0;
  const kubeconfigFor = async (token: string) => {
    const file = join(folder, `kubeconfig-${written++}.yaml`);
    await writeFile(file, kubeconfigText(endpoint, token), { mode: 0o600 });
    return file;
  };
  const kubeconfig = await kubeconfigFor(endpoint.adminToken);
  const log = join(plane.folder, 'audit.log');
  await tailAuditLog(endpoint, log, (await stat(log)).size).next();
  const { size } = await stat(log);
  const auditTail = () => tailAuditLog(endpoint, log, size);
  let stopped: Promise<void> | undefined;
  return {
    ...endpoint,
    folder,
    kubeconfig,
    processes: plane.processes,
    start,
    kubectl: (args, input) => runKubectl(assets.path('kubectl'), kubeconfig, folder, args, input),
    controllerManager: (controllers, flags) =>
      startControllerManager(start, assets, { kubeconfig, controllers, flags }),
    auditLog: () => auditTail().next(),
    auditTail,
    tokenFor: (namespace, serviceAccount) => requestToken(endpoint, namespace, serviceAccount),
    kubeconfigFor,
    compact: plane.compact,
    // A second call must not empty the server of the next test.
    stop: () => {
      stopped ??= own.stop().finally(plane.stop);
      return stopped;
    },
  };
}

export async function startApiServer(
  options: ApiServerOptions = {},
  assets: Assets = readAssets(),
): Promise<ApiServer> {
  const reason = missingReason(assets);
  if (reason !== undefined) throw new Error(`${reason}: run npm run cluster:setup`);
  const { isNew = process.env['MINUTEHAND_TEST_RUN'] === undefined } = options;
  return serverOn(await (isNew ? startControlPlane : borrowControlPlane)(assets, flagsOf(options)), assets);
}
