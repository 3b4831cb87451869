import { keyText } from '#core/object/key.ts';
import { plural } from '#core/text/plural.ts';
import { targetShortener } from '#core/text/target-name.ts';
import { distanceText, spanText } from '#core/time/span-text.ts';
import { escapeMarkdown } from '#render/markdown/escape-markdown.ts';
import { table as markdownTable } from '#render/markdown/table.ts';
import { escapeText } from '#render/text/escape-text.ts';
import { maskedText } from '#render/text/masked-text.ts';
import { utcText } from '#render/text/moment-text.ts';
import type { ColorRole, TextOptions } from '#render/text/palette.ts';
import { type Column, rowsText, table } from '#render/text/table.ts';
import { fitLine, hanging } from '#render/text/wrap.ts';
import {
  type CoverageReport,
  type CoverageRow,
  type CoverageState,
  countCoverage,
  type MissingSource,
} from '#review/coverage/coverage.ts';

const TONES: Readonly<Record<CoverageState, ColorRole>> = {
  unprotected: 'bad',
  unknown: 'faint',
  exempt: 'faint',
  protected: 'good',
};

/** For example `PVC shop/files` or `StatefulSet shop/db (data)`. */
export function coverageRowName({ key, volume }: Pick<CoverageRow, 'key' | 'volume'>): string {
  return `${keyText(key).replace(/^PersistentVolumeClaim/, 'PVC')}${volume === undefined ? '' : ` (${volume})`}`;
}

function columns({ isLive }: CoverageReport): readonly Column[] {
  return [
    { title: 'Coverage' },
    { title: 'Data' },
    { title: 'Longest gap', optional: 2 },
    ...(isLive ? [{ title: 'Last success', optional: 1 }] : []),
    { title: 'Backup or reason', isReason: true },
  ];
}

/** The cells are safe for a terminal. */
function cells(row: CoverageRow, { isLive, now }: CoverageReport): readonly string[] {
  const { state, reason, gapSeconds, lastSuccess, message } = row;
  const backups = row.backups
    .filter(({ obstacle, doubt }) => (obstacle ?? (state === 'protected' ? doubt : undefined)) === undefined)
    .map(({ schedule }) => keyText(schedule));
  const parts = [reason !== 'BackupUncertain' && backups.join(', '), state !== 'protected' && message];
  return [
    state,
    escapeText(coverageRowName(row)),
    gapSeconds === undefined ? '-' : spanText(gapSeconds),
    ...(isLive ? [lastSuccess === undefined ? '-' : distanceText(lastSuccess - now)] : []),
    maskedText(parts.filter(Boolean).join('; ')),
  ];
}

function missingText({ schedule, source, target }: MissingSource, { isLive }: CoverageReport): string {
  const where = target === undefined ? '' : ` (${target})`;
  return escapeText(
    `${keyText(schedule)}${where}: ${keyText(source)} ${isLive ? 'does not exist' : 'is not in the manifests'}`,
  );
}

function summary({ rows, unresolved, complete }: CoverageReport): string {
  const counts = Object.entries(countCoverage(rows)).flatMap(([state, count]) =>
    count > 0 ? `${count} ${state}` : [],
  );
  const total =
    rows.length === 0
      ? 'No volume or database was found, so nothing was checked.'
      : `${plural(rows.length, 'volume or database', 'volumes and databases')}: ${counts.join(', ')}.`;
  if (complete) return total;
  if (unresolved.length === 0) return `${total} Some input could not be read, so data may be missing.`;
  const hint = unresolved.some(({ reason }) => reason.startsWith('remote-'))
    ? ' --fetch downloads remote charts and bases.'
    : '';
  return `${total} The list is incomplete: ${plural(unresolved.length, 'unrendered input')} may declare more data.${hint}`;
}

export function coverageText(report: CoverageReport, options: TextOptions): string {
  const { palette, width, rowsOnly } = options;
  if (rowsOnly) {
    const targetOf = ({ target }: CoverageRow): readonly string[] =>
      target === undefined ? [] : [escapeText(target)];
    return rowsText(report.rows.map((row) => [...cells(row, report), ...targetOf(row)]));
  }
  const tables = [
    ...Map.groupBy(report.rows.map(targetShortener(report.rows)), ({ target }) => target),
  ].flatMap(([target, rows]) => {
    const [head = '', ...lines] = table(
      columns(report),
      rows.map((row) => cells(row, report)),
      options,
    );
    const colored = rows.map(({ state }, index) =>
      lines[index]?.replace(state, palette[TONES[state]](state)),
    );
    return [...(target === undefined ? [] : [`${escapeText(target)}:`]), head, ...colored, ''];
  });
  const missing = report.missingSources
    .map(targetShortener([...report.rows, ...report.missingSources]))
    .map((one) => fitLine(`  ${missingText(one, report)}`, options));
  return [
    ...tables,
    ...(missing.length > 0 ? ['Backups without a source:', ...missing, ''] : []),
    hanging('', summary(report), width),
    '',
  ].join('\n');
}

export function coverageMarkdown(report: CoverageReport): string {
  const tables = [...Map.groupBy(report.rows.map(targetShortener(report.rows)), ({ target }) => target)].map(
    ([target, rows]) => {
      const body = rows.map((row) => {
        const [state = '', ...rest] = cells(row, report).map((cell) =>
          cell === '-' ? cell : escapeMarkdown(cell),
        );
        return [row.state === 'unprotected' ? `**${state}**` : state, ...rest];
      });
      const heading = target === undefined ? '' : `#### ${escapeMarkdown(target)}\n\n`;
      return heading + markdownTable(columns(report), body);
    },
  );
  const missing = report.missingSources
    .map(targetShortener([...report.rows, ...report.missingSources]))
    .map((one) => `- ${escapeMarkdown(missingText(one, report))}\n`);
  return [
    `### Backup coverage at ${utcText(report.now)}\n`,
    `${summary(report)}\n`,
    ...tables,
    ...(missing.length > 0 ? [`#### Backups without a source\n\n${missing.join('')}`] : []),
  ].join('\n');
}
