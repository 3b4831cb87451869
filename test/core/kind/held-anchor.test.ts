import { describe, expect, test } from 'vitest';
import {
  fallbackAnnotations,
  withAnnotatedAnchor,
  withoutAnnotatedAnchor,
} from '#core/kind/annotated-anchor.ts';
import type { Json, KubeObject, ManagedFieldsEntry } from '#core/object/object.ts';

const ANNOTATION = 'example.com/last';
const RULES = { anchorAnnotation: { field: 'last', annotation: ANNOTATION } };
const EARLIER = '2026-06-09T03:00:00Z';
const LATER = '2026-06-10T03:00:00Z';

function object(
  annotation: string | undefined,
  status: Json | undefined,
  managedFields: readonly ManagedFieldsEntry[] = [],
): KubeObject {
  return {
    apiVersion: 'example.com/v1',
    kind: 'Thing',
    metadata: {
      name: 'one',
      managedFields,
      ...(annotation === undefined ? {} : { annotations: { [ANNOTATION]: annotation } }),
    },
    ...(status === undefined ? {} : { status }),
  };
}

describe('an anchor stored in an annotation', () => {
  test.each<[string, string | undefined, Json | undefined, Json | undefined]>([
    ['is used if the status is missing', LATER, undefined, { last: LATER }],
    ['is used if the status is null', LATER, null, { last: LATER }],
    ['is merged with other status fields', LATER, { phase: 'Fine' }, { phase: 'Fine', last: LATER }],
    ['is used if it is later than the anchor in the status', LATER, { last: EARLIER }, { last: LATER }],
    ['is ignored if it is earlier than the anchor in the status', EARLIER, { last: LATER }, { last: LATER }],
    [
      'is ignored if it equals the anchor in the status',
      '2026-06-10T03:00:00+00:00',
      { last: LATER },
      { last: LATER },
    ],
    ['is passed on, not ignored, if it is not a timestamp', 'soon', undefined, { last: 'soon' }],
    ['does not replace an invalid timestamp in the status', LATER, { last: 'soon' }, { last: 'soon' }],
    ['does not replace a status that is not an object', LATER, 'broken', 'broken'],
    [
      'leaves the status unchanged if the annotation is missing',
      undefined,
      { last: EARLIER },
      { last: EARLIER },
    ],
  ])('%s', (_how, annotation, status, wanted) => {
    expect(withAnnotatedAnchor(RULES, object(annotation, status)).status).toEqual(wanted);
  });

  test('is ignored for kinds that do not declare such an annotation', () => {
    const given = object(LATER, { last: EARLIER });
    expect(withAnnotatedAnchor({}, given)).toBe(given);
    expect(withoutAnnotatedAnchor({}, given)).toBe(given);
    expect(fallbackAnnotations({}, { last: LATER }, given)).toBeUndefined();
  });

  test('is removed from the merged status, unless a field manager owns the field or the value differs', () => {
    const whole = withAnnotatedAnchor(RULES, object(LATER, { phase: 'Fine' }));
    expect(withoutAnnotatedAnchor(RULES, whole).status).toEqual({ phase: 'Fine' });
    const record = { manager: 'other', fieldsV1: { 'f:status': { 'f:last': {} } } };
    const written = object(LATER, { last: LATER }, [record]);
    expect(withoutAnnotatedAnchor(RULES, written)).toBe(written);
    const another = object(LATER, { last: EARLIER });
    expect(withoutAnnotatedAnchor(RULES, another)).toBe(another);
  });

  test.each<[string, Json, KubeObject, string | undefined]>([
    ['is written if the server dropped the status', { last: LATER }, object(undefined, undefined), LATER],
    ['is written if the stored anchor is older', { last: LATER }, object(EARLIER, { last: EARLIER }), LATER],
    [
      'is not written if the status has the anchor',
      { last: LATER },
      object(undefined, { last: LATER }),
      undefined,
    ],
    ['is not written again if it is up to date', { last: LATER }, object(LATER, {}), undefined],
    ['is never moved back', { last: EARLIER }, object(LATER, {}), undefined],
    ['is not written if the status write had no anchor', {}, object(undefined, {}), undefined],
  ])('%s', (_how, wanted, written, text) => {
    const fields = wanted as Readonly<Record<string, Json>>;
    const held = fallbackAnnotations(RULES, fields, written);
    expect(held).toEqual(text === undefined ? undefined : { [ANNOTATION]: text });
  });
});
