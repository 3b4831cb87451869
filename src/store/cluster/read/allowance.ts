/** The number of objects that a list may still read. All namespaces of one list share it. */
export interface Allowance {
  readonly left: () => number;
  /** Once this is true, it stays true, and the list is abandoned. */
  readonly isExceeded: () => boolean;
  /**
   * Counts the objects of a page. `remaining` is the number that the server has announced for later pages. With 1,000
   * left, a page of 100 that announces 5,000 more exceeds the allowance at once, so those pages are never requested.
   */
  readonly charge: (count: number, remaining: number) => void;
}

export function newAllowance(atMost: number): Allowance {
  let left = atMost;
  return {
    left: () => left,
    isExceeded: () => left < 0,
    charge: (count, remaining) => {
      left = count + remaining > left ? -1 : left - count;
    },
  };
}
