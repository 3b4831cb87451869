import type { Composer } from 'yaml';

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
