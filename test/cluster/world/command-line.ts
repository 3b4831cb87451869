import { spawn } from 'node:child_process';
import type { OpenedStore } from '#app/session/ports.ts';
import type { Io } from '#cli/io.ts';
import { keyOf } from '#core/object/key.ts';
import type { ObjectKey } from '#core/object/object.ts';
import { formatInstant, type Instant } from '#core/time/instant.ts';
import { openCluster } from '#store/cluster/open-cluster.ts';
import { sharedBundle } from '#test/support/build-bundle.ts';
import { type CliResult, runMinutehand } from '#test/support/run-cli.ts';

/** Most tests skip ahead with `--now`. The warning about that has its own test. */
export function withoutTimeWarning({ code, stdout, stderr }: CliResult): CliResult {
  const warning = /^.*this tick runs as of .*\n/m;
  return { code, stdout: stdout.replace(warning, ''), stderr: stderr.replace(warning, '') };
}

/** Runs the CLI as a child process. */
export function runProcess(argv: readonly string[]): Promise<CliResult> {
  const child = spawn(process.execPath, [sharedBundle(), ...argv], {
    env: { ...process.env, NO_COLOR: '1' },
  });
  const text = { stdout: '', stderr: '' };
  child.stdout.setEncoding('utf8').on('data', (piece: string) => {
    text.stdout += piece;
  });
  child.stderr.setEncoding('utf8').on('data', (piece: string) => {
    text.stderr += piece;
  });
  return new Promise((resolve, reject) => {
    child.on('error', reject);
    child.on('close', (code) => resolve(withoutTimeWarning({ code: code ?? -1, ...text })));
  });
}

/** A write that is about to be sent. */
export interface Write {
  readonly verb: 'create' | 'apply' | 'annotate' | 'release' | 'spec' | 'merge' | 'delete';
  readonly key: ObjectKey;
}

export type BeforeWrite = (write: Write) => Promise<void> | void;

function watched(store: OpenedStore, before: BeforeWrite): OpenedStore {
  return {
    ...store,
    create: async (type, object) => {
      await before({ verb: 'create', key: keyOf(object) });
      return store.create(type, object);
    },
    applyStatus: async (type, key, precondition, fields, annotations, force) => {
      await before({ verb: 'apply', key });
      return store.applyStatus(type, key, precondition, fields, annotations, force);
    },
    annotate: async (type, key, precondition, annotations, labels) => {
      await before({ verb: 'annotate', key });
      return store.annotate(type, key, precondition, annotations, labels);
    },
    removeFinalizers: async (type, key, precondition, finalizers) => {
      await before({ verb: 'release', key });
      return store.removeFinalizers(type, key, precondition, finalizers);
    },
    setSpecField: async (type, key, precondition, path, value) => {
      await before({ verb: 'spec', key });
      return store.setSpecField(type, key, precondition, path, value);
    },
    mergePatch: async (type, key, uid, patch) => {
      await before({ verb: 'merge', key });
      return (await store.mergePatch?.(type, key, uid, patch)) ?? Promise.reject(new Error('not a cluster'));
    },
    annotateThroughStatus: async (type, key, uid, annotations) => {
      await before({ verb: 'annotate', key });
      return (
        (await store.annotateThroughStatus?.(type, key, uid, annotations)) ??
        Promise.reject(new Error('not a cluster'))
      );
    },
    delete: async (type, key, precondition, propagation) => {
      await before({ verb: 'delete', key });
      return store.delete(type, key, precondition, propagation);
    },
  };
}

/** Runs the CLI in this process against a real server. `before` is called ahead of each write. */
export function runInProcess(argv: readonly string[], before: BeforeWrite = () => {}): Promise<CliResult> {
  const openWatched: Io['openCluster'] = async (request) => {
    const opened = await openCluster(request, { env: {}, clock: Date.now });
    return opened.ok ? { ok: true, store: watched(opened.store, before) } : opened;
  };
  return runMinutehand(argv, { openCluster: openWatched }).then(withoutTimeWarning);
}

/** The arguments for a tick at the given time. */
export function tickAt(kubeconfig: string, now: Instant, ...more: readonly string[]): readonly string[] {
  return ['reconcile', '--kubeconfig', kubeconfig, '--now', formatInstant(now), ...more];
}
