export const SINK_TYPES = ['alertmanager', 'slack', 'ntfy', 'webhook'] as const;
export type SinkType = (typeof SINK_TYPES)[number];

/** A destination. It names the source of its URL, and never holds the URL. */
export interface SinkSettings {
  readonly name: string;
  readonly type: SinkType;
  readonly urlEnv?: string | undefined;
  readonly urlFile?: string | undefined;
  readonly namespaces?: readonly string[] | undefined;
  readonly selector?: string | undefined;
  readonly remindAfter?: string | undefined;
}

export interface NotificationSettings {
  readonly cluster?: string | undefined;
  readonly remindAfter?: string | undefined;
  readonly sinks?: readonly SinkSettings[] | undefined;
}

export const REJECTED_WRITES = ['fail', 'report'] as const;
export type RejectedWriteMode = (typeof REJECTED_WRITES)[number];
