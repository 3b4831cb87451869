import { createServer } from 'node:http';
import { expect, test } from 'vitest';
import { SCHEDULE } from '#schedules/snapshot-schedule/resources.ts';
import { openOn } from '#test/store/cluster/support.ts';
import { onLoopback } from '#test/support/on-loopback.ts';

/** Starts a server that returns empty lists with a UTF-8 Warning header, as an API server does. */
async function warning(header: string): Promise<string> {
  const server = createServer((_request, reply) => {
    reply.setHeader('Warning', Buffer.from(header, 'utf8').toString('latin1'));
    reply.setHeader('Content-Type', 'application/json');
    // With a string body, Node would send the headers in the body's encoding.
    reply.end(Buffer.from(JSON.stringify({ kind: 'List', metadata: {}, items: [] })));
  });
  return `http://${await onLoopback(server)}`;
}

test.each([
  ['299 - "uses \\"old\\" words"', ['uses "old" words']],
  ['299 - "größer als erlaubt, 多すぎる"', ['größer als erlaubt, 多すぎる']],
  ['299 - "one", 299 - "two"', ['one', 'two']],
])('the Warning header %s is decoded and reported', async (header, texts) => {
  const store = openOn(await warning(header));
  await store.list(SCHEDULE);
  await store.close();
  const reported = store.diagnostics().map(({ code, severity, what }) => `${severity} ${code}: ${what}`);
  expect(reported).toEqual(texts.map((text) => `warning ServerWarning: the server warns: ${text}`));
});
