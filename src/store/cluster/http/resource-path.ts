import type { ResourceType } from '#core/object/resource.ts';

type Query = Readonly<Record<string, string | number | undefined>>;

interface Target {
  /** Empty for cluster-scoped types, and for a list across namespaces. */
  readonly namespace: string;
  readonly name?: string;
  readonly subresource?: 'status' | 'log';
}

/** The path of a list, an object or its subresource, with the query. */
export function resourcePath(
  { group, version, plural }: Pick<ResourceType, 'group' | 'version' | 'plural'>,
  { namespace, name, subresource }: Target,
  query: Query = {},
): string {
  const root = group === '' ? `/api/${version}` : `/apis/${group}/${version}`;
  const scope = namespace === '' ? [] : ['namespaces', namespace];
  const parts = [...scope, plural, name, subresource].filter((part) => part !== undefined);
  const parameters = Object.entries(query).flatMap(([key, value]) =>
    value === undefined ? [] : [`${key}=${encodeURIComponent(value)}`],
  );
  const search = parameters.length === 0 ? '' : `?${parameters.join('&')}`;
  return `${root}/${parts.map(encodeURIComponent).join('/')}${search}`;
}
