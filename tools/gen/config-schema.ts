import * as z from 'zod/mini';
import { configSchema } from '#app/session/config/config-schema.ts';
import type { Registry } from '#app/session/ports.ts';

/** The configuration rules as a JSON Schema, for editors. */
export function configJsonSchema(registry: Registry): object {
  const { $schema, ...schema } = z.toJSONSchema(configSchema(registry), { target: 'draft-2020-12' });
  return {
    $schema,
    $id: 'https://minutehand.dev/schemas/config-v1.json',
    title: 'Minutehand configuration',
    ...schema,
  };
}
