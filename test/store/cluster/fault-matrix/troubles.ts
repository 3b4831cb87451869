import { type FaultRule, faults } from '#test/support/fault-proxy.ts';

/** Enough for two or three failed attempts. */
const SHORT_BUDGET_MS = 250;
/** A response so slow that every request times out. */
const CRAWL = faults.dribble(40, 250);

export interface WriteFault extends Omit<FaultRule, 'when'> {
  /** The retry budget in milliseconds. */
  readonly retryBudgetMs?: number;
  /** The request ends only by timing out. */
  readonly isEndless?: true;
}

function once(fault: FaultRule['fault']): WriteFault {
  return { fault };
}

function stubborn(fault: FaultRule['fault'], repeat: 'same' | 'all' = 'same'): WriteFault {
  return { fault, repeat, retryBudgetMs: SHORT_BUDGET_MS };
}

function endless(trouble: WriteFault): WriteFault {
  return { ...trouble, isEndless: true };
}

/** The faults of a write, keyed by the end of their test title. */
export const WRITE_FAULTS: Readonly<Record<string, WriteFault>> = {
  'is cut off before it arrives': once(faults.cutBefore),
  'is cut off after it arrived': once(faults.cutAfter),
  'is a conflict': once(faults.conflict),
  'is throttled with Retry-After in seconds': once(faults.tooMany('1')),
  'is throttled with Retry-After as a date': once(faults.tooMany('Wed, 21 Oct 2015 07:28:00 GMT')),
  'gets a 500': once(faults.serverError(500)),
  'gets a 503': once(faults.serverError(503)),
  'hangs before it arrives': endless(once(faults.hang)),
  'hangs after it arrived': endless(once(faults.hangAfter)),
  'gets an HTML page': once(faults.page(200)),
  'is applied but gets an HTML error page': once(faults.pageAfter(502)),
  'has its response reset': once(faults.reset),
  'gets a truncated response': once(faults.truncate),
  'gets a slow response': once(faults.dribble(4, 1)),
  'times out during the response': endless(once(CRAWL)),
  'never gets through': stubborn(faults.cutBefore),
  'is applied but every response is lost': stubborn(faults.cutAfter),
  'is throttled every time': stubborn(faults.tooMany('1')),
  'gets a 500 every time': stubborn(faults.serverError(500)),
  'gets an HTML page every time': stubborn(faults.page(200)),
  'has its response reset every time': stubborn(faults.reset),
  'hangs every time': endless(stubborn(faults.hangAfter)),
  'and all later writes never reach the server': stubborn(faults.cutBefore, 'all'),
  'and all later writes lose their responses': stubborn(faults.cutAfter, 'all'),
};
