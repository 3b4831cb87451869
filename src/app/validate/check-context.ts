import type { TickSettings } from '#app/config/settings.ts';
import type { Registry } from '#app/ports.ts';
import type { Observed } from '#core/model/observed.ts';
import { referentsOf } from '#core/model/referents.ts';
import type { SourcedObject } from '#core/object/object.ts';
import type { Instant } from '#core/time/instant.ts';
import { type CheckContext, hasDriverObjects } from './check-object.ts';
import { loadSchemaCheck } from './schema-findings.ts';

export interface CheckRequest extends Pick<TickSettings, 'settings' | 'kinds' | 'forecastKinds' | 'drivers'> {
  readonly fieldValidation?: CheckContext['fieldValidation'];
  readonly registry: Registry;
  readonly now: Instant;
  readonly observed: Observed;
  /** All objects, including possible owners. */
  readonly objects: readonly SourcedObject[];
  /** The objects to be checked. */
  readonly checked: readonly SourcedObject[];
}

/** Builds the context for `checkObject`, loading only the libraries that the objects need. */
export async function buildCheckContext({ checked, ...known }: CheckRequest): Promise<CheckContext> {
  const { drivers, observed } = known;
  return {
    ...known,
    checkSchema: await loadSchemaCheck(checked.map(({ object }) => object)),
    referents: referentsOf(observed),
    templates: hasDriverObjects(checked, drivers)
      ? await known.registry.drivers.find((driver) => driver.loadTemplates)?.loadTemplates?.()
      : undefined,
  };
}
