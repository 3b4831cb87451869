import { CHART } from './chart/files.ts';
import { CRDS } from './crd/files.ts';
import { DIAGNOSTIC_CODES } from './diagnostic-codes.ts';
import { EDITOR_SCHEMAS } from './editor-schema.ts';
import { EXAMPLES } from './examples.ts';
import { type Generated, isFresh, refresh } from './generated.ts';
import { KUBERNETES_TYPES } from './kubernetes-types.ts';
import { DASHBOARD } from './monitoring/dashboard.ts';
import { PROMETHEUS_RULE } from './monitoring/rules.ts';
import { OWN_RULES } from './own-rules.ts';
import { REFERENCES } from './reference.ts';
import { ROLE_GRANTS } from './role-grants.ts';
import { SCHEMAS } from './schema.ts';
import { STRATEGIES } from './strategies.ts';
import { TIMELINE_PAGE } from './timeline-page.ts';

const FILES: readonly Generated[] = [
  ...SCHEMAS,
  ...EDITOR_SCHEMAS,
  ...CRDS,
  OWN_RULES,
  ROLE_GRANTS,
  DIAGNOSTIC_CODES,
  TIMELINE_PAGE,
  KUBERNETES_TYPES,
  PROMETHEUS_RULE,
  DASHBOARD,
  ...STRATEGIES,
  ...EXAMPLES,
  ...REFERENCES,
  // Last, because it reads other generated files.
  ...CHART,
];

/** Regenerates every file for `npm run gen`. With `--check`, it only lists the stale ones. */
async function main(check: boolean): Promise<number> {
  let stale = 0;
  for (const file of FILES) {
    const changed = check ? !(await isFresh(file)) : await refresh(file);
    if (!changed) continue;
    stale += 1;
    console.log(check ? `${file.path} is stale` : `${file.path} written`);
  }
  if (!check) return 0;
  console.log(
    stale === 0 ? `${FILES.length} generated files are fresh` : 'Run "npm run gen" and look at what changed.',
  );
  return stale === 0 ? 0 : 1;
}

process.exitCode = await main(process.argv.includes('--check'));
