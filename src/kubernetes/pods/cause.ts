/**
 * The reason for a failure, as a value. Rules look at its parts, and `causeText` joins them for output or storage.
 * Text from a status, an event or the run history comes back through `parseCause`.
 */

interface Wording {
  /** Says which run or container is meant, such as `an earlier attempt failed: `. */
  readonly lead?: string | undefined;
  /** Stands between the previous part and this one. Default: `; `. */
  readonly separator?: string | undefined;
  /** The words of a program, of Kubernetes or of Minutehand. They are untrusted. */
  readonly detail?: string | undefined;
}

/** A container has ended with an error, which is in `detail` if it has reported one. */
export interface ExitPart extends Wording {
  readonly kind: 'exit';
  readonly container: string;
  readonly code: number;
  /** The kubelet's reason, such as OOMKilled, unless it is only `Error`. */
  readonly reason?: string | undefined;
  readonly restart?: (typeof RESTARTS)[keyof typeof RESTARTS] | undefined;
}

/** The Job controller has failed the Job. */
export interface JobPart extends Wording {
  readonly kind: 'job';
  readonly reason: string;
}

export interface OtherPart extends Wording {
  /**
   * `stop`: Kubernetes has stopped the pod. `lastEvent`: a Warning event has outlasted its pod. `gone`, `deadline`: why
   * the pod no longer exists, with advice. `logs`: the command that prints the log. `text`: anything else.
   */
  readonly kind: keyof typeof OPENINGS;
  readonly detail: string;
}

export type CausePart = ExitPart | JobPart | OtherPart;

/** Never empty. */
export type Cause = readonly CausePart[];

// Statuses and histories of earlier releases hold these words, so they must not change.
export const RESTARTS = { waiting: 'is in CrashLoopBackOff', done: 'was restarted' } as const;
export const OPENINGS = {
  stop: 'the pod was stopped: ',
  lastEvent: 'a deleted pod reported ',
  gone: 'its pod is gone: ',
  deadline: 'activeDeadlineSeconds is ',
  logs: 'see ',
  text: '',
} as const;

function partText(part: CausePart): string {
  const detail = part.detail === undefined ? '' : `: ${part.detail}`;
  if (part.kind === 'job') return part.reason + detail;
  if (part.kind !== 'exit') return OPENINGS[part.kind] + part.detail;
  const how = `${part.reason ? ` (${part.reason})` : ''}${part.restart ? ` and ${part.restart}` : ''}`;
  return `container ${part.container} exited with ${part.code}${how}${detail}`;
}

export function causeText(cause: Cause): string;
export function causeText(cause: Cause | undefined): string | undefined;
export function causeText(cause: Cause | undefined): string | undefined {
  return cause
    ?.map((part, index) => (index === 0 ? '' : (part.separator ?? '; ')) + (part.lead ?? '') + partText(part))
    .join('');
}

/** A cause that no rule needs to understand, such as an advice. */
export function plainCause(detail: string): Cause {
  return [{ kind: 'text', detail }];
}

/** Puts causes and plain texts one after another. */
export function joinCauses(...causes: readonly (Cause | string | false | undefined)[]): Cause | undefined {
  const parts = causes.flatMap((one): Cause => (!one ? [] : typeof one === 'string' ? plainCause(one) : one));
  return parts.length > 0 ? parts : undefined;
}

export function withLead(lead: string, cause: Cause): Cause {
  return cause.map((part, index) => (index === 0 ? { ...part, lead: lead + (part.lead ?? '') } : part));
}

/** Appends the advice, and removes the full stop that a message of Kubernetes may have before it. */
export function withAdvice(cause: Cause, advice: string): Cause {
  const parts = cause.map((part, index) =>
    index === cause.length - 1 && part.detail ? { ...part, detail: part.detail.replace(/\.$/, '') } : part,
  );
  return [...parts, ...plainCause(advice)];
}

export function hasPart(cause: Cause | undefined, ...kinds: readonly CausePart['kind'][]): boolean {
  return cause?.some(({ kind }) => kinds.includes(kind)) ?? false;
}

export function logsIn(cause: Cause | undefined): string | undefined {
  return cause?.findLast(({ kind }) => kind === 'logs')?.detail;
}

export function withoutLogs(cause: Cause | undefined): Cause | undefined {
  return joinCauses(cause?.filter(({ kind }) => kind !== 'logs'));
}

/** The reason with which the Job of this run has failed, and not that of an earlier run. */
export function jobReasonOf(cause: Cause | undefined): string | undefined {
  return cause?.find((part): part is JobPart => part.kind === 'job' && !part.lead)?.reason;
}

/** Whether the cause ends with an exit code and no error. Unrelated failures share such a cause. */
export function isBareExit(cause: Cause | undefined): boolean {
  const last = cause?.at(-1);
  return last?.kind === 'exit' && !last.reason && !last.restart && !last.detail;
}

/** Leaves out the reason that the Job controller gives to nearly every failure. */
export function withoutUsualReason(cause: Cause | undefined): Cause | undefined {
  const [first, ...rest] = cause ?? [];
  const isUsual = first?.kind === 'job' && first.reason === 'BackoffLimitExceeded' && !first.lead;
  return (isUsual && joinCauses(first.detail, rest)) || cause;
}
