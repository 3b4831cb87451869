import { writeFile } from 'node:fs/promises';
import { createServer } from 'node:http';
import { join } from 'node:path';
import { text as readAll } from 'node:stream/consumers';
import { describe, expect, test } from 'vitest';
import { onLoopback } from '#test/support/on-loopback.ts';
import { broken, healthy, notificationFixture, SINK } from './world.ts';

const TOKEN = 'AAHdqTcvCH1vGWJxfSeofSAs0K5PALDsaw';
const HOSTILE = '</pre> ``` @everyone <@1> [a](b) &lt; "\\';
const hostile = (name: string) => ({ ...healthy(name), spec: { ...healthy(name).spec, timeZone: HOSTILE } });

/** Each mock returns the text that a reader sees, and throws for a request that its API's documentation forbids. */
const SERVICES = {
  teams: {
    path: `/workflows/1/triggers/manual/paths/invoke?api-version=1&sp=%2Ftriggers%2Fmanual%2Frun&sig=${TOKEN}`,
    status: 202,
    read(raw: string, url: URL) {
      expect(url.pathname + url.search).toBe(SERVICES.teams.path);
      expect(Buffer.byteLength(raw)).toBeLessThan(28_000);
      const { type, attachments } = JSON.parse(raw);
      const card = {
        contentType: 'application/vnd.microsoft.card.adaptive',
        content: { type: 'AdaptiveCard' },
      };
      expect({ type, attachments }).toMatchObject({ type: 'message', attachments: [card] });
      const blocks = attachments[0].content.body;
      // Only a TextRun is free of Markdown.
      for (const block of blocks)
        expect(block).toMatchObject({ type: 'RichTextBlock', inlines: [{ type: 'TextRun' }] });
      return blocks.map(({ inlines }) => inlines[0].text).join('\n');
    },
  },
  telegram: {
    path: `/bot123456:${TOKEN}/sendMessage?chat_id=-100123`,
    status: 200,
    read(raw: string, url: URL) {
      const { text, parse_mode } = JSON.parse(raw);
      expect([parse_mode, url.searchParams.get('chat_id')]).toEqual(['HTML', '-100123']);
      expect(text).toMatch(/^(\S+ )?<b>[^<>]+<\/b>\n<pre>([^<>&]|&(lt|gt|amp);)+<\/pre>$/);
      const shown = text
        .replace(/<.*?>/g, '')
        .replace(/&(\w+);/g, (_, name) => ({ lt: '<', gt: '>', amp: '&' })[name]);
      expect(shown.length).toBeLessThanOrEqual(4096);
      return shown;
    },
  },
  discord: {
    path: `/api/webhooks/1/${TOKEN}?thread_id=7`,
    status: 200,
    read(raw: string, url: URL) {
      const { content, allowed_mentions } = JSON.parse(raw);
      expect([url.search, allowed_mentions]).toEqual(['?thread_id=7&wait=true', { parse: [] }]);
      expect(content).toMatch(/^(\S+ )?\*\*.+\*\*\n```\n[^`]+\n```$/);
      expect(content.length).toBeLessThanOrEqual(2000);
      return content;
    },
  },
};

async function startService(type: string) {
  const { path, status, read } = SERVICES[type];
  const shown: string[] = [];
  const server = createServer(async (request, response) => {
    try {
      expect(request.headers['content-type']).toBe('application/json');
      shown.push(read(await readAll(request), new URL(request.url, 'http://mock')));
      response.writeHead(status).end();
    } catch (error) {
      response.writeHead(400, { 'Content-Type': 'text/plain' }).end(String(error));
    }
  });
  const env = { HOOK: `http://${await onLoopback(server)}${path}` };
  return { shown, env, world: await notificationFixture([{ ...SINK, type }]) };
}

describe.each(Object.keys(SERVICES))('a sink of the type %s', (type) => {
  test('shows a test message, an alert whose markup stays text, and the recovery', async () => {
    const { shown, env, world } = await startService(type);
    expect((await world.run(['notify', 'test'], { env })).code).toBe(0);
    await world.tick(0, [hostile('a')], [], { env });
    await world.tick(1, [healthy('a')], [], { env });
    expect(shown).toEqual([
      expect.stringContaining('No action is needed'),
      expect.stringMatching(
        /^🔴 .*is invalid.*<\/pre> .{3} @\u200beveryone <\u200b@\u200b1> \[a\]\(b\) &lt;/s,
      ),
      expect.stringMatching(/^✅ .*\/a recovered; its alert \(invalid, Invalid\) lasted 1 min/s),
    ]);
  });

  test('gets 200 alerts in one message within its limit, which counts the rest', async () => {
    const { shown, env, world } = await startService(type);
    await world.tick(
      0,
      Array.from({ length: 200 }, (_, index) => hostile(`job-${index}`)),
      [],
      { env },
    );
    expect(shown).toEqual([
      expect.stringMatching(/200 schedules unhealthy.*are invalid.*more are not shown/s),
    ]);
  });
});

test.each([
  [
    'telegram',
    { ok: false, description: `Too Many Requests for 123456:${TOKEN}`, parameters: { retry_after: 90 } },
  ],
  ['discord', { message: `Too Many Requests for ${TOKEN}`, retry_after: 89.5 }],
])(
  'after a 429 from %s, ticks wait as its body asks, and log the error without the token',
  async (type, error) => {
    const world = await notificationFixture([{ ...SINK, type }]);
    const env = { HOOK: world.url + SERVICES[type].path };
    world.behave({
      status: 429,
      headers: { 'Content-Type': 'application/json' },
      text: JSON.stringify(error),
    });
    const { stdout, stderr } = await world.tick(0, [broken('a')], [], { env });
    expect(stdout + stderr).toMatch(/Too\s+Many\s+Requests/);
    expect(stdout + stderr).not.toContain(TOKEN);
    world.behave('take');
    expect((await world.tick(1, [broken('a')], [], { env })).requests).toHaveLength(0);
    expect((await world.tick(2, [broken('a')], [], { env })).requests).toHaveLength(1);
  },
);

test('a Telegram URL without a chat is reported before any alert, without its token', async () => {
  const world = await notificationFixture([{ ...SINK, type: 'telegram' }]);
  const { stdout, stderr } = await world.tick(0, [healthy('a')], [], {
    env: { HOOK: `${world.url}/bot1:${TOKEN}` },
  });
  expect(stdout + stderr).toContain('sendMessage?chat_id=ID');
  expect(stdout + stderr).not.toContain(TOKEN);
});

describe("a webhook's own body", () => {
  test('gets the variables, and text from an object stays one string', async () => {
    const body = {
      title: '{{ summary }}',
      note: '{{ events[0].message | default: "" }}',
      count: { $json: '{{ events.size }}' },
    };
    const world = await notificationFixture([{ ...SINK, body }]);
    const { requests } = await world.tick(0, [hostile('a')]);
    expect(JSON.parse(String(requests[0].body))).toEqual({
      title: 'Minutehand: 1 schedule unhealthy',
      note: expect.stringContaining('[a](b) &lt;'),
      count: 1,
    });
  });

  test.each([
    ['an open tag', '{% if test %}', 'not closed'],
    ['a misspelled variable of an event', '{% for one in events %}{{ one.nmae }}{% endfor %}', 'nmae'],
    ['an event that a test message lacks', '{{ events[0].name }}', 'without events'],
    ['a tag that reads a file', '{% include "config.yaml" %}', 'include'],
    [
      'JSON without the filter json',
      { $json: '"{% for one in events %}{{ one.cause }}{% endfor %}"' },
      'JSON',
    ],
  ])('with %s fails validate and notify test', async (_name, text, problem) => {
    const world = await notificationFixture([{ ...SINK, body: { text } }]);
    const { code, stdout } = await world.run(['validate', '-f', 'in', '-o', 'json']);
    expect(code).toBe(3);
    expect(JSON.parse(stdout).diagnostics).toMatchObject([
      { code: 'InvalidConfig', what: expect.stringContaining(problem) },
    ]);
    expect((await world.run(['notify', 'test'])).code).toBe(1);
    expect(world.received).toEqual([]);
  });

  test('that is broken is reported by an idle tick, and its alerts arrive once it is corrected', async () => {
    const world = await notificationFixture([{ ...SINK, body: { text: '{{ sumary }}' } }]);
    const idle = await world.tick(0, [healthy('a')]);
    expect([idle.code, idle.stdout + idle.stderr]).toEqual([0, expect.stringContaining('sumary')]);
    expect((await world.tick(1, [broken('a')])).requests).toEqual([]);
    await writeFile(join(world.cwd, 'config.yaml'), JSON.stringify({ notifications: { sinks: [SINK] } }));
    expect((await world.tick(2, [broken('a')])).events).toEqual(['firing a']);
  });

  test('that exceeds the limits with many events is sent without them', async () => {
    const text = '{{ summary }}{% for one in events %}{% for two in events %}.{% endfor %}{% endfor %}';
    const world = await notificationFixture([{ ...SINK, body: { text } }]);
    const { requests } = await world.tick(
      0,
      Array.from({ length: 120 }, (_, index) => broken(`job-${index}`)),
    );
    expect(requests.map(({ body }) => String(body))).toEqual([
      '{"text":"Minutehand: 120 schedules unhealthy"}',
    ]);
  });

  test('on a sink of another type is an invalid configuration', async () => {
    const world = await notificationFixture([{ ...SINK, type: 'slack', body: { text: 'a' } }]);
    expect((await world.run(['notify', 'test'])).stderr).toContain('only the type webhook');
  });
});
