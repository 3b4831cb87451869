import { VERSION } from '#app/session/version.ts';
import type { FindingFormat, ReportRequest } from '#cli/args/report-flag.ts';
import type { Io } from '#cli/io.ts';
import type { Diagnostic } from '#core/model/diagnostic.ts';
import { keyOf } from '#core/object/key.ts';
import type { SourcedObject } from '#core/object/object.ts';
import type { CheckedObject } from '#render/diagnostics/junit.ts';
import type { PathOf } from '#render/diagnostics/repository-path.ts';
import type { Renderers } from './reports.ts';

export interface FindingReportInput {
  readonly verb: string;
  readonly diagnostics: readonly Diagnostic[];
  /** Informational findings. SARIF leaves them out, because they would open alerts. */
  readonly notices?: readonly Diagnostic[];
  /** All checked objects. */
  readonly objects: readonly SourcedObject[];
  readonly pathOf: PathOf;
  /** The report files of the same command. */
  readonly reports: readonly ReportRequest[];
}

function checkedOf({ object, placeOf }: SourcedObject): CheckedObject {
  const file = placeOf?.([]).file;
  return { object: keyOf(object), ...(file === undefined ? {} : { file }) };
}

/** GitHub shows only a few annotations, so point to a report file that has all findings. */
function fullReportOf({ reports, notices = [] }: FindingReportInput): { readonly fullReport?: string } {
  const partial = notices.length > 0 ? ['github', 'sarif'] : ['github'];
  const whole = reports.find(({ format }) => !partial.includes(format));
  return whole === undefined ? {} : { fullReport: `in ${whole.path}` };
}

export function findingRenderers(findings: FindingReportInput): Renderers<FindingFormat> {
  const { verb, diagnostics, notices = [], objects, pathOf } = findings;
  const reported = [...diagnostics, ...notices];
  return {
    sarif: async () => {
      const { sarifText } = await import('#render/diagnostics/sarif.ts');
      return sarifText(diagnostics, { verb, pathOf, version: VERSION });
    },
    junit: async () => {
      const { junitText } = await import('#render/diagnostics/junit.ts');
      return junitText(reported, { verb, pathOf, checked: objects.map(checkedOf) });
    },
    github: async () => {
      const { githubAnnotations } = await import('#render/diagnostics/github-annotations.ts');
      return githubAnnotations(reported, { pathOf, ...fullReportOf(findings) });
    },
  };
}

/** The variables in which CI systems store the checkout path. */
const WORKSPACES = ['GITHUB_WORKSPACE', 'CI_PROJECT_DIR'];

/** The working directory relative to the CI checkout, if it is a subdirectory. */
export function workspacePrefix({ cwd, env }: Pick<Io, 'cwd' | 'env'>): { readonly prefix?: string } {
  for (const name of WORKSPACES) {
    const root = env[name] ?? '';
    const directory = `${root.replace(/\/+$/, '')}/`;
    if (root !== '' && cwd.startsWith(directory)) return { prefix: cwd.slice(directory.length) };
  }
  return {};
}
