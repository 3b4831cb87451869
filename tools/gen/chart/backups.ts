import { readFileSync } from 'node:fs';
import { parseAllDocuments } from 'yaml';
import { allScripts, STORAGE_IMAGE, shippedStrategies } from '#tools/gen/strategies.ts';

/** The strategy and default parameters of each type of class in the value `backups.classes`. */
export function classTypes(): Readonly<Record<string, object>> {
  const examples = parseAllDocuments(readFileSync('examples/strategies/commands.yaml', 'utf8')).map(
    (document) => {
      const { metadata, spec } = document.toJS();
      const { bucket: _bucket, image: _image, ...parameters } = spec.strategies[0].parameters;
      return [metadata.name.replace('-s3', ''), { strategy: 'command', parameters }];
    },
  );
  return {
    postgres: { strategy: 'postgres', parameters: { restoreMode: 'exact' } },
    redis: { strategy: 'redis', parameters: { restoreMode: 'exact' } },
    command: { strategy: 'command', parameters: {} },
    ...Object.fromEntries(examples),
  };
}

/** The template puts the scripts back into the strategies, which here have only their names. */
export function chartBackups(): object {
  const strategies = shippedStrategies().map(({ metadata, spec }) => [
    metadata.name,
    { ...spec, scripts: Object.keys(spec.scripts) },
  ]);
  return {
    storageImage: STORAGE_IMAGE,
    types: classTypes(),
    strategies: Object.fromEntries(strategies),
    scripts: allScripts(),
  };
}
