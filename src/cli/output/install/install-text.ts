/** Formats the preview of `install`: what the release will do, and what it did before. */

import { sinkNames } from '#app/health/notify/delivery-text.ts';
import type { InstallDocument, InstallPreview } from '#app/install/install.ts';
import type { Namespaces } from '#app/install/manifest.ts';
import type { AlertSummary, ReleaseSummary } from '#app/install/summary.ts';
import { spanText } from '#core/time/span-text.ts';
import { escapeText } from '#render/text/escape-text.ts';

function listText(items: readonly string[], otherwise: string): string {
  return items.join(' ') || otherwise;
}

/** `namespaces` is null if the release creates no roles. */
function permissionText(namespaces: Namespaces | null): string {
  if (namespaces === null) return 'the namespaces that your own roles permit';
  return namespaces === 'all'
    ? 'ALL namespaces, including kube-system'
    : listText(namespaces, 'no namespace');
}

/** Where the ticks get Minutehand's code: from ConfigMaps, or from the user's own image. */
function programText(
  { image, storedProgram, programChecksum }: ReleaseSummary,
  other: ReleaseSummary | null,
): string {
  if (!storedProgram) return image;
  // A checksum means something only beside another one.
  const isOtherBuild = other?.storedProgram && other.programChecksum !== programChecksum;
  return `${isOtherBuild ? `build ${programChecksum} ` : ''}in ConfigMaps, on ${image}`;
}

/** The wait is how long a schedule must be without a success before the sink gets an alert. */
function waitText({ type, alertAfterSeconds, defaultWait }: AlertSummary): string {
  if (defaultWait) return `${type}, after the default wait`;
  return alertAfterSeconds === 0 ? type : `${type}, after ${spanText(alertAfterSeconds)} without a success`;
}

function sinkText(sink: AlertSummary): string {
  const { name, namespaces, selector, excludeNamespaces } = sink;
  const parts = [
    waitText(sink),
    namespaces && `for the namespaces ${namespaces.join(' ')}`,
    selector && `for the labels ${selector}`,
    excludeNamespaces.length > 0 && `except for the namespaces ${excludeNamespaces.join(' ')}`,
  ];
  return `${name}: ${parts.filter(Boolean).join(', ')}`;
}

function defaultWaitLines({ alerts }: ReleaseSummary): readonly string[] {
  const chat = alerts.find(({ defaultWait }) => defaultWait);
  if (chat === undefined) return [];
  return [
    '',
    `The default wait is ${spanText(chat.alertAfterSeconds)} without a success, and one failed run waits for the next if that`,
    'is due within an hour. A job that fails at least half of the time is reported too.',
  ];
}

function alertLines({ alerts, weeklySummary }: ReleaseSummary): readonly string[] {
  const summary = weeklySummary === null ? [] : [`a summary at ${weeklySummary} UTC`];
  return alerts.length === 0 ? ['off'] : [...alerts.map(sinkText), ...summary];
}

/** Writes "backup Plan", because a new user does not know the kind Plan yet. */
function kindsText(kinds: readonly string[]): string {
  return kinds.map((kind) => (kind === 'Plan' ? 'backup Plan' : kind)).join(', ') || 'nothing';
}

/** `other` is the summary on the other side of the change. */
type Describe = (summary: ReleaseSummary, other: ReleaseSummary | null) => string | readonly string[];

const LINES: Readonly<Record<string, Describe>> = {
  Program: programText,
  Ticks: ({ suspended }) => (suspended ? 'suspended' : 'every minute'),
  Watches: ({ watches }) => (watches === 'all' ? 'all namespaces' : watches.join(' ')),
  'Runs the schedules of': ({ schedules }) => kindsText(schedules),
  'Accepts handovers of': ({ handovers }) => kindsText(handovers),
  'Can run any pod in': ({ runsPodsIn }) => permissionText(runsPodsIn),
  'Can read logs in': ({ readsLogsIn }) => permissionText(readsLogsIn),
  Backups: ({ backups }) => backups.join(', ') || 'off',
  Alerts: alertLines,
  Heartbeat: ({ heartbeat }) => (heartbeat ? 'on' : 'off'),
};
/** The longest label, and two spaces. */
const LABEL_WIDTH = 23;

type Change = Pick<InstallPreview, 'version' | 'earlierVersion' | 'endsTrial' | 'summary' | 'earlierSummary'>;

function actionText({ version, earlierVersion }: Change): string {
  if (earlierVersion === null) return `Install Minutehand ${version}`;
  if (earlierVersion === version) return `Update Minutehand ${version}`;
  return `Upgrade Minutehand ${earlierVersion} to ${version}`;
}

function withChange(values: readonly string[], earlier: readonly string[]): readonly string[] {
  if (values.length === 1 && earlier.length === 1)
    return values[0] === earlier[0] ? values : [`${values[0]} (was: ${earlier[0]})`];
  return [
    ...values.map((text) => (earlier.includes(text) ? text : `${text} (new)`)),
    ...earlier.filter((text) => !values.includes(text)).map((text) => `(was: ${text})`),
  ];
}

export function installPreviewText(preview: Change): string {
  const { summary, earlierSummary, earlierVersion, endsTrial } = preview;
  const lines = [`${actionText(preview)}, in the namespace minutehand.`];
  for (const [label, describe] of Object.entries(LINES)) {
    const values = [describe(summary, earlierSummary)].flat();
    const earlier = earlierSummary ? [describe(earlierSummary, summary)].flat() : values;
    for (const [index, text] of withChange(values, earlier).entries())
      lines.push(`  ${(index === 0 ? label : '').padEnd(LABEL_WIDTH)}${text}`);
  }
  lines.push(...defaultWaitLines(summary));
  const isFirstInstallation = earlierVersion === null;
  const createsRoles = summary.runsPodsIn !== null;
  if (isFirstInstallation && createsRoles)
    lines.push('', 'It adds cluster-wide roles, and CRDs for backups. An uninstall keeps the CRDs.');
  // In a trial, the user runs the ticks in a loop on their own machine.
  if (endsTrial)
    lines.push('', 'This ends the trial, so stop its loop. Retention then deletes expired Backups.');
  return `${lines.map(escapeText).join('\n')}\n\n`;
}

export function installResultText({ dryRun, tick, testMessage }: InstallDocument): string {
  if (dryRun) return 'Dry run: nothing was changed.\n';
  const reached = testMessage?.sinks.filter(({ error }) => error === null) ?? [];
  const ofTick = tick?.result === 'succeeded' ? 'A tick has succeeded.\n' : '';
  const ofTest = reached.length > 0 ? `The test message was sent to ${sinkNames(reached)}.\n` : '';
  return ofTick + ofTest;
}
