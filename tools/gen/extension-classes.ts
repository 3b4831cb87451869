import { shippedClasses } from './chart/backups.ts';
import type { Generated } from './generated.ts';

/** The chart's classes for PostgreSQL extensions, for the advice to add one. */
export const EXTENSION_CLASSES: Generated = {
  path: 'src/backups/database/extension-classes.json',
  make: async () => {
    const { pgvector, postgis } = shippedClasses();
    return `${JSON.stringify({ pgvector, postgis }, null, 2)}\n`;
  },
};
