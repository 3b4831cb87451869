/** Upgrades the installation that the recorded command makes. */
import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { expect } from 'vitest';
import { VERSION } from '#app/session/version.ts';
import { jsonFacts, missingFacts, NEWEST } from '#test/compatibility/interfaces.ts';
import { unpackProgram } from '#test/compatibility/program.ts';
import { startReceiver } from '#test/support/receiver.ts';
import { type Site, testOnSite } from './site.ts';

const NODE_IMAGE = 'registry.example/node:26';
const VALUES = { notifications: { summary: '0 8 * * 1' } };

/** Runs `install` with JSON output. Without a bundle, it runs the current code. */
async function installAsJson(site: Site, flags: string, bundle?: string) {
  const { code, output, stdout } = await site.minutehand(`install ${flags} -o json`, { bundle });
  expect(code, output).toBe(0);
  return JSON.parse(stdout);
}

/** The site starts ticks only for a command that prints text. */
async function withTicks<T>(site: Site, command: Promise<T>): Promise<T> {
  const hasEnded = command.then(
    () => true,
    () => true,
  );
  while (!(await Promise.race([hasEnded, sleep(3000, false)]))) await site.tick();
  return command;
}

function lostFields(released: unknown, current: unknown): string[] {
  return missingFacts({ install: jsonFacts(released) }, { install: jsonFacts(current) });
}

testOnSite(`what install of ${NEWEST} has made upgrades with its values, and rolls back`, async (site) => {
  const bundle = await unpackProgram(join(site.server.folder, 'released'));
  const { url } = await startReceiver();
  const file = join(site.server.folder, 'values.json');
  await writeFile(file, JSON.stringify(VALUES));
  await site.createNamespace('shop');
  const flags = `--slack ${url}/hook --jobs-in shop --bucket backups/production --values ${file} --set program.image=${NODE_IMAGE}`;

  const releasedPreview = await installAsJson(site, `${flags} --dry-run`, bundle);
  expect(lostFields(releasedPreview, await installAsJson(site, `${flags} --dry-run`))).toEqual([]);

  await installAsJson(site, `${flags} --yes --wait 0s`, bundle);
  const rerun = await withTicks(site, installAsJson(site, '--yes', bundle));
  const values = await site.values();
  const parts = await site.parts();

  const before = await site.state();
  const pinned = 'gcr.io/distroless/nodejs24-debian13:nonroot';
  const onOldNode = await site.minutehand(`install --yes --force-conflicts --set program.image=${pinned}`);
  expect(onOldNode.output).toContain(`program.image is ${pinned}, but the ticks need Node 26`);
  expect(onOldNode.code).not.toBe(0);
  expect(await site.state()).toEqual(before);

  const upgrade = await withTicks(site, installAsJson(site, '--yes --force-conflicts'));
  expect(upgrade).toMatchObject({
    earlierVersion: NEWEST,
    version: VERSION,
    tick: { result: 'succeeded' },
  });
  const { programChecksum, ...settings } = rerun.summary;
  expect(upgrade.summary).toMatchObject(settings);
  expect(upgrade.summary.programChecksum).not.toBe(programChecksum);
  expect(lostFields(rerun, upgrade)).toEqual([]);
  expect(await site.values()).toMatchObject({
    ...values,
    program: { image: NODE_IMAGE, version: VERSION },
  });
  expect((await site.container()).image).toBe(NODE_IMAGE);
  expect(await site.tick()).toContain(`"version":"${VERSION}"`);
  expect(await site.parts()).toEqual(expect.arrayContaining(parts));

  const downgrade = await site.minutehand('install --yes', { bundle });
  expect([downgrade.code, downgrade.output]).toEqual([
    1,
    expect.stringContaining(`has Minutehand ${VERSION}`),
  ]);

  await site.mustHelm('rollback minutehand 2');
  expect(await site.values()).toEqual(values);
  expect(await site.tick()).toContain(`"version":"${NEWEST}"`);
  expect(await site.install()).toContain(`Upgrade Minutehand ${NEWEST} to ${VERSION}`);
});
