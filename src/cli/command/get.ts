import { listBackups } from '#app/backups/list-backups.ts';
import { listHandovers } from '#app/health/status/handovers.ts';
import { readText } from '#app/session/config/parsers.ts';
import { EXIT, type ExitCode } from '#app/session/exit-code.ts';
import { invalidOptions } from '#app/session/result.ts';
import { matchesType } from '#app/tick/select/object-ref.ts';
import { BACKUP } from '#backups/api/resources.ts';
import {
  clusterFlags,
  inputFlags,
  listFlags,
  optionalFlag,
  selectionFlags,
  sessionFlags,
  switchFlag,
} from '#cli/args/flags.ts';
import { wordArgument } from '#cli/args/object-argument.ts';
import { callOf } from '#cli/args/options.ts';
import { defineCommand, type FlagValues } from '#cli/define-command.ts';
import type { Io } from '#cli/io.ts';
import { backupsText } from '#cli/output/explain/explanation/backups-text.ts';
import { handoversText } from '#cli/output/health/handovers-text.ts';
import { present, printList } from '#cli/output/present.ts';

const FLAGS = {
  application: optionalFlag(
    readText,
    'KIND/NAME',
    'Filter by application, as KIND/NAME or KIND.GROUP/NAME, such as Redis/sessions',
  ),
  plan: optionalFlag(readText, 'NAME', 'Filter by the Plan that created the backup'),
  'detailed-exitcode': switchFlag('With handovers, exit 2 if any schedule is handed over'),
  ...inputFlags,
  ...clusterFlags,
  namespace: { ...selectionFlags.namespace, brief: 'List objects in this namespace' },
  'all-namespaces': {
    ...selectionFlags['all-namespaces'],
    brief: 'List objects in all namespaces (default)',
  },
  ...sessionFlags,
  ...listFlags,
} as const;
type Flags = FlagValues<typeof FLAGS>;

export const command = defineCommand({
  brief: 'List backups or handed-over schedules',
  description: `get backups lists Backups, newest first, with their application, Plan, time, phase and location. A
Backup outlives its BackupJob and Plan. --application and --plan match a Backup's spec or labels.

With -f, add --state to include the Backups that reconcile recorded.

get handovers lists the handed-over schedules, which would stay suspended without Minutehand.

For a kind of schedule, as in get plans, the command runs status. get backup NAME and describe KIND NAME
run explain.`,
  examples: {
    'List all backups': 'get backups -A',
    'List the backups of one application': 'get backups --application Redis/sessions -f examples/restore',
    'List the backups of one Plan as JSON': 'get backups --plan nightly -n tenant-shop -o json',
    'List the handed-over schedules': 'get handovers -A',
  },
  exitCodes: {
    0: 'success, even if there are no backups',
    1: 'the backups or schedules could not be read',
    2: 'with --detailed-exitcode, a schedule is handed over',
    3: 'some files or lists could not be read',
  },
  flags: FLAGS,
  positional: wordArgument(
    'RESOURCE',
    'Resource to list: backups or handovers',
    () => ['backups', 'handovers'],
    2,
  ),
  run(flags, io, args) {
    const resource = args.join('/');
    if (/^handovers?$/i.test(resource)) return getHandovers(flags, io);
    if (!matchesType(resource, BACKUP))
      throw invalidOptions(
        `"${resource}" is not a supported resource: use get backups or get handovers, a kind of schedule, or kubectl get`,
      );
    if (flags['detailed-exitcode']) throw invalidOptions('--detailed-exitcode applies only to get handovers');
    const listing = listBackups(callOf(io, flags, { application: flags.application, plan: flags.plan }));
    // A missing CRD explains an empty list.
    return present(io, { ...flags, verbose: true }, listing, (result) =>
      printList(io, flags, result, result.backups, (style) =>
        backupsText(result.backups, result.now, style, flags.namespace !== undefined),
      ),
    );
  },
});

function getHandovers(flags: Flags, io: Io): Promise<ExitCode> {
  if ((flags.application ?? flags.plan) !== undefined)
    throw invalidOptions('--application and --plan apply only to get backups');
  return present(io, flags, listHandovers(callOf(io, flags)), async (result) => {
    const { handovers } = result;
    const code = await printList(io, flags, result, handovers, (style) => handoversText(handovers, style));
    return code === EXIT.done && flags['detailed-exitcode'] && handovers.length > 0 ? EXIT.changes : code;
  });
}
