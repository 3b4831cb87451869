import { createHash } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { transformSync } from 'esbuild';
import type { Generated } from './generated.ts';

const PAGE = 'src/cli/output/explain/timeline/page';

function withHash(text: string) {
  return { text, hash: `sha256-${createHash('sha256').update(text).digest('base64')}` };
}

/** The script and style that the HTML timeline inlines, with their hashes for its content security policy. */
export const TIMELINE_PAGE: Generated = {
  path: `${PAGE}/compiled.json`,
  make: async () => {
    const { code } = transformSync(readFileSync(`${PAGE}/script.ts`), { loader: 'ts', format: 'iife' });
    const style = readFileSync(`${PAGE}/style.css`, 'utf8');
    return `${JSON.stringify({ script: withHash(code), style: withHash(style) })}\n`;
  },
};
