/** The annotation in which a Plan names the workloads that write to its data. */

import type { Application } from './reference.ts';

export const STOP_ANNOTATION = 'minutehand.dev/stop';

/** The spellings that kubectl accepts. */
const KINDS: readonly (readonly [RegExp, string])[] = [
  [/^(deployments?|deploy)(\.apps)?$/i, 'Deployment'],
  [/^(statefulsets?|sts)(\.apps)?$/i, 'StatefulSet'],
];

/** Reads a list such as `deployment/web, statefulset/worker`. An empty one says that nothing needs to stop. */
export function readWriters(text: string): readonly Application[] {
  return (text.match(/[^\s,]+/g) ?? []).map((item) => {
    const [, type = '', name = ''] = /^([^/]+)\/([a-z0-9](?:[-.a-z0-9]*[a-z0-9])?)$/.exec(item) ?? [];
    const kind = KINDS.find(([pattern]) => pattern.test(type))?.[1];
    const hint = item.includes('/') ? '' : '; if nothing needs to stop, write ""';
    if (kind === undefined)
      throw new Error(`is not a list of deployment/NAME and statefulset/NAME in the Plan's namespace${hint}`);
    return { apiGroup: 'apps', kind, name };
  });
}
