/** The common controls of the Pod Security Standards. A pod that passes them may still break a rarer one. */

import type { Json } from '#core/object/object.ts';
import { itemsAt, memberAt, textAt, valueAt } from '#core/object/value-at.ts';

export function containersOf(pod: Json | undefined): readonly Json[] {
  return [...itemsAt(pod, 'initContainers'), ...itemsAt(pod, 'containers')];
}

function settingOf(holder: Json | undefined, ...path: string[]): Json | undefined {
  return valueAt(holder, ['securityContext', ...path]);
}

function baselineViolation(pod: Json | undefined): string | undefined {
  const shared = ['hostNetwork', 'hostPID', 'hostIPC'].find((field) => memberAt(pod, field) === true);
  if (shared !== undefined) return `forbids ${shared}`;
  if (itemsAt(pod, 'volumes').some((one) => memberAt(one, 'hostPath'))) return 'forbids hostPath volumes';
  if (containersOf(pod).some((one) => settingOf(one, 'privileged') === true))
    return 'forbids privileged containers';
  return undefined;
}

function restrictedViolation(pod: Json | undefined): string | undefined {
  const containers = containersOf(pod);
  const inherited = (container: Json, ...path: string[]): Json | undefined =>
    settingOf(container, ...path) ?? settingOf(pod, ...path);
  const unmet: string[] = [];
  const demand = (setting: string, isMet: (container: Json) => boolean): void => {
    if (!containers.every(isMet)) unmet.push(setting);
  };
  demand('runAsNonRoot: true', (one) => inherited(one, 'runAsNonRoot') === true);
  if (textAt(pod, 'os', 'name') !== 'windows') {
    demand('allowPrivilegeEscalation: false', (one) => settingOf(one, 'allowPrivilegeEscalation') === false);
    demand('capabilities.drop: [ALL]', (one) =>
      itemsAt(settingOf(one, 'capabilities'), 'drop').includes('ALL'),
    );
    demand(
      'a seccompProfile',
      (one) => (inherited(one, 'seccompProfile', 'type') ?? 'Unconfined') !== 'Unconfined',
    );
  }
  return unmet.length > 0 ? `requires ${unmet.join(', ')}` : undefined;
}

/** Returns a predicate such as `forbids hostNetwork`, if the level rejects the pod. */
export function securityViolation(pod: Json | undefined, level: string): string | undefined {
  if (level === 'baseline') return baselineViolation(pod);
  return level === 'restricted' ? (baselineViolation(pod) ?? restrictedViolation(pod)) : undefined;
}
