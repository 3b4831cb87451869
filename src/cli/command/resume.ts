import { defineCommand } from '#cli/define-command.ts';
import { resumeResultText } from '#cli/output/schedules/suspension-text.ts';
import {
  changeSuspension,
  SCHEDULE_ARGUMENTS,
  SELECTION_HELP,
  SUSPENSION_EXIT_CODES,
  SUSPENSION_FLAGS,
} from '#cli/suspension.ts';

export const command = defineCommand({
  brief: 'Resume suspended schedules',
  description: `Sets the schedule's suspend field to false, and previews the next tick, which may start a run at
once. The update fails if the schedule changed after it was read. --dry-run shows only the
preview. For a Plan or a handed-over schedule, it removes the annotation minutehand.dev/suspend.

${SELECTION_HELP}

On a cluster, you need permission to patch the schedule. The roles in policies/rbac grant it
only for Plans.

With -f, a schedule that has a manifest is not changed, because the next tick would undo the change. The
command shows where to edit the manifest, and --dry-run=client still shows the preview. A schedule that
exists only in the state directory is updated there.`,
  examples: {
    'Preview the effect of resuming': 'resume cronjob/nightly -n shop --dry-run=client',
    'Resume a CronJob': 'resume cronjob/nightly -n shop',
    'End a maintenance window': 'resume -l app=billing -n shop',
  },
  exitCodes: SUSPENSION_EXIT_CODES,
  flags: SUSPENSION_FLAGS,
  positional: SCHEDULE_ARGUMENTS,
  run: (flags, io, args) => changeSuspension(flags, io, args, { suspended: false, text: resumeResultText }),
});
