import type { ChartPermissions } from '#analysis/health/scheduler.ts';
import { POD } from '#api/resources.ts';
import { type Config, parseConfig } from '#app/config/config.ts';
import { readSettings } from '#app/config/settings.ts';
import type { OpenedStore } from '#app/ports.ts';
import { MinutehandError, type Notice, notice, type UseCaseResult } from '#app/result.ts';
import { isError } from '#core/model/diagnostic.ts';
import type { Listing } from '#core/model/observed.ts';
import { textMember } from '#core/object/canonical.ts';
import type { Json, KubeObject } from '#core/object/object.ts';
import { resourceType } from '#core/object/resource.ts';
import { valueAt } from '#core/object/value-at.ts';
import { connectCluster, type Loaded, type Session } from './session.ts';

const CONFIG_MAP = resourceType('', 'v1', 'ConfigMap', 'configmaps');
const CRON_JOB = resourceType('batch', 'v1', 'CronJob', 'cronjobs');
const LABELS = { 'app.kubernetes.io/name': 'minutehand' };
const DEFAULT_NAME = 'minutehand/minutehand';
const FILE = 'config.yaml';

type Lookup =
  | { readonly name: string; readonly text: string; readonly data: Json | undefined }
  | { readonly problem: string };

/** @param id `NAMESPACE/NAME` */
async function readConfigMap(store: OpenedStore, id: string): Promise<Lookup> {
  const [namespace = '', name = ''] = id.split('/');
  const read = await store.get(CONFIG_MAP, { group: '', kind: CONFIG_MAP.kind, namespace, name });
  if (read.state === 'missing') return { problem: `the ConfigMap ${id} does not exist` };
  if (read.state === 'failed') return { problem: `the ConfigMap ${id} cannot be read: ${read.message}` };
  const data = read.object['data'] as Json | undefined;
  const text = textMember(data, FILE);
  return text === undefined ? { problem: `the ConfigMap ${id} has no ${FILE}` } : { name: id, text, data };
}

function mountedConfigMaps({ metadata, spec = {} }: KubeObject): string[] {
  const volumes = valueAt(spec, ['jobTemplate', 'spec', 'template', 'spec', 'volumes']);
  return (Array.isArray(volumes) ? volumes : []).flatMap((volume) => {
    const name = valueAt(volume, ['configMap', 'name']);
    return typeof name === 'string' ? [`${metadata.namespace}/${name}`] : [];
  });
}

/** Lists Minutehand's own CronJobs. */
export function listTickCronJobs(store: OpenedStore): Promise<Listing> {
  return store.listLabelled({ type: CRON_JOB, namespace: '', labels: LABELS });
}

export function listTickPods(store: OpenedStore, namespace: string): Promise<Listing> {
  return store.listLabelled({ type: POD, namespace, labels: LABELS });
}

/** Tries the default name, and then the ConfigMaps that Minutehand's own CronJob mounts. */
async function findConfigMap(store: OpenedStore): Promise<Lookup> {
  const usual = await readConfigMap(store, DEFAULT_NAME);
  if ('text' in usual) return usual;
  const cronJobs = await listTickCronJobs(store);
  if (cronJobs.state !== 'read') return usual;
  const names = new Set(cronJobs.objects.flatMap(({ object }) => mountedConfigMaps(object)));
  const lookups = await Promise.all([...names].map((name) => readConfigMap(store, name)));
  const found = lookups.filter((lookup) => 'text' in lookup);
  return found.length > 1
    ? { problem: `there are several installations: ${found.map(({ name }) => name).join(', ')}` }
    : (found[0] ?? lookups[0] ?? usual);
}

/** Undefined unless the Helm chart created the roles, and its ConfigMap can be read. */
export async function readChartPermissions(store: OpenedStore): Promise<ChartPermissions | undefined> {
  const found = await findConfigMap(store);
  if ('problem' in found) return undefined;
  const [handover, workloadNamespaces = []] = ['handover', 'workloadNamespaces'].map((key) =>
    textMember(found.data, key)?.split(' ').filter(Boolean),
  );
  return handover && { handover, workloadNamespaces };
}

async function readInstalled(
  { ports }: Loaded,
  store: OpenedStore,
): Promise<{ readonly config?: Config; readonly notice: Notice }> {
  const found = await findConfigMap(store);
  const defaults = 'using the default configuration, because';
  if ('problem' in found) return { notice: notice(`${defaults} ${found.problem}`) };
  const read = parseConfig(ports, FILE, found.text);
  if (read.ok)
    return { config: read.config, notice: notice(`using the configuration in the ConfigMap ${found.name}`) };
  const error = read.diagnostics.find(isError)?.what;
  return { notice: notice(`${defaults} the ConfigMap ${found.name} is invalid: ${error}`, 'warning') };
}

/** The settings of the ticks that act on this store. Undefined if the installed configuration cannot be read. */
export async function installedTickSettings(session: Session): Promise<Session['settings'] | undefined> {
  const { ports, ref, options, store, settings } = session;
  if (ref.kind !== 'cluster' || options.config !== undefined) return settings;
  const { config } = await readInstalled(session, store);
  return config && (await readSettings(ports, options, 'cluster', config)).settings;
}

/**
 * On a cluster, replaces the default settings with those of the installed ticks, and reports which were used.
 * The caller's selection stays, so that schedules which the ticks ignore remain visible.
 */
export async function withInstalledConfig<R extends UseCaseResult>(
  loaded: Loaded,
  use: (loaded: Loaded) => Promise<R>,
): Promise<R> {
  const { ports, ref, options } = loaded;
  if (ref.kind !== 'cluster' || options.config !== undefined) return use(loaded);
  const store = await connectCluster(ports, ref, options, loaded.config, loaded.contextFallback);
  const notices: Notice[] = [];
  try {
    const installed = await readInstalled(loaded, store);
    notices.push(installed.notice);
    const settings = await readSettings(ports, options, 'cluster', installed.config);
    const result = await use({ ...loaded, ...settings, connected: store });
    return { ...result, notices: [...notices, ...(result.notices ?? [])] };
  } catch (error) {
    if (error instanceof MinutehandError && error.code === 'NotFound') error.notices.push(...notices);
    throw error;
  } finally {
    await store.close();
  }
}
