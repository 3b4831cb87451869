import type { Json, JsonObject } from '#core/object/object.ts';
import { fieldAt, objectAt, scalarTextAt } from '#core/object/value-at.ts';
import { omit } from '#review/repository/fields/copies.ts';
import type { RenderedDocument } from '#review/repository/walk/documents.ts';

/** The Argo project's chart that turns its values into Applications and ApplicationSets. */
export const ARGOCD_APPS_CHART = 'argocd-apps';

const KIND_BY_KEY = { applications: 'Application', applicationsets: 'ApplicationSet' };

/** Version 1 of the chart takes lists. Version 2 takes maps by name. */
function namedItems(items: Json | undefined): readonly (readonly [string, JsonObject])[] {
  return Array.isArray(items)
    ? items.map((item) => [scalarTextAt(item, 'name'), objectAt(item)])
    : Object.entries(objectAt(items)).map(([name, item]) => [name, objectAt(item)]);
}

/** Excludes partial overrides and the values of other charts that use the same keys. */
function isComplete(item: JsonObject): boolean {
  const spec = fieldAt(item, 'template', 'spec') ?? item;
  return (
    fieldAt(spec, 'destination') !== undefined &&
    (fieldAt(spec, 'source') ?? fieldAt(spec, 'sources')) !== undefined
  );
}

/** Reads the objects from the chart's values, so that they can be followed without the chart. */
export function declaredApplications(values: Json | undefined, file: string): readonly RenderedDocument[] {
  return Object.entries(KIND_BY_KEY).flatMap(([key, kind]) =>
    namedItems(fieldAt(values, key))
      .filter(([, item]) => isComplete(item))
      .map(([name, item]) => {
        const metadata = { name, namespace: scalarTextAt(item, 'namespace') || 'argocd' };
        const spec = omit(item, 'name', 'namespace');
        return {
          kind,
          file,
          text: JSON.stringify({ apiVersion: 'argoproj.io/v1alpha1', kind, metadata, spec }),
        };
      }),
  );
}
