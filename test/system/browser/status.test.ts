import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { execa } from 'execa';
import { expect, test } from 'vitest';
import { statusHtml } from '#cli/output/explain/timeline/status-html.ts';
import { HOSTILE, hostileReport } from '#test/cli/output/health/hostile-report.ts';
import { runMinutehand } from '#test/support/run-cli.ts';
import { temporaryFolder } from '#test/support/temporary-folder.ts';
import { describeInBrowser, open } from './chromium.ts';

async function urlOf(html: string): Promise<string> {
  const path = join(await temporaryFolder(), 'status.html');
  await writeFile(path, html);
  return pathToFileURL(path).href;
}

async function examplePage(): Promise<string> {
  const { stdout: stdin } = await execa(process.execPath, ['examples/status/cluster.ts']);
  const argv = ['status', '-f', '-', '--now', '2026-11-30T09:20:00Z', '-o', 'html'];
  const { code, stdout, stderr } = await runMinutehand(argv, { stdin });
  expect(code, stderr).toBe(0);
  return urlOf(stdout);
}

describeInBrowser('the status page', (browser) => {
  test('shows the worst schedules first, with their runs and causes, and loads nothing', async () => {
    const url = await examplePage();
    const viewport = { width: 1200, height: 400 };
    const { page, requests, complaints } = await open(browser(), url, { viewport, javaScriptEnabled: false });
    const rows = page.getByRole('list', { name: 'Schedules, worst first' }).getByRole('listitem');
    expect((await rows.locator('.badge').allInnerTexts()).join(' ')).toBe(
      'stuck failing suspended healthy healthy',
    );
    expect(await page.locator('#counts li').allInnerTexts()).toEqual([
      '1 stuck',
      '1 failing',
      '1 suspended',
      '2 healthy',
    ]);
    expect(await rows.first().textContent()).toContain('ImagePullBackOff');
    expect(await rows.nth(1).textContent()).toMatch(/authentication failed.*kubectl logs -n shop export-/s);
    expect(
      await rows
        .nth(1)
        .getByRole('img', { name: /, failed/ })
        .count(),
    ).toBe(4);
    expect(await rows.nth(1).textContent()).toMatch(/Success rate\d+% of \d+Usual time\d/);
    expect(await rows.filter({ hasText: 'shop/orders' }).textContent()).toMatch(
      /passed .* restored in 3 min/,
    );
    expect(await page.getByRole('alert').count()).toBe(0);
    expect({ requests, complaints }).toEqual({ requests: [url], complaints: [] });
  });

  test.each([
    ['light', 320, 'rgb(250, 250, 248)'],
    ['dark', 700, 'rgb(20, 22, 26)'],
  ] as const)(
    'shows long text and HTML as plain text without overflow: %s theme, %i px',
    async (colorScheme, width, background) => {
      const url = await urlOf(statusHtml(hostileReport()));
      const { page, requests } = await open(browser(), url, {
        colorScheme,
        viewport: { width, height: 600 },
      });
      for (const index of [0, 1])
        expect(await page.locator('samp').nth(index).textContent()).toContain(HOSTILE);
      expect(await page.locator('img, script, a').count()).toBe(0);
      expect(await page.getByRole('alert').textContent()).toContain('incomplete');
      expect(requests).toEqual([url]);
      const layout = await page.evaluate(() => ({
        background: getComputedStyle(document.body).backgroundColor,
        overflows: [...document.querySelectorAll('html, .frame')].some(
          (one) => one.scrollWidth > one.clientWidth,
        ),
      }));
      expect(layout).toEqual({ background, overflows: false });
    },
  );
});
