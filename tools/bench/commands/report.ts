/** The Markdown tables of the section `commands`. */

import { median } from '#tools/bench/section.ts';
import { IDLE } from './default-tick.ts';
import type { SizeName } from './objects.ts';
import {
  DIFF_ONE,
  IN_NAMESPACE,
  isForOneNamespace,
  LIST_SCHEDULES,
  READ_ONE,
  type Row,
  SIMULATE_ONE,
  titleOf,
} from './rows.ts';
import type { Sample } from './sample.ts';

export interface Cell {
  readonly store: 'files' | 'cluster';
  readonly row: Row;
  readonly size: SizeName;
  readonly isBaseline: boolean;
  /** Empty if the command has failed. */
  readonly samples: readonly Sample[];
}

export interface TickCell extends Pick<Cell, 'isBaseline' | 'samples'> {
  readonly title: string;
}

type Measured = Pick<Cell, 'samples'> | undefined;

const SHOWN_SIZES = ['small', 'usual', 'large'] as const;
const MOST = { oneNamespace: 1.5, oneSchedule: 2, oneFile: 2, tickRequests: 0.6, growth: 12 };

/** Not a number if it was not measured. */
function cpuOf(cell: Measured): number {
  return median(cell?.samples.map(({ cpu }) => cpu) ?? []);
}

export function costText(cell: Measured): string {
  if (cell === undefined) return '';
  const { samples } = cell;
  if (samples.length === 0) return 'failed';
  const peak = Math.max(...samples.map((one) => one.peak));
  const requests = samples.flatMap((one) => one.requests ?? []);
  const parts = [`${(cpuOf(cell) / 1000).toFixed(2)} s`, `${peak.toFixed(0)} MiB`];
  return [...parts, ...(requests.length > 0 ? [Math.max(...requests)] : [])].join(', ');
}

function ratioText(ratio: number): string {
  return Number.isNaN(ratio) ? '' : ratio.toFixed(2);
}

function markdown(
  [first = '', ...others]: readonly string[],
  rows: readonly (readonly string[])[],
): readonly string[] {
  const lines = [[first, ...others], ['---', ...others.map(() => '--:')], ...rows];
  return rows.length === 0
    ? []
    : [lines.map((cells) => `| ${cells.join(' | ')} |`.replace(/ {2}/g, ' ')).join('\n')];
}

function cellAt(cells: readonly Cell[], size: SizeName, isBaseline = false): Cell | undefined {
  return cells.find((one) => one.size === size && one.isBaseline === isBaseline);
}

function ratioOf(cells: readonly Cell[], size: SizeName, reference: SizeName): number {
  return cpuOf(cellAt(cells, size)) / cpuOf(cellAt(cells, reference));
}

type Groups = ReadonlyMap<Row, readonly Cell[]>;

function costTable(heading: string, groups: Groups, extra: string, reference: SizeName): readonly string[] {
  const rows = [...groups].map(([{ line }, cells]) => [
    `\`${titleOf(line)}\``,
    ...SHOWN_SIZES.map((size) => costText(cellAt(cells, size))),
    ratioText(ratioOf(cells, 'large', reference)),
  ]);
  return markdown([heading, 'Small', 'Usual', 'Large', extra], rows);
}

function targetRow(work: string, ratio: number, most: number): readonly (readonly string[])[] {
  return Number.isNaN(ratio)
    ? []
    : [[work, ratioText(ratio), String(most), ratio > 0 && ratio <= most ? 'yes' : '**no**']];
}

function worstRow(work: string, groups: Groups, reference: SizeName, most: number) {
  const ratios = [...groups].map(([{ line }, cells]) => ({
    line,
    ratio: ratioOf(cells, 'large', reference),
  }));
  const [worst] = ratios.filter(({ ratio }) => !Number.isNaN(ratio)).sort((a, b) => b.ratio - a.ratio);
  return worst ? targetRow(`${work}; the worst is \`${titleOf(worst.line)}\``, worst.ratio, most) : [];
}

function cpuOfLine(cells: readonly Cell[], line: string, size: SizeName): number {
  return cpuOf(
    cellAt(
      cells.filter(({ row }) => row.line === line),
      size,
    ),
  );
}

/** The time of reading the other schedules is left out. */
function oneScheduleRatio(cells: readonly Cell[]): number {
  const cpu = (line: string, size: SizeName): number => cpuOfLine(cells, line, size);
  const reading = cpu(READ_ONE, 'usual') - cpu(READ_ONE, 'alone');
  return (cpu(SIMULATE_ONE, 'usual') - reading) / cpu(SIMULATE_ONE, 'alone');
}

/** The time of listing the other namespaces' schedules is left out. */
function oneFileRatio(cells: readonly Cell[]): number {
  const cpu = (line: string): number => cpuOfLine(cells, line, 'large');
  const listing = cpu(LIST_SCHEDULES) - cpu(LIST_SCHEDULES + IN_NAMESPACE);
  return (cpu(DIFF_ONE) - listing) / cpu(DIFF_ONE + IN_NAMESPACE);
}

function requestsOf(cell: Measured): number {
  return median(cell?.samples.flatMap(({ requests }) => requests ?? []) ?? []);
}

export function report(cells: readonly Cell[], ticks: readonly TickCell[]): string {
  const groupsOf = (isWanted: (cell: Cell) => boolean): Groups =>
    Map.groupBy(cells.filter(isWanted), ({ row }) => row);
  const narrow = groupsOf(({ store, row }) => store === 'cluster' && isForOneNamespace(row.line));
  const all = groupsOf(() => true);
  const byTick = [...Map.groupBy(ticks, ({ title }) => title)].map(([title, builds]) => ({
    title,
    current: builds.find(({ isBaseline }) => !isBaseline),
    baseline: builds.find(({ isBaseline }) => isBaseline),
  }));
  const targets = [
    ...worstRow(
      'A command with `-n` in the large cluster, against that namespace alone',
      narrow,
      'alone',
      MOST.oneNamespace,
    ),
    ...targetRow(
      '`simulate` of one daily job among 300, against that job alone',
      oneScheduleRatio(cells),
      MOST.oneSchedule,
    ),
    ...targetRow(
      '`diff` of one file against the large cluster, without and with `-n`',
      oneFileRatio(cells),
      MOST.oneFile,
    ),
    ...[...all].flatMap(([{ line, share }, own]) => {
      const ratio = cpuOf(cellAt(own, 'large')) / cpuOf(cellAt(own, 'large', true));
      return share === undefined
        ? []
        : targetRow(`\`${titleOf(line)}\` in the large cluster, against the baseline`, ratio, share);
    }),
    ...byTick
      .filter(({ title }) => title === IDLE)
      .flatMap(({ current, baseline }) =>
        targetRow(
          `Requests of the default tick when ${IDLE}, against the baseline`,
          requestsOf(current) / requestsOf(baseline),
          MOST.tickRequests,
        ),
      ),
    ...worstRow('A command at the large size, against the usual one', all, 'usual', MOST.growth),
  ];
  return [
    ...markdown(['CPU time, unless noted', 'Ratio', 'Target', 'Met'], targets),
    ...costTable(
      'On files',
      groupsOf(({ store }) => store === 'files'),
      'Large / usual',
      'usual',
    ),
    ...costTable(
      'On a cluster',
      groupsOf(({ store, row }) => store === 'cluster' && !narrow.has(row)),
      'Large / usual',
      'usual',
    ),
    ...costTable('In one namespace', narrow, 'Large / alone', 'alone'),
    ...markdown(
      ['The default tick, when', 'This build', 'Baseline'],
      byTick.map(({ title, current, baseline }) => [title, costText(current), costText(baseline)]),
    ),
  ].join('\n\n');
}
