/** Thrown when an evaluation exceeds its cost budget. */
export class CostLimitError extends Error {}

/** The cost limit of one expression. A step is a loop iteration, or one character or item processed. */
const MAX_STEPS = 500_000;
/** The budget shared by all expressions: an initial amount, plus an allowance per object. */
const FIRST_SHARE = 10_000_000;
const SHARE = 50_000;
/** Maximum length in characters. The longest shipped expression has about 500. */
export const MAX_EXPRESSION_LENGTH = 16_384;

/** Limits the cost of evaluation, so that a rule cannot hang the program. */
export interface Meter {
  readonly begin: () => void;
  readonly spend: (steps: number) => void;
  /** Adds one object's allowance to the shared budget. */
  readonly grant: () => void;
}

export function createCostMeter(): Meter {
  let left = 0;
  let total = FIRST_SHARE;
  return {
    begin: () => {
      left = MAX_STEPS;
    },
    grant: () => {
      total += SHARE;
    },
    spend: (steps) => {
      left -= steps;
      total -= steps;
      if (total < 0) throw new CostLimitError('the rules exceed their total cost budget');
      if (left < 0) throw new CostLimitError(`it costs more than ${MAX_STEPS} steps`);
    },
  };
}
