import type { ResourceType } from '#core/object/resource.ts';
import { isTransientStatus } from '#store/cluster/http/api-response.ts';
import type { Rejection, RetriedResponse } from '#store/cluster/http/client.ts';
import { NOT_AN_OBJECT, readObject } from '#store/cluster/http/read-object.ts';
import { isDenial, permissionFix } from '#store/cluster/permissions.ts';
import type { FailureKind, WriteFailure, WriteResult } from '#store/port.ts';

function conflictOf({ reason, causes, message }: Extract<Rejection, { state: 'refused' }>): WriteFailure {
  if (reason === 'AlreadyExists') return { kind: 'exists', message };
  const owned = causes.find((cause) => cause.reason === 'FieldManagerConflict');
  if (owned === undefined) return { kind: 'conflict', message };
  return { kind: 'fieldConflict', message: `${owned.field}: ${owned.message}` };
}

function classify(answer: Rejection): WriteFailure {
  if (answer.state === 'failed') return { kind: 'transient', message: answer.message };
  const { status, causes, message } = answer;
  const fix = permissionFix(message);
  switch (status) {
    case 401:
    case 403:
      return causes.some(({ reason }) => reason === 'NamespaceTerminating')
        ? { kind: 'terminating', message }
        : { kind: 'forbidden', message, ...(fix && { fix }) };
    case 404:
    case 410:
      return { kind: 'gone', message };
    case 409:
      return conflictOf(answer);
    case 422: {
      // The server reports a uid mismatch as a change to an immutable field.
      const isReplaced = causes.length > 0 && causes.every(({ field }) => field === 'metadata.uid');
      return { kind: isReplaced ? 'conflict' : 'invalid', message };
    }
    default:
      return { kind: isTransientStatus(status) ? 'transient' : 'invalid', message };
  }
}

function toWriteFailure(answer: Rejection): WriteFailure {
  const failure = classify(answer);
  return isDenial(answer.message) ? { ...failure, isDenied: true } : failure;
}

/** A failed JSON Patch `test` is a 422 without causes. Some webhook denials look the same and are excluded. */
export function patchFailure(answer: Rejection): WriteResult {
  const isFailedTest = answer.state === 'refused' && answer.status === 422 && answer.causes.length === 0;
  return isFailedTest && !answer.message.includes('denied the request')
    ? failedWrite('conflict', 'it changed since it was read')
    : { ok: false, failure: toWriteFailure(answer) };
}

export function failedWrite(kind: FailureKind, message: string): WriteResult {
  return { ok: false, failure: { kind, message } };
}

export function toWriteResult(answer: RetriedResponse, type: ResourceType, isStored = true): WriteResult {
  if (answer.state !== 'ok') return { ok: false, failure: toWriteFailure(answer) };
  const object = readObject(answer.body, type, isStored);
  return object === undefined ? failedWrite('transient', NOT_AN_OBJECT) : { ok: true, object };
}
