import { expect, test } from 'vitest';
import { statusHtml } from '#cli/output/explain/timeline/status-html.ts';
import { statusMarkdown, statusText } from '#cli/output/health/status-table.ts';
import { PLAIN_PALETTE } from '#render/text/palette.ts';
import { HOSTILE, hostileReport, LOGS } from './hostile-report.ts';

const text = () => statusText(hostileReport(), { palette: PLAIN_PALETTE, width: 90 });

test('status text wraps the cause under its row, and keeps the logs command on one line', () => {
  const [, , ...below] = text().split('\n\n')[0].split('\n');
  expect(below.pop()).toBe(`    logs:  ${LOGS}`);
  expect(below[0]).toContain(`    cause: ${HOSTILE}`);
  expect(below.filter((line) => line.length > 90 || !line.startsWith('    '))).toEqual([]);
});

test('status Markdown lists causes as code below the table', () => {
  const [table, causes] = statusMarkdown(hostileReport()).split('#### Causes');
  expect(table).not.toContain('word');
  expect(causes).toContain(`  - Cause: \`\`${HOSTILE}`);
  expect(causes).toContain(`  - Logs: \`${LOGS}\`\n`);
});

test('no status format prints a password or a control character', () => {
  for (const output of [text(), statusMarkdown(hostileReport()), statusHtml(hostileReport())]) {
    expect(output).not.toContain('hunter2');
    expect(output).not.toContain('\u001b');
  }
});
