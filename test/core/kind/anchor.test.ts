import { describe, expect, test } from 'vitest';
import { anchorOf } from '#core/kind/anchor.ts';
import type { Json, KubeObject } from '#core/object/object.ts';
import { formatInstant, parseInstant } from '#core/time/instant.ts';

const NOW = parseInstant('2026-06-10T03:00:10Z');

function object(created: Json | undefined, last: Json | undefined): KubeObject {
  const metadata = { name: 'nightly', ...(created === undefined ? {} : { creationTimestamp: created }) };
  const body: Json = {
    apiVersion: 'test/v1',
    kind: 'Schedule',
    metadata,
    status: last === undefined ? {} : { lastScheduleTime: last },
  };
  return JSON.parse(JSON.stringify(body));
}

function shown(created: Json | undefined, last: Json | undefined): string {
  if (NOW === undefined) return '';
  const { at, from, findings, unreadable } = anchorOf(object(created, last), NOW);
  const reported = findings.map(({ code, path }) => `${code} ${path.join('.')}`);
  return [unreadable ? 'unreadable' : `${formatInstant(at)} from ${from}`, ...reported].join(' · ');
}

const CREATED = '2026-06-01T00:00:00Z';

describe('the anchor of a schedule', () => {
  test.each<readonly [string, Json | undefined, Json | undefined, string]>([
    ['is lastScheduleTime', CREATED, '2026-06-09T03:00:00Z', '2026-06-09T03:00:00Z from status'],
    [
      'is lastScheduleTime, even if that precedes the creation',
      CREATED,
      '2026-05-01T03:00:00Z',
      '2026-05-01T03:00:00Z from status',
    ],
    [
      'is the creation time without a lastScheduleTime',
      CREATED,
      undefined,
      '2026-06-01T00:00:00Z from creation',
    ],
    ['is the creation time if lastScheduleTime is null', CREATED, null, '2026-06-01T00:00:00Z from creation'],
    [
      'is the current time if both timestamps are missing',
      undefined,
      undefined,
      '2026-06-10T03:00:10Z from creation',
    ],
    [
      'is the current time if creationTimestamp is null',
      null,
      undefined,
      '2026-06-10T03:00:10Z from creation',
    ],
    [
      'may be a creation time in the future',
      '2026-06-11T00:00:00Z',
      undefined,
      '2026-06-11T00:00:00Z from creation',
    ],
    [
      'is reported as AnchorInFuture if lastScheduleTime is in the future',
      CREATED,
      '2026-06-10T03:00:11Z',
      '2026-06-10T03:00:11Z from status · AnchorInFuture status.lastScheduleTime',
    ],
    [
      'is converted to UTC from a timestamp with an offset',
      CREATED,
      '2026-06-09T05:00:00+02:00',
      '2026-06-09T03:00:00Z from status',
    ],
    ['drops fractional seconds', CREATED, '2026-06-09T03:00:00.999Z', '2026-06-09T03:00:00Z from status'],
    ['accepts a lowercase t and z', CREATED, '2026-06-09t03:00:00z', '2026-06-09T03:00:00Z from status'],
    [
      'is unreadable for a date without a time',
      CREATED,
      '2026-06-09',
      'unreadable · InvalidTimestamp status.lastScheduleTime',
    ],
    [
      'is unreadable for 30 February',
      CREATED,
      '2026-02-30T00:00:00Z',
      'unreadable · InvalidTimestamp status.lastScheduleTime',
    ],
    [
      'is unreadable for a timestamp without a zone',
      CREATED,
      '2026-06-09T03:00:00',
      'unreadable · InvalidTimestamp status.lastScheduleTime',
    ],
    [
      'is unreadable for an empty string',
      CREATED,
      '',
      'unreadable · InvalidTimestamp status.lastScheduleTime',
    ],
    [
      'is unreadable for a number',
      CREATED,
      1_781_060_400,
      'unreadable · InvalidTimestamp status.lastScheduleTime',
    ],
    ['is unreadable for a mapping', CREATED, {}, 'unreadable · InvalidTimestamp status.lastScheduleTime'],
    [
      'is unreadable for an invalid creationTimestamp',
      'yesterday',
      undefined,
      'unreadable · InvalidTimestamp metadata.creationTimestamp',
    ],
  ])('%s', (_name, created, last, wanted) => {
    expect(shown(created, last)).toBe(wanted);
  });
});
