import { isSlotOf } from '#core/slot/due-window.ts';
import { compileTiming, type TimingInput } from '#core/slot/timing.ts';
import type { Instant } from '#core/time/instant.ts';
import { instantOf, type SlotField } from './pin.ts';

function producesSlot(input: TimingInput, at: Instant): boolean {
  const compiled = compileTiming(input);
  return compiled.ok && isSlotOf(compiled.timing, at);
}

/**
 * Whether a jitter was added after the pin was computed. A pin without a recorded window either had none, or was
 * written by an older operator, or lost the field to its CRD, so its time decides. A pin that is already due stays,
 * because moving it would skip that run.
 */
export function lacksAddedJitter(pin: SlotField, timing: TimingInput, now: Instant): boolean {
  const at = instantOf(pin);
  if (pin.jitter !== undefined || !timing.jitterSeconds || at === undefined || at <= now) return false;
  // The oldest operators record neither. Kopiur's CRD drops `cron` and keeps `timezone`.
  if (pin.cron === undefined && pin.timezone === undefined) return false;
  return producesSlot({ ...timing, jitterSeconds: 0 }, at) && !producesSlot(timing, at);
}
