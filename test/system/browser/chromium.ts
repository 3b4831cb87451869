import process from 'node:process';
import {
  type Browser,
  type BrowserContext,
  type BrowserContextOptions,
  chromium,
  type Page,
} from 'playwright-core';
import { afterAll, beforeAll, describe, onTestFinished, test } from 'vitest';
import { findProgram } from '#test/support/find-program.ts';

const NAMES = ['chromium', 'chromium-browser', 'google-chrome'];
/** Playwright's own limit of 30 s is too short for a large page beside other tests. */
const ACTION_TIMEOUT = 300_000;

/** Without a graphics card, Chromium would emulate one. */
const WITHOUT_GPU = ['--disable-gpu', '--disable-software-rasterizer'];

/** Chromium does not run in its own sandbox as root. */
function launch(executablePath: string): Promise<Browser> {
  const args = [...WITHOUT_GPU, ...(process.getuid?.() === 0 ? ['--no-sandbox'] : [])];
  return chromium.launch({ executablePath, args });
}

/**
 * Defines tests that get a browser from `use()`. If none is installed, defines one skipped test whose title
 * explains the set-up.
 */
export function describeInBrowser(name: string, define: (use: () => Browser) => void): void {
  const executable = findProgram(...NAMES);
  if (executable === undefined) {
    const skipped = `${name}: needs a browser: install chromium (none of ${NAMES.join(', ')} is on the PATH)`;
    console.warn(`SKIPPED ${skipped}`);
    test.skip(skipped);
    return;
  }
  describe(name, () => {
    let browser: Browser | undefined;
    beforeAll(async () => {
      browser = await launch(executable);
    });
    afterAll(async () => {
      await browser?.close();
    });
    define(() => {
      if (browser === undefined) throw new Error('the browser was not started');
      return browser;
    });
  });
}

interface Opened {
  readonly page: Page;
  /** The page's network requests and its console errors. */
  readonly requests: readonly string[];
  readonly complaints: readonly string[];
}

const VIEWPORT = { width: 1400, height: 900 };
const sharedContexts = new WeakMap<Browser, Promise<BrowserContext>>();

/** A context has a window of its own, which costs more than most tests. A first tab keeps that window open. */
async function newSharedContext(browser: Browser): Promise<BrowserContext> {
  const context = await browser.newContext({ viewport: VIEWPORT });
  await context.newPage();
  return context;
}

/** The pages store nothing in the browser, so those with the default options can be tabs of one context. */
async function newPage(browser: Browser, options: BrowserContextOptions | undefined): Promise<Page> {
  if (options) return browser.newPage({ viewport: VIEWPORT, ...options });
  return (await sharedContexts.getOrInsertComputed(browser, newSharedContext)).newPage();
}

export async function open(browser: Browser, url: string, options?: BrowserContextOptions): Promise<Opened> {
  const page = await newPage(browser, options);
  onTestFinished(() => page.close());
  page.setDefaultTimeout(ACTION_TIMEOUT);
  const requests: string[] = [];
  const complaints: string[] = [];
  page.on('request', (request) => requests.push(request.url()));
  page.on('websocket', (socket) => requests.push(socket.url()));
  page.on('console', (message) => complaints.push(`${message.type()}: ${message.text()}`));
  page.on('pageerror', (error) => complaints.push(error.message));
  await page.goto(url);
  return { page, requests, complaints };
}
