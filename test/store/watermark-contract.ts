import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import { parseInstant } from '#core/time/instant.ts';
import type { AcquiredLease, LeaseAcquireResult, LeaseLock } from '#store/port.ts';

/** A Lease that several simulated processes share, with one clock. */
export interface LeaseFixture {
  readonly open: (holder: string) => LeaseLock;
  /** Advances the clock. A live holder renews the Lease meanwhile. */
  readonly pass: (seconds: number) => Promise<void>;
  /** Stops every holder from renewing. */
  readonly killAll: () => void;
  /** Overwrites the last-completed annotation, as another client would. */
  readonly record: (text: string) => Promise<void>;
  readonly end: () => Promise<void>;
}

/** Seconds until an unrenewed Lease expires. */
const LIFETIME = 15;
const AT = parseInstant('2026-06-10T03:00:10Z');
const ONE = 'vm-one/1a2b/40 17 0f1e';
const TWO = 'vm-two/1a2b/40 17 0f1e';

function tenureOf(taking: LeaseAcquireResult): AcquiredLease {
  if (taking.state !== 'taken') throw new Error(`not taken: ${JSON.stringify(taking)}`);
  return taking.lease;
}

/** The tests that every Lease implementation must pass. */
export function describeLeaseContract(name: string, make: () => Promise<LeaseFixture>): void {
  describe(`${name}`, () => {
    let world: LeaseFixture;
    const take = async (holder: string): Promise<AcquiredLease> => tenureOf(await world.open(holder).take());

    beforeEach(async () => {
      world = await make();
    });
    afterEach(() => world.end());

    test('has no completed tick at first, and then the time given at release', async () => {
      const first = await take(ONE);
      expect(first.recorded).toEqual({ state: 'none' });
      expect(await first.release(AT)).toEqual({ ok: true });
      expect((await take(TWO)).recorded).toEqual({ state: 'at', at: AT });
    });

    test('keeps the gaps until a completed tick replaces them', async () => {
      const gaps = [
        { from: AT - 9000, to: AT - 5400 },
        { from: AT - 3670, to: AT - 10 },
      ];
      await (await take(ONE)).release(AT, gaps);
      await (await take(ONE)).release(undefined);
      const later = await take(TWO);
      expect(later.gaps).toEqual(gaps);
      await later.release(AT, []);
      expect((await take(ONE)).gaps).toEqual([]);
    });

    test('keeps the last completed time if a tick does not complete', async () => {
      await (await take(ONE)).release(AT);
      expect(await (await take(ONE)).release(undefined)).toEqual({ ok: true });
      expect((await take(ONE)).recorded).toEqual({ state: 'at', at: AT });
    });

    test('has one holder at a time, and names it to other processes', async () => {
      const first = await take(ONE);
      const second = await world.open(TWO).take();
      expect(second).toMatchObject({ state: 'held', by: { name: 'process 17 on host vm-one' } });
      if (second.state === 'held') expect(second.by.until).toBeGreaterThan(second.by.since ?? 0);
      expect(first.isLost()).toBe(false);
      await first.release(undefined);
      expect((await world.open(TWO).take()).state).toBe('taken');
    });

    test('is acquired by exactly one of eight concurrent processes', async () => {
      const many = Array.from({ length: 8 }, (_, index) => world.open(`vm/1/2 ${index} 0f`).take());
      const states = (await Promise.all(many)).map(({ state }) => state);
      expect(states.filter((state) => state === 'taken')).toHaveLength(1);
      expect(states.filter((state) => state === 'held')).toHaveLength(7);
    });

    test('is held beyond its duration while the holder renews it', async () => {
      const first = await take(ONE);
      await world.pass(3 * LIFETIME);
      expect(first.isLost()).toBe(false);
      expect((await world.open(TWO).take()).state).toBe('held');
      expect(await first.release(AT)).toEqual({ ok: true });
    });

    test('is taken over after it expires, and keeps the last completed time', async () => {
      await (await take(ONE)).release(AT);
      const first = await take(ONE);
      world.killAll();
      await world.pass(LIFETIME - 1);
      expect((await world.open(TWO).take()).state).toBe('held');
      expect(first.isLost()).toBe(false);
      await world.pass(1);
      // The Lease counts as lost once it expires, even before another process takes it.
      expect(first.isLost()).toBe(true);
      const second = await take(TWO);
      expect(second.recorded).toEqual({ state: 'at', at: AT });
      expect(await first.release(AT)).toMatchObject({
        ok: false,
        message: expect.stringContaining('vm-two'),
      });
      expect(second.isLost()).toBe(false);
      expect(await second.release(undefined)).toEqual({ ok: true });
    });

    test.each([false, true])(
      'survives a pause of its holder unless it was taken over (taken: %s)',
      async (isTaken) => {
        const first = await take(ONE);
        world.killAll();
        await world.pass(2 * LIFETIME);
        if (isTaken) await take(TWO);
        await first.renewIfDue();
        expect(first.isLost()).toBe(isTaken);
      },
    );

    test('can be acquired again by its own holder after a lost response', async () => {
      await take(ONE);
      expect((await world.open(ONE).take()).state).toBe('taken');
    });

    test('reports an invalid last-completed time as unreadable, not as absent', async () => {
      await (await take(ONE)).release(AT);
      await world.record('yesterday');
      expect((await take(ONE)).recorded).toEqual({ state: 'unreadable', text: 'yesterday' });
    });
  });
}
