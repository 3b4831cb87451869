import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import {
  KNOWN_ANNOTATIONS,
  PARAMETER_KEY,
  PLAN_ANNOTATIONS,
  USER_ANNOTATIONS,
} from '#core/object/known-keys.ts';

const PAGE = readFileSync('docs/reference/annotations.md', 'utf8');

const ROWS = [...PAGE.matchAll(/^\| (\[?`.*?) \| (.*?) \| (.*?) \| .+ \|$/gm)].map(
  ([, keys = '', writer = '', on = '']) => ({
    names: [...keys.matchAll(/`(.+?)`/g)].map(([, name = '']) => name),
    writer,
    on,
  }),
);

test('the table lists each annotation of the source exactly once, and no other', () => {
  const known = [...KNOWN_ANNOTATIONS, `${PARAMETER_KEY}NAME`, 'restore.NAME'];
  expect(ROWS.flatMap(({ names }) => names).sort()).toEqual(known.sort());
});

test('the table allows on a Plan exactly the annotations that do not stop its deletions', () => {
  const onPlan = ROWS.filter(({ on }) => /\b(Plan|Schedule)\b/.test(on)).flatMap(({ names }) => names);
  expect(onPlan.sort()).toEqual([...PLAN_ANNOTATIONS, `${PARAMETER_KEY}NAME`].sort());
});

test('hints can name exactly the annotations whose first writer in the table is the user', () => {
  const ofUsers = ROWS.filter(({ writer }) => writer.startsWith('You')).flatMap(({ names }) => names);
  expect(ofUsers.sort()).toEqual([...USER_ANNOTATIONS, `${PARAMETER_KEY}NAME`].sort());
});
