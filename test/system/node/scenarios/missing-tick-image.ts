import { afterAll, expect, test } from 'vitest';
import { IMAGES } from '#test/system/node/images.ts';
import { SYSTEM } from '#test/system/node/support/cluster.ts';
import { helm, minutehand } from '#test/system/node/support/installation.ts';

const [REPOSITORY, TAG] = IMAGES.minutehand.split(':');

function upgrade(values: string): Promise<string> {
  return helm('upgrade', 'charts/minutehand', '--reuse-values', '--no-hooks', `--set=${values}`);
}

async function statusOfTicks(): Promise<unknown> {
  return JSON.parse(await minutehand(`status cronjob/minutehand -n ${SYSTEM} -o json`)).schedules[0];
}

export function defineMissingTickImage(): void {
  afterAll(() => upgrade(`image.tag=${TAG},suspend=true`));

  test('status names the failed pull after a deadline has ended the tick', async () => {
    await upgrade('image.tag=missing,suspend=false');
    await expect.poll(statusOfTicks, { interval: 5000, timeout: 300_000 }).toMatchObject({
      health: 'failing',
      reason: 'RunFailed',
      cause: expect.stringMatching(new RegExp(`pull.*${REPOSITORY}:missing`, 'i')),
    });
  });
}
