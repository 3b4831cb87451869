/** Checks the arguments of a library call. */

import * as z from 'zod/mini';
import { toDotPath } from 'zod/v4/core';
import { didYouMean, invalidOptions, type Notice, notice } from '#app/session/result.ts';

type Shape = Readonly<Record<string, z.ZodMiniType>>;

/** A schema for every member of `T`, so that an option without one is a type error. */
type ShapeOf<T> = { readonly [Key in keyof T]-?: z.ZodMiniType<Scalar<NonNullable<T[Key]>>> };
type Scalar<T> = T extends string | number | boolean ? T : unknown;

type Method = (...args: never[]) => Promise<{ readonly notices: readonly Notice[] }>;
type OptionsOf<M extends Method> = Required<Parameters<M>> extends [...unknown[], infer Last] ? Last : never;
type Signature<Options = Shape> = readonly [positional: Shape, options: Options, requiredOptions?: Shape];

/** Options that narrow a call. A writing method rejects unsupported ones, or it would write too much. */
const LIMITS = ['plan', 'savedPlan', 'schedule', 'name', 'application', 'object', 'target', 'env', 'args'];

/** An object that rejects unknown members, because they may be misspelled optional ones. */
export function strict<Required extends Shape>(required: Required, optional: Shape = {}) {
  const shape = { ...z.partial(z.object(optional)).shape, ...required };
  const unknown = (key = '') => `has no member \`${key}\`${didYouMean(key, Object.keys(shape))}`;
  return z.strictObject(shape, {
    error: (issue) => (issue.code === 'unrecognized_keys' ? unknown(issue.keys[0]) : undefined),
  });
}

function describeIssue(issue: z.core.$ZodRawIssue): string {
  if (issue.code === 'invalid_value')
    return `must be ${issue.values.map((one) => JSON.stringify(one)).join(' or ')}`;
  return issue.code === 'invalid_type' ? `must be of type ${issue.expected}` : 'is invalid';
}

/** Returns a copy of `value`, or throws `InvalidOptions`. The message never shows a value, which may be secret. */
export function check<const T>(name: string, schema: z.ZodMiniType, value: T): T {
  if (value instanceof Promise) throw invalidOptions(`\`${name}\` is a Promise; await it`);
  const { data, error } = schema.safeParse(value, { error: describeIssue });
  const issue = error?.issues[0];
  if (issue === undefined) return data as T;
  // A union reports a value of the wrong kind at its discriminator.
  const path = issue.code === 'invalid_union' ? issue.path.slice(0, -1) : issue.path;
  throw invalidOptions(`\`${toDotPath(name ? [name, ...path] : path)}\` ${issue.message}`);
}

/** Makes each method check its arguments. Callers may share one options object, so another method's option is a notice. */
export function checkMethods<Methods extends Record<string, Method>>(
  methods: Methods,
  signatures: NoInfer<{ readonly [Name in keyof Methods]: Signature<ShapeOf<OptionsOf<Methods[Name]>>> }>,
): Methods {
  const entries = Object.entries(signatures) as [string, Signature][];
  const allOptions: Shape = Object.assign({}, ...entries.map(([, [, options]]) => options));
  const checked = entries.map(([name, [positional, own, required = {}]]) => [
    name,
    async (...args: unknown[]) => {
      const values = Object.entries(positional).map(([key, schema], at) => check(key, schema, args[at]));
      const [given = {}, ...extra] = args.slice(values.length);
      if (extra.length > 0)
        throw invalidOptions(`${name} takes ${Object.keys(positional).join(', ')} and one options object`);
      const options = check('options', strict(required, { ...allOptions, ...own }), given as Shape);
      const foreign = Object.keys(options).filter((key) => !(key in own) && options[key] !== undefined);
      const limit = 'dryRun' in own && foreign.find((key) => LIMITS.includes(key));
      if (limit)
        throw invalidOptions(`\`${limit}\` is not an option of ${name} and would not limit its writes`);
      const result = await (methods[name] as Method)(...([...values, options] as never[]));
      const notices = foreign.map((key) => notice(`\`${key}\` is not an option of ${name}`));
      return { ...result, notices: [...result.notices, ...notices] };
    },
  ]);
  return Object.fromEntries(checked);
}
