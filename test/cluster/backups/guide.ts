import { readFileSync } from 'node:fs';
import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect } from 'vitest';
import { blocksOf, sectionOf } from '#test/cluster/readme/blocks.ts';
import type { ApiServer } from '#test/cluster/support/api-server.ts';
import { mustKubectl } from '#test/cluster/support/install-policies.ts';
import { mustRequest } from '#test/cluster/world/api.ts';
import { runInProcess } from '#test/cluster/world/command-line.ts';
import { helmChart, NO_VALIDATION } from '#test/support/helm.ts';
import type { Claims } from './container.ts';
import { type Images, runJobs, type Secrets } from './kubelet.ts';

const GUIDE = readFileSync('docs/backups/backups.md', 'utf8');

/** The chart values that the backup guide names. */
export const VALUES = 'backups: { bucket: backups/production }\nworkloadNamespaces: [shop]\n';

/** The Plan of the backup guide, with the check that the reader uncomments. */
export const PLAN = blocksOf(sectionOf(GUIDE, 'Set up'))
  .filter(({ language }) => language === 'yaml')[0]
  .text.replace('# minutehand.dev/', 'minutehand.dev/');

export const CLAIM = { accessModes: ['ReadWriteOnce'], resources: { requests: { storage: '8Gi' } } };

/** A StatefulSet whose Secret has neither its name nor a usual key. */
export function databaseWorkload(name: string, variable: string, secret = 'login') {
  const labels = { app: name };
  const env = [{ name: variable, valueFrom: { secretKeyRef: { name: secret, key: 'admin' } } }];

  const spec = {
    serviceName: name,
    selector: { matchLabels: labels },
    template: { metadata: { labels }, spec: { containers: [{ name: 'server', image: name, env }] } },
    volumeClaimTemplates: [{ metadata: { name: 'data' }, spec: CLAIM }],
  };
  return { apiVersion: 'apps/v1', kind: 'StatefulSet', metadata: { name }, spec };
}

/** The StatefulSet that the Plans in the README and the guides name. */
export function postgresWorkload() {
  const workload = databaseWorkload('db-postgresql', 'POSTGRES_PASSWORD');
  workload.spec.template.spec.containers[0].image = 'postgres:17';
  return workload;
}

/** The commands of a user who follows the guide in the namespace "shop". */
export function guideCommands(server: () => ApiServer) {
  const kubectl = (line: string, input?: object) =>
    mustKubectl(server(), ['-n', 'shop', ...line.split(' ')], input);
  const items = async (type: string) => JSON.parse(await kubectl(`get ${type} -o json`)).items;
  const flags = `--install --create-namespace --wait ${NO_VALIDATION}`;
  const upgrade = `upgrade ${flags} -n minutehand minutehand`.split(' ');
  const install = (values: string) => helmChart([...upgrade, '--kubeconfig', server().kubeconfig], values);

  async function minutehand(line: string, kubeconfig = server().kubeconfig) {
    const { code, stdout, stderr } = await runInProcess([...line.split(' '), '--kubeconfig', kubeconfig]);
    expect(code, stdout + stderr).toBe(0);
    return stdout;
  }

  /** The paths of the chart's configuration, and of a kubeconfig for its account. */
  async function installedAccount() {
    const config = join(server().folder, 'config.yaml');
    const { data } = await mustRequest(
      server(),
      'GET',
      '/api/v1/namespaces/minutehand/configmaps/minutehand',
    );
    await writeFile(config, data['config.yaml']);
    const account = await server().kubeconfigFor(
      await server().tokenFor('minutehand', 'minutehand-reconcile'),
    );
    return { config, account };
  }

  /** Returns a function that runs a tick with those. */
  async function installedTick() {
    const { config, account } = await installedAccount();
    return () => minutehand(`reconcile --config ${config}`, account);
  }

  /** Runs such ticks, and the pods that they ask for. */
  async function work(secrets: Secrets, claims?: Claims, images?: Images) {
    const tick = await installedTick();
    for (let round = 0; round < 4; round++) {
      await tick();
      const now = `${new Date().toISOString().slice(0, 19)}Z`;
      expect(await runJobs(server(), 'shop', secrets, now, claims, images)).toEqual([]);
    }
  }
  return { kubectl, items, install, installedAccount, installedTick, minutehand, work };
}
