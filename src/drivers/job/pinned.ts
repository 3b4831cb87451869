import * as z from 'zod/mini';
import { TypedReference } from '#backups/reference.ts';
import { canonicalJson } from '#core/object/canonical.ts';
import type { KubeObject } from '#core/object/object.ts';
import { parseJson } from '#core/object/parse-json.ts';
import { PINNED_STRATEGY_ANNOTATION } from './resources.ts';

const PinnedStrategy = z.object({
  strategyRef: z.object({ ...TypedReference.shape, apiGroup: z.string().check(z.minLength(1)) }),
  parameters: z.record(z.string(), z.string()),
  artifact: z.optional(z.object({ uri: z.string().check(z.minLength(1)) })),
});

/** The inputs of a Job, recorded so that later edits to the BackupClass or strategy do not affect it. */
export type PinnedStrategy = z.infer<typeof PinnedStrategy>;

export type PinnedStrategyResult =
  | { readonly state: 'read'; readonly strategy: PinnedStrategy }
  | { readonly state: 'absent' }
  /** The annotation is corrupt. */
  | { readonly state: 'garbage' };

export function pinnedStrategyJson(strategy: PinnedStrategy): string {
  return canonicalJson(strategy);
}

export function readPinnedStrategy(job: KubeObject): PinnedStrategyResult {
  const text = job.metadata.annotations?.[PINNED_STRATEGY_ANNOTATION];
  if (text === undefined) return { state: 'absent' };
  const parsed = PinnedStrategy.safeParse(parseJson(text));
  return parsed.success ? { state: 'read', strategy: parsed.data } : { state: 'garbage' };
}
