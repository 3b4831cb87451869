type IfOptional<Value, Yes, No> = undefined extends Value ? Yes : No;
type Fixed<Value> = Value extends (infer Item)[] ? readonly Item[] : Value;

/** A read-only `Fields`, in which those that may be undefined are optional instead. */
export type Defined<Fields> = {
  readonly [Key in keyof Fields as IfOptional<Fields[Key], never, Key>]: Fixed<Fields[Key]>;
} & {
  readonly [Key in keyof Fields as IfOptional<Fields[Key], Key, never>]?: Fixed<
    Exclude<Fields[Key], undefined>
  >;
};

/** Copies an object without its undefined fields, as JSON would. Nested objects are not changed. */
export function omitUndefined<const Fields extends object>(fields: Fields): Defined<Fields> {
  const defined: Record<string, unknown> = {};
  for (const key in fields) if (fields[key] !== undefined) defined[key] = fields[key];
  return defined as Defined<Fields>;
}

/** Returns undefined for an empty list, so that its field is omitted. */
export function unlessEmpty<Item>(list: readonly Item[]): readonly Item[] | undefined {
  return list.length === 0 ? undefined : list;
}
