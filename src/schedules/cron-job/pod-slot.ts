import { SLOT_ANNOTATION } from '#core/object/annotations.ts';
import { isObject } from '#core/object/canonical.ts';
import type { Json, JsonObject, KubeObject } from '#core/object/object.ts';
import { textAt, textMembers } from '#core/object/value-at.ts';
import { formatInstant, type Instant } from '#core/time/instant.ts';

const SLOT_FIELD_PATH = `metadata.annotations['${SLOT_ANNOTATION}']`;

/** A `fieldRef` can be in any container's variables, and in a downward API or projected volume. */
function readsSlot(value: Json | undefined): boolean {
  if (Array.isArray(value)) return value.some(readsSlot);
  if (!isObject(value)) return false;
  return textAt(value.fieldRef, 'fieldPath') === SLOT_FIELD_PATH || Object.values(value).some(readsSlot);
}

/** A simulation builds thousands of Jobs from one template. */
const readingTemplates = new WeakMap<JsonObject, boolean>();

/** Copies the slot to the pod template if the pod reads it. Other Jobs keep the template of their CronJob. */
export function withPodSlot(job: KubeObject, slot: Instant): KubeObject {
  const { spec } = job;
  if (!isObject(spec)) return job;
  const { template } = spec;
  if (!isObject(template) || !readingTemplates.getOrInsertComputed(template, () => readsSlot(template.spec)))
    return job;
  const given = isObject(template.metadata) ? template.metadata : {};
  const annotations = { ...textMembers(given.annotations), [SLOT_ANNOTATION]: formatInstant(slot) };
  const metadata = { ...given, annotations };
  return { ...job, spec: { ...spec, template: { ...template, metadata } } };
}
