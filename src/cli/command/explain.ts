import { type ExplainResult, explainObject } from '#app/explain/explain.ts';
import { inspectionFlags, outputFlags } from '#cli/args/flags.ts';
import { objectArgument, referenceOf } from '#cli/args/object-argument.ts';
import { callOf } from '#cli/args/options.ts';
import { defineCommand, INSPECTION_EXIT_CODES } from '#cli/define-command.ts';
import { explainText } from '#cli/output/explain/explanation/explain-text.ts';
import { externalText } from '#cli/output/explain/explanation/external-text.ts';
import { healthSectionText } from '#cli/output/explain/explanation/health-text.ts';
import { orderText } from '#cli/output/explain/explanation/order-text.ts';
import { slotHistoryText } from '#cli/output/explain/explanation/slot-history-text.ts';
import { testHistoryText } from '#cli/output/explain/explanation/test-history-text.ts';
import { present, printResult } from '#cli/output/present.ts';
import { plainTriggerExpression } from '#core/forecast/triggers.ts';
import type { Instant } from '#core/time/instant.ts';
import { escapeText } from '#render/text/escape-text.ts';
import { objectText } from '#render/text/object-text.ts';
import type { TextOptions } from '#render/text/palette.ts';
import { type ScheduleWords, scheduleWords } from '#render/text/schedule-words.ts';

export const command = defineCommand({
  brief: 'Show the details and history of a schedule, run or Backup',
  description: `For a schedule, starts with its problem and the cause, if it has one. It then shows its rules,
the last run, which slot is due and why, and the previous and next slots.
For a Plan, also shows what is backed up, where to, what is kept and the latest Backups.
For a BackupJob or RestoreJob, shows its class, strategy, application and Job, and what it is waiting for.
For a managed Job, shows the deciding rule and the next pod. Nothing is written.

Without -n, all namespaces are searched. On a cluster, a match in the context's namespace is preferred.
Otherwise, a name with several matches is an error.

With -f, add --state to include the status and runs that reconcile recorded. Otherwise a slot that has
already run can appear to be due.`,
  examples: {
    'Explain a schedule in the cluster': 'explain cronjob/nightly -n shop',
    'Explain a schedule from manifests':
      'explain etcddefragpolicy/quota -f examples/etcd-defrag --now 2026-11-29T03:00:20Z',
    'Explain a BackupJob': 'explain backupjob/sessions-before-upgrade -f examples/backup-plan',
    'Explain a managed Job': 'explain job/shards -f examples/indexed-job',
  },
  exitCodes: INSPECTION_EXIT_CODES,
  flags: {
    ...inspectionFlags,
    ...outputFlags,
    history: {
      kind: 'boolean',
      optional: true,
      brief: 'List each recorded slot and restore test on its own line',
    },
  },
  positional: objectArgument(1, () => true),
  run(flags, io, args) {
    const explaining = explainObject(callOf(io, flags), referenceOf(args));
    return present(io, flags, explaining, async (result) => {
      const words = await scheduleWords(flags.output === 'text' ? plainExpressions(result) : []);
      return printResult(io, flags, result, (style) => text(result, flags.history === true, style, words));
    });
  },
});

function plainExpressions({ explanation, external }: ExplainResult): readonly (string | undefined)[] {
  return external?.schedule.triggers.map(plainTriggerExpression) ?? [explanation?.timing.plain];
}

function text(
  { explanation, undecided, external, orders, health, historyState, logTail }: ExplainResult,
  isWhole: boolean,
  style: TextOptions,
  words: ScheduleWords,
): string {
  const history = [
    ...slotHistoryText(health?.history, historyState, isWhole, style),
    ...testHistoryText(health?.history, isWhole, style),
  ];
  const withHealth = (sections: readonly string[], now: Instant): string => {
    if (health === undefined) return sections.join('\n');
    return [healthSectionText(health, now, style), ...sections, ...history].join('\n');
  };
  if (external !== undefined)
    return withHealth([externalText(external.schedule, external.now, style, words)], external.now);
  if (undecided !== undefined) {
    const { key, verdict } = undecided;
    const detail = verdict.detail === undefined ? '' : `: ${escapeText(verdict.detail.replace(/\.$/, ''))}`;
    const line = `${objectText(key)} is ${verdict.code}${detail}. It was not evaluated.\n`;
    return [line, ...(health?.history ? history : [])].join('\n');
  }
  const orderStyle = { ...style, statedCause: health?.cause };
  const sections = orders.map((order) => `${orderText(order, orderStyle, logTail)}\n`);
  if (explanation === undefined) return sections.join('\n');
  return withHealth([explainText(explanation, style, words), ...sections], explanation.now);
}
