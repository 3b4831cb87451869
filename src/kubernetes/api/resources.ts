import { resourceType } from '#core/object/resource.ts';

export const JOB = resourceType('batch', 'v1', 'Job', 'jobs');

export const PERSISTENT_VOLUME_CLAIM = resourceType(
  '',
  'v1',
  'PersistentVolumeClaim',
  'persistentvolumeclaims',
  { shortNames: ['pvc'] },
);

export const SECRET = resourceType('', 'v1', 'Secret', 'secrets');

export const POD = resourceType('', 'v1', 'Pod', 'pods', { shortNames: ['po'] });
