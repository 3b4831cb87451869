import { IMAGES } from '#test/system/node/images.ts';

/** A pod spec that the restricted Pod Security level admits, with one container. */
export function podSpec(container: object, rest: object = {}): object {
  return {
    restartPolicy: 'Never',
    automountServiceAccountToken: false,
    terminationGracePeriodSeconds: 1,
    securityContext: { runAsNonRoot: true, runAsUser: 999, seccompProfile: { type: 'RuntimeDefault' } },
    containers: [
      {
        name: 'main',
        image: IMAGES.busybox,
        securityContext: { allowPrivilegeEscalation: false, capabilities: { drop: ['ALL'] } },
        ...container,
      },
    ],
    ...rest,
  };
}

export const shell = (script: string): object => ({ command: ['sh', '-ec', script] });

export function cronJob(metadata: object, spec: object, container: object): object {
  const jobTemplate = { spec: { backoffLimit: 0, template: { spec: podSpec(container) } } };
  return {
    apiVersion: 'batch/v1',
    kind: 'CronJob',
    metadata,
    spec: { timeZone: 'Etc/UTC', jobTemplate, ...spec },
  };
}

/** Sets only what the API server and Pod Security require, so its Job retries six times. */
export function defaultCronJob(name: string, restartPolicy: string, container: object): object {
  const unset = { automountServiceAccountToken: undefined, terminationGracePeriodSeconds: undefined };
  const template = { spec: podSpec(container, { restartPolicy, ...unset }) };
  return {
    apiVersion: 'batch/v1',
    kind: 'CronJob',
    metadata: { name },
    spec: { schedule: soon(), jobTemplate: { spec: { template } } },
  };
}

/** A daily schedule whose first slot is the next minute that is at least ten seconds away. */
export function soon(): string {
  const slot = new Date(Date.now() + 70_000);
  return `${slot.getUTCMinutes()} ${slot.getUTCHours()} * * *`;
}
