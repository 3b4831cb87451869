import { chmodSync } from 'node:fs';
import { delimiter, join } from 'node:path';
import { afterEach, expect, test, vi } from 'vitest';
import { cronJob } from '#test/support/repository-files.ts';
import { temporaryFolder } from '#test/support/temporary-folder.ts';
import { RELEASE_CASES } from './helm-values.ts';
import { next } from './support.ts';

/** As in Helm, the last values file wins. The slow tests run the same cases with Helm itself. */
const FAKE_HELM = `#!/bin/sh
hour=$(for arg; do case $arg in --values=*) cat "\${arg#*=}";; esac; done | tr -cd 0-9 | tail -c 1)
cat <<END
${cronJob('r', '0 $hour * * *')}
END
`;

afterEach(() => void vi.unstubAllEnvs());

test.each(RELEASE_CASES)('Helm value precedence in %s', async (_name, files) => {
  const bin = await temporaryFolder({ helm: FAKE_HELM });
  chmodSync(join(bin, 'helm'), 0o755);
  vi.stubEnv('PATH', bin + delimiter + process.env['PATH']);
  expect((await next(files)).found).toEqual([expect.stringMatching(/\/r 07:00$/)]);
});
