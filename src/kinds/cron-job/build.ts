import { JOB } from '#api/resources.ts';
import { isObject, textMembers } from '#core/object/canonical.ts';
import type { JsonObject, KubeObject } from '#core/object/object.ts';
import { controllerReference } from '#core/object/owner.ts';
import { apiVersionOf } from '#core/object/resource.ts';
import { runAnnotations } from '#core/run/marks.ts';
import { formatInstant, type Instant } from '#core/time/instant.ts';
import { cachedZone, formatLocal, openZone } from '#core/time/zone.ts';
import { zoneNameProblem } from '#core/time/zone-name.ts';
import { INSTANTIATE, SCHEDULED_TIMESTAMP } from './resources.ts';

/** The suffix is the slot in Unix minutes. */
export function runName(cronJob: string, slot: Instant): string {
  return `${cronJob}-${Math.floor(slot / 60)}`;
}

function templateOf(cronJob: KubeObject): JsonObject {
  const template = isObject(cronJob.spec) ? cronJob.spec.jobTemplate : undefined;
  return isObject(template) ? template : {};
}

/** Uses the offset of `timeZone`, or UTC without one, even if a stored `CRON_TZ=` prefix decides the slots. */
function scheduledTimestamp({ spec }: KubeObject, slot: Instant): string {
  const name = isObject(spec) ? spec.timeZone : undefined;
  if (typeof name !== 'string') return formatInstant(slot);
  const zone = cachedZone(name) ?? (zoneNameProblem(name) === undefined ? openZone(name) : undefined);
  return zone === undefined ? formatInstant(slot) : formatLocal(zone, slot);
}

export function buildRun(cronJob: KubeObject, slot: Instant): KubeObject {
  return jobOf(cronJob, runName(cronJob.metadata.name, slot), (given) => ({
    ...given,
    [SCHEDULED_TIMESTAMP]: scheduledTimestamp(cronJob, slot),
    ...runAnnotations(cronJob, slot),
  }));
}

/**
 * Mirrors `kubectl create job --from`, where the template's annotations take precedence, and adds
 * Minutehand's marker.
 */
export function buildManualRun(cronJob: KubeObject, name: string): KubeObject {
  return jobOf(cronJob, name, (given) => ({
    [INSTANTIATE]: 'manual',
    ...given,
    ...runAnnotations(cronJob, undefined),
  }));
}

type Texts = Readonly<Record<string, string>>;

function jobOf(cronJob: KubeObject, name: string, annotated: (given: Texts) => Texts): KubeObject {
  const { namespace } = cronJob.metadata;
  const template = templateOf(cronJob);
  const metadata = isObject(template.metadata) ? template.metadata : {};
  const labels = textMembers(metadata.labels);
  return {
    apiVersion: apiVersionOf(JOB),
    kind: JOB.kind,
    metadata: {
      name,
      ...(namespace === undefined ? {} : { namespace }),
      ...(Object.keys(labels).length === 0 ? {} : { labels }),
      annotations: annotated(textMembers(metadata.annotations)),
      ownerReferences: [controllerReference(cronJob)],
    },
    spec: template.spec ?? {},
  };
}
