/** Validates the webhook URL of `minutehand install --slack`, before it becomes a Helm value. */

import { urlProblem } from '#app/session/config/parsers.ts';
import { invalidOptions } from '#app/session/result.ts';

/** The URLs that the chart accepts. */
const HTTP_URL_WITHOUT_FRAGMENT = /^https?:\/\/[^#]+$/;

/** Undefined for a valid URL. */
function slackUrlProblem(url: string): string | undefined {
  if (/\s/.test(url)) return 'must be one URL';
  const problem = urlProblem(url);
  if (problem !== undefined) return problem;
  // The chart is stricter than `urlProblem`, and its error would name notifications.url instead of --slack.
  if (!HTTP_URL_WITHOUT_FRAGMENT.test(url)) return 'must start with https:// or http://, and contain no #';
  return undefined;
}

/** Checks the value of `--slack`. Its errors do not repeat the URL, which is a secret. */
export function parseSlackUrl(text: string): string {
  const url = text.trim();
  const problem = slackUrlProblem(url);
  if (problem !== undefined) throw invalidOptions(`the value of --slack ${problem}`);
  return url;
}
