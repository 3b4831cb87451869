import { globSync, readFileSync } from 'node:fs';

/** The lines of the source, with their places. */
export function sourceLines() {
  return globSync('src/**/*.ts').flatMap((file) =>
    readFileSync(file, 'utf8')
      .split('\n')
      .map((text, index) => ({ place: `${file}:${index + 1}`, text })),
  );
}

export const QUOTED_TEMPLATE = /\bshell`([^`]*\$\{[^`]*)`/g;
