import { matrix } from '#test/support/test-length.ts';
import { ROLES, type Role } from './contract.ts';

/** Classes that share their scripts take turns in the roles. In a long run, each has both. */
export function rolesOf<Class>(one: Class, classes: readonly Class[]): Role[] {
  const cells = matrix(classes, ROLES).filter(([row]) => row === one);
  return cells.map(([, role]) => role);
}
