import { readPodReport } from '#kubernetes/pods/pod-report.ts';

export function lossIn(message: string, uri: string) {
  const said = readPodReport(message).artifact(uri);
  return said === 'Named' ? undefined : said;
}
