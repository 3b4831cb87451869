import { urlProblem } from '#app/config/parsers.ts';
import { invalidOptions } from '#app/result.ts';

/** The chart is stricter than the parser of URLs, and its error would name a value that the user has not set. */
function slackUrlProblem(url: string): string | undefined {
  if (/\s/.test(url)) return 'must be one URL';
  const problem = urlProblem(url);
  if (problem !== undefined || /^https?:\/\/[^#]+$/.test(url)) return problem;
  return 'must start with https:// or http://, and contain no #';
}

/** Checks the value of `--slack`. Its errors do not repeat the URL, which is a secret. */
export function parseSlackUrl(text: string): string {
  const url = text.trim();
  const problem = slackUrlProblem(url);
  if (problem !== undefined) throw invalidOptions(`the value of --slack ${problem}`);
  return url;
}
