import { isObject } from '#core/object/canonical.ts';

/** Maximum tags, outputs and literals rendered per order. Each loop iteration counts. */
const MAX_STEPS = 10_000;
/** Maximum characters and items produced or scanned per order. */
const MAX_WORK = 512 * 1024;

/** Limits rendering by counting operations, because a timeout would not be deterministic. */
export interface TemplateBudget {
  readonly step: () => void;
  readonly work: (amount: number) => void;
}

/** Returns a counter that throws when the total exceeds `most` or an amount is invalid. */
function limit(most: number, problem: string): (amount: number) => void {
  let used = 0;
  return (amount) => {
    used += Math.max(0, Number(amount));
    if (!(used <= most)) throw new Error(problem);
  };
}

export function newTemplateBudget(): TemplateBudget {
  const step = limit(MAX_STEPS, `the templates take more than ${MAX_STEPS} steps`);
  return {
    step: () => step(1),
    work: limit(MAX_WORK, `the templates process more than ${MAX_WORK} characters`),
  };
}

type Work = TemplateBudget['work'];

/**
 * Charges the cost of stringifying or comparing a value, including nested lists.
 * @param depth the nesting level; each level stringifies the value again
 */
export function chargeForValue(value: unknown, work: Work, depth = 1): void {
  work(typeof value === 'string' ? value.length : depth);
  if (Array.isArray(value)) for (const item of value) chargeForValue(item, work, depth + 1);
}

/** Like `weigh`, but includes object keys and values. */
export function chargeForDeepValue(value: unknown, work: Work): void {
  work(typeof value === 'string' ? value.length : 1);
  if (Array.isArray(value)) for (const item of value) chargeForDeepValue(item, work);
  else if (isObject(value)) {
    for (const [key, member] of Object.entries(value)) {
      work(key.length);
      chargeForDeepValue(member, work);
    }
  }
}

/** Charges for the top-level entries of a list or object. */
export function chargeForEntries(value: unknown, work: Work): void {
  if (Array.isArray(value)) work(value.length);
  else if (typeof value === 'object' && value !== null) work(Object.keys(value).length);
  work(1);
}

export function lengthOf(value: unknown): number {
  return typeof value === 'string' || Array.isArray(value) ? value.length : 1;
}
