import { describe, expect, test } from 'vitest';
import { sendPush } from '#net/push.ts';
import { type Received, startReceiver } from '#test/support/receiver.ts';
import { freshTick } from './ticking.ts';

const ESCAPES = '\u001b[31m\u001b]0;title\u0007';

/** A long response that repeats the request's credentials and adds escape sequences and forged log lines. */
function echo({ headers, path }: Received): string {
  const sent = [headers.authorization, headers['x-key'], path].join(' ');
  return `${ESCAPES}sent ${sent}\nerror: forged line\n::error::forged\u202e ${'long '.repeat(100)}`;
}

/** Matches the reason in a delivery failure note. */
const REPORTED = /could not be sent: (the response was 500: .*)$/;

function reasonsIn(lines: readonly string[]): readonly string[] {
  return lines.flatMap((line) => REPORTED.exec(line)?.[1] ?? []);
}

describe('a telemetry receiver that echoes the request', () => {
  test.each(['text', 'json'])(
    'leaks no secret into the %s log, and its response is cut to one line',
    async (format) => {
      const { url, received } = await startReceiver({ status: 500, text: echo });
      const withUser = url.replace('//', '//5ecret-user:5ecret-word@');
      const { code, stdout, stderr } = await freshTick(
        [
          '--log-format',
          format,
          '--ping',
          `${url}/5ecret-id?5ecret=5ecret`,
          '--pushgateway',
          `${withUser}/5ecret-way`,
        ],
        {
          // A busy machine can exceed the real limit of two seconds.
          push: (request) => sendPush({ ...request, timeoutMs: 120_000 }, new AbortController().signal),
          env: {
            OTEL_EXPORTER_OTLP_ENDPOINT: `${url}/5ecret-path`,
            OTEL_EXPORTER_OTLP_HEADERS: 'authorization=Bearer%205ecret-token,x-key=5ecret-key',
          },
        },
      );
      expect([code, received.length]).toEqual([0, 3]);
      expect(received.filter(({ path, headers }) => /5ecret/.test(path + headers['x-key']))).toHaveLength(3);
      const all = stdout + stderr;
      expect(all).not.toContain('5ecret');
      expect(all).not.toContain(btoa('5ecret-user:5ecret-word'));
      expect(all).not.toMatch(/[^\P{C}\n]/u);
      const lines = all.split('\n');
      expect(lines.filter((line) => /^(error|::)/.test(line))).toEqual([]);
      const said =
        format === 'text' ? lines : lines.filter(Boolean).map((line) => String(JSON.parse(line).msg));
      const reasons = reasonsIn(said);
      expect(reasons).toHaveLength(3);
      for (const reason of reasons) {
        expect(reason).toContain('\\x1b[31m\\x1b]0;title\\x07sent ');
        expect(reason).toContain('***');
        expect(reason).toContain('\\nerror: forged line');
        expect([...reason].length).toBe(200);
      }
    },
  );
});
