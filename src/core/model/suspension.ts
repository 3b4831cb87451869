/** The boolean spec field that suspends a schedule, or the annotation for kinds without one. */
export type Suspension =
  { readonly field: readonly string[] } | { readonly field: undefined; readonly annotation: string };
