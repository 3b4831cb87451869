/**
 * Adds the `install` command to a message that asks for a chart value. Such a message says "the chart's value KEY". It
 * may have been stored in a status by a tick, so the text is all that a later command has.
 */

import { shell } from './shell-quote.ts';

/** What has made an installation, if a command of Minutehand changes it: `install`, or `install --export`. */
export type Installer = 'install' | 'export';

/** A value alone changes nothing, because the cluster gets the generated files. */
const EXPORT_STEPS = 'edit values.yaml, run minutehand install --export DIR, and apply the result';
/** The start of the advice that this file adds. A message that passes here twice must not get it twice. */
const EXISTING_ADVICE = /^ \((?:minutehand install |edit values\.yaml, )/;

/**
 * Matches "the chart's value health.podLogs", and captures the key. It also matches "the chart's values", without a
 * key.
 */
const NAMED_VALUE = /the chart's (?:value `?([\w.-]*\w)`?(?: or backups\.claim|=true)?|values\b)/g;

/** These values are maps, which are easier to write in a file. */
const MAP_VALUE = /^backups\.(pods|classes\.[\w-]+\.pods)$/;
const SWITCH_VALUE = /\.(enabled|podLogs)$/;

function commandFor(key: string | undefined, namespace: string): string {
  if (key === undefined || MAP_VALUE.test(key)) return 'minutehand install --values FILE';
  if (key === 'backups.bucket') return shell`minutehand install --jobs-in ${namespace} --bucket BUCKET`;
  const setting = `${key}=${SWITCH_VALUE.test(key) ? 'true' : 'VALUE'}`;
  return shell`minutehand install --set ${setting}`;
}

/** @param namespace that of the schedule, if the message is about one */
export function withInstallCommand(
  message: string,
  installer: Installer | undefined,
  namespace?: string,
): string {
  if (installer === undefined) return message;
  return message.replace(NAMED_VALUE, (words, key: string | undefined, at: number) => {
    const advice = installer === 'export' ? EXPORT_STEPS : commandFor(key, namespace || 'NAMESPACE');
    const hasAdvice = EXISTING_ADVICE.test(message.slice(at + words.length));
    return hasAdvice ? words : `${words} (${advice})`;
  });
}
