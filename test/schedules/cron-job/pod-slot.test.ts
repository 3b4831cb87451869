import { expect, test } from 'vitest';
import type { JsonObject, KubeObject } from '#core/object/object.ts';
import { instant } from '#core/time/instant.ts';
import { buildManualRun, buildRun } from '#schedules/cron-job/runs.ts';
import { cronJob } from '#test/store/fixtures.ts';

const SLOT = '2027-03-02T01:00:00Z';
const AT = instant(Date.parse(SLOT) / 1000);
const fieldRef = { fieldPath: "metadata.annotations['minutehand.dev/slot']" };
const containers = [{ name: 'main', env: [{ name: 'SLOT', valueFrom: { fieldRef } }] }];
const downwardAPI = { items: [{ path: 'slot', fieldRef }] };

function withTemplate(template: JsonObject): KubeObject {
  return cronJob('shop', 'rollup', { spec: { timeZone: 'Asia/Tokyo', jobTemplate: { spec: { template } } } });
}

test.each<[string, JsonObject]>([
  ['a container', { containers }],
  ['an init container', { initContainers: containers }],
  ['a volume', { volumes: [{ downwardAPI }] }],
  ['a projected volume', { volumes: [{ projected: { sources: [{ downwardAPI }] } }] }],
])('a fieldRef in %s gets the slot in UTC, except in a manual run', (_, spec) => {
  const template = { metadata: { labels: { app: 'a' }, annotations: { team: 'b' } }, spec };
  const metadata = { labels: { app: 'a' }, annotations: { team: 'b', 'minutehand.dev/slot': SLOT } };
  expect(buildRun(withTemplate(template), AT).spec).toEqual({ template: { metadata, spec } });
  expect(buildManualRun(withTemplate(template), 'once').spec).toEqual({ template });
});

test.each<JsonObject>([
  { containers: [{ env: [{ name: 'TEXT', value: fieldRef.fieldPath }] }] },
  { volumes: [{ downwardAPI: { items: [{ fieldRef: { fieldPath: 'metadata.annotations' } }] } }] },
])('the template %j does not name the slot, and is unchanged', (spec) => {
  expect(buildRun(withTemplate({ spec }), AT).spec).toEqual({ template: { spec } });
});
