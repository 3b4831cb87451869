import { apply, eventually, get, kubectl, SHOP } from './cluster.ts';
import { podSpec, shell } from './manifests.ts';

/** Creates a claim for an empty directory of the node, which every user can write to. */
export async function createClaim(name: string): Promise<void> {
  const id = `minutehand-e2e-${name}-${Date.now()}`;
  const hostPath = { path: `/var/lib/${id}`, type: 'DirectoryOrCreate' };
  const shared = { accessModes: ['ReadWriteOnce'], storageClassName: '' };
  const size = { storage: '1Gi' };
  const asRoot = podSpec(
    { ...shell('chmod 777 /data'), volumeMounts: [{ name: 'data', mountPath: '/data' }] },
    { securityContext: {}, volumes: [{ name: 'data', hostPath }] },
  );
  const pod = { apiVersion: 'v1', kind: 'Pod', metadata: { name: id }, spec: asRoot };
  await kubectl('create -n default -f -', JSON.stringify(pod));
  await apply(
    {
      apiVersion: 'v1',
      kind: 'PersistentVolume',
      metadata: { name: id },
      spec: { ...shared, capacity: size, hostPath },
    },
    {
      apiVersion: 'v1',
      kind: 'PersistentVolumeClaim',
      metadata: { name, namespace: SHOP },
      spec: { ...shared, volumeName: id, resources: { requests: size } },
    },
  );
  await eventually(
    `the directory of ${name} exists`,
    async () => (await get(`pod/${id} -n default`)).status.phase === 'Succeeded',
  );
}

export const claimVolume = (name: string): object => ({ name, persistentVolumeClaim: { claimName: name } });
