/** Checks the parameters `exclude` and `path` with the code by which the pod reads them. */

import { pathOf } from '#backups/restore/restore-destination.ts';
import type { Parameters } from '#backups/storage/formats.ts';
import type { KubeObject } from '#core/object/object.ts';
import type { StartProblem } from '#core/run/start-problem.ts';
import {
  pathOnClaim,
  patternOnClaim,
  readExclude,
  rejectionText,
  unnamedExclusion,
} from '#scripts/files/exclude.ts';
import { withFilesLocation } from './claim.ts';
import { claimMounts } from './mounts.ts';

export { unnamedExclusion };

type Problem = Pick<StartProblem, 'effect' | 'severity' | 'what' | 'fix'>;

const EVERYTHING = /^(\.?\/)?(\*\*\/)?\*+$/;

function patternProblems(exclude: string | undefined): readonly Problem[] {
  const { patterns, rejected } = readExclude(exclude);
  const all = patterns.find((one) => EVERYTHING.test(one));
  // The backups go on, so that a typo costs none.
  const ignored = rejected.map(
    (one): Problem => ({
      effect: 'doubt',
      severity: 'error',
      what: `${rejectionText(one)}, so backups ignore it`,
      fix: one.fix,
    }),
  );
  if (all === undefined) return ignored;
  const what = `the pattern ${all} in the parameter exclude leaves no file to back up`;
  return [
    ...ignored,
    { effect: 'fails', what, fix: 'to back up one directory, name it in the parameter path' },
  ];
}

/** The claim can have a directory of the same name as the mount, so these are only doubts. */
function containerPathDoubts(stated: Parameters, application: KubeObject): readonly Problem[] {
  const { dataClaim = '', path = '', exclude } = withFilesLocation(stated, application);
  const mounts = claimMounts(application, dataClaim);
  const doubt = (subject: string, start: string, given: string, right: string | undefined): Problem | [] =>
    right === undefined
      ? []
      : {
          effect: 'doubt',
          what: `${subject} starts with the container's directory, but counts from ${start}`,
          fix: `did you mean ${JSON.stringify(right)}? If the claim does have that path, write ${JSON.stringify(given.replace(/^\/+/, './'))}`,
        };
  const meant = path.startsWith('/') ? pathOnClaim(path, mounts) : undefined;
  return [
    doubt(
      'the parameter path',
      'the root of the claim',
      path,
      meant === pathOf({ path }) ? undefined : meant,
    ),
    ...readExclude(exclude).patterns.map((one) =>
      doubt(
        `${JSON.stringify(one.slice(0, 80))} in the parameter exclude`,
        'the backed-up directory',
        one,
        patternOnClaim(one, path, mounts),
      ),
    ),
  ].flat();
}

export function selectionProblems(
  parameters: Parameters,
  application: KubeObject | undefined,
): readonly Problem[] {
  return [
    ...patternProblems(parameters['exclude']),
    ...(application ? containerPathDoubts(parameters, application) : []),
  ];
}
