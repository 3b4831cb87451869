import { copyFile, readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { execa } from 'execa';
import { describe, expect, test } from 'vitest';
import { PATH, UNPRIVILEGED } from '#test/cluster/backups/services.ts';
import {
  openStoredBackups,
  type StoredBackups,
  storedBackupsOf,
} from '#test/compatibility/stored-backups.ts';
import { IS_LONG, withRepetitions } from '#test/support/test-length.ts';
import { cancelAt } from './gate.ts';
import { refusing } from './refusals.ts';
import { ChartSite, type Setup } from './site.ts';

export type Role = 'the administrator' | "the application's user";

export const ROLES: readonly Role[] = ['the administrator', "the application's user"];

/** A server, or a claim, with an application's data. A method can change `setup`, and the next pod uses it. */
export interface Subject {
  setup: Setup;
  /** The databases that its Backup must list. */
  readonly databases: readonly string[] | undefined;
  /** The schema and the data, read without the class's scripts. */
  state(): Promise<unknown>;
  /** Changes and deletes some data, and adds an object. */
  change(): Promise<unknown>;
  /** The variables of the manual's commands. */
  environment(): Record<string, string>;
}

type Cases<S, Result = unknown> = Record<string, (subject: S) => Promise<Result>>;

/** Another destination than the Backup's. The restore must fill it, or be rejected with this message. */
export type Aim = { readonly target?: string; readonly parameters?: Record<string, string> } & (
  | { readonly destination: string; state(): Promise<unknown> }
  | { readonly rejection: RegExp }
);

/** How to bring about each situation of the contract. A key completes a test's title. */
export interface Engine<S extends Subject> {
  /** The page with the section "Restore without Minutehand". */
  readonly page: string;
  /** Runs only the first test, for a class that differs from a tested one only in its version. */
  readonly isBrief?: boolean;
  /** Whether the data is in a file, so that no connection can be refused. */
  readonly hasNoServer?: boolean;
  /** Is called in each test, so it and the cases can use `onTestFinished`. */
  prepare(role: Role): Promise<S>;
  /** Checks for a restore test, which hold and do not hold for the prepared data. */
  readonly checks: readonly [passing: string, failing: string];
  /** Changes after the backup that make the restore fail, as late as possible. */
  readonly obstacles: Cases<S>;
  /** Starts the restore, kills it while it loads, and returns its result. */
  interrupt<Result>(subject: S, restore: (kill: AbortSignal) => Promise<Result>): Promise<Result>;
  /** Does what a killed restore's message says, if the old data is not in place by itself. */
  recover?(subject: S, message: string): Promise<unknown>;
  /** The programs through which a restore reaches the data. The cancellation test makes them hang. */
  readonly clients: readonly string[];
  /** Changes after the backup that point the restore at another database, server or file. */
  readonly aims: Cases<S, Aim>;
  /** The states of the undo copies that a message names, if the role's restores keep any. */
  undoCopies?(subject: S, message: string): Promise<unknown[] | undefined>;
  /** Leaves too little room for a restore, without setting a parameter. */
  shrink(subject: S): Promise<unknown>;
  /** Changes before the backup that make it miss data. Each returns a text that the record must contain. */
  gaps(role: Role): Cases<S, string>;
  /** Data or settings that a test server could treat differently. Each returns whether the restore can succeed. */
  readonly oddities: Cases<S, boolean>;
  /** Each loses the data. The first leaves a new, empty server or claim. */
  readonly disasters: Cases<S>;
}

/** The shell commands in a section of the manual. */
export async function documentedCommands(page: string, heading: string): Promise<string> {
  const [, section = ''] = (await readFile(page, 'utf8')).split(`# ${heading}\n`);
  return /```sh\n(.*?)```/s.exec(section)?.[1] ?? expect.fail(`${page} has no commands under "${heading}"`);
}

export const succeeds = ({ ok, message }) => expect(ok, message).toBe(true);

/**
 * Defines the tests of the contract in docs/backups/guarantees.md. Each title starts with the number of its point.
 * Outside a long run, the first role has a round trip, and a failed, a killed and a cancelled restore.
 */
export function describeContract<S extends Subject>(
  name: string,
  engine: Engine<S>,
  directory: () => Promise<string>,
  roles = ROLES,
): void {
  describe.each(withRepetitions(roles.slice(0, 1), roles.slice(1)))(`the class ${name}, as %s`, (role) => {
    async function backUp(subject: S) {
      const site = await ChartSite.open(subject.setup, await directory());
      succeeds(await site.take());
      return { site, original: await subject.state() };
    }

    /** The first Backup of the prepared data. Each test that only restores gets a copy. */
    let shared: { readonly backups: StoredBackups; readonly original: unknown } | undefined;

    async function shareBackup(subject: S) {
      if (shared) {
        const site = await openStoredBackups(shared.backups, await directory(), subject.setup);
        return { site, original: shared.original };
      }
      const { site, original } = await backUp(subject);
      shared = { backups: storedBackupsOf(site), original };
      return { site, original };
    }

    async function backedUp<Result>(before?: (subject: S) => Promise<Result>) {
      const subject = await engine.prepare(role);
      const expected = await before?.(subject);
      const { site, original } = await (before ? backUp : shareBackup)(subject);
      const restore = async (kill?: AbortSignal) => {
        await site.use(subject.setup);
        return site.restoreNewest({}, kill);
      };
      const restoresExactly = async () => {
        succeeds(await restore());
        expect(await subject.state()).toEqual(original);
      };
      const changed = async () => {
        await subject.change();
        const state = await subject.state();
        expect(state).not.toEqual(original);
        return state;
      };
      const changesNothing = async () => {
        const old = await subject.state();
        const result = await restore();
        expect(await subject.state(), result.message).toEqual(old);
        expect(result).toMatchObject({
          ok: false,
          isRetried: false,
          message: expect.stringContaining('was not changed'),
        });
        return result.message;
      };
      return { subject, site, expected, original, restore, restoresExactly, changed, changesNothing };
    }

    test('1, 3, 4: a complete Backup lists its databases, is healthy, passes its test and restores exactly', async () => {
      const { subject, site, changed, restoresExactly } = await backedUp();
      succeeds(await site.verify(engine.checks[0]));
      const health = await site.health();
      expect(health.state, JSON.stringify(health)).toBe('healthy');
      expect((await site.verify(engine.checks[1])).ok).toBe(false);
      await changed();
      await restoresExactly();
      expect(site.newest().contents?.databases).toEqual(subject.databases);
    });

    if (engine.isBrief) return;

    const obstacles = Object.entries(engine.obstacles);
    test.each(withRepetitions(obstacles.slice(0, 1), obstacles.slice(1)))(
      '1: with %s, a restore changes nothing and is not retried',
      async (_, obstruct) => {
        const { subject, changed, changesNothing } = await backedUp();
        await changed();
        await obstruct(subject);
        await changesNothing();
      },
    );

    test('1: after a kill, the old data is recoverable and the next restore is exact', async () => {
      const { subject, changed, restore, restoresExactly } = await backedUp();
      const old = await changed();
      const result = await engine.interrupt(subject, restore);
      expect(result).toMatchObject({
        ok: false,
        isRetried: true,
        message: expect.stringContaining('interrupted'),
      });
      await engine.recover?.(subject, result.message);
      expect(await subject.state()).toEqual(old);
      await restoresExactly();
    });

    test('1: a restore cancelled at each stage leaves all old or all new data, and says which', async () => {
      const { subject, site, original, changed } = await backedUp();
      let old = await changed();
      const outcomes = [];
      for (let point = 1; ; point++) {
        const result = await cancelAt(point, site, engine.clients, await directory());
        if (!result) break;
        const where = `at point ${point}: ${result.output}`;
        expect(result.wasIgnored, where).toBe(false);
        expect(await subject.state(), where).toEqual(result.outcome === 'restored' ? original : old);
        expect(['unchanged', 'restored'], where).toContain(result.outcome);
        expect(result.ok || result.isRetried, where).toBe(true);
        outcomes.push(result.outcome);
        if (result.outcome === 'restored') old = await changed();
      }
      expect(outcomes).toContain('unchanged');
      expect(await subject.state()).toEqual(original);
    });

    if (!IS_LONG) return;

    test.each(Object.entries(engine.aims))(
      '1: a restore aimed elsewhere by %s leaves the original alone',
      async (_, point) => {
        const { subject, site, original, changed } = await backedUp();
        await changed();
        const old = await subject.state();
        const aim = await point(subject);
        await site.use(subject.setup);
        const result = await site.restoreNewest(aim.parameters, undefined, aim.target);
        expect(await subject.state(), result.message).toEqual(old);
        if ('rejection' in aim) {
          expect(result).toMatchObject({ ok: false, message: expect.stringMatching(aim.rejection) });
          return;
        }
        succeeds(result);
        expect(await aim.state()).toEqual(original);
        expect(result.destination).toContain(aim.destination);
      },
    );

    test('1: a repeated restore is exact, and keeps the first undo copy if it makes any', async () => {
      const { subject, original, changed, restore, restoresExactly } = await backedUp();
      await changed();
      const old = await subject.state();
      await restoresExactly();
      const result = await restore();
      succeeds(result);
      expect(await subject.state()).toEqual(original);
      const copies = await engine.undoCopies?.(subject, result.message);
      if (copies) expect(copies).toContainEqual(old);
    });

    if (!engine.hasNoServer && role === roles[0])
      test('1: a backup and a restore wait for a server that refuses them, but not after SIGTERM or a wrong password', async () => {
        const subject = await engine.prepare(role);
        const site = await ChartSite.open(subject.setup, await directory());
        const server = await refusing(site, directory);
        succeeds(await server.opensLate(() => site.take()));
        const original = await subject.state();
        await subject.change();
        expect(await server.cancelsRestore()).toMatchObject({ outcome: 'unchanged', isRetried: true });
        succeeds(await server.opensLate(() => site.restoreNewest()));
        expect(await subject.state()).toEqual(original);
        expect(await server.rejectsPassword()).toMatchObject({ ok: false, hasWaited: false });
      });

    test('2: on a volume that is too small, a restore changes nothing and says how much room is missing', async () => {
      const { subject, changed, changesNothing } = await backedUp();
      await changed();
      await engine.shrink(subject);
      expect(await changesNothing()).toMatch(/\d ?([kKMG]i?B|bytes)( \w+){0,3} missing/);
    });

    test.each(Object.entries(engine.gaps(role)))(
      '3: with %s, the Backup records it and is not healthy',
      async (_, open) => {
        const { site, expected } = await backedUp(open);
        const { missing, stale, uncertain } = site.newest().contents ?? {};
        expect((await site.health()).state).toBe(missing || stale ? 'failing' : 'unknown');
        expect([missing, stale, uncertain].join()).toContain(expected);
      },
    );

    test.each(Object.entries(engine.oddities))(
      '4: with %s, the test predicts the restore',
      async (_, add) => {
        const { site, expected, changed, restoresExactly, changesNothing } = await backedUp(add);
        const { ok, message } = await site.verify();
        expect(ok, message).toBe(expected);
        await changed();
        await (ok ? restoresExactly() : changesNothing());
      },
    );

    test.each(Object.entries(engine.disasters))('5: with %s, a restore is exact', async (_, strike) => {
      const { subject, restoresExactly } = await backedUp();
      await strike(subject);
      await restoresExactly();
    });

    test("6: the manual's stock commands restore the artifact exactly", async () => {
      const { subject, site, original } = await backedUp();
      await Object.values(engine.disasters)[0](subject);
      const cwd = await directory();
      await copyFile(site.artifactPath(), join(cwd, 'dump'));
      const commands = await documentedCommands(engine.page, 'Restore without Minutehand');
      const path = `PATH=${subject.setup.image?.path ?? PATH}`;
      await execa('env', [...UNPRIVILEGED, 'env', path, '/bin/bash', '-eo', 'pipefail', '-c', commands], {
        cwd,
        env: { PATH, HOME: cwd, ...subject.environment() },
        extendEnv: false,
        stdin: 'ignore',
      });
      expect(await subject.state()).toEqual(original);
    });
  });
}
