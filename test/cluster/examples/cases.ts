import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { type ClusterObject, readDocuments } from '#test/system/examples/cluster-files.ts';

/** One tick over an example. */
export interface ExampleCase {
  /** A directory in `examples/` with manifests and expected output. */
  readonly example: string;
  readonly namespace: string;
  readonly now: string;
  /** Flags in addition to those for the input and the time. */
  readonly flags: readonly string[];
  /** The plan below `expected/`. */
  readonly expected: string;
  /** How many changes this plan has, so that an empty one is noticed. */
  readonly changes: number;
  /** The schedules with `H` or jitter. Their slots depend on their uid, which the cluster assigns. */
  readonly spread: readonly string[];
  /** Set if the API server adds defaults to the run template. */
  readonly hasDefaults?: true;
}

export const DEFRAG = { example: 'etcd-defrag', namespace: 'vault-a', now: '2026-11-29T03:00:20Z' };
const DUMP = { example: 'cron-job-dump', namespace: 'default', now: '2026-10-29T00:30:20Z' };
const NIGHTLY = { example: 'snapshot-nightly', namespace: 'shop', now: '2026-11-29T03:10:20Z' };
export const FAN_OUT = { example: 'snapshot-fan-out', namespace: 'shop', now: '2026-11-29T02:07:20Z' };

function managed({ example }: { readonly example: string }): readonly string[] {
  return ['--config', `examples/${example}/config/managed.yaml`];
}

export const EXAMPLE_CASES: readonly ExampleCase[] = [
  { ...DEFRAG, flags: [], expected: 'plan.json', changes: 6, spread: [] },
  { ...DUMP, flags: [], expected: 'plan.json', changes: 0, spread: [] },
  { ...DUMP, flags: managed(DUMP), expected: 'plan-managed.json', changes: 3, spread: [], hasDefaults: true },
  { ...NIGHTLY, flags: [], expected: 'plan.json', changes: 3, spread: ['nightly'] },
  { ...NIGHTLY, flags: managed(NIGHTLY), expected: 'plan-managed.json', changes: 5, spread: ['nightly'] },
  { ...FAN_OUT, flags: [], expected: 'plan.json', changes: 12, spread: ['critical-nightly'] },
];

type Named = Pick<ExampleCase, 'example'>;

function directoryOf({ example }: Named): string {
  return join('examples', example);
}

export function manifestsOf(one: Named): readonly ClusterObject[] {
  const files = readdirSync(directoryOf(one)).filter((name) => name.endsWith('.yaml'));
  return files.sort().flatMap((name) => readDocuments(join(directoryOf(one), name)));
}

/** A file of `expected/`. */
export function expectedText(one: Named, file: string): string {
  return readFileSync(join(directoryOf(one), 'expected', file), 'utf8');
}
