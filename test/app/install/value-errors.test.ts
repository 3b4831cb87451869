import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { valueErrors, withCauses } from '#app/install/value-errors.ts';

const SCHEMA = JSON.parse(readFileSync('charts/minutehand/values.schema.json', 'utf8'));

const NO_UNIT = 'notifications.alertAfter has no unit; use 30m, 30h or 30d, or 30s for seconds';
const NO_DURATION = 'notifications.alertAfter is not a duration; use a value such as 30m';
const NO_NAMESPACE = 'workloadNamespaces[0] has the wrong form; use a value such as my-shop';

function errorsIn(text: string): readonly string[] {
  return valueErrors('values.yaml', text, SCHEMA);
}

test.each([
  ['shard: 2', '1: the chart has no value shard; did you mean "shards"?'],
  ['backups:\n  buckt: x', '2: the chart has no value backups.buckt; did you mean "bucket"?'],
  ['constructor: 1', "1: the chart has no value constructor; remove it; the chart's README lists all values"],
  ['shards: two', '1: shards has the wrong type; write a whole number'],
  ['workloadNamespaces: shop', '1: workloadNamespaces has the wrong type; write a list'],
  ['image: { tag: 1.5 }', '1: image.tag has the wrong type; put the value in quotes'],
  ['notifications: { alertAfter: 30 }', `1: ${NO_UNIT}`],
  ['notifications: { alertAfter: "30" }', `1: ${NO_UNIT}`],
  ['notifications:\n  alertAfter: 30 minutes', `2: ${NO_DURATION}`],
  ['workloadNamespaces: [Shop]', `1: ${NO_NAMESPACE}`],
  [
    'notifications: { cluster: "a b" }',
    '1: notifications.cluster has the wrong form; use a value such as prod-eu',
  ],
  ['handover:\n  - cronjob', '2: handover[0] has an unknown value; did you mean "cronJob"?'],
  [
    'image: { pullPolicy: SECRET }',
    '1: image.pullPolicy has an unknown value; use one of "Always", "IfNotPresent", "Never"',
  ],
])('the values %j give the error %s', (text, error) => {
  expect(errorsIn(text)).toEqual([`values.yaml:${error}`]);
});

test.each([
  ["the chart's defaults", readFileSync('charts/minutehand/values.yaml', 'utf8')],
  ['an empty file', ''],
  ['a removed default', 'image: null'],
  ["Helm's word for false", 'crds: { backupClass: no }'],
])('there is no error in %s', (_, text) => {
  expect(errorsIn(text)).toEqual([]);
});

test.each([
  ["at '/notifications/alertAfter': '30' does not match pattern '^(0|x)?$'", NO_UNIT],
  ["at '/notifications/alertAfter': '30 minutes' does not match pattern '^(0|x)?$'", NO_DURATION],
  ["at '/workloadNamespaces/0': 'Shop' does not match pattern '^x$'", NO_NAMESPACE],
  [
    "at '/config/defaults/grace': got number, want string",
    'config.defaults.grace has no unit; add s, m, h or d',
  ],
  ["at '/image/tag': got number, want string", "at '/image/tag': got number, want string"],
])("Helm's line %s becomes %s", (line, cause) => {
  expect(withCauses(`minutehand:\n- ${line}\n- more`, SCHEMA)).toBe(`minutehand:\n- ${cause}\n- more`);
});
