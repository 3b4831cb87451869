/** Finds the installation that covers a namespace or an object. */

import type { KubeObject } from '#core/object/object.ts';
import {
  type Candidate,
  DEFAULT_INSTALLATION,
  type FoundInstallation,
  type Installation,
  NOT_DECLARED,
  type SeveralInstallations,
} from './installation.ts';
import { coversNamespace, isSelected } from './select.ts';

export function namesOf(releases: readonly Candidate[]): string {
  return releases.map(({ name }) => name).join(', ');
}

/** Keeps the installations that cover the namespace. If none does, all are kept, so that this can be reported. */
export function chooseInstallation(all: readonly Candidate[], namespace: string | undefined): Installation {
  const covering = all.filter(({ coverage }) => !namespace || coversNamespace(coverage, namespace));
  const chosen = covering.length > 0 ? covering : all;
  if (chosen.length <= 1) return chosen[0]?.installation ?? NOT_DECLARED;
  const isUsual = ({ name }: Candidate): number => Number(name === DEFAULT_INSTALLATION);
  const releases = chosen.toSorted((a, b) => isUsual(b) - isUsual(a));
  const problem =
    covering.length > 0
      ? `there are several installations: ${namesOf(releases)}`
      : `none of the installations ${namesOf(releases)} covers the namespace ${namespace}`;
  return { state: 'several', releases, problem };
}

/** The installations whose ticks read the object. */
export function releasesFor({ releases }: SeveralInstallations, object: KubeObject): readonly Candidate[] {
  return releases.filter(({ coverage }) => isSelected(object, coverage));
}

/** Whether two installations cover the same namespace. */
export function haveOverlap({ releases }: SeveralInstallations): boolean {
  const lists = releases.map(({ coverage }) => coverage.namespaces);
  const names = lists.flatMap((list) => [...new Set(list)]);
  return lists.includes(undefined) || new Set(names).size < names.length;
}

/** The installations whose configuration could be read. */
export function foundIn(installation: Installation): readonly FoundInstallation[] {
  if (installation.state === 'several')
    return installation.releases.flatMap((one) => foundIn(one.installation));
  return installation.state === 'found' ? [installation] : [];
}
