import { readFileSync } from 'node:fs';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { HELM } from '#test/support/helm.ts';
import { blocksOf, commandsInProse, sectionOf } from './readme/blocks.ts';
import { type Newcomer, newcomerAt } from './readme/newcomer.ts';
import { type Node, startNode } from './readme/node.ts';
import { shapeOf } from './readme/shape.ts';
import { mustKubectl } from './support/install-policies.ts';
import { describeOnServer, sharedServer } from './support/with-server.ts';

const CONTROLLERS = [
  'cronjob-controller',
  'job-controller',
  'garbage-collector-controller',
  'namespace-controller',
];

/** The programs that the test machine lacks, and their substitutes. */
const STAND_INS = [
  'docker build: readme/docker.sh makes the bundle with `npm run build` and puts it into a directory',
  'scheduler and kubelet: readme/node.ts runs the container of a pod as a process, and answers `kubectl logs`',
  'npm ci: the modules that are installed already',
];

const page = readFileSync('docs/guides/installation.md', 'utf8');
const section = [
  sectionOf(page, 'Build the image'),
  sectionOf(page, 'With Helm'),
  sectionOf(readFileSync('examples/cluster/README.md', 'utf8'), 'Create a schedule'),
  sectionOf(page, 'Operate it'),
].join('\n');
const textsOf = (wanted: string) =>
  blocksOf(section).flatMap(({ language, text }) => (language === wanted ? [text] : []));
const [build, install, grant, schedule, look, outside, remove, ...otherCommands] = textsOf('sh');
const [tick, table, ...otherOutputs] = textsOf('text');

let node: Node;
let newcomer: Newcomer;

const kubectl = async (line: string) => mustKubectl(await sharedServer(), line.split(' '));
const waitForJob = (name: string, condition: string) =>
  kubectl(`wait -n minutehand job/${name} --for=condition=${condition} --timeout=3m`);

test('the guide has no block that this file does not run', () => {
  expect([otherCommands, otherOutputs]).toEqual([[], []]);
});

function define(): void {
  beforeAll(async () => {
    const server = await sharedServer();
    await server.controllerManager(CONTROLLERS);
    newcomer = await newcomerAt(server);
    node = await startNode(server, ['minutehand', 'team-a'], newcomer.images);
  });
  afterAll(() => node?.stop());

  test('on an empty cluster, a tick starts the first schedule, its Job finishes, and the output is as shown', async () => {
    for (const what of STAND_INS) console.log(`stand-in for ${what}`);
    await newcomer.run(build + install + grant);
    // A later tick would push the log that the guide shows out of the history.
    node.startPods('fired');
    expect(shapeOf(await newcomer.run(schedule)).join('\n')).toContain(shapeOf(tick).join('\n'));
    expect(shapeOf(await newcomer.run(look))).toEqual(shapeOf(table));
  });

  test('the commands from outside read the same cluster, and write nothing', async () => {
    const objects = () => kubectl('get cronjobs,jobs -n team-a -o yaml');
    const before = await objects();
    const output = await newcomer.run(outside);
    expect(output).toContain('CronJob team-a/first');
    expect(output).toContain('dry run');
    expect(await objects()).toBe(before);
  });

  test('the commands in sentences list the Jobs and start a tick', async () => {
    node.startPods();
    const commands = commandsInProse(section);
    expect(commands).toHaveLength(3);
    for (const command of commands) await newcomer.run(command);
    await waitForJob('by-hand', 'Complete');
    expect(await kubectl('logs -n minutehand job/by-hand')).toContain('2 schedules: ');
  });

  test('removing the example leaves no namespace and no permission to create Jobs', async () => {
    await newcomer.run(remove);
    expect(await kubectl('get namespaces,clusterroles -o name')).not.toMatch(/team-a|\.workloads/);
  });

  test('the next tick reads a changed configuration, and an invalid one fails its Job without a retry', async () => {
    await kubectl(
      'patch -n minutehand cm/minutehand --type=merge -p {"data":{"config.yaml":"cronJob:\\u0020of"}}',
    );
    await kubectl('create job -n minutehand wrong --from=cronjob/minutehand');
    await waitForJob('wrong', 'Failed');
    const reason = 'jsonpath={.status.conditions[?(@.type=="Failed")].reason}';
    expect(await kubectl(`get -n minutehand job/wrong -o ${reason}`)).toBe('PodFailurePolicy');
    expect(await kubectl('logs -n minutehand job/wrong')).toContain('cronJob');
  });
}

describe.skipIf(!HELM)('the installation guide (needs helm)', () =>
  describeOnServer('on an API server', define, { also: ['kube-controller-manager'] }),
);
