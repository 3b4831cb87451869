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

function report(text: string): void {
  console.log(`[${Math.round(process.uptime())} s] ${text}`);
}

function reject(problem: string): never {
  console.error(problem);
  process.exit(1);
}

/** Returns the kubeconfig. The guard ends the cluster and removes its files when this process ends, however it ends. */
async function startEmulatedCluster(): Promise<string> {
  const isPossible = process.platform === 'linux' && process.arch === 'x64' && process.getuid?.() === 0;
  if (!isPossible || !findProgram('apt-get') || !findProgram('micromamba'))
    reject(
      `An emulated node needs root, apt-get and micromamba on x86-64 Linux. Or set ${VARIABLE} to the kubeconfig of a disposable cluster.`,
    );
  report('Installing packages');
  const packages = await installPackages();
  process.env['PATH'] = `${packages.bin}${delimiter}${process.env['PATH']}`;
  const folder = await mkdtemp(join(tmpdir(), 'minutehand-node-'));
  const guard = guardProcesses(folder);
  const start: Start = (program, words) => startProcess(guard, folder, basename(program), program, words);
  report(`Starting the control plane, with logs in ${folder}`);
  const plane = await startControlPlane(start, folder, packages);
  report('Building the disk and booting the node');
  await startNode(start, folder, packages, plane);
  report(`The node is Ready. kubectl and helm are in ${packages.bin}.`);
  return plane.kubeconfig;
}

if (args.includes('--serve')) {
  report(
    `Press Ctrl-C to stop the node. To use it:\n${VARIABLE}=${await startEmulatedCluster()} npm run test:node`,
  );
} else {
  const kubeconfig = resolve(process.env[VARIABLE] || (await startEmulatedCluster()));
  for (const program of ['kubectl', 'helm'])
    if (!findProgram(program)) reject(`${program} was not found. Put it on the PATH.`);
  const { exitCode = 1 } = await execa('vitest', ['run', '--config', 'test/node/vitest.config.ts', ...args], {
    env: { [VARIABLE]: kubeconfig },
    preferLocal: true,
    stdio: 'inherit',
    reject: false,
  });
  report('The suite has ended');
  process.exit(exitCode);
}
