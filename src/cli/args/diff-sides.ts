import type { StatusSource } from '#app/review/diff/request.ts';
import type { SideSource } from '#app/review/diff/side.ts';
import type { ManifestSource } from '#app/session/load/manifest-source.ts';
import { invalidOptions } from '#app/session/result.ts';
import { diffAdvice } from './diff-advice.ts';
import type { CommonFlags } from './flags.ts';
import { clusterOf, manifestsOf } from './options.ts';

interface SideFlags extends CommonFlags {
  readonly base?: string;
  readonly head?: string;
  readonly statuses?: string;
}

function noManifests({ base }: SideFlags): Error {
  return invalidOptions('no manifests to compare', [
    diffAdvice(base),
    'to check single manifests, add -f PATH or -k DIR',
  ]);
}

function parseSide(flag: string, text: string, flags: SideFlags): SideSource {
  if (text === 'cluster') return clusterOf(flags);
  const manifests = manifestsOf(flags);
  // Both sides are read the same way. Otherwise objects would seem to be added or removed.
  if (!text.startsWith('git:'))
    return manifests !== undefined && 'dir' in manifests && text !== '-'
      ? { ...manifests, dir: text }
      : { kind: 'paths', paths: [text], recursive: flags.recursive === true };
  const revision = text.slice('git:'.length);
  if (revision === '')
    throw invalidOptions(`${flag}: expected a revision after git:, such as git:origin/main`);
  if (manifests === undefined) throw noManifests(flags);
  if ('dir' in manifests) return { ...manifests, revision };
  if (manifests.paths.includes('-'))
    throw invalidOptions(`${flag}: standard input has no revisions: pass files or directories to -f`);
  return { ...manifests, kind: 'revision', revision };
}

/** By default, the base is the cluster and the head is the manifests of -f or -k. */
export function diffSidesFromFlags(flags: SideFlags): readonly [base: SideSource, head: ManifestSource] {
  const base = parseSide('--base', flags.base ?? 'cluster', flags);
  const head = flags.head === undefined ? manifestsOf(flags) : parseSide('--head', flags.head, flags);
  if (head === undefined) throw noManifests(flags);
  if (head.kind === 'cluster') throw invalidOptions('--head: the cluster can only be the base');
  if ([base, head].every((side) => side.kind === 'paths' && side.paths.includes('-')))
    throw invalidOptions('only one side can read standard input');
  return [base, head];
}

export function statusSourceFromFlags(flags: SideFlags, base: SideSource): StatusSource | undefined {
  const { state, statuses = base.kind === 'cluster' ? 'cluster' : 'none' } = flags;
  if (state !== undefined) {
    if (flags.statuses !== undefined) throw invalidOptions('--state cannot be used with --statuses');
    if (base.kind === 'cluster')
      throw invalidOptions('--state cannot be used with a cluster base: set --base to git:REVISION or PATH');
    return { kind: 'state', state };
  }
  if (statuses === 'cluster') return clusterOf(flags);
  if (base.kind === 'cluster')
    throw invalidOptions('--statuses cannot be used with a cluster base, which has its own statuses');
  return statuses === 'none' ? undefined : { kind: 'capture', file: statuses };
}
