import type { LabelledReference, LiveObject, LiveReference } from '#core/kind/driver.ts';
import type { Diagnostic } from '#core/model/diagnostic.ts';
import type { Listing } from '#core/model/observed.ts';
import type { JsonObject } from '#core/object/object.ts';
import type { Instant } from '#core/time/instant.ts';

export interface CapturedList {
  readonly group: string;
  readonly kind: string;
  readonly listing: Listing;
}

export interface CapturedObject {
  readonly reference: LiveReference;
  readonly answer: LiveObject;
}

export interface CapturedSearch {
  readonly group: string;
  readonly kind: string;
  readonly namespace: string;
  readonly labels: LabelledReference['labels'];
  readonly listing: Listing;
}

/** The recorded reads of a store, with their results. */
export interface RecordedReads {
  readonly lists: readonly CapturedList[];
  readonly found: readonly CapturedObject[];
  readonly labelled: readonly CapturedSearch[];
}

/** The source of the captured objects. Default settings depend on it. */
export const CAPTURE_ORIGINS = ['cluster', 'manifests', 'state'] as const;
export type Origin = (typeof CAPTURE_ORIGINS)[number];

/** A tick's complete input, from which its decisions can be reproduced offline. */
export interface Capture extends RecordedReads {
  /** The Minutehand version that wrote the capture. */
  readonly program: string;
  readonly now: Instant;
  readonly origin: Origin;
  /** The effective configuration, including flags. */
  readonly config: JsonObject;
  /** Diagnostics from reading the manifests and from the store. */
  readonly findings: { readonly input: readonly Diagnostic[]; readonly store: readonly Diagnostic[] };
  /** At least one manifest could not be read. */
  readonly failedReads: boolean;
}

/** A capture has no `apiVersion` or `metadata`, so Kubernetes tools do not mistake it for an object. */
export const CAPTURE_KIND = 'MinutehandCapture';
export const CAPTURE_FORMAT = 1;

/** A capture is read as one string, and Node's strings end at 512 MiB. */
export const MAX_CAPTURE_BYTES = 400 * 1024 * 1024;

export function captureTooLarge(): Diagnostic {
  return {
    code: 'LimitExceeded',
    severity: 'error',
    what: `the capture is larger than ${MAX_CAPTURE_BYTES / 1024 / 1024} MiB`,
    fix: 'capture one namespace with -n, or several with `namespaces: [a, b]` in the configuration',
  };
}
