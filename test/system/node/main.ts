import { existsSync } from 'node:fs';
import { mkdtemp } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { basename, delimiter, join, resolve } from 'node:path';
import { execa } from 'execa';
import { guardProcesses } from '#test/cluster/support/process-guard.ts';
import { type Start, startProcess } from '#test/cluster/support/started-process.ts';
import { findProgram } from '#test/support/find-program.ts';
import { startControlPlane } from './emulated/control-plane.ts';
import { startNode } from './emulated/node.ts';
import { installPackages } from './emulated/packages.ts';

/* `npm run test:node`. With --serve, it only starts the emulated node. Other arguments go to vitest. */

const VARIABLE = 'MINUTEHAND_TEST_KUBECONFIG';
const args = process.argv.slice(2);
const folder = await mkdtemp(join(tmpdir(), 'minutehand-node-'));
/** Ends the cluster and the tests and removes the directory when this process ends, even by SIGKILL. */
const guard = guardProcesses(folder);

function report(text: string): void {
  console.log(`[${Math.round(process.uptime())} s] ${text}`);
}

function reject(problem: string): never {
  console.error(problem);
  process.exit(1);
}

/** Returns the path of the kubeconfig. */
async function startEmulatedCluster(): Promise<string> {
  const isPossible = process.platform === 'linux' && process.arch === 'x64' && process.getuid?.() === 0;
  if (!isPossible || !findProgram('apt-get') || !findProgram('micromamba'))
    reject(
      `An emulated node needs root, apt-get and micromamba on x86-64 Linux. Or set ${VARIABLE} to the kubeconfig of a disposable cluster.`,
    );
  report('Installing packages');
  const packages = await installPackages();
  process.env['PATH'] = `${packages.bin}${delimiter}${process.env['PATH']}`;
  const start: Start = (program, words) => startProcess(guard, folder, basename(program), program, words);
  report(`Starting the control plane, with logs in ${folder}`);
  const plane = await startControlPlane(start, folder, packages);
  report('Building the disk and booting the node');
  await startNode(start, folder, packages, plane);
  report(`The node is Ready. kubectl and helm are in ${packages.bin}.`);
  return plane.kubeconfig;
}

/** Returns the exit code of vitest. */
async function runSuite(kubeconfig: string): Promise<number> {
  if (!existsSync(kubeconfig)) reject(`${kubeconfig} does not exist. Correct ${VARIABLE}.`);
  for (const program of ['kubectl', 'helm'])
    if (!findProgram(program)) reject(`${program} was not found. Put it on the PATH.`);
  // These variables would take precedence over the kubeconfig.
  for (const name of Object.keys(process.env)) if (name.startsWith('HELM_KUBE')) delete process.env[name];
  const vitest = execa('vitest', ['run', '--config', 'test/system/node/vitest.config.ts', ...args], {
    env: { [VARIABLE]: kubeconfig, TMPDIR: folder, KUBECACHEDIR: folder, KUBECTL_KUBERC: 'false' },
    preferLocal: true,
    stdio: 'inherit',
    reject: false,
  });
  guard.watch(vitest.nodeChildProcess);
  return (await vitest).exitCode ?? 1;
}

if (args.includes('--serve')) {
  const kubeconfig = await startEmulatedCluster();
  report(`Press Ctrl-C to stop the node. To use it:\n${VARIABLE}=${kubeconfig} npm run test:node`);
} else {
  const code = await runSuite(resolve(process.env[VARIABLE] || (await startEmulatedCluster())));
  report('The suite has ended');
  process.exit(code);
}
