import { defineCommand } from '#cli/define-command.ts';
import { suspendedText } from '#cli/output/schedules/suspension-text.ts';
import {
  changeSuspension,
  SCHEDULE_ARGUMENTS,
  SELECT_ALL_FLAGS,
  SELECTION_HELP,
  SUSPENSION_EXIT_CODES,
} from '#cli/suspension.ts';

export const command = defineCommand({
  brief: 'Suspend schedules',
  description: `Sets the schedule's suspend field to true. Runs in progress continue. The update fails if the
schedule changed after it was read. A Plan or a handed-over schedule gets the annotation
minutehand.dev/suspend instead. The command warns if Flux or Argo CD will undo the change, or if
Cozystack schedules the Plan and so ignores it.

A suspension has no end time: it lasts until you run minutehand resume.

${SELECTION_HELP}

With --all, the output ends with the resume command for the schedules that were changed. Keep it: resume has no
such flag, because that would also wake the schedules that were suspended before.

On a cluster, you need permission to patch the schedule. The roles in policies/rbac grant it
only for Plans.

With -f, a schedule that has a manifest is not changed, because the next tick would undo the change. The
command shows where to edit the manifest. A schedule that exists only in the state directory is updated
there.`,
  examples: {
    'Suspend a CronJob': 'suspend cronjob/nightly -n shop',
    'Suspend the schedules of an application for maintenance': 'suspend -l app=billing -n shop',
    'Suspend a whole namespace': 'suspend --all -n shop',
    'Validate the change on the API server without storing it': 'suspend cj/nightly -n shop --dry-run=server',
  },
  exitCodes: SUSPENSION_EXIT_CODES,
  flags: SELECT_ALL_FLAGS,
  positional: SCHEDULE_ARGUMENTS,
  run(flags, io, args) {
    return changeSuspension(flags, io, args, {
      suspended: true,
      text: ({ schedule: { changes }, suspendedSlots, document }) =>
        suspendedText(changes.key, document().outcome, suspendedSlots, document()),
    });
  },
});
