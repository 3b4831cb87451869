import { isPlainText } from '#core/object/plain-text.ts';
import { splitWords } from './blanks.ts';

/** A 64-bit FNV-1a hash in two halves. BigInt is too slow to use for every base slot. */
interface Hash {
  high: number;
  low: number;
}

/** A jitter window with the hash of its seed, ready for any base slot. */
export interface JitterWindow {
  /** The window's length in whole seconds, greater than 0. */
  readonly window: number;
  readonly high: number;
  readonly low: number;
}

/** The FNV prime is 2^40 + 435, so multiplying by it is a 40-bit shift plus a product below 2^41. */
const PRIME_LOW = 435;
const HALF = 2 ** 32;

function feed(hash: Hash, byte: number): void {
  const low = (hash.low ^ byte) >>> 0;
  const product = low * PRIME_LOW;
  hash.high = (Math.imul(hash.high, PRIME_LOW) + (low << 8) + ((product / HALF) | 0)) | 0;
  hash.low = product >>> 0;
}

/** Hashes the value as a signed 64-bit little-endian integer. */
function feedNumber(hash: Hash, value: number): void {
  feedHalf(hash, value >>> 0);
  feedHalf(hash, Math.floor(value / HALF) >>> 0);
}

function feedHalf(hash: Hash, half: number): void {
  for (let shift = 0; shift < 32; shift += 8) feed(hash, (half >>> shift) & 255);
}

function hashOf(seed: string): Hash {
  const hash = { high: 0xcbf29ce4, low: 0x84222325 };
  // The hash covers UTF-8 bytes. A uid is ASCII, so it can skip the slow encoder.
  if (isPlainText(seed)) for (let at = 0; at < seed.length; at++) feed(hash, seed.charCodeAt(at));
  else for (const byte of new TextEncoder().encode(seed)) feed(hash, byte);
  return hash;
}

/** @param windowSeconds whole seconds above 0 */
export function jitterWindowOf(seed: string, windowSeconds: number): JitterWindow {
  const { high, low } = hashOf(seed);
  return { window: windowSeconds, high, low };
}

/** Returns a base slot's jitter in seconds, in [0, window). */
export function jitterSecondsOf(spread: JitterWindow, baseSlot: number): number {
  const hash = { high: spread.high, low: spread.low };
  feedNumber(hash, baseSlot);
  const { window } = spread;
  // Reduce 16 bits at a time to stay within safe integers.
  let rest = (hash.high >>> 0) % window;
  rest = (rest * 65_536 + (hash.low >>> 16)) % window;
  return (rest * 65_536 + (hash.low & 65_535)) % window;
}

/** The first value and the number of values that `H` can take in each field. Days end at 28, which every month has. */
const HASHED = [
  [0, 60],
  [0, 24],
  [1, 28],
  [1, 12],
  [0, 7],
] as const;

/** Replaces each field that is exactly `H`. An expression without five fields is returned unchanged. */
function replaceH(
  expression: string,
  choose: (low: number, width: number, index: number) => number | string,
): string {
  const fields = splitWords(expression);
  if (fields.length !== HASHED.length) return expression;
  return HASHED.map(([low, width], index) =>
    fields[index] === 'H' ? choose(low, width, index) : fields[index],
  ).join(' ');
}

/** Replaces each `H` with a number derived from the seed. */
export function substituteH(expression: string, seed: string): string {
  const hash = hashOf(seed);
  feedNumber(hash, 0);
  return replaceH(expression, (low, width, index) => low + (rotated(hash, 7 * (index + 1)) % width));
}

/** Replaces each `H` with its first value, its last value or its whole range. */
export function replaceHWithBound(expression: string, bound: 'first' | 'last' | 'all'): string {
  return replaceH(expression, (first, width) => {
    const last = first + width - 1;
    return { first, last, all: `${first}-${last}` }[bound];
  });
}

/** Rotates the hash left and reduces it, preserving its remainder for every width in HASHED. */
function rotated(hash: Hash, bits: number): number {
  const wide = bits >= 32;
  const high = (wide ? hash.low : hash.high) >>> 0;
  const low = (wide ? hash.high : hash.low) >>> 0;
  const shift = bits & 31;
  const turnedHigh = ((high << shift) | (low >>> (32 - shift))) >>> 0;
  const turnedLow = ((low << shift) | (high >>> (32 - shift))) >>> 0;
  // 840 is the least common multiple of 60, 24, 28, 12 and 7.
  return ((turnedHigh % 840) * (HALF % 840) + turnedLow) % 840;
}
