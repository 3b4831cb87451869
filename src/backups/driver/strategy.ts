import * as z from 'zod/mini';
import { shortTtlWarnings } from '#core/checks/spec-warnings.ts';
import type { Finding } from '#core/kind/kind.ts';
import type { Referent } from '#core/model/referents.ts';
import type { KubeObject } from '#core/object/object.ts';
import { asObject, memberAt } from '#core/object/value-at.ts';
import { HOUR } from '#core/time/units.ts';
import { type ParsedSpec, parseSpec } from '#kubernetes/api/zod-findings.ts';
import { PodSettings } from './job/pod-settings.ts';
import { missingScripts, withProgramScripts } from './job/program-scripts.ts';
import { hiddenScripts, unprovidedScripts } from './job/script-warnings.ts';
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

/**
 * The shipped strategies write this `activeDeadlineSeconds` for four hours. A tick of 0.12.0 cannot provide their
 * scripts, and would start pods that fail. It waits only for a strategy that it finds invalid, and a deadline above
 * 2^53 is the only thing that it rejects and its CRD accepts. Helm does not upgrade that CRD.
 */
export const STANDARD_DEADLINE = { written: 10 ** 16, seconds: 4 * HOUR } as const;

function parseStrategy(object: KubeObject): ParsedSpec<JobBackupStrategySpec> {
  if (memberAt(object.spec, 'activeDeadlineSeconds') !== STANDARD_DEADLINE.written)
    return parseSpec(JobBackupStrategySpec, object);
  const spec = { ...asObject(object.spec), activeDeadlineSeconds: STANDARD_DEADLINE.seconds };
  return parseSpec(JobBackupStrategySpec, { ...object, spec });
}

type Strategy =
  /** `spec.scripts` has the program's scripts in place of the names of their directories. */
  | { readonly state: 'found'; readonly object: KubeObject; readonly spec: JobBackupStrategySpec }
  /** The strategy is missing or invalid, or this program lacks its scripts. */
  | { readonly state: 'notReady'; readonly message: string }
  | { readonly state: 'unreadable'; readonly reason: string };

const usableStrategies = new WeakMap<KubeObject, Strategy>();

function usableStrategy(object: KubeObject): Strategy {
  const subject = `JobBackupStrategy ${object.metadata.name}`;
  const { spec, findings } = parseStrategy(object);
  if (spec === undefined)
    return { state: 'notReady', message: `${subject} is invalid: ${findings[0]?.what ?? 'invalid spec'}` };
  const [missing] = missingScripts(spec.scripts);
  if (missing)
    return { state: 'notReady', message: `${subject} cannot run: ${missing.what}; ${missing.fix}` };
  return { state: 'found', object, spec: { ...spec, scripts: withProgramScripts(spec.scripts ?? {}) } };
}

export function readStrategy(found: Referent, name: string): Strategy {
  switch (found.state) {
    case 'missing':
      return { state: 'notReady', message: `JobBackupStrategy ${name} does not exist` };
    case 'unreadable':
      return found;
    case 'found':
      return usableStrategies.getOrInsertComputed(found.object, usableStrategy);
  }
}

/** Validates a strategy without rendering it, which would need an application. */
export function strategyFindings(object: KubeObject): readonly Finding[] {
  const { spec, findings } = parseStrategy(object);
  if (spec === undefined) return findings;
  const missing = missingScripts(spec.scripts);
  const { scripts, ...templates } = spec;
  return [
    ...(missing.length > 0 ? missing : unprovidedScripts(JSON.stringify(templates), scripts)),
    ...hiddenScripts(scripts),
    ...templateRuleFindings(asObject(object.spec)),
    ...shortTtlWarnings(spec.ttlSecondsAfterFinished, ['spec', 'ttlSecondsAfterFinished']),
  ];
}
