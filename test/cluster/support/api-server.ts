import { randomUUID } from 'node:crypto';
import { mkdir, mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { basename, join } from 'node:path';
import { ED25519, selfSigned, signedBy } from '#test/support/certificate.ts';
import type { Assets } from './assets.ts';
import { missingReason, readAssets } from './assets.ts';
import type { AuditEntry, AuditTail } from './audit-log.ts';
import { tailAuditLog } from './audit-log.ts';
import { startControllerManager } from './controller-manager.ts';
import { startEtcd } from './etcd.ts';
import { startKubeApiserver } from './kube-apiserver.ts';
import { kubeconfigText } from './kubeconfig.ts';
import type { KubectlResult } from './kubectl.ts';
import { runKubectl } from './kubectl.ts';
import { guardProcesses } from './process-guard.ts';
import type { Endpoint } from './request.ts';
import { request } from './request.ts';
import type { Start, StartedProcess } from './started-process.ts';
import { startProcess } from './started-process.ts';

export interface ApiServerOptions {
  /** If true, setting `blockOwnerDeletion` requires permission to update the owner's finalizers. */
  readonly ownerReferencesPermissionEnforcement?: boolean;
  /** If false, every read goes to etcd, so that compaction takes effect immediately. */
  readonly watchCache?: boolean;
  /** Whether requests are queued as in a real cluster. Default: false, because it takes a fifth of the start. */
  readonly priorityAndFairness?: boolean;
  /** How long events are kept, in seconds. Default: one hour. */
  readonly eventLifetime?: number;
}

/** etcd and kube-apiserver on loopback, with all their files in one temporary directory. */
export interface ApiServer extends Endpoint {
  readonly folder: string;
  /** The path of the administrator's kubeconfig. */
  readonly kubeconfig: string;
  readonly processes: readonly StartedProcess[];
  kubectl(args: readonly string[], input?: string): Promise<KubectlResult>;
  /** Starts another program in the server's directory. It is stopped with the server. */
  readonly start: Start;
  /** Starts kube-controller-manager with only these controllers. It is stopped with the server. */
  controllerManager(controllers: readonly string[], flags?: readonly string[]): Promise<StartedProcess>;
  /** Every completed request, except for the server's own and readiness checks. */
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

/** The server would otherwise generate RSA keys, which cost more at its start and in each handshake. */
async function writeCertificate(folder: string): Promise<void> {
  const authority = selfSigned('ca', ED25519);
  const { cert, key } = signedBy('kubernetes', 'ca', authority.key, ED25519);
  const directory = join(folder, 'certificates');
  await mkdir(directory);
  await writeFile(join(directory, 'apiserver.crt'), cert + authority.cert);
  await writeFile(join(directory, 'apiserver.key'), key, { mode: 0o600 });
}

async function startIn(folder: string, assets: Assets, options: ApiServerOptions): Promise<ApiServer> {
  const guard = guardProcesses(folder);
  const processes: StartedProcess[] = [];
  const start: Start = async (program, args) => {
    // Numbered, because the same program may be started again.
    const logName = `${processes.length + 1}-${basename(program)}`;
    const started = await startProcess(guard, folder, logName, program, args);
    processes.push(started);
    return started;
  };
  const stop = async () => {
    // Stop in reverse order, so that no process loses a dependency. SIGKILL is fine because no data is kept.
    for (const started of [...processes].reverse()) await started.stop('SIGKILL');
    await rm(folder, { recursive: true, force: true });
    guard.release();
  };
  try {
    await writeCertificate(folder);
    const etcd = await startEtcd(start, folder, assets.path('etcd'));
    const endpoint = await startKubeApiserver({
      start,
      folder,
      program: assets.path('kube-apiserver'),
      etcd: etcd.endpoint,
      adminToken: randomUUID(),
      extraFlags: flagsOf(options),
    });
    let written = 0;
    const kubeconfigFor = async (token: string) => {
      const file = join(folder, `kubeconfig-${written++}.yaml`);
      await writeFile(file, kubeconfigText(endpoint, token), { mode: 0o600 });
      return file;
    };
    const kubeconfig = await kubeconfigFor(endpoint.adminToken);
    const auditTail = () => tailAuditLog(endpoint, join(folder, 'audit.log'));
    return {
      ...endpoint,
      folder,
      kubeconfig,
      processes,
      start,
      kubectl: (args, input) => runKubectl(assets.path('kubectl'), kubeconfig, folder, args, input),
      controllerManager: (controllers, flags) =>
        startControllerManager(start, assets, { kubeconfig, controllers, flags }),
      auditLog: () => auditTail().next(),
      auditTail,
      tokenFor: (namespace, serviceAccount) => requestToken(endpoint, namespace, serviceAccount),
      kubeconfigFor,
      compact: () => etcd.compact(),
      stop,
    };
  } catch (error) {
    // Stop the processes that started before the failure.
    await stop();
    throw error;
  }
}

export async function startApiServer(
  options: ApiServerOptions = {},
  assets: Assets = readAssets(),
): Promise<ApiServer> {
  const reason = missingReason(assets);
  if (reason !== undefined) throw new Error(`${reason}: run npm run cluster:setup`);
  const folder = await mkdtemp(join(tmpdir(), 'minutehand-cluster-'));
  return startIn(folder, assets, options);
}
