import { expect, test } from 'vitest';
import { isCovered } from '#app/schedules/covered.ts';
import { cronJobNamed } from '#test/support/given-tick.ts';

test.each([
  [['harbor'], false, true],
  [['shop'], false, false],
  [['shop'], true, true],
])(
  'with the namespaces %j and an own configuration: %s, a command may write in harbor: %s',
  (namespaces, hasConfig, expected) => {
    expect(isCovered({ hasConfig, config: { namespaces } }, cronJobNamed('a', {}))).toBe(expected);
  },
);
