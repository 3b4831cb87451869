import * as z from 'zod/mini';
import { shortTtlWarnings } from '#core/checks/spec-warnings.ts';
import type { Finding } from '#core/kind/kind.ts';
import type { Referent } from '#core/model/referents.ts';
import type { KubeObject } from '#core/object/object.ts';
import { asObject } from '#core/object/value-at.ts';
import { type ParsedSpec, parseSpec } from '#kubernetes/api/zod-findings.ts';
import { PodSettings } from './job/pod-settings.ts';
import { templateRuleFindings } from './templates/template-rules.ts';

const MAX_INT32 = 2_147_483_647;
const Count = z.int().check(z.minimum(0), z.maximum(MAX_INT32));

/** Only the structure can be validated before the templates are rendered. */
const PodTemplate = z.looseObject({
  spec: z.looseObject({ containers: z.array(z.looseObject({})).check(z.minLength(1)) }),
});

export const StrategyArtifact = z.object({ uri: z.string().check(z.minLength(1)) });

export const JobBackupStrategySpec = z.object({
  template: PodTemplate,
  restoreTemplate: z.optional(PodTemplate),
  deleteTemplate: z.optional(PodTemplate),
  verifyTemplate: z.optional(PodTemplate),
  checkTemplate: z.optional(PodTemplate),
  defaults: z.optional(PodSettings),
  scripts: z.optional(z.record(z.string(), z.string())),
  overridableParameters: z.optional(z.array(z.string())),
  planParameters: z.optional(z.array(z.string())),
  backoffLimit: z.optional(Count),
  activeDeadlineSeconds: z.optional(z.int().check(z.minimum(1))),
  ttlSecondsAfterFinished: z.optional(Count),
  artifact: z.optional(StrategyArtifact),
});
export type JobBackupStrategySpec = z.infer<typeof JobBackupStrategySpec>;

export const DEFAULT_BACKOFF_LIMIT = 2;

type Strategy =
  | { readonly state: 'found'; readonly object: KubeObject; readonly spec: JobBackupStrategySpec }
  /** The strategy is missing or invalid. */
  | { readonly state: 'notReady'; readonly message: string }
  | { readonly state: 'unreadable'; readonly reason: string };

const parsedStrategies = new WeakMap<KubeObject, ParsedSpec<JobBackupStrategySpec>>();

export function readStrategy(found: Referent, name: string): Strategy {
  switch (found.state) {
    case 'missing':
      return { state: 'notReady', message: `JobBackupStrategy ${name} does not exist` };
    case 'unreadable':
      return found;
    case 'found': {
      const parsed = parsedStrategies.get(found.object) ?? parseSpec(JobBackupStrategySpec, found.object);
      parsedStrategies.set(found.object, parsed);
      if (parsed.spec !== undefined) return { ...found, spec: parsed.spec };
      const what = parsed.findings[0]?.what ?? 'invalid spec';
      return { state: 'notReady', message: `JobBackupStrategy ${name} is invalid: ${what}` };
    }
  }
}

/** Validates a strategy without rendering it, which would need an application. */
export function strategyFindings(object: KubeObject): readonly Finding[] {
  const { spec, findings } = parseSpec(JobBackupStrategySpec, object);
  if (spec === undefined) return findings;
  return [
    ...templateRuleFindings(asObject(object.spec)),
    ...shortTtlWarnings(spec.ttlSecondsAfterFinished, ['spec', 'ttlSecondsAfterFinished']),
  ];
}
