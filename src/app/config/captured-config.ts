import type { CommonOptions } from '#app/options.ts';
import type { Ports } from '#app/ports.ts';
import { isObject } from '#core/object/canonical.ts';
import type { Json, JsonObject } from '#core/object/object.ts';
import { parseData } from '#source/parse-data.ts';

function set(members: Readonly<Record<string, Json | undefined>>): JsonObject {
  const given = Object.entries(members).flatMap(([name, value]) =>
    value === undefined ? [] : [[name, value] as const],
  );
  return Object.fromEntries(given);
}

function section(value: Json | undefined, options: JsonObject): JsonObject | undefined {
  const merged = { ...(isObject(value) ? value : {}), ...options };
  return Object.keys(merged).length === 0 ? undefined : merged;
}

function namespacesOf(options: CommonOptions, written: Json | undefined): Json | undefined {
  if (options.allNamespaces) return undefined;
  return options.namespace === undefined ? written : [options.namespace];
}

/** Merges the options into the configuration, so that a replay needs no options. */
export async function capturedConfig(options: CommonOptions, ports: Ports): Promise<JsonObject> {
  const { config = {} } = options;
  const value = typeof config === 'string' ? parseData(config, await ports.readText(config)).value : config;
  const {
    namespaces,
    selector,
    defaults,
    budgets,
    retries: _retries,
    // Telemetry does not affect decisions, and its URLs may be secret.
    telemetry: _telemetry,
    notifications: _notifications,
    ...rest
  } = isObject(value) ? value : {};
  return {
    ...rest,
    ...set({
      namespaces: namespacesOf(options, namespaces),
      selector: options.selector ?? selector,
      defaults: section(
        defaults,
        set({
          grace: options.graceSeconds === undefined ? undefined : `${options.graceSeconds}s`,
          dst: options.dst,
        }),
      ),
      budgets: section(
        budgets,
        set({
          maxCreates: options.maxCreates,
          maxCreatesPerLane: options.maxCreatesPerLane,
          maxDeletes: options.maxDeletes,
        }),
      ),
    }),
  };
}
