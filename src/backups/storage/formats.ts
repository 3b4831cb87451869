import { fnv1a64 } from '#core/object/hash.ts';

export type Parameters = Readonly<Record<string, string>>;

/** The values of the parameter `format` for which the command strategies have their own scripts. */
export const SHIPPED_FORMATS: readonly string[] = ['mariadb', 'mysql', 'sqlite', 'mongodb', 'files'];

const READERS = ['format', 'restore', 'test', 'atomic'];

/** The hashes of the commands that the classes of 0.3.0 had in place of a format. Their Backups have recorded them. */
const RELEASED_COMMANDS: ReadonlyMap<string, string> = new Map([
  ['26b1efc954c01036', 'mariadb'], // dump
  ['93cabc85d61db5e5', 'mariadb'], // restore
  ['18ef2c59999a1df6', 'mariadb'], // test
  ['d861be7a27b39edb', 'sqlite'], // dump
  ['cdfaa1cb22f01775', 'sqlite'], // restore
  ['ebaa035c79792d72', 'sqlite'], // test
]);

/** The shipped format whose script runs a step. Undefined if the class has its own command for that step. */
export function shippedFormat(parameters: Parameters, step: 'dump' | 'restore' | 'test'): string | undefined {
  const command = parameters[step]?.trim();
  return command
    ? RELEASED_COMMANDS.get(fnv1a64(command))
    : SHIPPED_FORMATS.find((one) => one === parameters['format']);
}

export function isFilesClass(parameters: Parameters): boolean {
  return shippedFormat(parameters, 'dump') === 'files';
}

export const SWITCH_TO_FILES =
  "remove backups.classes.files from the chart's values, or run minutehand install --set backups.classes.files.type=files,backups.classes.files.image=,backups.classes.files.parameters=null; the built-in class also restores the archives of tar -cz";

/** The dump command that the manual gave for a directory up to 0.11.0. */
const PLAIN_TAR = 'tar -cz -C "$DATA_PATH" .';

/** Lets the class `files` read a Backup of plain tar, whose own restore command would keep newer files. */
export function asFilesBackup(recorded: Parameters, classes: readonly Parameters[]): Parameters {
  const reader = formatOf(recorded) === PLAIN_TAR ? classes.find(isFilesClass) : undefined;
  return reader ? withFormatOf(reader, recorded) : recorded;
}

/** Identifies what a command class writes: a shipped format, or else its dump command. Undefined for other classes. */
export function formatOf(parameters: Parameters): string | undefined {
  return shippedFormat(parameters, 'dump') ?? parameters['dump']?.trim();
}

/** The parameters that say how a command class reads its dumps. An empty command selects the shipped script. */
export function readersOf(parameters: Parameters): Parameters {
  if (formatOf(parameters) === undefined) return {};
  const own = Object.entries(parameters).filter(([name]) => READERS.includes(name));
  return { ...(shippedFormat(parameters, 'dump') && { restore: '', test: '' }), ...Object.fromEntries(own) };
}

/** Whether a shipped script has replaced the recorded restore command, so that the Backup's notes about it are outdated. */
export function hasReplacedRestore(recorded: Parameters): boolean {
  return Boolean(recorded['restore']?.trim()) && shippedFormat(recorded, 'restore') !== undefined;
}

/** Takes the image and the commands from the class that wrote a dump, if its format is another one. */
export function withFormatOf(writer: Parameters, parameters: Parameters): Parameters {
  if (formatOf(writer) === formatOf(parameters)) return parameters;
  const names = [...READERS, 'dump', 'image', 'imagePattern'];
  return Object.fromEntries([
    ...Object.entries(parameters).filter(([name]) => !names.includes(name)),
    ...Object.entries(writer).filter(([name]) => names.includes(name)),
  ]);
}

/** The name of the chart's class for a claim's files. */
export const FILES_CLASS = 'files';
