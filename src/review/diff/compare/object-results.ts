import type { Undeployed } from '#core/model/undeployed.ts';
import { compareKeys } from '#core/object/key.ts';
import type { ObjectKey } from '#core/object/object.ts';
import { isHeld, type ObjectOutcome, type Outcome } from '#review/merge/outcomes.ts';
import { isContents } from '#review/merge/unrendered.ts';

/** What the merge does to an object of any kind. */
export interface ObjectResult {
  readonly apiVersion: string;
  readonly key: ObjectKey;
  readonly target?: string | undefined;
  readonly isNew: boolean;
  /** The result on merge. In a race, the most destructive one. */
  readonly outcome: Outcome;
  /** The other possible results of a race. */
  readonly otherwise: readonly Outcome[];
  /** The result for a held object once it is released. */
  readonly afterwards?: Outcome | undefined;
  readonly undeployed?: Undeployed | undefined;
  readonly condition?: string | undefined;
  /** Why it is deleted. */
  readonly cause?: string | undefined;
}

export function objectResults(
  outcomes: Iterable<ObjectOutcome>,
  target: string | undefined,
): readonly ObjectResult[] {
  return [...outcomes]
    .filter(({ key }) => !isContents(key))
    .sort((a, b) => compareKeys(a.key, b.key))
    .map((one) => {
      const { key, before, after, undeployed, deletion } = one;
      const [first, ...otherwise] = one.results;
      const apiVersion = (after ?? before)?.apiVersion ?? '';
      const result = isHeld(one)
        ? ({ outcome: 'held', afterwards: first, otherwise: [] } as const)
        : { outcome: first, otherwise };
      return {
        apiVersion,
        key,
        target,
        isNew: before === undefined,
        ...result,
        undeployed,
        condition: one.condition,
        cause: deletion?.why,
      };
    });
}
