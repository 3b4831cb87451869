import { expect, test } from 'vitest';
import { fallbackAnnotations, withAnnotatedAnchor } from '#core/kind/annotated-anchor.ts';

const RULES = {
  anchorAnnotation: { field: 'lastScheduleTime', annotation: 'anchor' },
  statusAnnotations: { consecutiveFailures: 'failures' },
};
const OLD = '2027-03-01T03:00:00Z';
const NEW = '2027-03-02T03:00:00Z';
const STATUS = { lastScheduleTime: NEW, consecutiveFailures: 2 };
const ANNOTATIONS = { anchor: NEW, failures: '2' };

test.each([
  [STATUS, {}, undefined],
  [{}, {}, ANNOTATIONS],
  [{}, ANNOTATIONS, undefined],
  [{}, { ...ANNOTATIONS, anchor: OLD }, { anchor: NEW }],
  [{ lastScheduleTime: NEW }, {}, { failures: '2' }],
])(
  'if the server keeps the status %j beside the annotations %j, a tick adds %j and reads back what it wrote',
  (status, annotations, expected) => {
    const added = fallbackAnnotations(RULES, STATUS, { metadata: { annotations }, status });
    expect(added).toEqual(expected);
    const stored = { metadata: { annotations: { ...annotations, ...added } }, status };
    expect(withAnnotatedAnchor(RULES, stored).status).toEqual(STATUS);
  },
);
