import type { Settings } from '#core/kind/kind.ts';
import type { TimingSource } from '#core/model/timing-source.ts';
import { DST_ANNOTATION } from '#core/object/annotations.ts';
import type { KubeObject } from '#core/object/object.ts';
import { DIALECTS, type DstRule } from '#core/slot/dialect.ts';
import type { Instant } from '#core/time/instant.ts';
import type { CronJobSpec } from './schema.ts';

/** Only managed CronJobs can opt in to the `safe` rule, because the built-in controller does not support it. */
function dstOf(object: KubeObject, settings: Settings, managed: boolean): DstRule {
  const asked = managed && object.metadata.annotations?.[DST_ANNOTATION] === 'safe';
  return settings.dst === 'safe' || asked ? 'safe' : 'clean';
}

/** `timeZone` defaults to the configured zone, then UTC. `@every` counts from the anchor. */
export function timingOf(
  object: KubeObject,
  spec: Pick<CronJobSpec, 'schedule' | 'timeZone'>,
  anchor: Instant,
  context: { readonly settings: Settings; readonly managed: boolean },
): TimingSource {
  return {
    expression: spec.schedule,
    expressionPath: ['spec', 'schedule'],
    dialect: DIALECTS.kubernetes,
    zone: spec.timeZone ?? context.settings.defaultTimeZone,
    zonePath: ['spec', 'timeZone'],
    dst: dstOf(object, context.settings, context.managed),
    every: anchor,
    allowStoredPrefix: true,
  };
}
