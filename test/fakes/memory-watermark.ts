import { lockHolderText } from '#core/text/holder-text.ts';
import { formatInstant, instant, parseInstant } from '#core/time/instant.ts';
import type { AcquiredLease, LastCompletedTick, LeaseLock } from '#store/port.ts';
import type { LeaseFixture } from '#test/store/watermark-contract.ts';

const LIFETIME_MS = 15_000;

interface Place {
  now: number;
  text: string | undefined;
  gaps?: AcquiredLease['gaps'];
  holder: string | undefined;
  since: number;
  renewed: number;
  alive: boolean;
}

function recordedIn({ text }: Place): LastCompletedTick {
  if (text === undefined) return { state: 'none' };
  const at = parseInstant(text);
  return at === undefined ? { state: 'unreadable', text } : { state: 'at', at };
}

function tenureIn(place: Place, holder: string): AcquiredLease {
  return {
    recorded: recordedIn(place),
    gaps: place.gaps,
    isLost: () => place.holder !== holder || place.now - place.renewed >= LIFETIME_MS,
    renewIfDue: async () => {
      if (place.holder === holder) place.renewed = place.now;
    },
    release: async (completed, gaps = place.gaps) => {
      if (place.holder !== holder)
        return { ok: false, message: `it was taken over by ${lockHolderText(place.holder ?? 'nobody')}` };
      place.holder = undefined;
      place.gaps = gaps;
      if (completed !== undefined) place.text = formatInstant(completed);
      return { ok: true };
    },
  };
}

/** An in-memory Lease that passes the same contract tests as a cluster's. */
export function memoryLease(startMs = 0): LeaseFixture {
  const place: Place = {
    now: startMs,
    text: undefined,
    holder: undefined,
    since: startMs,
    renewed: startMs,
    alive: true,
  };
  const open = (holder: string): LeaseLock => ({
    description: 'memory',
    take: async () => {
      const until = place.renewed + LIFETIME_MS;
      if (place.holder !== undefined && place.holder !== holder && until > place.now) {
        const by = {
          name: lockHolderText(place.holder),
          since: instant(place.since / 1000),
          until: instant(until / 1000),
        };
        return { state: 'held', by };
      }
      Object.assign(place, { holder, since: place.now, renewed: place.now });
      return { state: 'taken', lease: tenureIn(place, holder) };
    },
  });
  return {
    open,
    pass: async (seconds) => {
      place.now += seconds * 1000;
      if (place.alive) place.renewed = place.now;
    },
    killAll: () => {
      place.alive = false;
    },
    record: async (text) => {
      place.text = text;
    },
    end: async () => undefined,
  };
}
