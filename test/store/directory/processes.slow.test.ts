import type { ChildProcess } from 'node:child_process';
import { execFile, spawn } from 'node:child_process';
import { once } from 'node:events';
import { chmod, mkdir, mkdtemp, readdir, readFile, rm, writeFile } from 'node:fs/promises';
import { hostname, tmpdir } from 'node:os';
import { join } from 'node:path';
import { execPath, pid } from 'node:process';
import { createInterface } from 'node:readline';
import { fileURLToPath } from 'node:url';
import { promisify } from 'node:util';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { formatInstant, instant } from '#core/time/instant.ts';
import { isHolderDead, newLockHolderId } from '#store/directory/files/holder.ts';
import { runTick } from './process/run-tick.ts';

function script(name: string): string {
  return fileURLToPath(new URL(`./process/${name}`, import.meta.url));
}

let base = '';

beforeAll(async () => {
  base = await mkdtemp(join(tmpdir(), 'minutehand-'));
  await chmod(base, 0o755);
});

afterAll(() => rm(base, { recursive: true, force: true }));

/** The lock holder ID of a process on this machine that has exited. */
async function deadHolder(): Promise<string> {
  const child = spawn(execPath, ['--version'], { stdio: 'ignore' });
  await once(child, 'exit');
  return newLockHolderId().replace(` ${pid} `, ` ${child.pid} `);
}

function lockText(holder: string, seconds: number): string {
  return JSON.stringify({ holder, expires: formatInstant(instant(Date.now() / 1000 + seconds)) });
}

describe('five processes that race for the lock', () => {
  interface Contender {
    readonly child: ChildProcess;
    readonly ask: (order: string) => Promise<string>;
  }

  function contender(): Contender {
    const child = spawn(execPath, [script('race-child.ts')], { stdio: ['pipe', 'pipe', 'inherit'] });
    const lines = createInterface({ input: child.stdout })[Symbol.asyncIterator]();
    const ask = async (order: string): Promise<string> => {
      child.stdin.write(`${order}\n`);
      return (await lines.next()).value ?? 'ended';
    };
    return { child, ask };
  }

  const contenders: Contender[] = [];
  beforeAll(() => {
    contenders.push(...Array.from({ length: 5 }, contender));
  });
  afterAll(() => {
    for (const { child } of contenders) child.kill();
  });

  test.each([
    ['is free', async () => undefined],
    ['has expired', async () => lockText(`${hostname()} 1 other`, -1)],
    ['has a dead holder on this machine', async () => lockText(await deadHolder(), 40)],
    ['is an empty file', async () => ''],
  ])('have exactly one winner in each of 25 rounds if the lock %s', async (_case, makeLock) => {
    for (let round = 0; round < 25; round += 1) {
      const state = await mkdtemp(join(base, 'race-'));
      const lock = await makeLock();
      if (lock !== undefined) await writeFile(join(state, 'lock'), lock);
      await Promise.all(contenders.map(({ ask }) => ask(`open ${state}`)));
      const answers = await Promise.all(contenders.map(({ ask }) => ask('take')));
      expect(answers.toSorted()).toEqual([...Array.from({ length: 4 }, () => 'StateLocked'), 'won']);
      await Promise.all(contenders.map(({ ask }) => ask('give')));
      expect(await readdir(state)).toEqual([]);
    }
  });
});

describe('a lock holder', () => {
  test('that is running is not dead', () => {
    expect(isHolderDead(newLockHolderId(), newLockHolderId())).toBe(false);
  });

  test('that exited on this machine is dead', async () => {
    expect(isHolderDead(await deadHolder(), newLockHolderId())).toBe(true);
  });

  test.each([
    ['on another machine', (holder: string) => `elsewhere${holder}`],
    ['with an unknown ID format', () => 'somebody'],
    ['with process id 0', (holder: string) => holder.replace(/ \d+ /, ' 0 ')],
    ['with a negative process id', (holder: string) => holder.replace(/ \d+ /, ' -1 ')],
  ])('%s is assumed to be alive', async (_case, change) => {
    expect(isHolderDead(change(await deadHolder()), newLockHolderId())).toBe(false);
  });
});

describe('a tick killed with SIGKILL', () => {
  async function killAfter(state: string, operations: number): Promise<void> {
    const child = spawn(execPath, [script('tick-child.ts'), state], { stdio: ['ignore', 'pipe', 'inherit'] });
    let heard = 0;
    for await (const chunk of child.stdout) {
      heard += chunk.length;
      // Kill before closing the pipe, because a child with a closed stdout would exit by itself.
      if (heard >= operations && child.kill('SIGKILL')) break;
    }
    if (child.exitCode === null && child.signalCode === null) await once(child, 'exit');
    expect(child.signalCode).toBe('SIGKILL');
  }

  test('at any point leaves a state that the next tick can use immediately', async () => {
    const state = join(base, 'killed');
    let last = 0;
    for (let round = 0; round < 16; round += 1) {
      await killAfter(state, 20 + round * 13);
      const minute = await runTick({ state, holder: newLockHolderId() });
      expect(minute).toBeGreaterThan(last);
      last = minute;
      expect(await readdir(join(state, 'batch/job/harbor'))).toEqual([`nightly-${minute}.json`]);
      const files = await readdir(state, { recursive: true });
      expect(files.filter((file) => file.includes('.tmp') || file.includes('lock'))).toEqual([]);
    }
    // This starts 32 processes, possibly on a busy machine.
  });
});

describe('without write permission', () => {
  async function prepareAsNobody(state: string): Promise<{ prepared: unknown; listing: unknown }> {
    const { stdout } = await promisify(execFile)(execPath, [script('prepare-child.ts'), state]);
    return JSON.parse(stdout);
  }

  test('on the parent directory, prepare fails and names the path', async () => {
    const parent = join(base, 'read-only');
    await mkdir(parent, { mode: 0o555 });
    const state = join(parent, 'state');
    const { prepared, listing } = await prepareAsNobody(state);
    expect(prepared).toMatchObject({
      ok: false,
      diagnostic: {
        code: 'StateUnusable',
        what: `The state directory ${state} cannot be used: permission denied (${state}).`,
      },
    });
    expect(listing).toMatchObject({ state: 'read' });
    expect(await readdir(parent)).toEqual([]);
  });

  test('on the state directory, prepare fails but lists still work', async () => {
    const state = join(base, 'mine');
    await runTick({ state, holder: newLockHolderId() });
    await chmod(state, 0o555);
    const before = await readFile(join(state, 'meta.json'), 'utf8');
    const { prepared, listing } = await prepareAsNobody(state);
    expect(prepared).toMatchObject({ ok: false, diagnostic: { code: 'StateUnusable' } });
    expect(listing).toMatchObject({ state: 'read', objects: [{ object: { status: expect.anything() } }] });
    expect(await readFile(join(state, 'meta.json'), 'utf8')).toBe(before);
    await chmod(state, 0o755);
  });
});
