import { readShard } from '#app/session/config/parsers.ts';
import type { ManifestSource, RepositorySource } from '#app/session/load/manifest-source.ts';
import type { ClusterStoreRef, StoreRef } from '#app/session/load/session.ts';
import type { WriteOptions } from '#app/session/options.ts';
import { invalidOptions, parseOption } from '#app/session/result.ts';
import type { Io } from '#cli/io.ts';
import type { Shard } from '#core/reconcile/shard.ts';
import type { Instant } from '#core/time/instant.ts';
import { type CommonFlags, clusterFlags } from './flags.ts';

/** The state directory of the commands that write, unless --state is given. */
export const DEFAULT_STATE = '.minutehand';

export const CLUSTER_FLAGS = Object.keys(clusterFlags) as (keyof typeof clusterFlags)[];

export function toDate(at: Instant | undefined): Date | undefined {
  return at === undefined ? undefined : new Date(at * 1000);
}

export function optionsOf(flags: CommonFlags): WriteOptions {
  return {
    config: flags.config,
    namespace: flags.namespace,
    selector: flags.selector,
    exclude: flags.exclude,
    verbose: flags.verbose,
    dst: flags.dst,
    events: flags.events,
    now: toDate(flags.now),
    allNamespaces: flags['all-namespaces'],
    graceSeconds: flags.grace,
    maxCreates: flags['max-creates'],
    maxCreatesPerLane: flags['max-creates-per-lane'],
    maxDeletes: flags['max-deletes'],
    dryRun: flags['dry-run'],
  };
}

/** The name of the first flag that has a value. */
export function firstGiven(flags: Readonly<Record<string, unknown>>): string | undefined {
  return Object.keys(flags).find((name) => flags[name]);
}

function readCheckout(text: string): readonly [url: string, dir: string] {
  const [, url, dir] = /^([^=]+)=(.+)$/.exec(text) ?? [];
  if (url === undefined || dir === undefined)
    throw invalidOptions(`--checkout ${text} must be URL=DIR, such as https://example.com/apps.git=../apps`);
  return [url, dir];
}

function repositoryOf(flags: CommonFlags): RepositorySource | undefined {
  const { repo, entry: entries, target, checkout = [], fetch, 'cache-dir': cacheDir } = flags;
  const renderer = flags.renderer?.length ? flags.renderer : undefined;
  const given = firstGiven({
    entry: entries?.[0],
    target: renderer && renderer.length > 1 ? undefined : target,
    checkout: checkout[0],
    fetch,
    'cache-dir': cacheDir,
  });
  if (given && renderer !== undefined) throw invalidOptions(`--${given} cannot be used with --renderer`);
  if (given && repo === undefined) throw invalidOptions(`--${given} requires --repo`);
  if (repo === undefined && renderer === undefined) return undefined;
  if (flags.filename?.length || flags.kustomize !== undefined)
    throw invalidOptions('--repo and --renderer cannot be used with -f or -k');
  const checkouts = Object.fromEntries(checkout.map(readCheckout));
  return { kind: 'repository', dir: repo ?? '.', renderer, entries, target, checkouts, fetch, cacheDir };
}

export function manifestsOf(flags: CommonFlags): Exclude<ManifestSource, { kind: 'rendered' }> | undefined {
  const { filename = [], recursive = false, kustomize } = flags;
  const repository = repositoryOf(flags);
  if (repository !== undefined) return repository;
  if (kustomize === undefined)
    return filename.length === 0 ? undefined : { kind: 'paths', paths: filename, recursive };
  if (filename.length > 0) throw invalidOptions('-k cannot be used with -f');
  return { kind: 'kustomization', dir: kustomize };
}

export function clusterOf({ kubeconfig, context, cluster, user, as }: CommonFlags): ClusterStoreRef {
  return { kind: 'cluster', kubeconfig, context, cluster, user, as };
}

/** --from selects a capture, and -f or -k a directory store. The default is a cluster. */
export function storeOf(flags: CommonFlags): StoreRef {
  const { from, state } = flags;
  const manifests = manifestsOf(flags);
  const clusterFlag = CLUSTER_FLAGS.find((name) => flags[name] !== undefined);
  if (manifests?.kind === 'repository' && clusterFlag)
    throw invalidOptions(
      `--${clusterFlag} cannot be used with --repo; --target selects a cluster of the repository`,
    );
  if (from !== undefined) {
    if (manifests) throw invalidOptions('--from cannot be used with -f or -k');
    if (clusterFlag) throw invalidOptions(`--from cannot be used with --${clusterFlag}`);
    if (state) throw invalidOptions('--from cannot be used with --state: a capture includes the state');
    return { kind: 'capture', file: from };
  }
  if (manifests === undefined) {
    if (state) throw invalidOptions('--state requires manifests: add -f PATH');
    return clusterOf(flags);
  }
  if (clusterFlag) throw invalidOptions(`--${clusterFlag} cannot be used with -f or -k`);
  if (flags['dry-run'] === 'server')
    throw invalidOptions('--dry-run=server requires a cluster: with manifests, use --dry-run=client');
  return { kind: 'directory', manifests, state };
}

/** The call of a use case with the shared flags, and with the command's own options. */
export function callOf<const Own extends object>(io: Io, flags: CommonFlags, own = {} as Own) {
  return { ports: io, ref: storeOf(flags), options: { ...optionsOf(flags), ...own } };
}

/** A command that writes needs a state directory, and its dry run reads the same one. */
export function withDefaultState<F extends CommonFlags>(flags: F): F {
  return manifestsOf(flags) && flags.state === undefined
    ? { ...flags, state: DEFAULT_STATE, hasDefaultState: true }
    : flags;
}

/** The shard of --shard, or else that of this pod of an Indexed Job. */
export function shardOf({ shard }: CommonFlags, env: Io['env']): Shard | undefined {
  const { MINUTEHAND_SHARDS: count, JOB_COMPLETION_INDEX: index } = env;
  if (shard !== undefined || !count) return shard;
  if (!index)
    throw invalidOptions(
      `MINUTEHAND_SHARDS is set but JOB_COMPLETION_INDEX is not; outside an Indexed Job, use --shard I/${count}, or unset MINUTEHAND_SHARDS`,
    );
  const text = `${index}/${count}`;
  return parseOption(`JOB_COMPLETION_INDEX/MINUTEHAND_SHARDS (${text})`, () => readShard(text));
}

/** How long a tick may last. Only the chart's CronJob sets it. */
export function tickSecondsOf({ MINUTEHAND_TICK_SECONDS: text }: Io['env']): number | undefined {
  if (!text) return undefined;
  if (/^[1-9]\d*$/.test(text)) return Number(text);
  throw invalidOptions(`MINUTEHAND_TICK_SECONDS is ${JSON.stringify(text)}; set it to a number such as 50`);
}
