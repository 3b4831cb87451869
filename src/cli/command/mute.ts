import { mute } from '#app/schedules/mute.ts';
import { readDuration } from '#app/session/config/parsers.ts';
import { invalidOptions } from '#app/session/result.ts';
import { optionalFlag } from '#cli/args/flags.ts';
import { referencesOf } from '#cli/args/object-argument.ts';
import { callOf, toDate, withDefaultState } from '#cli/args/options.ts';
import { readAnyTime } from '#cli/args/times.ts';
import { defineCommand } from '#cli/define-command.ts';
import { presentResult } from '#cli/output/present.ts';
import { muteText } from '#cli/output/schedules/mute-text.ts';
import { dryRunText } from '#cli/output/schedules/suspension-text.ts';
import { SCHEDULE_ARGUMENTS, SELECT_ALL_FLAGS, SUSPENSION_EXIT_CODES, subjectsOf } from '#cli/suspension.ts';

export const command = defineCommand({
  brief: 'Silence the alerts of schedules for some time',
  description: `Sets the annotation minutehand.dev/mute to the end of the given time. The next tick ends the
schedule's open alerts, and no sink gets a new one until then. The schedule keeps running, and status
still shows its health. When the mute ends, a chat's reminders continue, and a failure since then is a
new alert.

Flux and Argo CD keep the annotation, unless Git sets it too. The command then warns.

Name the schedules as KIND/NAME... or KIND NAME..., or select them with -l or --all and an optional KIND.
On a cluster, a selection needs -n or -A. It leaves a mute with the value "true" as it is.

You need permission to patch the schedule. With -f, a schedule that has a manifest is not changed.`,
  examples: {
    'Mute a CronJob for two days': 'mute cronjob/report -n shop --for 2d',
    'Mute a namespace for maintenance': 'mute --all -n shop --for 2h',
    'End a mute': 'mute cronjob/report -n shop --for 0',
  },
  exitCodes: {
    ...SUSPENSION_EXIT_CODES,
    1: 'a schedule was not found, or the state directory is locked',
    3: 'a schedule was not changed, for example because the API server rejected it',
  },
  flags: {
    for: optionalFlag(readDuration, 'DURATION', 'How long the mute lasts, such as 2h or 3d; 0 ends it'),
    until: optionalFlag(readAnyTime, 'TIME', 'The end of the mute, such as 2027-03-01T03:00:00Z'),
    ...SELECT_ALL_FLAGS,
  },
  positional: SCHEDULE_ARGUMENTS,
  run(given, io, args) {
    if ((given.for === undefined) === (given.until === undefined))
      throw invalidOptions('specify --for, such as --for 2d, or --until; --for 0 ends a mute');
    const flags = withDefaultState(given);
    const call = callOf(io, flags, { all: given.all, forSeconds: given.for, until: toDate(given.until) });
    const muting = mute(call, subjectsOf(referencesOf(args), given, true));
    return presentResult(io, flags, muting, ({ document }) => {
      const { schedules } = document();
      return schedules.map(muteText).join('') + dryRunText(schedules.map(({ outcome }) => outcome));
    });
  },
});
