import * as fc from 'fast-check';

/** The generators for the fields of a step, for any kind of schedule. */
interface StepParts<Act, Trouble> {
  readonly advance: fc.Arbitrary<number>;
  readonly acts: fc.Arbitrary<readonly Act[]>;
  readonly trouble: fc.Arbitrary<Trouble>;
}

interface SomeStep<Act, Trouble> {
  readonly advance: number;
  readonly acts: readonly Act[];
  readonly dice: number;
  readonly trouble: Trouble;
}

/** Generates steps with faults, or without them so that every tick is checked against all invariants. */
export function someStepOf<Act, Trouble extends { readonly trouble: string }>(
  { advance, acts, trouble }: StepParts<Act, Trouble | { readonly trouble: 'none' }>,
  troubled: boolean,
): fc.Arbitrary<SomeStep<Act, Trouble | { readonly trouble: 'none' }>> {
  return fc.record({
    advance,
    acts,
    dice: fc.nat(),
    trouble: troubled ? trouble : fc.constant({ trouble: 'none' } as const),
  });
}
