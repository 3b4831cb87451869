import { describe, expect, test } from 'vitest';
import { timelineHtml } from '#cli/output/explain/timeline/timeline-html.ts';
import { timelineSvg } from '#cli/output/explain/timeline/timeline-svg.ts';
import { policy } from '#test/support/given-tick.ts';
import { hostileObjects, ordinaryObjects, timelineOfObjects } from '#test/support/given-timeline.ts';

/** Returns the names of unclosed or unopened elements. */
function unbalanced(svg: string): readonly string[] {
  const open: string[] = [];
  const odd: string[] = [];
  for (const [, slash, name = '', alone] of svg.matchAll(
    /<(\/?)([a-z]+)(?:\s[\w-]+(?::\w+)?="[^"<]*")*\s*(\/?)>/gi,
  )) {
    if (alone === '/') continue;
    if (slash === '') open.push(name);
    else if (open.pop() !== name) odd.push(name);
  }
  return [...odd, ...open];
}

const SVG = timelineSvg(timelineOfObjects(ordinaryObjects()));

test('the timeline SVG has a title, a description and its labels as text elements', () => {
  expect(SVG).toMatch(
    /^<svg xmlns="http:\/\/www\.w3\.org\/2000\/svg" [^>]* role="img" aria-labelledby="title description">\n/,
  );
  expect(SVG).toContain('<title id="title">Timeline: Mon 30 Nov 2026 to Wed 2 Dec 2026, UTC</title>');
  expect(SVG).toMatch(
    /<desc id="description">5 schedules, [\d,]+ slots\. [\d,]+ starts in all, at most 3 in the same minute, /,
  );
  expect(SVG).toContain('>EtcdDefragPolicy harbor/nightly</text>');
  expect(SVG).toContain('>invalid: minute `61` is invalid</text>');
  expect(unbalanced(SVG)).toEqual([]);
});

test('the timeline SVG of three days fits the width of a page', () => {
  expect(Number(/ width="(\d+)"/.exec(SVG)[1])).toBeLessThan(950);
});

test('the timeline does not repeat the zone of a CRON_TZ prefix', () => {
  const objects = [
    policy('prefixed', { schedule: 'CRON_TZ=Europe/Berlin 0 3 * * *' }),
    policy('plain', { schedule: '0 4 * * *' }),
  ];
  const timeline = timelineOfObjects(objects);
  for (const picture of [timelineSvg(timeline), timelineHtml(timeline)]) {
    expect(picture).toMatch(/CRON_TZ=Europe\/Berlin 0 3 \* \* \*</);
    expect(picture).toMatch(/[^=]0 4 \* \* \* UTC</);
  }
});

test('the timeline SVG has a legend for bars and colours', () => {
  expect(SVG).toContain('>a bar with a number: that many slots</text>');
  expect(SVG).toContain('minutes across; the stronger the colour the more, 3 at most</text>');
});

test('each slot in the timeline SVG has a tooltip with its time and outcome', () => {
  expect(SVG).toContain('<title>Mon 2026-11-30 04:00 UTC: its run failed; run dump-');
  expect(SVG).toContain('<title>Mon 2026-11-30 12:00 UTC: upcoming</title>');
  expect(SVG).toContain(
    '<title>Tue 2026-12-01 00:00 UTC to Tue 2026-12-01 23:59 UTC: upcoming; 1,440 slots, every 1 min</title>',
  );
});

test('the timeline SVG has no scripts or external resources', () => {
  expect(SVG.replace('http://www.w3.org/2000/svg', '')).not.toMatch(
    /https?:|<script|href|url\(|@import|<image|<use/i,
  );
  expect(SVG).not.toMatch(/<[^>]*\s(?:on\w+|style)\s*=/i);
});

describe('untrusted text in the timeline SVG', () => {
  const svg = timelineSvg(timelineOfObjects(hostileObjects()));

  test('adds no element or event handler', () => {
    const tags = new Set([...svg.matchAll(/<\/?([a-z]+)/gi)].map(([, tag]) => tag));
    const allowed = new Set(['svg', 'title', 'desc', 'style', 'rect', 'text', 'line', 'g', 'circle', 'path']);
    expect([...tags].filter((tag) => !allowed.has(tag ?? ''))).toEqual([]);
    expect(unbalanced(svg)).toEqual([]);
    expect(svg).not.toMatch(/<[^>]*\son\w+=/i);
  });

  test('has no invisible characters or unescaped ampersands', () => {
    expect(svg).not.toMatch(/[\p{Cf}\p{Cs}\p{Zl}\p{Zp}\ufffe\uffff]|(?!\n)\p{Cc}/u);
    expect(svg.replaceAll(/&(?:amp|lt|gt|quot|#39);/g, '')).not.toContain('&');
  });
});

test('the timeline SVG says so if no schedule could be read', () => {
  const svg = timelineSvg(timelineOfObjects([]), { failedReads: true });
  expect(svg).toContain('No schedule could be read, so nothing was evaluated.</desc>');
  expect(unbalanced(svg)).toEqual([]);
});
