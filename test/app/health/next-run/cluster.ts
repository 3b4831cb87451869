import { readFileSync } from 'node:fs';
import { onTestFinished } from 'vitest';
import { typeId } from '#core/model/observed.ts';
import { resourceType } from '#core/object/resource.ts';
import { fakeApiServer } from '#test/fakes/api-server/fake-api-server.ts';
import { INSTALLED_TYPES } from '#test/support/installation.ts';
import { plainKubeconfig } from '#test/support/plain-kubeconfig.ts';
import { runMinutehand } from '#test/support/run-cli.ts';
import { temporaryFolder } from '#test/support/temporary-folder.ts';

const CLUSTER_SCOPED = /Class$|^Namespace$|^Node$/;
const BUILT_IN = [
  ...['Namespace', 'Node', 'Secret', 'Service', 'ServiceAccount', 'ResourceQuota', 'LimitRange', 'Pod'].map(
    (kind) => `v1 ${kind}`,
  ),
  'apps/v1 StatefulSet',
  'networking.k8s.io/v1 NetworkPolicy',
  'scheduling.k8s.io/v1 PriorityClass',
  'node.k8s.io/v1 RuntimeClass',
];

function typeOf(text: string) {
  const [apiVersion, kind] = text.split(' ');
  const [version, group = ''] = apiVersion.split('/').reverse();
  const plural = `${kind.toLowerCase().replace(/s$/, 'se').replace(/y$/, 'ie')}s`;
  return resourceType(group, version, kind, plural, { namespaced: !CLUSTER_SCOPED.test(kind) });
}

/** Objects saved from a real API server. */
export const saved = (name: string) =>
  JSON.parse(readFileSync(`test/fixtures/next-run/${name}.json`, 'utf8'));

/** A fake cluster, whose ticks keep a run history. It also serves the kinds in `serves`, as `VERSION KIND`. */
export async function clusterWith(objects: object[], { serves = [], config = {}, forbidden = [] } = {}) {
  const others = [...BUILT_IN, ...serves].map(typeOf);
  const server = await fakeApiServer({
    kinds: [
      ...INSTALLED_TYPES,
      ...others.filter((type) => !INSTALLED_TYPES.map(typeId).includes(typeId(type))),
    ],
    objects,
    isForbidden: ({ resource }) => forbidden.includes(resource),
  });
  onTestFinished(() => server.close());
  const cwd = await temporaryFolder({
    kubeconfig: plainKubeconfig(server.url),
    'config.yaml': JSON.stringify({ lease: 'ticks/minutehand', ...config }),
  });
  let pushed = '';
  const run = (line: string, now: string) =>
    runMinutehand(`${line} --config config.yaml --kubeconfig ${cwd}/kubeconfig`.split(' '), {
      cwd,
      clock: () => Date.parse(now),
      push: async ({ body }) => {
        pushed += body;
      },
    });
  return {
    server,
    run,
    /** Returns `REASON: MESSAGE` by name. */
    async status(now: string) {
      const { schedules } = JSON.parse((await run('status -o json', now)).stdout);
      return Object.fromEntries(schedules.map((one) => [one.name, `${one.reason}: ${one.message}`]));
    },
    /** Returns the requests of the tick, and the health in its metrics by name. */
    async tick(now: string) {
      const before = server.requests().length;
      pushed = '';
      await run('reconcile --health --pushgateway http://gateway.invalid', now);
      const lines = pushed.match(/^minutehand_health_state\{.*\} 1$/gm) ?? [];
      const states = lines.map((line) =>
        [/\bname="(.*?)"/, /\bhealth="(.*?)"/].map((one) => one.exec(line)?.[1]),
      );
      return { requests: server.requests().slice(before), health: Object.fromEntries(states) };
    },
  };
}
