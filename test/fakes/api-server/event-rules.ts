import { isObject } from '#core/object/canonical.ts';
import type { KubeObject } from '#core/object/object.ts';

export interface EventProblem {
  readonly field: string;
  readonly problem: string;
}

const MAX_NOTE = 1024;
const MAX_WORD = 128;
const WORDS = ['reportingController', 'reportingInstance', 'action', 'reason'] as const;
/** Requires exactly six fractional digits. */
const MICRO_TIME = /^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d\.\d{6}(Z|[+-]\d\d:\d\d)$/;

/** The namespaces allowed for Events about cluster-scoped objects. `events.k8s.io` checks no others. */
const FOR_CLUSTER_SCOPED = ['', 'default', 'kube-system'];

function namespaceProblem({ regarding, metadata }: KubeObject): string | undefined {
  const about = isObject(regarding) ? regarding['namespace'] : undefined;
  const fits = (about ?? '') !== '' || FOR_CLUSTER_SCOPED.includes(metadata.namespace ?? '');
  return fits ? undefined : 'Invalid value: "": does not match event.namespace';
}

/** An unparsable eventTime fails during decoding, before validation. */
export function timeProblem({ eventTime }: KubeObject): string | undefined {
  if (eventTime === undefined || eventTime === null) return undefined;
  if (typeof eventTime === 'string' && MICRO_TIME.test(eventTime)) return undefined;
  const what = `parsing time ${JSON.stringify(eventTime)} as "2006-01-02T15:04:05.000000Z07:00"`;
  return `Event in version "v1" cannot be handled as a Event: ${what}`;
}

function wordProblem(value: unknown): string | undefined {
  if (typeof value !== 'string' || value === '') return 'Required value';
  return value.length > MAX_WORD ? `Invalid value: "": can have at most ${MAX_WORD} characters` : undefined;
}

/** The first rule of `events.k8s.io/v1` that an event breaks. */
export function eventProblem(event: KubeObject): EventProblem | undefined {
  const place = namespaceProblem(event);
  if (place !== undefined) return { field: 'involvedObject.namespace', problem: place };
  for (const field of WORDS) {
    const problem = wordProblem(event[field]);
    if (problem !== undefined) return { field, problem };
  }
  const { note, eventTime, type } = event;
  // The limit is in bytes, although the message says characters.
  if (typeof note === 'string' && Buffer.byteLength(note) > MAX_NOTE)
    return { field: 'message', problem: `Invalid value: "": can have at most ${MAX_NOTE} characters` };
  if ((eventTime ?? null) === null) return { field: 'eventTime', problem: 'Required value' };
  if (type !== 'Normal' && type !== 'Warning')
    return { field: 'type', problem: `Invalid value: "": has invalid value: ${String(type ?? '')}` };
  return undefined;
}
