/**
 * Finds the chats that a Helm revision adds or changes, so that `install` sends a test message only to those. A chat
 * is a sink that people read, such as Slack.
 */

import { isChatSink } from '#app/health/notify/sink-policy.ts';
import { urlSecret, urlVariable } from '#app/health/notify/url-source.ts';
import type { SinkSettings } from '#app/session/config/config.ts';
import { sameValue } from '#core/object/canonical.ts';
import type { Json } from '#core/object/object.ts';
import { textAt } from '#core/object/value-at.ts';
import { SECRET } from '#kubernetes/api/resources.ts';
import type { Manifest } from './manifest.ts';

export interface ChatChanges {
  /** The chats with a new name, type, URL or source of the URL. Other settings, such as `alertAfter`, do not count. */
  readonly changed: readonly SinkSettings[];
  /** The release had no chat, and now has one. */
  readonly addsFirst: boolean;
}

interface Chat {
  readonly sink: SinkSettings;
  /** It may contain the secret URL, so use it only to compare. */
  readonly destination: Json;
}

/**
 * Returns a value that changes when the sink's URL or its source does. For the chart's own Secret it includes the
 * content. For the user's Secret, the manifest has only the name and the key.
 */
function urlIdentityOf(sink: SinkSettings, { objects, ticks }: Manifest): Json {
  // The name and key of the Secret from which the ticks' pod gets the URL.
  const source = urlSecret(sink, ticks?.cronJob);
  // Without a Secret, only the reference can be compared: the file's path, the `env` entry, or the variable's name.
  if (source === undefined) return sink.urlFile ?? urlVariable(sink, ticks?.cronJob) ?? sink.urlEnv ?? null;
  const secret = objects.find(({ kind, metadata }) => kind === SECRET.kind && metadata.name === source.name);
  return { ...source, content: textAt(secret?.['data'] as Json, source.key) ?? null };
}

/** Empty without a manifest, or if it has no valid configuration for the ticks. */
function chatsOf(manifest: Manifest | undefined): readonly Chat[] {
  const installation = manifest?.ticks?.installation;
  if (manifest === undefined || installation?.state !== 'found') return [];
  const sinks = installation.config.notifications?.sinks ?? [];
  return sinks
    .filter(isChatSink)
    .map((sink) => ({ sink, destination: [sink.name, sink.type, urlIdentityOf(sink, manifest)] }));
}

export function compareChats(earlier: Manifest | undefined, next: Manifest): ChatChanges {
  const before = chatsOf(earlier);
  const after = chatsOf(next);
  const changed = after.filter(
    ({ destination }) => !before.some((one) => sameValue(one.destination, destination)),
  );
  return { changed: changed.map(({ sink }) => sink), addsFirst: before.length === 0 && after.length > 0 };
}
