import { readFile } from 'node:fs/promises';
import { parse } from 'yaml';
import type { Generated } from './generated.ts';

/** The chart's classes for PostgreSQL extensions, for the advice to add one. */
export const EXTENSION_CLASSES: Generated = {
  path: 'src/backups/driver/job/extension-classes.json',
  make: async () => {
    const values = await readFile(new URL('../../charts/minutehand/values.yaml', import.meta.url), 'utf8');
    const { pgvector, postgis } = parse(values).backups.classes;
    return `${JSON.stringify({ pgvector, postgis }, null, 2)}\n`;
  },
};
