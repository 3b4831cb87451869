import { readFileSync } from 'node:fs';
import { execa } from 'execa';
import { describe, expect, test } from 'vitest';
import { parse } from 'yaml';
import { findProgram } from '#test/support/find-program.ts';

/** Argo CD implements Lua 5.1. */
const LUA = findProgram('lua5.1');
const [SCRIPT] = Object.values(parse(readFileSync('examples/argo-cd/argocd-cm.yaml', 'utf8')).data);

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
    const input = `obj = ${object}\nprint((function()\n${SCRIPT}\nend)().status)`;
    expect((await execa(LUA ?? '', ['-'], { input })).stdout).toBe(health);
  });
});
