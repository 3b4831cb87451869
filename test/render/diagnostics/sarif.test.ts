import { describe, expect, test } from 'vitest';
import type { Diagnostic } from '#core/model/diagnostic.ts';
import { repositoryPaths } from '#render/diagnostics/repository-path.ts';
import { type SarifLimits, sarifText } from '#render/diagnostics/sarif.ts';
import {
  BAD_MINUTE,
  DUMP,
  HOSTILE_TEXTS,
  hostileFinding,
  placeAt,
  SECRET_FINDINGS,
  SECRETS,
  UNKNOWN_FIELD,
} from '#test/render/findings.ts';
import { sarifErrors } from '#test/support/sarif-schema.ts';

interface Message {
  readonly text: string;
}

interface Result {
  readonly ruleId: string;
  readonly ruleIndex: number;
  readonly level: string;
  readonly message: Message;
  readonly locations: readonly {
    readonly physicalLocation: {
      readonly artifactLocation: { readonly uri: string };
      readonly region: { readonly startLine: number; readonly startColumn: number };
    };
  }[];
  readonly partialFingerprints: Readonly<Record<string, string>>;
}

interface Run {
  readonly tool: {
    readonly driver: { readonly rules: readonly { readonly id: string; readonly help: Message }[] };
  };
  readonly results: readonly Result[];
  readonly invocations: readonly {
    readonly toolExecutionNotifications?: readonly { readonly level: string; readonly message: Message }[];
  }[];
}

function render(diagnostics: readonly Diagnostic[], limits?: SarifLimits): { text: string; run: Run } {
  const text = sarifText(diagnostics, {
    version: '0.2.0',
    verb: 'validate',
    pathOf: repositoryPaths({ root: '/clone' }),
    ...(limits === undefined ? {} : { limits }),
  });
  const log = JSON.parse(text);
  expect(sarifErrors(log)).toEqual([]);
  return { text, run: log.runs[0] };
}

function urisOf({ results }: Run): readonly string[] {
  return results.map(({ locations }) => locations[0]?.physicalLocation.artifactLocation.uri ?? '');
}

function notificationsOf({ invocations }: Run): readonly string[] {
  return (invocations[0]?.toolExecutionNotifications ?? []).map(({ message }) => message.text);
}

test('the SARIF schema used by these tests rejects invalid documents', () => {
  expect(sarifErrors({ version: '2.1.0', runs: [{ tool: { driver: {} } }] })).not.toEqual([]);
  expect(
    sarifErrors({ version: '2.1.0', runs: [{ tool: { driver: { name: 'a' } }, results: [{}] }] }),
  ).not.toEqual([]);
});

test('a finding becomes a SARIF result with its rule, level, message and location', () => {
  const { run } = render([UNKNOWN_FIELD, BAD_MINUTE]);
  expect(run.results).toMatchObject([
    {
      ruleId: 'InvalidSchedule',
      ruleIndex: 0,
      level: 'error',
      message: {
        text: 'minute `61` is invalid\nwhy: `61` is not in 0 to 59\nfix: write a value from 0 to 59',
      },
      locations: [
        {
          physicalLocation: {
            artifactLocation: { uri: 'jobs/dump.yaml' },
            region: { startLine: 12, startColumn: 13 },
          },
          logicalLocations: [{ name: 'dump', fullyQualifiedName: 'batch/CronJob/harbor/dump' }],
        },
      ],
    },
    { ruleId: 'UnknownField', ruleIndex: 1, level: 'warning' },
  ]);
  expect(run.tool.driver.rules.map(({ id }) => id)).toEqual(['InvalidSchedule', 'UnknownField']);
  expect(run.tool.driver.rules[0]?.help.text).toBe('The schedule is invalid and never fires.');
});

test('no findings produce a SARIF run without results', () => {
  const { run } = render([]);
  expect({ results: run.results, notifications: notificationsOf(run) }).toEqual({
    results: [],
    notifications: [],
  });
});

test('SARIF output does not depend on the order of findings', () => {
  const all = [BAD_MINUTE, UNKNOWN_FIELD, ...SECRET_FINDINGS];
  expect(render([...all].reverse()).text).toBe(render(all).text);
});

describe('the SARIF fingerprint of a finding', () => {
  const of = (diagnostics: readonly Diagnostic[]): readonly string[] =>
    render(diagnostics).run.results.map(({ partialFingerprints }) =>
      Object.values(partialFingerprints).join(),
    );

  test('is unchanged when the finding moves to another line or file', () => {
    expect(of([{ ...BAD_MINUTE, place: placeAt(99, 1) }])).toEqual(of([BAD_MINUTE]));
    expect(of([{ ...BAD_MINUTE, place: placeAt(12, 13, 'moved.yaml') }])).toEqual(of([BAD_MINUTE]));
  });

  test('differs for another field, object or code, and for a second finding on the same field', () => {
    const others = [
      BAD_MINUTE,
      { ...BAD_MINUTE, path: ['spec', 'timeZone'] },
      { ...BAD_MINUTE, object: { ...DUMP, name: 'other' } },
      { ...BAD_MINUTE, code: 'NeverFires' as const },
      { ...BAD_MINUTE, what: 'hour `61` is invalid' },
      { ...BAD_MINUTE, object: undefined },
    ].map(({ object, ...rest }) => (object === undefined ? rest : { ...rest, object }));
    expect(new Set(of(others)).size).toBe(others.length);
  });
});

describe('SARIF file paths', () => {
  const uriOf = (file: string): readonly string[] =>
    urisOf(render([{ ...BAD_MINUTE, place: placeAt(1, 1, file) }]).run);

  test.each([
    ['jobs/a b.yaml', 'jobs/a%20b.yaml'],
    ['c:d.yaml', 'c%3Ad.yaml'],
    ['a?b#c%20.yaml', 'a%3Fb%23c%2520.yaml'],
    ['日本.yaml', '%E6%97%A5%E6%9C%AC.yaml'],
    ['./jobs//x/../a.yaml', 'jobs/a.yaml'],
    ['/clone/jobs/a.yaml', 'jobs/a.yaml'],
    ['a\ud800.yaml', 'a%EF%BF%BD.yaml'],
  ])('%s becomes the URI %s', (file, uri) => {
    expect(uriOf(file)).toEqual([uri]);
  });

  test.each(['-', '/etc/a.yaml', '../a.yaml', '/elsewhere/a.yaml'])(
    'a finding in %s, outside the repository, becomes a notification instead of a result',
    (file) => {
      const { run, text } = render([{ ...BAD_MINUTE, place: placeAt(1, 1, file) }]);
      expect(run.results).toEqual([]);
      expect(notificationsOf(run)).toEqual([expect.stringContaining('minute `61` is invalid')]);
      expect(text).not.toContain('/etc');
      expect(text).not.toContain('/home');
    },
  );

  test('a file from a Git revision maps to a repository path only for the head revision', () => {
    const files = ['feature:jobs/a.yaml', 'main:jobs/a.yaml', 'jobs/a.yaml'];
    const paths = (given: { head?: string; base?: string }): readonly (string | undefined)[] =>
      files.map((file) => repositoryPaths({ root: '/w', ...given })(placeAt(1, 1, file)));
    expect(paths({ head: 'feature', base: 'main' })).toEqual(['jobs/a.yaml', undefined, undefined]);
    expect(paths({ base: 'main' })).toEqual(['feature:jobs/a.yaml', undefined, 'jobs/a.yaml']);
  });
});

describe('SARIF upload limits', () => {
  const many = Array.from(
    { length: 100 },
    (_, index): Diagnostic => ({
      ...UNKNOWN_FIELD,
      severity: index === 99 ? 'error' : 'warning',
      place: placeAt(index + 1),
    }),
  );

  test('drop the least severe results over the count limit, with a notification', () => {
    const { run } = render(many, { results: 10, bytes: 1_000_000 });
    expect(run.results.map(({ level }) => level)).toEqual(['error', ...Array(9).fill('warning')]);
    expect(notificationsOf(run)).toEqual([
      '90 findings of 100 are omitted, least severe first, to fit the upload limit',
    ]);
  });

  test('drop results to stay within the size limit', () => {
    const large = many.map((one) => ({ ...one, why: '日本'.repeat(200) }));
    const { run, text } = render(large, { results: 1_000, bytes: 40_000 });
    expect(new TextEncoder().encode(text).length).toBeLessThanOrEqual(40_000);
    expect(run.results.length).toBeGreaterThan(10);
    expect(notificationsOf(run)).toHaveLength(1);
  });

  test('allow 25,000 results by default', () => {
    const short = Array.from(
      { length: 25_001 },
      (_, index): Diagnostic => ({
        code: 'UnknownField',
        severity: 'warning',
        place: placeAt(index + 1, 1, 'a.yaml'),
        what: 'x',
      }),
    );
    const { run, text } = render(short);
    expect(run.results).toHaveLength(25_000);
    expect(text.length).toBeLessThan(10_000_000);
    expect(notificationsOf(run)).toHaveLength(1);
  });
});

test.each(HOSTILE_TEXTS)('the hostile text %j adds no link or control character to SARIF', (text) => {
  const { run, text: bytes } = render([hostileFinding(text)]);
  expect(bytes).not.toMatch(/(?!\n)[\p{Cc}\p{Cf}\p{Cs}]/u);
  const shown = [...run.results.map(({ message }) => message.text), ...notificationsOf(run)].join();
  expect(shown).not.toMatch(/(?<!\\)\[[^[\]]*\]\(/);
});

test('SARIF output masks secrets', () => {
  const { text } = render(SECRET_FINDINGS);
  for (const secret of SECRETS) expect(text).not.toContain(secret);
  expect(text).toContain('(masked 1)');
});
