import { setSuspended } from '#app/manual/set-suspended.ts';
import { writeFlags } from '#cli/args/flags.ts';
import { objectArgument } from '#cli/args/object-argument.ts';
import { callOf, withDefaultState } from '#cli/args/options.ts';
import { defineCommand, SUSPENSION_EXIT_CODES } from '#cli/define-command.ts';
import { presentResult } from '#cli/output/present.ts';
import { suspendedText } from '#render/manual/suspension-text.ts';

export const command = defineCommand({
  brief: 'Suspend a schedule',
  description: `Sets the schedule's suspend field to true. Runs in progress continue. The update fails if the
schedule changed after it was read. A Plan or a handed-over schedule gets the annotation
minutehand.dev/suspend instead. The command warns if Flux or Argo CD will undo the change, or if
Cozystack schedules the Plan and so ignores it.

On a cluster, you need permission to patch the schedule. The roles in policies/rbac grant it
only for Plans.

With -f, a schedule that has a manifest is not changed, because the next tick would undo the change. The
command shows where to edit the manifest. A schedule that exists only in the state directory is updated
there.`,
  examples: {
    'Suspend a CronJob': 'suspend cronjob/nightly -n shop',
    'Validate the change on the API server without storing it': 'suspend cj/nightly -n shop --dry-run=server',
  },
  exitCodes: SUSPENSION_EXIT_CODES,
  flags: writeFlags,
  positional: objectArgument(1),
  run(given, io, args) {
    const flags = withDefaultState(given);
    const suspending = setSuspended(callOf(io, flags), args.join('/'), true);
    return presentResult(io, flags, suspending, ({ schedule: { changes }, suspendedSlots, document }) =>
      suspendedText(changes.key, document().outcome, suspendedSlots, document()),
    );
  },
});
