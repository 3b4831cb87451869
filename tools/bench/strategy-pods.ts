/** Runs the pods of a shipped strategy as processes, with a directory as the storage. */

import { randomUUID } from 'node:crypto';
import { existsSync, readFileSync } from 'node:fs';
import { chmod, mkdtemp, rm } from 'node:fs/promises';
import { join } from 'node:path';
import { parse } from 'yaml';
import { type Claims, type PodSpec, runContainers, type Secrets } from '#test/cluster/backups/container.ts';
import { podOf, runnable } from '#test/system/strategies/pod-of.ts';
import type { NamedBuild } from './section.ts';
import type { TimedSubjects } from './turns.ts';

/** The application "db" in the namespace "shop". */
export interface BenchApplication {
  readonly strategy: string;
  readonly extension: string;
  /** The shipped format of a command class. */
  readonly format?: string;
  /** A directory for the pods' files. */
  readonly root: string;
  /** The PATH of the database's image. */
  readonly path: string;
  readonly secrets: (user: string | undefined) => Secrets;
  /** The directory of the application's claim, for a class that mounts it. */
  readonly dataOf?: (template: Template) => string;
}

export type Template = 'template' | 'verifyTemplate' | 'restoreTemplate';

interface PodRun {
  readonly user?: string;
  readonly check?: string;
  /** Gives milliseconds. Default: the elapsed time. */
  readonly clock?: () => number;
  /** Gets the pod's working directory before the pod starts. Returns a function that is called after its end. */
  readonly watch?: (directory: string) => () => void;
}

/** The pods of one build's strategy. A test or a restore reads that build's latest backup. */
export interface StrategyPods {
  readonly subject: string;
  /** Returns the milliseconds of the database's container, which leave out the storage. */
  readonly run: (template: Template, options?: PodRun) => Promise<number>;
  /** The pod that would follow the latest backup. */
  readonly render: (template: Template) => PodSpec;
  readonly artifactBytes: () => number;
}

export async function writableDirectory(prefix: string): Promise<string> {
  const directory = await mkdtemp(prefix);
  await chmod(directory, 0o777);
  return directory;
}

/** The strategies of a build without this file have their own scripts. */
function scriptsOf(bundle: string): Record<string, string> {
  const file = join(bundle, '../lib/program-scripts.json');
  return existsSync(file) ? JSON.parse(readFileSync(file, 'utf8')).scripts : {};
}

/** Reads a shipped strategy from the checkout that has the bundle. */
export function strategyOf(name: string, bundle: string): ReturnType<typeof runnable> {
  const manifest = join(bundle, '../../examples/strategies', `${name}.yaml`);
  return runnable(parse(readFileSync(manifest, 'utf8')).spec, scriptsOf(bundle));
}

/** Gives the build's strategy a volume of its own. */
export async function podsOf(
  { strategy, extension, format, root, path, secrets, dataOf }: BenchApplication,
  { bundle, suffix }: NamedBuild,
): Promise<StrategyPods> {
  const spec = strategyOf(strategy, bundle);
  const claims: Claims = { backups: await writableDirectory(join(root, 'volume-')) };
  const names = { Name: 'db', Namespace: 'shop', Record: '{}' };
  let uid = '';
  let sizes = { SizeBytes: 0, DataBytes: 0 };

  function render(template: Template, check = ''): PodSpec {
    const Artifact = { URI: `pvc://backups/shop/db.${uid.slice(0, 8)}.${extension}`, ...sizes };
    const variables = {
      Parameters: {
        claim: 'backups',
        restoreMode: 'exact',
        ...(format && { format, image: format }),
        ...(dataOf && { dataClaim: 'data' }),
        ...(format === 'files' && !('backup-encryption' in secrets(undefined)) && { encryption: 'none' }),
      },
      ...(format && { Format: format }),
      Release: names,
      BackupJob: { ...names, UID: uid },
      Backup: { ...names, Artifact, ApplicationRef: { Name: 'db', Kind: 'StatefulSet' } },
      Previous: { Artifact },
      Verify: { Check: check },
    };
    return podOf(strategy, template, variables, {}, spec);
  }

  async function runPod(
    pod: PodSpec,
    work: string,
    { user, clock = () => performance.now() }: PodRun,
  ): Promise<{ readonly milliseconds: number; readonly message: string }> {
    // With a signal, a container has its own process 1, which also collects the CPU time of a test's server.
    const image = { path, work, signal: new AbortController().signal };
    let milliseconds = 0;
    let message = '';
    for (const container of pod.containers) {
      const start = clock();
      const [result] = await runContainers({ ...pod, containers: [container] }, secrets(user), claims, image);
      if (result?.exitCode !== 0) throw new Error(JSON.stringify(result));
      if (!container.image.includes('rclone')) milliseconds += clock() - start;
      message = result.message;
    }
    return { milliseconds, message };
  }

  async function run(template: Template, options: PodRun = {}): Promise<number> {
    const { check, watch } = options;
    if (template === 'template') {
      await rm(join(claims.backups, 'shop'), { recursive: true, force: true });
      uid = randomUUID();
    }
    if (dataOf) claims.data = dataOf(template);
    const work = await writableDirectory(join(root, 'work-'));
    const stop = watch?.(work);
    const { milliseconds, message } = await runPod(render(template, check), work, options).finally(stop);
    await rm(work, { recursive: true });
    if (template === 'template') {
      const report = JSON.parse(message);
      sizes = { SizeBytes: report.sizeBytes, DataBytes: report.dataBytes };
    }
    return milliseconds;
  }

  return { subject: `strategy${suffix}`, run, render, artifactBytes: () => sizes.SizeBytes };
}

export function subjectsOf(
  all: readonly StrategyPods[],
  template: Template,
  options?: PodRun,
): TimedSubjects {
  return Object.fromEntries(all.map(({ subject, run }) => [subject, () => run(template, options)]));
}
