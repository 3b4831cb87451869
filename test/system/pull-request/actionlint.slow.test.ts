import { globSync, readFileSync } from 'node:fs';
import { basename } from 'node:path';
import { execa } from 'execa';
import { expect, test } from 'vitest';
import { stringify } from 'yaml';
import { findProgram } from '#test/support/find-program.ts';
import { temporaryFolder } from '#test/support/temporary-folder.ts';
import { ACTION, ACTION_NAME } from './workflow.ts';

const actionlint = findProgram('actionlint');

test.skipIf(!actionlint)('the Action and all workflows pass actionlint', async () => {
  const workflows = globSync(['.github/workflows/*', 'examples/pull-request/github*']).map((path) => [
    `.github/workflows/${basename(path)}`,
    // actionlint checks the metadata and inputs of local actions.
    readFileSync(path, 'utf8').replace(ACTION_NAME, './'),
  ]);
  const inputs = Object.fromEntries(Object.keys(ACTION.inputs).map((name) => [name, { type: 'string' }]));
  const cwd = await temporaryFolder({
    ...Object.fromEntries(workflows),
    '.git/HEAD': '',
    'action.yml': readFileSync('action.yml', 'utf8'),
    // It checks steps only in workflows.
    '.github/workflows/steps.yaml': stringify({
      on: { workflow_call: { inputs } },
      jobs: { action: { 'runs-on': 'ubuntu-24.04', steps: ACTION.runs.steps } },
    }),
  });
  const { stderr } = await execa(actionlint ?? '', ['-verbose'], { cwd });
  expect(stderr).toContain(`Found 0 errors in ${workflows.length + 1} files`);
});
