import type { KubeObject } from '#core/object/object.ts';
import type { FailureKind, WriteFailure, WriteResult } from '#store/port.ts';
import { codeOf, explainFileError, isPermissionError } from './file-error.ts';

function asSentence(text: string): string {
  const whole = text.charAt(0).toUpperCase() + text.slice(1);
  return whole.endsWith('.') ? whole : `${whole}.`;
}

/** Carries a `WriteFailure` up to the store's public methods. */
export class StoreFailure extends Error {
  readonly failure: WriteFailure;
  /** The message without the fix. */
  readonly what: string;
  /** Also included in the message. */
  readonly fix: string | undefined;
  /** The underlying file system error. */
  readonly reason: string;

  constructor(kind: FailureKind, what: string, fix?: string, reason = what) {
    super(fix === undefined ? what : `${what} ${asSentence(fix)}`);
    this.failure = { kind, message: this.message };
    this.what = what;
    this.fix = fix;
    this.reason = reason;
  }
}

type FileVerb = 'read' | 'write' | 'remove';

export function fileFailure(path: string, verb: FileVerb, code: string): StoreFailure {
  const { cause, fix } = explainFileError(code);
  return new StoreFailure(
    isPermissionError(code) ? 'forbidden' : 'transient',
    `Cannot ${verb} ${path}: ${cause}.`,
    fix,
    cause,
  );
}

/** Converts file system errors to a `StoreFailure` that names the file. */
export async function onFile<T>(path: string, verb: FileVerb, run: () => Promise<T>): Promise<T> {
  try {
    return await run();
  } catch (error) {
    const code = codeOf(error);
    if (code === undefined) throw error;
    throw fileFailure(path, verb, code);
  }
}

/** Returns the written object, or a `StoreFailure`, as a result. Rethrows other errors. */
export async function catchStoreFailure(run: () => Promise<KubeObject>): Promise<WriteResult> {
  try {
    return { ok: true, object: await run() };
  } catch (error) {
    if (error instanceof StoreFailure) return { ok: false, failure: error.failure };
    throw error;
  }
}
