import { readFile } from 'node:fs/promises';
import { beforeAll, describe, expect, test } from 'vitest';
import { fromJSONSchema, type ZodType } from 'zod';
import { changeNames, loadChange, runChange } from './diff-case.ts';

const NAMES = changeNames();

/** Loaded from the published file, so that the tests cover the file and not its generator. */
let published: ZodType;

beforeAll(async () => {
  published = fromJSONSchema(JSON.parse(await readFile('examples/comparison.schema.json', 'utf8')));
});

describe('diff fixtures', () => {
  test.each(NAMES)('%s prints the expected output and exit code', async (name) => {
    const change = loadChange(name);
    const { code, stdout, stderr } = await runChange(change);
    expect(stdout, change.about).toBe(change.want);
    expect(stderr, change.about).toBe(change.stderr ?? '');
    expect(code, change.about).toBe(change.code);
  });

  test.each(NAMES)(
    '%s prints JSON of the published schema, with mirrored counts if base and head are swapped',
    async (name) => {
      const { base, head, ...change } = loadChange(name);
      const json = { ...change, args: [...(change.args ?? []), '-o', 'json'] };
      const { code, stdout } = await runChange({ ...json, base, head });
      const there = JSON.parse(stdout);
      const read = published.safeParse(there);
      expect(read.success ? [] : read.error.issues).toEqual([]);
      expect(code).toBe(change.code);

      const back = JSON.parse((await runChange({ ...json, base: head, head: base })).stdout);
      expect(back.totals.firingsBefore).toBe(there.totals.firingsAfter);
      expect(back.totals.firingsAfter).toBe(there.totals.firingsBefore);
      expect(back.totals.added).toBe(there.totals.removed);
      for (const { firings } of there.schedules) {
        expect(firings.before - firings.removed.length + firings.added.length).toBe(firings.after);
      }
    },
  );
});
