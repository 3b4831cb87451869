/** The operators whose own objects can be a Plan's application. */

import type { KubeObject } from '#core/object/object.ts';
import { groupOf } from '#core/object/resource.ts';
import { CLOUDNATIVE_PG } from './cloudnative-pg.ts';
import { CRUNCHY } from './crunchy.ts';
import { MARIADB_OPERATOR } from './mariadb-operator.ts';
import type { OperatedServer, Operator } from './operator.ts';
import { ZALANDO } from './zalando.ts';

const OPERATORS: readonly Operator[] = [CLOUDNATIVE_PG, CRUNCHY, MARIADB_OPERATOR, ZALANDO];

export const OPERATOR_KINDS: readonly string[] = OPERATORS.map(({ kind }) => kind);

function operatorOf(group: string, kind: string): Operator | undefined {
  return OPERATORS.find((one) => one.group === group && one.kind === kind);
}

/** Undefined for a workload, and for the kinds of other operators. */
export function operatedServer(application: KubeObject): OperatedServer | undefined {
  return operatorOf(groupOf(application.apiVersion), application.kind)?.server(application);
}

/** The operator's object that a StatefulSet belongs to. */
export function operatorOwner(
  workload: KubeObject,
): (Pick<Operator, 'group' | 'kind'> & { name: string }) | undefined {
  for (const { group, kind, ownerOf } of OPERATORS) {
    const name = ownerOf?.(workload);
    if (name) return { group, kind, name };
  }
  return undefined;
}
