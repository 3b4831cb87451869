import { readdirSync } from 'node:fs';
import { dirname } from 'node:path';
import { describe, expect, onTestFinished, test, vi } from 'vitest';
import { openHelm } from '#app/install/helm.ts';
import { HELM } from '#test/support/helm.ts';
import { temporaryFolder } from '#test/support/temporary-folder.ts';

const CHART = {
  'chart/Chart.yaml': 'apiVersion: v2\nname: echo\nversion: 1.0.0\n',
  'chart/templates/echo.yaml': 'received: {{ .Values.text | quote }}\n',
};
const LENGTHS = [4095, 4096, 4097, 8192];

/** Values whose JSON has this many bytes, and one character less. */
function valuesOfLength(bytes: number) {
  return { text: 'é'.padEnd(bytes - '{"text":""}'.length - 1, 'x') };
}

async function helmIn(files: Record<string, string> = {}) {
  const cwd = await temporaryFolder({ ...CHART, ...files });
  const env = { PATH: dirname(HELM), HOME: cwd };
  return openHelm({ cwd, env, kubeconfig: undefined, resolvedContext: undefined });
}

describe.skipIf(!HELM)('the values of install (needs helm)', () => {
  test.each(LENGTHS)('%i bytes on standard input reach the chart', async (bytes) => {
    const values = valuesOfLength(bytes);
    const result = await (await helmIn()).attempt(['template', 'chart', '--values=-'], values);
    expect(result).toEqual({ ok: true, output: expect.stringContaining(`"${values.text}"`) });
  });

  test.each(LENGTHS)(
    'a last line of %i bytes in a file reaches the chart, and no copy stays',
    async (bytes) => {
      const values = valuesOfLength(bytes);
      const helm = await helmIn({ 'own.yaml': `# ours\n${JSON.stringify(values)}` });
      const temporary = await temporaryFolder();
      vi.stubEnv('TMPDIR', temporary);
      onTestFinished(() => void vi.unstubAllEnvs());
      expect(await helm.read(['template', 'chart', '--values=own.yaml'])).toContain(`"${values.text}"`);
      expect(readdirSync(temporary)).toEqual([]);
    },
  );
});
