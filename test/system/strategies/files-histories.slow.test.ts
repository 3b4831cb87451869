/** Plays the histories of lost and harmless changes on real files, and gives the records of the real dump to the rules. */
import { createHash } from 'node:crypto';
import { chmodSync, mkdirSync, rmSync, statSync, truncateSync, utimesSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { DatabaseSync } from 'node:sqlite';
import { setTimeout } from 'node:timers/promises';
import { execa } from 'execa';
import { expect, test } from 'vitest';
import { judgeHistory } from '#test/backups/support/file-verdicts.ts';
import { HISTORIES, play } from '#test/backups/support/file-world.ts';
import { filesSteps } from './files-steps.ts';
import { describeWith, suiteResources } from './pods.ts';

/** Larger claims are scaled down, because the rules compare only ratios. */
const MAX_BYTES = 4e6;

function writeDatabase(path: string, { name, rows }, size: number): void {
  using database = new DatabaseSync(path);
  database.exec('PRAGMA page_size = 512; PRAGMA synchronous = off');
  const prefix = `t${createHash('md5').update(name).digest('hex').slice(0, 4)}`;
  const bytes = Math.ceil(size / rows.reduce((a, b) => a + b));
  for (const [index, count] of rows.entries())
    database.exec(`CREATE TABLE ${prefix}${index} AS
      WITH RECURSIVE n(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n WHERE i < ${count}) SELECT zeroblob(${bytes}) FROM n`);
}

/** Touches only the files that have changed, so that the others keep their change times. */
function update(claim: string, before, after, scale: number): void {
  const [old, wanted] = [new Set(before), new Set(after)];
  for (const { name } of old.difference(wanted)) rmSync(join(claim, name));
  for (const file of wanted.difference(old)) {
    const [path, size] = [join(claim, file.name), Math.ceil(file.size * scale)];
    mkdirSync(dirname(path), { recursive: true });
    if (file.rows || file.isDamaged) writeDatabase(path, { rows: [100], ...file }, size);
    else writeFileSync(path, Buffer.alloc(size, 'x'));
    if (file.isDamaged) truncateSync(path, statSync(path).size - 1024);
    utimesSync(path, file.written, file.written);
  }
}

describeWith(['zstd'], 'the histories of files', async () => {
  const { directory } = await suiteResources();
  const steps = await filesSteps(directory);
  const clock = join(await directory(), 'clock.cjs');
  writeFileSync(
    clock,
    'const real = Date.now, offset = process.env.NOW * 1000 - real(); Date.now = () => real() + offset;',
  );

  async function contentsOf(claim: string, at: number) {
    const work = await directory();
    const env = { NOW: `${at}`, NODE_OPTIONS: `--require ${clock}` };
    const { exitCode, message, contents } = await steps.backUp(claim, { env, work, user: [] });
    expect(exitCode, message).toBe(0);
    rmSync(work, { recursive: true });
    const awk = await execa('awk', ['-f', 'charts/minutehand/scripts/shared/contents.awk'], {
      input: contents,
    });
    return JSON.parse(awk.stdout);
  }

  test.each(HISTORIES)('$name overwrites no survivor, and has no silent or false loss', async (history) => {
    const { backups, mark } = play(history, 2);
    const sizes = backups.map(({ files }) => files.reduce((sum, { size }) => sum + size, 0));
    const scale = Math.min(1, MAX_BYTES / Math.max(...sizes));
    const root = await directory();
    const recorded = [];
    for (const [index, backup] of backups.entries()) {
      const previous = backups[index - 1];
      const claim = join(root, `${backup.volume}`);
      mkdirSync(claim, { recursive: true });
      chmodSync(claim, 0o755);
      // The change times are recorded in seconds.
      if (history.nfs && index === mark) await setTimeout(1100);
      update(claim, previous?.volume === backup.volume ? previous.files : [], backup.files, scale);
      const { identity, ...contents } = await contentsOf(claim, backup.at);
      recorded.push({ ...backup, contents: history.nfs ? contents : { ...contents, identity } });
    }
    rmSync(root, { recursive: true });
    const { faults, lost } = judgeHistory(history, recorded, mark);
    expect(faults).toEqual([]);
    if (history.lost[0] === 'restore') expect(lost).toBe('restore');
  });
});
