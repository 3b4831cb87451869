import { readFileSync } from 'node:fs';
import { parse } from 'yaml';
import { BUCKET_SYNTAX, REJECTED_TYPE } from '#backups/storage/bucket.ts';
import { SHIPPED_FORMATS } from '#backups/storage/formats.ts';
import { STORAGE_IMAGE, shippedStrategies } from '#tools/gen/strategies.ts';

/** The strategy and default parameters of each type of class in the value `backups.classes`. */
export const CLASS_TYPES: Readonly<Record<string, object>> = {
  postgres: { strategy: 'postgres', parameters: { restoreMode: 'exact' } },
  redis: { strategy: 'redis', parameters: { restoreMode: 'exact' } },
  command: { strategy: 'command', parameters: {} },
  ...Object.fromEntries(
    SHIPPED_FORMATS.map((format) => [format, { strategy: 'command', parameters: { format } }]),
  ),
};

/** Holds the strategies and the other large files, because Helm's record of a release has no files of subcharts. */
export const SCRIPTS_CHART = { name: 'backup-scripts', version: '1.0.0' } as const;

/** The default of the value `backups.classes`. */
export function shippedClasses(): Readonly<Record<string, object>> {
  const values = readFileSync(new URL('../../../charts/minutehand/values.yaml', import.meta.url), 'utf8');
  return parse(values).backups.classes;
}

export function chartBackups(): object {
  const strategies = shippedStrategies().map(({ metadata, spec }) => [metadata.name, spec]);
  const buckets = { syntax: BUCKET_SYNTAX.source, rejectedType: REJECTED_TYPE.source };
  return {
    storageImage: STORAGE_IMAGE,
    buckets,
    types: CLASS_TYPES,
    images: Object.fromEntries(Object.entries(shippedClasses()).filter(([name]) => name in CLASS_TYPES)),
    strategies: Object.fromEntries(strategies),
  };
}
