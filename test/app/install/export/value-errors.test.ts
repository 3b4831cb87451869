import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { valueErrors } from '#app/install/export/value-errors.ts';

const SCHEMA = JSON.parse(readFileSync('charts/minutehand/values.schema.json', 'utf8'));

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
