/** The conditions that the chart's scripts check in the pod, as far as objects show them beforehand. */

import { BUCKET_SYNTAX } from '#backups/bucket.ts';
import { JOB_PARAMETER, type Parameters } from '#backups/parameters.ts';
import { type Engine, engineOf, serverImage, serversOf } from '#backups/target/engine.ts';
import { resolveTarget } from '#backups/target/target.ts';
import { ANNOTATION_PREFIX } from '#core/object/annotations.ts';
import { PARAMETER_KEY } from '#core/object/known-keys.ts';
import type { KubeObject } from '#core/object/object.ts';
import { itemsAt, memberAt, textAt } from '#core/object/value-at.ts';
import type { Need, StartProblem } from '#core/run/start-problem.ts';
import type { StartableOrder } from '#drivers/job/start.ts';

export const ANNOTATION = ANNOTATION_PREFIX + PARAMETER_KEY;
export const BAD_PARAMETER = {
  effect: 'fails',
  code: 'InvalidField',
  path: ['metadata', 'annotations'],
} as const;

const OBJECT_NAME = /^[a-z0-9]([-.a-z0-9]*[a-z0-9])?$/;
const SYNTAX: Readonly<Record<string, readonly [RegExp, string]>> = {
  service: [/^[-a-z0-9]+$/, 'the name of a Service in this namespace, without a domain or a port'],
  port: [/^\d{1,5}$/, 'a port number'],
  bucket: [BUCKET_SYNTAX, 'an S3 bucket, or TYPE:PATH such as azureblob:backups'],
  secret: [OBJECT_NAME, 'the name of a Secret in this namespace'],
  passwordKey: [/^[-.,\w]+$/, 'a key of a Secret'],
  dataClaim: [OBJECT_NAME, 'the name of a PersistentVolumeClaim in this namespace'],
  path: [/^(?!(.*\/)?\.\.(\/|$))/, "a path from the root of the claim, without '..'"],
  restoreMode: [/^(exact|merge)$/, 'exact or merge'],
  capacity: [/^\d+(\.\d+)?([kKMGTP]i?)?B?$/, 'a size, such as 20Gi'],
};
/** A wrong value of these fails the restore, and not the backup. */
const FOR_RESTORES = ['restoreMode', 'capacity'];

export function usesScripts({ strategy }: StartableOrder): boolean {
  return strategy.scripts?.['connection.sh'] !== undefined;
}

function syntaxProblems(parameters: Parameters): readonly StartProblem[] {
  return Object.entries(SYNTAX).flatMap(([name, [pattern, expected]]) => {
    const value = parameters[name];
    if (!value || pattern.test(value)) return [];
    const what = `the parameter ${name} is ${JSON.stringify(value.slice(0, 80))}, but must be ${expected}`;
    return FOR_RESTORES.includes(name)
      ? { ...BAD_PARAMETER, effect: 'doubt', what: `restores will fail: ${what}` }
      : { ...BAD_PARAMETER, what };
  });
}

function fileProblems(
  { dataClaim, path }: Parameters,
  application: KubeObject | undefined,
): readonly StartProblem[] {
  if (!dataClaim || !path) {
    const fix = `set the annotations ${ANNOTATION}dataClaim and ${ANNOTATION}path`;
    return [{ ...BAD_PARAMETER, what: 'a SQLite backup needs a claim, and the path of the file in it', fix }];
  }
  const mount = itemsAt(application?.spec, 'template', 'spec', 'containers')
    .flatMap((container) => itemsAt(container, 'volumeMounts'))
    .map((one) => textAt(one, 'mountPath')?.replace(/\/*$/, '/'))
    .find((directory) => directory && path.startsWith(directory));
  if (mount === undefined) return [];
  const what = `the parameter path starts with the container's directory ${mount}, but counts from the root of the claim`;
  return [{ ...BAD_PARAMETER, effect: 'doubt', what, fix: `did you mean ${path.slice(mount.length)}?` }];
}

/** Compares the class with the server's image. An image that is not recognised fits. */
function imageProblems(
  { order, parameters }: StartableOrder,
  engine: Engine,
  application: KubeObject,
): readonly StartProblem[] {
  const servers = serversOf(application);
  const server = servers.find((one) => one?.engine === engine) ?? servers[0];
  if (server === undefined) return [];
  const own = serverImage(parameters['image'] ?? '');
  const name = `BackupClass ${textAt(order.object.spec, 'backupClassName')}`;
  const runs = `${application.kind} ${application.metadata.name} runs ${server.image}`;
  const path = ['spec', 'backupClassName'];
  if (server.engine !== engine) {
    // MariaDB's programs can dump MySQL, and another container may be the server.
    const mayWork =
      (engine === 'mariadb' && server.engine === 'mysql') ||
      (servers.length > 1 && application.kind === 'Deployment');
    const fix = `use a class for ${server.engine}`;
    return [
      { effect: mayWork ? 'doubt' : 'fails', path, what: `${name} is for ${engine}, but ${runs}`, fix },
    ];
  }
  if (!own?.major || !server.major || own.major === server.major || !['postgres', 'redis'].includes(engine))
    return [];
  const isTooOld = engine === 'postgres' && own.major < server.major;
  const result = isTooOld ? 'cannot dump it' : 'may make Backups that it cannot restore';
  const what = `${runs}, and ${name} with ${own.image} ${result}`;
  const fix = `use a class with the server's version ${server.major}`;
  return [{ effect: isTooOld ? 'fails' : 'doubt', path, what, fix }];
}

export function scriptProblems(
  start: StartableOrder,
  application: KubeObject | undefined,
): readonly StartProblem[] {
  if (!usesScripts(start)) return [];
  const { parameters, strategyRef } = start;
  const { engine, isShipped } = engineOf(strategyRef.name, parameters, 'dump');
  const problems = [...syntaxProblems(parameters)];
  if (!isShipped && start.strategy.scripts?.['command.sh'] && !parameters['dump']) {
    const what = 'its BackupClass has no parameter dump';
    problems.push({ effect: 'fails', what, fix: 'set it to a shell command' });
  }
  if (!isShipped || engine === undefined) return problems;
  if (engine === 'sqlite') return [...problems, ...fileProblems(parameters, application)];
  if (application === undefined) return problems;
  if (memberAt(application.spec, 'replicas') === 0)
    problems.push({
      effect: 'doubt',
      what: `${application.kind} ${application.metadata.name} has 0 replicas`,
    });
  return [...problems, ...imageProblems(start, engine, application)];
}

/** The pod mounts its Secrets as optional, so that the scripts can choose among them. */
export function scriptNeeds(start: StartableOrder, application: KubeObject): readonly Need[] {
  if (!usesScripts(start)) return [];
  const { parameters, strategyRef } = start;
  const { secret, service, encryptionSecret } = parameters;
  const { engine, isShipped } = engineOf(strategyRef.name, parameters, 'dump');
  const target = resolveTarget({ application, parameters, strategyName: strategyRef.name });
  const namesAt = (...fields: string[]): string[] => [
    ...new Set(fields.flatMap((field) => textAt(target, field) ?? [])),
  ];
  const hasServer = isShipped && engine !== 'sqlite';
  const needs: Need[] = [];
  if (encryptionSecret)
    needs.push({ kind: 'Secret', names: [encryptionSecret], fix: 'create it with the key PASSPHRASE' });
  if (secret || (hasServer && engine !== 'redis' && !parameters[JOB_PARAMETER]?.includes('PASSWORD'))) {
    const fix = `name the Secret with the password in the annotation ${ANNOTATION}secret`;
    needs.push({ kind: 'Secret', names: namesAt('WorkloadSecret', 'Secret', 'BackupSecret'), fix });
  }
  const fix = `name the server's Service in the annotation ${ANNOTATION}service`;
  if (service) needs.push({ kind: 'Service', names: [service], fix });
  else if (hasServer) {
    const names = namesAt('Service', 'FirstPod').map((name) => name.replace(/^.*\./, ''));
    needs.push({ kind: 'Service', names, effect: 'doubt', fix: `unless the Secret has the host, ${fix}` });
  }
  return needs;
}
