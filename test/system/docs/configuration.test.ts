import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { parseConfig } from '#app/session/config/config.ts';
import { REGISTRY } from '#test/support/registry.ts';

test('the reference has a valid example and lists every setting', () => {
  const section = readFileSync('docs/reference/configuration.md', 'utf8');
  const [, text = ''] = /```yaml\n([\s\S]*?)```/.exec(section) ?? [];
  const read = parseConfig(REGISTRY, 'config.yaml', text);
  expect(read.diagnostics).toEqual([]);
  const { properties } = JSON.parse(readFileSync('examples/config.schema.json', 'utf8'));
  const settings = Object.entries(properties).flatMap(([name, field]) => [
    name,
    ...Object.keys(Object(field).properties ?? {}),
  ]);
  expect(settings.filter((name) => !new RegExp(`[\`.]${name}[\`.]`).test(section))).toEqual([]);
});
