import { expect, test } from 'vitest';
import { chooseOfPlan } from '#app/backups/files/download-choice.ts';
import { PASSED, Series } from '#test/backups/support/series.ts';
import { memoryStore } from '#test/fakes/memory-store.ts';

async function chosenDay(series, objects) {
  const { settings, now } = series.input;
  const store = memoryStore({ now });
  for (const object of objects) store.put(object);
  const session = { store, settings, now, options: { namespace: 'shop' }, selection: {}, notices: [] };
  const { backup } = await chooseOfPlan(session, 'db', {});
  return backup && series.label(backup.key.name);
}

test('for a Plan that has accepted a loss, download chooses the newest Backup', async () => {
  const series = new Series().nights(1).nights(1, { size: 10_000 }).accept();
  expect(await chosenDay(series, series.objects)).toBe('2');
});

test('for a deleted Plan whose application had changed, download chooses the newest Backup', async () => {
  const series = new Series().nights(2);
  series.backups[0].spec.applicationRef = { apiGroup: 'apps', kind: 'StatefulSet', name: 'old' };
  expect(await chosenDay(series, series.backups)).toBe('2');
});

test('download does not choose a Backup that was taken after a restore had failed halfway', async () => {
  const series = new Series().nights(1, PASSED).restore(0, 'Failed').nights(1);
  expect(await chosenDay(series, series.objects)).toBe('1');
});
