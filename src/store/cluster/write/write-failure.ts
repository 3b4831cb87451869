import type { RetriedResponse } from '#store/cluster/http/client.ts';
import { permissionFix } from '#store/cluster/permissions.ts';
import type { WriteFailure } from '#store/port.ts';

type Rejection = Extract<RetriedResponse, { state: 'refused' | 'failed' }>;

function conflictOf(answer: Extract<Rejection, { state: 'refused' }>): WriteFailure {
  const { reason, causes, message } = answer;
  if (reason === 'AlreadyExists') return { kind: 'exists', message };
  const owned = causes.find((cause) => cause.reason === 'FieldManagerConflict');
  if (owned === undefined) return { kind: 'conflict', message };
  return { kind: 'fieldConflict', message: `${owned.field}: ${owned.message}` };
}

/** The server reports a uid mismatch as a change to an immutable field. */
function isConflict({ causes }: Extract<Rejection, { state: 'refused' }>): boolean {
  return causes.length > 0 && causes.every(({ field }) => field === 'metadata.uid');
}

/** Classifies an error response. */
export function toWriteFailure(answer: Rejection): WriteFailure {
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
    case 422:
      return { kind: isConflict(answer) ? 'conflict' : 'invalid', message };
    default:
      return { kind: status === 429 || status >= 500 ? 'transient' : 'invalid', message };
  }
}

/** A failed JSON Patch `test` is a 422 without causes. Some webhook denials look the same and are excluded. */
function isFailedTest(answer: Rejection): boolean {
  return (
    answer.state === 'refused' &&
    answer.status === 422 &&
    answer.causes.length === 0 &&
    !answer.message.includes('denied the request')
  );
}

export function patchFailure(answer: Rejection): WriteFailure {
  if (isFailedTest(answer)) return { kind: 'conflict', message: 'it changed since it was read' };
  return toWriteFailure(answer);
}
