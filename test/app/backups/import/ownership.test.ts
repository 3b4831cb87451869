import { expect, test } from 'vitest';
import { withOwnership } from '#app/backups/import/ownership.ts';
import { restorePointOf } from '#backups/restore/restore-point.ts';
import { AT, Series } from '#test/backups/support/series.ts';

/** Each letter is the writer of one night. The cluster already owns the Backups with a capital letter. */
test.each([
  ['aabb', {}, 'owned owned owned owned'],
  ['aba', {}, 'refused refused refused'],
  ['aBa', {}, 'refused exists refused'],
  ['aaB', {}, 'owned owned exists'],
  ['cABA', {}, 'owned exists exists exists'],
  ['a', { isForeign: true }, 'refused'],
  ['a', { uri: 's3://other/a.dump' }, 'exists'],
])('import --own of the nights %s with %j gives: %s', (nights, { isForeign, uri }, expected) => {
  const series = new Series();
  for (const letter of nights) {
    const writer = letter.toLowerCase();
    series.nights(1, letter === writer ? { writer, imported: AT } : { writer });
  }
  const artifacts = series.backups
    .map(restorePointOf)
    .map((point) => ({ point, here: point, stored: { uri: uri ?? point.uri } }));
  const found = artifacts.map((artifact) => ({ state: 'exists', backup: artifact.point.object, artifact }));
  const { steps } = withOwnership(found, { artifacts, destinations: [{ isForeign }] });
  expect(steps.map(({ state }) => state).join(' ')).toBe(expected);
});
