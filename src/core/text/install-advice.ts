/**
 * Adds the command that sets a chart value to a message that asks for one. For example, "the chart's value
 * health.podLogs" becomes "the chart's value health.podLogs (minutehand install --set health.podLogs=true)".
 *
 * It searches the text for these words, because a tick may have stored the message in a status, and the text is then
 * all that a later command has.
 */

import { shell } from './shell-quote.ts';

/** The command that made the installation: `minutehand install`, or `minutehand install --export`. */
export type Installer = 'install' | 'export';

/** In an export, an edit of values.yaml alone changes nothing, because the cluster gets the files generated from it. */
const EXPORT_STEPS = 'edit values.yaml, run minutehand install --export DIR, and apply the result';
/** The start of the advice that this file adds. A message that passes here twice must not get it twice. */
const EXISTING_ADVICE = /^ \((?:minutehand install |edit values\.yaml, )/;

/**
 * Matches "the chart's value health.podLogs", and captures the key. The match includes a following " or backups.claim"
 * or "=true", so that the advice comes after it. It also matches "the chart's values", without a key.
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

/**
 * @param installer undefined if neither command is known to have made the installation, which leaves the message as it
 * is
 * @param namespace that of the schedule, if the message is about one
 */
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
