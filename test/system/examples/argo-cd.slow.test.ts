import { readFileSync } from 'node:fs';
import { execa } from 'execa';
import { describe, expect, test } from 'vitest';
import { parse } from 'yaml';
import { findProgram } from '#test/support/find-program.ts';

/** Argo CD implements Lua 5.1. */
const LUA = findProgram('lua5.1');
const keysOf = (file: string) => parse(readFileSync(file, 'utf8')).data;
const KEYS = keysOf('examples/argo-cd/argocd-cm.yaml');
const CRON_JOB = 'resource.customizations.health.batch_CronJob';
const PLAN = 'resource.customizations.health.backups.cozystack.io_Plan';

/** Argo CD does not load the libraries string, math and io for the scripts in its ConfigMap. */
async function healthOf(key: string, object: string) {
  const sandbox = 'getmetatable("").__index = nil; string = nil; math = nil; io = nil; os = nil';
  const input = `${sandbox}\nobj = ${object}\nlocal hs = (function()\n${KEYS[key]}\nend)()\nprint(hs.status, hs.message)`;
  const [status, message] = (await execa(LUA ?? '', ['-'], { input })).stdout.split('\t');
  return { status, message };
}

const HANDED_OVER = '["minutehand.dev/scheduler"] = "minutehand"';
const STARTED = 'lastScheduleTime = "2027-01-12T03:00:00Z"';
const FAILED = `{${STARTED}, lastSuccessfulTime = "2027-01-11T03:01:00Z"}`;

describe.skipIf(!LUA)("Argo CD's health check for CronJobs (needs lua5.1)", () => {
  test.each([
    ['Degraded', 'true', `{${HANDED_OVER}}`, FAILED],
    ['Degraded', 'true', `{${HANDED_OVER}}`, `{${STARTED}}`],
    ['Degraded', 'false', 'nil', FAILED],
    ['Healthy', 'true', 'nil', FAILED],
    ['Healthy', 'true', `{${HANDED_OVER}, ["minutehand.dev/suspend"] = "true"}`, FAILED],
    ['Healthy', 'true', `{${HANDED_OVER}}`, `{${STARTED}, lastSuccessfulTime = "2027-01-12T03:01:00Z"}`],
    ['Healthy', 'true', `{${HANDED_OVER}}`, `{${STARTED}, active = {{name = "a"}}}`],
    ['Healthy', 'true', `{${HANDED_OVER}}`, 'nil'],
  ])('is %s with suspend %s, annotations %s and status %s', async (health, suspend, annotations, status) => {
    const object = `{metadata = {annotations = ${annotations}}, spec = {suspend = ${suspend}}, status = ${status}}`;
    expect((await healthOf(CRON_JOB, object)).status).toBe(health);
  });
});

const condition = (type: string, status: string, generation = '2') =>
  `{type = "${type}", status = "${status}", observedGeneration = ${generation}, message = "${type} is ${status}"}`;
const conditions = (...items: string[]) => `{conditions = {${items.join(', ')}}}`;
const UNREPORTED = 'The health of this version of the Plan is not reported';

describe.skipIf(!LUA)("Argo CD's health check for Plans (needs lua5.1)", () => {
  test.each([
    ['Degraded', 'Healthy is False', conditions(condition('Error', 'False'), condition('Healthy', 'False'))],
    ['Degraded', 'Error is True', conditions(condition('Healthy', 'True'), condition('Error', 'True'))],
    ['Degraded', 'Error is True', conditions(condition('Error', 'True', 'nil'))],
    ['Healthy', 'Healthy is True', conditions(condition('Healthy', 'True'))],
    ['Healthy', 'Healthy is Unknown', conditions(condition('Healthy', 'Unknown'))],
    ['Healthy', UNREPORTED, conditions(condition('Healthy', 'True', '1'))],
    ['Healthy', UNREPORTED, conditions(condition('Healthy', 'False', '1'), condition('Error', 'True', '1'))],
    ['Healthy', UNREPORTED, '{}'],
    ['Healthy', UNREPORTED, 'nil'],
  ])('is %s (%s) in generation 2 with the status %s', async (status, message, stored) => {
    expect(await healthOf(PLAN, `{metadata = {generation = 2}, status = ${stored}}`)).toEqual({
      status,
      message,
    });
  });

  test('a failing Plan is Healthy once it is suspended', async () => {
    const metadata = '{generation = 2, annotations = {["minutehand.dev/suspend"] = "true"}}';
    const plan = `{metadata = ${metadata}, status = ${conditions(condition('Healthy', 'False'))}}`;
    expect((await healthOf(PLAN, plan)).status).toBe('Healthy');
  });

  test('the example repository has the same script', () => {
    expect(keysOf('examples/gitops/argo-cd/argocd-cm.patch.yaml')).toEqual({ [PLAN]: KEYS[PLAN] });
  });
});
