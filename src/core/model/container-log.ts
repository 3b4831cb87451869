/** Names the log of one attempt of a container. */
export interface ContainerLog {
  readonly namespace: string;
  readonly pod: string;
  readonly container: string;
  /** The container has been restarted since, or waits for its restart. */
  readonly isPrevious: boolean;
}

/** The log of a container that has failed. */
export interface FailedLog extends ContainerLog {
  /** Differs between the attempts of a container, and stays the same when an attempt becomes the previous one. */
  readonly id: string;
  /** The termination message, which may be empty. It is not masked, so use it only to compare. */
  readonly message: string;
}

/** The end of a failed container's log. It must not reach a metric, an event or an object's status. */
export interface LogTail {
  /** The id of the `FailedLog`, by which a tick knows that it has read the log. */
  readonly id: string;
  /** Masked and shortened, but untrusted. Empty if the log is gone, or adds nothing to the termination message. */
  readonly lines: readonly string[];
}

/** The JSON field, which is absent without lines. */
export function toLogTailDocument(tail: LogTail | undefined): { logTail?: string[] } {
  return tail?.lines.length ? { logTail: [...tail.lines] } : {};
}
