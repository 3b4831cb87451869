import { expect, test } from 'vitest';
import { noteText } from '#health/render/notify/note-text.ts';
import { backupPlan, list } from '#test/support/manifests.ts';
import { runMinutehand } from '#test/support/run-cli.ts';
import { temporaryFolder } from '#test/support/temporary-folder.ts';
import { broken, healthy, notificationFixture, SINK } from './world.ts';

const annotated = (name: string, value: string) => ({ annotations: { [`minutehand.dev/${name}`]: value } });

async function run(object: object, ...args: string[]) {
  const cwd = await temporaryFolder({ 'a.json': list(object) });
  return runMinutehand([...args, '-f', 'a.json', '--now', '2026-06-10T04:00:00Z'], { cwd });
}

test.each([
  ['2026-06-11', 20 * 60],
  ['2026-06-10 08:00', 240],
  ['2026-06-10 08:00 Europe/Berlin', 120],
  ['2026-06-10T08:00:00+03:00', 60],
])('the mute %j ends %d minutes after 04:00 UTC', async (until, minutes) => {
  const { tick } = await notificationFixture();
  const job = [broken('a', annotated('mute', until))];
  expect((await tick(minutes - 1, job)).events).toEqual([]);
  expect((await tick(minutes, job)).events).toEqual(['firing a']);
});

test.each([
  ['alert-after', '1.5h'],
  ['alert-after', '0'],
  ['max-duration', '90min'],
  ['note', 'Ask the shop team'],
])('the annotation %s: %j gets no warning', async (name, value) => {
  for (const command of ['validate', 'status']) {
    const { stdout, stderr } = await run(healthy('a', annotated(name, value)), command);
    expect(stdout + stderr).not.toContain('minutehand.dev/');
  }
});

test.each([
  ['mute', 'in 2d', 'so the schedule is not muted'],
  ['mute', '2026-02-30', 'so the schedule is not muted'],
  ['alert-after', 'soon', 'so it has no effect'],
  ['max-duration', '45', 'has no unit, so it has no effect'],
  ['muted', 'true', 'did you mean minutehand.dev/mute?'],
  ['notes', 'text', 'did you mean minutehand.dev/note?'],
])('validate and status warn about the annotation %s: %j', async (name, value, warning) => {
  const job = healthy('a', annotated(name, value));
  const { stdout, stderr } = await run(job, 'validate');
  expect(stdout + stderr).toContain(warning);
  expect((await run(job, 'status')).stdout).toContain(warning);
  const [row] = JSON.parse((await run(job, 'status', '-o', 'json')).stdout).schedules;
  expect(row).toMatchObject({ health: 'healthy', warnings: [expect.stringContaining(warning)] });
});

test.each([
  ['max-duration', '45'],
  ['note', 'Ask the shop team'],
])("the annotation %s: %j does not stop a Plan's deletions", async (name, value) => {
  const { tick } = await notificationFixture();
  const metadata = { name: 'p', namespace: 'elm', ...annotated(name, value) };
  const { stderr } = await tick(0, [{ ...backupPlan('p', { cron: '0 3 * * *' }), metadata }]);
  expect(stderr).not.toMatch(/why:.*delet/);
});

const RUNBOOK = `https://hackmd.io/@shop/${'Ab3'.repeat(120)}?token=docs#restart`;

test.each(['webhook', 'alertmanager', 'slack', 'ntfy', 'teams', 'telegram', 'discord'])(
  'a sink of the type %s gets the note with its whole URL and without a mention',
  async (type) => {
    const { tick, env, url } = await notificationFixture([{ ...SINK, type }]);
    env.HOOK = `${url}/bot1/sendMessage?chat_id=1`;
    const { requests } = await tick(0, [broken('a', annotated('note', `@channel <!here> see\n${RUNBOOK}`))]);
    const body = String(requests[0]?.body);
    expect(body).toContain(`see ${RUNBOOK}`);
    expect(body).not.toMatch(/@channel|(<|&lt;)!here/);
  },
);

test.each([
  ['https://a.example/@everyone', 'https://a.example/%40everyone'],
  ['<https://a.example|click>', '<\u200bhttps://a.example|click>'],
  ['password: hunter2 https://a.example', 'password: (masked 1) https://a.example'],
  [`${'word '.repeat(100)}https://a.example`, `${'word '.repeat(60)}… https://a.example`],
  [`see https://a.example/${'x'.repeat(800)}`, 'see …'],
])('the note %j is sent as %j', (note, sent) => {
  expect(noteText(note)).toBe(sent);
});

test('a note of many URLs stays short', () => {
  expect(noteText('see https://a.example/page and '.repeat(1000)).length).toBeLessThan(1200);
});
