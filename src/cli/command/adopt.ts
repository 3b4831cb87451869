import { adopt, adoptMany } from '#app/schedules/adopt.ts';
import { invalidOptions } from '#app/session/result.ts';
import {
  clusterFlags,
  decisionFlags,
  dryRunFlag,
  inputFlags,
  selectionFlags,
  switchFlag,
  tableFlags,
} from '#cli/args/flags.ts';
import { objectArgument, referencesOf } from '#cli/args/object-argument.ts';
import { callOf, withDefaultState } from '#cli/args/options.ts';
import { defineCommand } from '#cli/define-command.ts';
import { presentResult } from '#cli/output/present.ts';
import { adoptManyText, adoptText, resetText } from '#cli/output/schedules/adopt-text.ts';

export const command = defineCommand({
  brief: 'Take over schedules from a stopped controller',
  description: `Shows the field managers of a schedule's status, and takes ownership of the fields that
Minutehand writes. Their values and all other fields stay the same. Later ticks then manage the
schedule.

Name the schedules as KIND/NAME... or KIND NAME..., or select them with -l or --all and an optional
KIND. Without -n, the selection covers all namespaces.

Stop the previous controller first, or it takes the status back. If it must keep running, hand the
schedule over instead: suspend it and add the annotation minutehand.dev/scheduler: minutehand.

--reset-anchor also repairs a schedule that a wrong clock has stopped. It removes future times from the
status, deletes the runs of those times, and keeps their backups. With -l or --all, it selects the
schedules that Minutehand already manages. For a state directory, add -f and --state.`,
  examples: {
    'Show the field managers of the status': 'adopt etcddefragpolicy/nightly -n team-a --dry-run=client',
    'Take over all schedules of a namespace': 'adopt --all -n team-a',
  },
  exitCodes: {
    0: 'success, or no change was needed',
    1: 'no schedule could be read, or the named object was not found',
    3: 'the API server rejected the change, or some lists could not be read',
  },
  flags: {
    ...inputFlags,
    ...clusterFlags,
    'reset-anchor': switchFlag('Remove the future times and runs that a wrong clock has left'),
    all: switchFlag('Adopt every selected schedule whose status another manager writes'),
    ...selectionFlags,
    state: decisionFlags.state,
    config: decisionFlags.config,
    'dry-run': {
      ...dryRunFlag,
      brief: 'Only show the field managers (client), or validate on the API server without storing (server)',
    },
    ...tableFlags,
  },
  positional: { kind: 'array', minimum: 0, parameter: objectArgument(0).parameter },
  run(given, io, args) {
    const flags = withDefaultState(given);
    const resetAnchor = flags['reset-anchor'];
    if (flags.state !== undefined && !resetAnchor)
      throw invalidOptions('adopt reads manifests and state directories only with --reset-anchor');
    const call = callOf(io, flags, { resetAnchor });
    const names = referencesOf(args);
    const [first] = names;
    const isSelection = flags.all || flags.selector !== undefined;
    if (isSelection && first?.includes('/')) throw invalidOptions('names cannot be used with -l or --all');
    if (isSelection || names.length > 1) {
      const which = isSelection ? ({ all: true, kind: first } as const) : names;
      const adopting = adoptMany(call, which);
      return presentResult(io, flags, adopting, ({ document }, style) =>
        resetAnchor
          ? resetText(document().schedules, flags['dry-run'])
          : adoptManyText(document().schedules, style),
      );
    }
    if (first === undefined) throw invalidOptions('specify KIND/NAME, -l or --all');
    return presentResult(io, flags, adopt(call, first), (result, style) => {
      if (resetAnchor) return resetText([result.document()], flags['dry-run']);
      const { statusFields: owners, outcome } = result.document();
      return adoptText({ key: result.key, owners, outcome }, style);
    });
  },
});
