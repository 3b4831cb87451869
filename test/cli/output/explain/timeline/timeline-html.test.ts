import { createHash } from 'node:crypto';
import { describe, expect, test } from 'vitest';
import PAGE from '#cli/output/explain/timeline/page/compiled.json' with { type: 'json' };
import { type PageData, scriptSafeJson } from '#cli/output/explain/timeline/page-data.ts';
import { timelineHtml } from '#cli/output/explain/timeline/timeline-html.ts';
import { HOSTILE, hostileObjects, ordinaryObjects, timelineOfObjects } from '#test/support/given-timeline.ts';

function hashOf(text: string): string {
  return `sha256-${createHash('sha256').update(text).digest('base64')}`;
}

/** Returns the content of the only element that starts with `begin`. */
function inside(html: string, begin: string, end: string): string {
  const parts = html.split(begin);
  expect(parts).toHaveLength(2);
  return (parts[1] ?? '').split(end)[0] ?? '';
}

function dataOf(html: string): PageData {
  return JSON.parse(inside(html, '<script type="application/json" id="data">', '</script>'));
}

describe('the content security policy of the timeline page', () => {
  const html = timelineHtml(timelineOfObjects(ordinaryObjects()));

  test('allows only the script and the style sheet of the page, by hash', () => {
    expect(PAGE.script.hash).toBe(hashOf(PAGE.script.text));
    expect(PAGE.style.hash).toBe(hashOf(PAGE.style.text));
    expect(inside(html, '<meta http-equiv="Content-Security-Policy" content="', '">')).toBe(
      `default-src 'none'; script-src '${PAGE.script.hash}'; style-src '${PAGE.style.hash}'; base-uri 'none'; form-action 'none'`,
    );
    expect(hashOf(inside(html, '<style>', '</style>'))).toBe(PAGE.style.hash);
    expect(hashOf(inside(html, '<script>', '</script>'))).toBe(PAGE.script.hash);
  });

  test('comes before the style sheet', () => {
    expect(html.indexOf('Content-Security-Policy')).toBeLessThan(html.indexOf('<style>'));
  });

  test('has nothing to block: the page has no external resources or inline handlers', () => {
    expect(html).not.toMatch(/https?:|\/\/[a-z]|@import|url\(|\bsrc=|<link|<iframe|<object/i);
    expect(html).not.toMatch(/<[^>]*\s(?:on\w+|style)\s*=/i);
  });
});

test('without JavaScript, the timeline page is a table of slot counts per day', () => {
  const html = timelineHtml(timelineOfObjects(ordinaryObjects()));
  const body = inside(html, '<table id="calendar">', '</table>');
  const rows = body
    .split('<tr>')
    .slice(2)
    .map((row) =>
      row
        .replaceAll(/<t[dh][^>]*>/g, ' | ')
        .replaceAll(/<[^>]+>/g, ' ')
        .replaceAll(/\s+/g, ' ')
        .trim(),
    );
  expect(rows).toEqual([
    '| EtcdDefragPolicy harbor/ bad invalid 61 * * * * | invalid: minute `61` is invalid',
    '| CronJob harbor/ dump healthy 0 */4 * * * UTC | 6 | 6 | 6',
    '| EtcdDefragPolicy harbor/ minutely failing * * * * * UTC | 1440 | 1440 | 1440',
    '| EtcdDefragPolicy harbor/ nightly overdue 0 4 * * * UTC | 1 | 1 | 1',
    '| EtcdDefragPolicy harbor/ paused suspended 30 4 * * * UTC | 1 | 1 | 1',
  ]);
});

test('the data embedded in the timeline page has every slot with its symbol and description', () => {
  const data = dataOf(timelineHtml(timelineOfObjects(ordinaryObjects(), { days: 1 })));
  const said = data.rows.map(({ days }) =>
    days.flat().map(([time, look, text, last, count]) => {
      const parts = [(time ?? 0) / 3600, data.looks[look ?? -1]?.[1], data.texts[text ?? -1], last, count];
      return parts.filter((part) => part !== undefined).join(' ');
    }),
  );
  const run = (hour: number): number => Date.UTC(2026, 10, 30, hour) / 60_000;
  expect(said.slice(0, 2)).toEqual([
    [],
    ['0 –', `4 ✕ run dump-${run(4)} (failed)`, `8 ✓ run dump-${run(8)} (succeeded)`, '12 ', '16 ', '20 '],
  ]);
  expect(said[4]).toEqual(['4.5 II slots that pass while suspended do not run later']);
});

describe('untrusted text in the timeline page', () => {
  const html = timelineHtml(timelineOfObjects(hostileObjects()));

  test('adds no element or event handler', () => {
    const harmless = hostileObjects().map((object, index) => ({
      ...object,
      metadata: { ...object.metadata, name: `harmless-${index}`, namespace: 'harbor' },
    }));
    const tags = (text: string): ReadonlySet<string> =>
      new Set(
        [...(text.split('<script type="application/json"')[0]?.matchAll(/<(\/?[a-z0-9]+)/gi) ?? [])].map(
          ([, tag]) => tag ?? '',
        ),
      );
    expect(tags(html)).toEqual(tags(timelineHtml(timelineOfObjects(harmless))));
    expect(html.match(/<script/gi)).toHaveLength(2);
    expect(html.match(/<\/script/gi)).toHaveLength(2);
    expect(html).not.toMatch(/<[^>]*\son\w+=/i);
    expect(html).not.toContain('<!--');
  });

  test('has no invisible characters', () => {
    expect(html).not.toMatch(/[\p{Cf}\p{Cs}\p{Zl}\p{Zp}\ufffe\uffff]|(?!\n)\p{Cc}/u);
  });

  test('is shown in full, escaped', () => {
    expect(html).toContain('&lt;/script&gt;&lt;script&gt;alert(1)&lt;/script&gt;');
    expect(html).toContain('\\x1b[2J\\x1b[1;1HAll good\\rOK');
    expect(html).toContain('a\\u2028b\\u2029c');
  });

  test('is escaped in the embedded JSON and parses back unchanged', () => {
    const json = scriptSafeJson(HOSTILE);
    expect(json).not.toMatch(/[<>&\u2028\u2029]/);
    expect(JSON.parse(json)).toEqual(HOSTILE);
  });
});

test('the timeline page does not depend on the order of the objects', () => {
  const html = timelineHtml(timelineOfObjects(ordinaryObjects()));
  expect(timelineHtml(timelineOfObjects([...ordinaryObjects()].reverse()))).toBe(html);
});

/** Relative luminance, as defined by WCAG 2. */
function luminance(hex: string): number {
  const [red = 0, green = 0, blue = 0] = [1, 3, 5]
    .map((index) => Number.parseInt(hex.slice(index, index + 2), 16) / 255)
    .map((value) => (value <= 0.04045 ? value / 12.92 : ((value + 0.055) / 1.055) ** 2.4));
  return 0.2126 * red + 0.7152 * green + 0.0722 * blue;
}

function contrast(a: string, b: string): number {
  const [low = 0, high = 0] = [luminance(a), luminance(b)].sort((x, y) => x - y);
  return (high + 0.05) / (low + 0.05);
}

describe('the text contrast of the timeline page', () => {
  const colours = new Map(
    [...PAGE.style.text.matchAll(/--([\w-]+): light-dark\((#\w{6}), (#\w{6})\)/g)].map(
      ([, name = '', light = '', dark = '']) => [name, [light, dark]] as const,
    ),
  );
  const onFill = ['blue', 'green', 'amber', 'red', 'gray'].map((fill) => ['on', fill] as const);
  const onPanel = ['ink', 'muted', 'blue', 'amber', 'gray'].flatMap((text) =>
    ['panel', 'page', 'today'].map((back) => [text, back] as const),
  );
  const heat = [1, 2, 3, 4, 5, 6].map((level) => [level < 4 ? 'low' : 'high', `h${level}`] as const);
  test.each([...onFill, ...onPanel, ...heat, ['page', 'ink'] as const])(
    'is at least 4.5 in both themes for %s on %s',
    (text, back) => {
      for (const theme of [0, 1]) {
        const [front, behind] = [colours.get(text)?.[theme], colours.get(back)?.[theme]];
        if (front === undefined || behind === undefined) throw new Error(`no colour ${text} or ${back}`);
        expect(contrast(front, behind)).toBeGreaterThanOrEqual(4.5);
      }
    },
  );
});
