import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { runMinutehand } from '#test/support/run-cli.ts';

const URL = 'https://hooks.example/services/SECRET';

test.each([
  ['-f values.yaml', '--values FILE'],
  ['-n shop', "name your jobs' namespace with --jobs-in"],
  ['--set-string a=b', '--values FILE'],
  ['--reset-values', '--set KEY=null'],
  ['--jobs-in Shop', 'Shop'],
  [`--bucket ${URL}`, 'write BUCKET/PREFIX or s3://BUCKET/PREFIX'],
  ['--bucket s3://key:SECRET@vault/live', 'without an endpoint or a login'],
  [URL, 'unexpected argument "https://hooks.example/…"'],
  [`--slak=${URL}`, 'unknown flag --slak'],
  [`--slack ${URL} --slack ${URL}2`, 'is given twice'],
])('install %s exits with 64, says %s, and shows no secret URL', async (line, advice) => {
  const { code, stderr } = await runMinutehand(['install', ...line.split(' ')]);
  expect([code, stderr]).toEqual([64, expect.stringContaining(advice)]);
  expect(stderr).not.toContain('SECRET');
});

test("the chart's loader has no dollar sign, which the kubelet or Flux would expand", () => {
  expect(readFileSync('charts/minutehand/files/loader.cjs', 'utf8')).not.toContain('$');
});
