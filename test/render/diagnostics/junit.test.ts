import { parseXml, XmlElement } from '@rgrove/parse-xml';
import { describe, expect, test } from 'vitest';
import type { Diagnostic } from '#core/model/diagnostic.ts';
import { type CheckedObject, junitText } from '#render/diagnostics/junit.ts';
import { repositoryPaths } from '#render/diagnostics/repository-path.ts';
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

const pathOf = repositoryPaths({ root: '/clone' });

const CHECKED: readonly CheckedObject[] = [
  { object: DUMP, file: 'jobs/dump.yaml' },
  { object: { ...DUMP, name: 'fine' }, file: 'jobs/dump.yaml' },
];

/** Returns the root element. Throws if the XML is not well-formed. */
function parsed(diagnostics: readonly Diagnostic[], checked = CHECKED): XmlElement {
  const { root } = parseXml(junitText(diagnostics, { verb: 'validate', pathOf, checked }));
  if (root === null) throw new Error('the document has no root');
  return root;
}

function below(element: XmlElement, name: string): readonly XmlElement[] {
  const children = element.children.filter((child) => child instanceof XmlElement);
  return children.flatMap((child) => [...(child.name === name ? [child] : []), ...below(child, name)]);
}

test('in JUnit, errors fail the test case of their object, and warnings go to its system-out', () => {
  const second: Diagnostic = {
    ...BAD_MINUTE,
    code: 'InvalidField',
    place: placeAt(13, 1),
    what: 'spec.x is odd',
  };
  expect(
    junitText([UNKNOWN_FIELD, second, BAD_MINUTE], { verb: 'validate', pathOf, checked: CHECKED }),
  ).toBe(`<?xml version="1.0" encoding="UTF-8"?>
<testsuites name="minutehand validate" tests="2" failures="1" errors="0" skipped="0">
  <testsuite name="jobs/dump.yaml" tests="2" failures="1" errors="0" skipped="0">
    <testcase name="CronJob harbor/dump" classname="jobs/dump.yaml" file="jobs/dump.yaml">
      <failure message="minute \`61\` is invalid (and 1 more)" type="InvalidSchedule">jobs/dump.yaml:12:13: error InvalidSchedule: minute \`61\` is invalid
  why: \`61\` is not in 0 to 59
  fix: write a value from 0 to 59
jobs/dump.yaml:13:1: error InvalidField: spec.x is odd
  why: \`61\` is not in 0 to 59
  fix: write a value from 0 to 59</failure>
      <system-out>jobs/dump.yaml:9:3: warning UnknownField: spec.paused is not a field of CronJob</system-out>
    </testcase>
    <testcase name="CronJob harbor/fine" classname="jobs/dump.yaml" file="jobs/dump.yaml"/>
  </testsuite>
</testsuites>
`);
});

test('in JUnit, a finding without an object gets its own test case', () => {
  const file: Diagnostic = {
    code: 'InvalidYaml',
    severity: 'error',
    place: placeAt(1, 1, 'b.yaml'),
    what: 'odd',
  };
  const none: Diagnostic = { code: 'ListUnreadable', severity: 'error', what: 'jobs could not be read' };
  const own: Diagnostic = { code: 'NameTaken', severity: 'error', object: DUMP, what: 'the name is taken' };
  const cases = below(parsed([file, none, own]), 'testcase').map(({ attributes, children }) => [
    attributes['classname'],
    attributes['name'],
    children.length > 0,
  ]);
  expect(cases).toEqual([
    ['b.yaml', 'the file as a whole', true],
    ['jobs/dump.yaml', 'CronJob harbor/dump', true],
    ['jobs/dump.yaml', 'CronJob harbor/fine', false],
    ['the run', 'the file as a whole', true],
  ]);
});

test('JUnit file names are relative to the repository root', () => {
  const finding = { ...BAD_MINUTE, place: placeAt(1, 1, '/clone/jobs/dump.yaml') };
  const suites = below(parsed([finding]), 'testsuite').map(({ attributes }) => attributes['name']);
  expect(suites).toEqual(['jobs/dump.yaml']);
  expect(parsed([{ ...BAD_MINUTE, place: placeAt(1, 1, '-') }], []).text).toContain('-:1:1: error');
});

test('JUnit has zero tests if nothing was checked or found', () => {
  expect(parsed([], []).attributes).toMatchObject({ tests: '0', failures: '0' });
});

test('JUnit output does not depend on the order of findings', () => {
  const text = (diagnostics: readonly Diagnostic[], checked: readonly CheckedObject[]): string =>
    junitText(diagnostics, { verb: 'validate', pathOf, checked });
  const all = [BAD_MINUTE, UNKNOWN_FIELD, ...SECRET_FINDINGS];
  expect(text([...all].reverse(), [...CHECKED].reverse())).toBe(text(all, CHECKED));
});

describe('untrusted text in JUnit', () => {
  test.each(HOSTILE_TEXTS)('%j adds no element and leaves the XML well-formed', (text) => {
    const hostile = hostileFinding(text);
    const checked = [{ object: { ...DUMP, name: text }, file: `jobs/${text}.yaml` }];
    const root = parsed([hostile, { ...hostile, severity: 'warning' }], checked);
    const elements = ['testsuite', 'testcase', 'failure', 'system-out'].map(
      (name) => below(root, name).length,
    );
    expect(elements).toEqual([1, 1, 1, 1]);
    expect(below(root, 'failure')[0]?.children).toHaveLength(1);
    expect(root.text).not.toMatch(/(?!\n)[\p{Cc}\p{Cf}\p{Cs}\ufffe\uffff]/u);
  });

  test('cannot attach a local file with [[ATTACHMENT]]', () => {
    const text = junitText([hostileFinding('[[ATTACHMENT|/etc/passwd]]')], {
      verb: 'validate',
      pathOf,
      checked: [],
    });
    expect(text).not.toContain('[[');
    expect(text).toContain('[\\x5bATTACHMENT');
  });

  test('has its secrets masked', () => {
    const text = junitText(SECRET_FINDINGS, { verb: 'validate', pathOf, checked: CHECKED });
    for (const secret of SECRETS) expect(text).not.toContain(secret);
    expect(text).toContain('(masked 1)');
  });
});
