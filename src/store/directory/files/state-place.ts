import type { FieldPath, Place } from '#core/object/object.ts';
import type { Session } from '#store/directory/session.ts';
import { jsonOffset } from './json-offset.ts';
import type { StateRecord } from './state-object.ts';

/** The path for messages, based on the directory as it was passed to --state. */
export function displayPath(session: Session, path: string): string {
  return `${session.shown.replace(/(?<=.)\/+$/, '')}/${path}`;
}

export function positionInStateFile(file: string, text: string, path: FieldPath): Place {
  const at = jsonOffset(text, path);
  const before = text.slice(0, at);
  return { file, line: before.split('\n').length, column: at - before.lastIndexOf('\n') };
}

/** Metadata fields that always come from the manifest. */
const DECLARED: ReadonlySet<string | number> = new Set(['name', 'namespace', 'labels']);

/** Whether this field of a manifest object comes from the state directory. */
export function isRecordedField({ object, annotated }: StateRecord, [field, step, name]: FieldPath): boolean {
  if (field === 'status') return object.status !== undefined;
  if (field !== 'metadata' || step === undefined) return false;
  if (step === 'annotations') return name !== undefined && Object.hasOwn(annotated ?? {}, name);
  return !DECLARED.has(step) && Object.hasOwn(object.metadata, step);
}
