import { changeSetJsonSchema } from '#core/change/change-set-schema.ts';
import { notificationJsonSchema } from '#health/notify/notification-schema.ts';
import { statusJsonSchema } from '#health/status/status-schema.ts';
import { logLineJsonSchema } from '#health/telemetry/log-line-schema.ts';
import { coverageJsonSchema } from '#review/coverage/coverage-schema.ts';
import { diffJsonSchema } from '#review/diff/documents/diff-schema.ts';
import { REGISTRY } from '#test/support/registry.ts';
import { configJsonSchema } from './config-schema.ts';
import type { Generated } from './generated.ts';

function schemaFile(path: string, make: () => object): Generated {
  return { path, make: async () => `${JSON.stringify(make(), undefined, 2)}\n` };
}

/** JSON Schemas for the output of `plan`, `diff` and the log, and for the `--config` file. */
export const SCHEMAS: readonly Generated[] = [
  schemaFile('examples/change-set.schema.json', changeSetJsonSchema),
  schemaFile('examples/comparison.schema.json', diffJsonSchema),
  schemaFile('examples/config.schema.json', () => configJsonSchema(REGISTRY)),
  schemaFile('examples/log-line.schema.json', logLineJsonSchema),
  schemaFile('examples/notification.schema.json', notificationJsonSchema),
  schemaFile('examples/coverage.schema.json', coverageJsonSchema),
  schemaFile('examples/status.schema.json', statusJsonSchema),
];
