import { Composer, type ParsedNode, Parser, Schema } from 'yaml';
import { omitUndefined } from '#core/object/omit-undefined.ts';
import type { Limits } from '#source/limits.ts';
import { lexemes } from './lexemes.ts';

/** Aborts parsing a document with too many errors. */
export class TooManySyntaxErrors extends Error {}

/**
 * Makes the composer throw after `most` errors, because it keeps a stack trace for each and could use
 * gigabytes. Warnings are dropped, since tags and directives are checked later. This hooks a private handler;
 * if the library changes, only the limit is lost.
 */
export function limitComposerErrors(composer: Composer, most: number): void {
  const collect: unknown = Reflect.get(composer, 'onError');
  if (typeof collect !== 'function') return;
  let faults = 0;
  const bounded = (source: unknown, code: unknown, message: unknown, warning: unknown): void => {
    if (warning === true) return;
    faults += 1;
    if (faults > most) throw new TooManySyntaxErrors();
    Reflect.apply(collect, composer, [source, code, message]);
  };
  Reflect.set(composer, 'onError', bounded);
}

export interface YamlSyntaxError {
  /** The parser's error code, such as `TAB_AS_INDENT`. */
  readonly code: string;
  readonly message: string;
  /** Offset into the text of the document. */
  readonly at: number;
}

interface ComposedDocument {
  /** Partial after an error, and then used only to identify the objects. */
  readonly contents: ParsedNode | null;
  /** Only the first error, because it usually causes the others. */
  readonly fault?: YamlSyntaxError;
  /** The offset of a second document after `...`, which kubectl ignores. */
  readonly secondAt?: number;
  /** Where reading stopped because of a limit. */
  readonly limit?: { readonly at: number; readonly name: 'depth' | 'tokens' };
}

interface Stream {
  readonly lenient: boolean;
  /** The first value that YAML 1.2 allows and kubectl rejects. */
  unquoted?: YamlSyntaxError;
  readonly parser: Parser;
  readonly composer: Composer;
  readonly documents: ReturnType<Composer['next']> extends Generator<infer D> ? D[] : never;
}

// Scalars stay unresolved. plain.ts resolves them by kubectl's rules.
let schema: Schema | undefined;

/** Initialized lazily, because most ticks parse no YAML. */
function newComposer(): Composer {
  schema ??= new Schema({ schema: 'failsafe', resolveKnownTags: false });
  return new Composer({ schema, uniqueKeys: false, prettyErrors: false, logLevel: 'silent' });
}

const FAULTS = 1000;
const UNPARSABLE = { code: 'UNEXPECTED_TOKEN', message: 'the document cannot be parsed', at: 0 };

function advance({ parser, composer, documents }: Stream, lexeme?: string): number {
  let faults = 0;
  for (const token of lexeme === undefined ? parser.end() : parser.next(lexeme)) {
    if (token.type === 'error') faults += 1;
    documents.push(...composer.next(token));
  }
  return faults;
}

/**
 * Checks the parser's stack depth before the recursive composer runs, allowing for entries that are not
 * collections.
 */
function run(stream: Stream, text: string, limits: Limits): ComposedDocument['limit'] {
  let faults = 0;
  let tokens = 0;
  const onFlowScalar = (value: string, at: number): void => {
    const mark = /^:|\?/.exec(value);
    if (mark === null) return;
    const message = `kubectl does not accept this \`${mark[0]}\` in an unquoted value inside [ ] or { }`;
    stream.unquoted ??= { code: 'FLOW_INDICATOR', message, at: at + mark.index };
  };
  for (const lexeme of lexemes(text, { lenient: stream.lenient, onFlowScalar })) {
    const at = stream.parser.offset;
    tokens += 1;
    faults += advance(stream, lexeme);
    if (stream.parser.stack.length > 2 * limits.depth + 8) return { at, name: 'depth' };
    if (tokens > limits.tokens) return { at, name: 'tokens' };
    if (faults > FAULTS) throw new TooManySyntaxErrors();
  }
  finish(stream, text);
  return undefined;
}

/** Parses one document into nodes. */
export function composeDocument(text: string, limits: Limits): ComposedDocument {
  // The strict pass comes first because it locates an unclosed quote or bracket better.
  const strict = compose(text, limits, false);
  if (strict.fault === undefined) return strict;
  const lenient = compose(text, limits, true);
  return lenient.fault === undefined || lenient.fault.code === 'FLOW_INDICATOR' ? lenient : strict;
}

function compose(text: string, limits: Limits, lenient: boolean): ComposedDocument {
  const composer = newComposer();
  limitComposerErrors(composer, FAULTS);
  const stream: Stream = { lenient, parser: new Parser(), composer, documents: [] };
  try {
    const limit = run(stream, text, limits);
    if (limit !== undefined) return { contents: limit.name === 'depth' ? finish(stream, text) : null, limit };
  } catch (error) {
    if (!(error instanceof TooManySyntaxErrors)) throw error;
    stream.documents.push(...composer.end(true, text.length));
    return { contents: stream.documents[0]?.contents ?? null, fault: firstFault(stream, text) ?? UNPARSABLE };
  }
  const fault = firstFault(stream, text);
  const secondAt = stream.documents[1]?.contents?.range[0];
  return omitUndefined({ contents: stream.documents[0]?.contents ?? null, fault, secondAt });
}

/** Ends the stream, and returns the nodes parsed so far. */
function finish(stream: Stream, text: string): ParsedNode | null {
  advance(stream);
  stream.documents.push(...stream.composer.end(true, text.length));
  return stream.documents[0]?.contents ?? null;
}

function firstFault({ documents, unquoted }: Stream, text: string): YamlSyntaxError | undefined {
  let first: YamlSyntaxError | undefined;
  for (const { code, message, pos } of documents.flatMap(({ errors }) => errors)) {
    // kubectl accepts a comment directly after a closing quote or bracket.
    if (message.startsWith('Comments must be separated')) continue;
    if (first === undefined || pos[0] < first.at)
      first = { code, message, at: Math.min(pos[0], text.length) };
  }
  return first ?? unquoted;
}
