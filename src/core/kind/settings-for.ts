import type { KubeObject } from '#core/object/object.ts';
import type { Settings } from './kind.ts';

/** The settings by which one object is judged. They differ only if there are several installations. */
export function settingsFor(settings: Settings, object: KubeObject): Settings {
  return settings.byObject?.(object) ?? settings;
}
