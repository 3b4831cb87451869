import { managerWarnings } from '#api/managed-by.ts';
import { JOB } from '#api/resources.ts';
import type { OrderPlan } from '#core/kind/driver.ts';
import type { Finding } from '#core/kind/kind.ts';
import { isObject } from '#core/object/canonical.ts';
import type { KubeObject, SourcedObject } from '#core/object/object.ts';
import { hasEnded } from './ttl.ts';

export function misspelledManagerFindings({ kind, spec }: KubeObject): readonly Finding[] {
  return kind === JOB.kind && isObject(spec) ? managerWarnings(spec, ['spec']) : [];
}

/** Warns about a Job whose `managedBy` looks like a misspelling of ours. */
export function planMisspelledManager(source: SourcedObject): readonly OrderPlan[] {
  const findings = hasEnded(source.object) ? [] : misspelledManagerFindings(source.object);
  if (findings.length === 0) return [];
  return [{ type: JOB, source, state: 'foreign', steps: [], events: [], findings, facts: [] }];
}
