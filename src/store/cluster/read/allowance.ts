/**
 * Stops a list early if it is too long to be worth reading. A caller of the store sets the limit with the option
 * `atMost`, and gets `tooLarge` for a longer list.
 *
 * list-type.ts creates one allowance for each such list, which all its namespaces share. list-pages.ts charges each
 * page to it, and requests no further page once it is exceeded.
 */

/** The number of objects that a list may still read. */
export interface Allowance {
  /** Negative once the allowance is exceeded. */
  readonly left: () => number;
  /** Once this is true, it stays true, and the list is abandoned. */
  readonly isExceeded: () => boolean;
  /**
   * Subtracts the objects of one page. With 1,000 left, a page of 100 leaves 900. If that page announces 5,000 more,
   * the allowance is exceeded at once, so those are never requested.
   * @param announced the server's `remainingItemCount`. It is not subtracted, because the later pages charge
   * themselves.
   */
  readonly charge: (onPage: number, announced: number) => void;
}

/** No page fits into a negative allowance, not even an empty one, so it stays exceeded. */
const EXCEEDED = -1;

export function newAllowance(atMost: number): Allowance {
  let left = atMost;
  return {
    left: () => left,
    isExceeded: () => left < 0,
    charge: (onPage, announced) => {
      if (onPage + announced > left) left = EXCEEDED;
      else left -= onPage;
    },
  };
}
