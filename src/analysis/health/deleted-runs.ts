import { eventTime, warningsAbout } from '#core/decide/pod-cause.ts';
import { createdAt } from '#core/decide/stuck-run.ts';
import type { RunSource } from '#core/kind/forecast-kind.ts';
import { textMember } from '#core/object/canonical.ts';
import type { Json, KubeObject } from '#core/object/object.ts';
import type { Run } from '#core/run/phase.ts';
import { instant } from '#core/time/instant.ts';
import type { Evidence } from './health.ts';

/** Returns the failed runs of a schedule that no longer exist, but whose events do. */
export function deletedFailures(
  schedule: KubeObject,
  { type, failureEvent }: RunSource,
  existing: readonly Run[],
  evidence: Evidence,
): readonly Run[] {
  if (failureEvent === undefined) return [];
  const { name: own, namespace = '' } = schedule.metadata;
  const slotOf = (name: string): number =>
    name.startsWith(own) ? Number(/^-(\d{10})$/.exec(name.slice(own.length))?.[1]) : Number.NaN;
  const seen = new Set(existing.map(({ object }) => object.metadata.name));
  return warningsAbout(
    evidence.warnings(namespace),
    // An earlier slot belongs to a deleted schedule of the same name.
    (name, kind) => kind === type.kind && slotOf(name) >= (createdAt(schedule) ?? 0),
  ).flatMap((event): Run | [] => {
    const name = textMember(event['regarding'] as Json, 'name') ?? '';
    if (event['reason'] !== failureEvent || seen.has(name)) return [];
    seen.add(name);
    const slot = instant(slotOf(name));
    return {
      object: { apiVersion: `${type.group}/${type.version}`, kind: type.kind, metadata: { name, namespace } },
      phase: 'failed',
      phaseText: '',
      terminating: false,
      manual: false,
      slot,
      finishedAt: eventTime(event) ?? slot,
      message: [failureEvent, event['note']].filter(Boolean).join(': '),
    };
  });
}
