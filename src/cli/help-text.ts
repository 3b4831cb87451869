import type { Command } from '@stricli/core';
import { hanging, wrap } from '#render/text/wrap.ts';
import { COMMAND_GROUPS } from './commands.ts';
import type { CommandHelp, Context, DefinedCommand, FlagParameter, Positional } from './define-command.ts';

type HelpRow = readonly [left: string, right: string];

const INTRODUCTION =
  'Minutehand reconciles scheduled work and database backups on Kubernetes. Each pass (a tick) starts the runs whose scheduled time (slot) is due, and then exits.';

const PROGRAM_EXAMPLES = {
  'Find the CronJobs and backups that are failing, and why': 'status -A',
  'Check how uncommitted edits change the schedules': 'diff --repo . --base git:HEAD',
  'Take a backup now': 'run plan/db -n shop --wait',
  'Restore the newest good Backup; it asks before it overwrites': 'restore plan/db -n shop --wait',
  'Run a tick without a cluster': 'reconcile -f examples/etcd-defrag --state /tmp/state',
};

/** A longer label gets its own line. */
const WIDEST_LEFT = 34;

/** The width of the label column. */
function labelColumnWidth(rows: readonly HelpRow[]): number {
  return Math.max(0, ...rows.map(([left]) => left.length).filter((length) => length <= WIDEST_LEFT));
}

/** Formats two columns, wrapping the right one. */
function formatTwoColumns(rows: readonly HelpRow[], width: number, left = labelColumnWidth(rows)): string {
  const indent = ' '.repeat(left + 5);
  return rows
    .map(([label, text]) => {
      const head = `  ${label.padEnd(left)}   `;
      if (label.length <= left) return hanging(head, text, width).trimEnd();
      return `  ${label}\n${hanging(indent, text, width)}`;
    })
    .join('\n');
}

function wrapParagraphs(text: string, width: number): string {
  return text
    .split('\n\n')
    .map((block) => wrap(block.replaceAll('\n', ' '), width).join('\n'))
    .join('\n\n');
}

/** A help row for the commands that have all of `flags`. */
type ConditionalRow = readonly [flags: readonly string[], ...row: HelpRow];

const ENVIRONMENT: readonly ConditionalRow[] = [
  [['kubeconfig'], 'KUBECONFIG', 'Kubeconfig files to merge, instead of ~/.kube/config'],
  [['kubeconfig'], 'KUBERNETES_SERVICE_HOST', 'In-cluster API server, used if there is no kubeconfig'],
  [
    ['pushgateway'],
    'OTEL_EXPORTER_OTLP_ENDPOINT',
    'OTLP/HTTP collector for tick metrics; the related OTEL_* variables also apply',
  ],
  [['ping'], 'MINUTEHAND_PING_URL', 'Default for --ping, which keeps the URL out of the arguments'],
  [['report'], 'GITHUB_WORKSPACE, CI_PROJECT_DIR', 'Checkout that paths in reports are relative to'],
  [['no-color'], 'NO_COLOR', 'Disables colored output if set'],
];

const FILES: readonly ConditionalRow[] = [
  [['kubeconfig'], '~/.kube/config', 'Default kubeconfig'],
  [
    ['kubeconfig'],
    '/var/run/secrets/kubernetes.io/serviceaccount',
    'In-cluster credentials, used if there is no kubeconfig',
  ],
  [['state', 'dry-run'], './.minutehand', 'Default state directory with -f'],
];

function rowsFor(all: readonly ConditionalRow[], named: ReadonlySet<string>): readonly HelpRow[] {
  return all.flatMap(([flags, ...row]) => (flags.every((flag) => named.has(flag)) ? [row] : []));
}

interface FlagRow {
  readonly name: string;
  readonly isRequired: boolean;
  readonly row: HelpRow;
}

const HELP_ROW: FlagRow = { name: 'help', isRequired: false, row: ['-h, --help', 'Print this help'] };

function placeholderOf(flag: FlagParameter): string {
  switch (flag.kind) {
    case 'boolean':
    case 'counter':
      return '';
    case 'enum':
      return ` ${flag.values.join('|')}`;
    case 'parsed':
      return ` ${flag.placeholder ?? 'VALUE'}`;
  }
}

function isRequired(flag: FlagParameter): boolean {
  if (flag.kind === 'boolean' || flag.kind === 'counter') return false;
  return flag.optional !== true && flag.default === undefined;
}

function flagRows({ flags = {}, aliases = {} }: Command<Context>['parameters']): readonly FlagRow[] {
  const letters = new Map(Object.entries(aliases).map(([letter, name]) => [name, letter]));
  return Object.entries(flags).map(([name, flag]) => {
    const letter = letters.get(name);
    const short = letter === undefined ? '    ' : `-${letter}, `;
    const fallback =
      flag.kind === 'enum' && typeof flag.default === 'string' ? ` (default: ${flag.default})` : '';
    const row = [`${short}--${name}${placeholderOf(flag)}`, flag.brief + fallback] as const;
    return { name, isRequired: isRequired(flag), row };
  });
}

/** Help sections for shared flags. */
const GROUPS: Readonly<Record<string, readonly string[]>> = {
  'Manifest flags': ['filename', 'recursive', 'kustomize', 'exclude', 'verbose', 'policies', 'from'],
  'Repository flags': ['repo', 'entry', 'target', 'renderer', 'checkout', 'fetch', 'cache-dir'],
  'Cluster flags': ['kubeconfig', 'context', 'cluster', 'user', 'as'],
  'Selection flags': ['namespace', 'all-namespaces', 'selector'],
  'Decision flags': ['state', 'now', 'grace', 'dst', 'config'],
  'Budget and exit code flags': [
    'max-creates',
    'max-creates-per-lane',
    'max-deletes',
    'fail-on',
    'rejected-writes',
    'acknowledge',
    'strict',
    'detailed-exitcode',
  ],
  'Telemetry flags': ['log-format', 'pushgateway', 'health', 'ping', 'ping-fail'],
  'Output flags': [
    'output',
    'report',
    'comment-id',
    'comment-limit',
    'full-report',
    'no-headers',
    'no-color',
    'help',
  ],
};

/** Groups a command's flags, starting with its own. */
function flagSections(rows: readonly FlagRow[], width: number): readonly string[] {
  const shared = new Set(Object.values(GROUPS).flat());
  // `run` has its own --target.
  if (!rows.some(({ name }) => name === 'repo')) shared.delete('target');
  const isOwn = ({ name, isRequired }: FlagRow): boolean => isRequired || !shared.has(name);
  const others = Object.entries(GROUPS).map(([title, flags]) => ({
    title,
    rows: rows.filter((row) => flags.includes(row.name) && !isOwn(row)),
  }));
  const groups = [{ title: 'Flags', rows: rows.filter(isOwn) }, ...others].filter(
    (one) => one.rows.length > 0,
  );
  const left = labelColumnWidth(rows.map(({ row }) => row));
  return groups.map(({ title, rows: group }) => {
    const shown = group.map(({ row }) => row);
    return `${groups.length === 1 ? 'Flags' : title}:\n${formatTwoColumns(shown, width, left)}`;
  });
}

function argumentsOf(positional: Positional | undefined): string {
  if (positional?.kind !== 'array') return '';
  const name = positional.parameter.placeholder ?? 'ARGUMENT';
  return (positional.minimum ?? 0) > 0 ? ` ${name}` : ` [${name}]`;
}

function exampleSection(examples: CommandHelp['examples'], program: string): string {
  const shown = Object.entries(examples).map(([about, lines]) =>
    [`# ${about}`, ...(typeof lines === 'string' ? [`${program} ${lines}`] : lines)]
      .map((one) => `  ${one}`)
      .join('\n'),
  );
  return `Examples:\n${shown.join('\n\n')}`;
}

function section(title: string, rows: readonly HelpRow[], width: number): readonly string[] {
  return rows.length === 0 ? [] : [`${title}:\n${formatTwoColumns(rows, width)}`];
}

function exitCodeSection(own: CommandHelp['exitCodes'], width: number): string {
  const codes = { 0: 'success', 64: 'invalid command line or configuration', ...own };
  const shown = Object.entries(codes).map(([code, when]) => hanging(`  ${code.padEnd(2)}  `, when, width));
  return `Exit codes:\n${shown.join('\n')}`;
}

function usageOf({ parameters }: Command<Context>, prefix: string): string {
  const flags = parameters.flags ?? {};
  const given = 'filename' in flags ? '-f PATH' : '';
  // -f is optional if the command can read a cluster.
  const input = given === '' ? '' : ` ${'kubeconfig' in flags ? `[${given}]` : given}`;
  const required = Object.entries(flags).flatMap(([name, flag]) =>
    isRequired(flag) ? [` --${name}${placeholderOf(flag)}`] : [],
  );
  return `Usage: ${prefix}${argumentsOf(parameters.positional)}${required.join('')}${input} [flags]`;
}

function page(parts: readonly string[]): string {
  return `${parts.filter((part) => part !== '').join('\n\n')}\n`;
}

export function commandHelp(
  command: DefinedCommand,
  program: string,
  commandName: string,
  width: number,
): string {
  const { positional, flags = {} } = command.parameters;
  const named = new Set(Object.keys(flags));
  const { placeholder = '', brief = '' } = positional?.kind === 'array' ? positional.parameter : {};
  return page([
    `${command.brief}.`,
    usageOf(command, `${program} ${commandName}`),
    exampleSection(command.examples, program),
    wrapParagraphs(command.fullDescription ?? '', width),
    ...section('Argument', positional?.kind === 'array' ? [[placeholder, brief]] : [], width),
    ...flagSections([...flagRows(command.parameters), HELP_ROW], width),
    ...section('Environment', rowsFor(ENVIRONMENT, named), width),
    ...section('Files', rowsFor(FILES, named), width),
    exitCodeSection(command.exitCodes, width),
  ]);
}

export function programHelp(
  all: ReadonlyMap<string, DefinedCommand>,
  program: string,
  width: number,
): string {
  const groups = Object.entries(COMMAND_GROUPS).map(([title, commands]) => ({
    title,
    rows: Object.keys(commands).map((name): HelpRow => [name, all.get(name)?.brief ?? '']),
  }));
  const left = labelColumnWidth(groups.flatMap(({ rows }) => rows));
  return page([
    wrapParagraphs(INTRODUCTION, width),
    `Usage: ${program} COMMAND [flags]`,
    exampleSection(PROGRAM_EXAMPLES, program),
    ...groups.map(({ title, rows }) => `${title}:\n${formatTwoColumns(rows, width, left)}`),
    `Run "${program} COMMAND --help" for its examples, flags and exit codes.`,
  ]);
}
