/** Compares the image of a class with the server's. An image that is not recognised fits. */

import { followsServer, isSameProduct } from '#backups/target/class-image.ts';
import type { Engine } from '#backups/target/engine.ts';
import { serversOf } from '#backups/target/server.ts';
import { majorOf, type ServerImage, serverImage } from '#backups/target/server-image.ts';
import type { KubeObject } from '#core/object/object.ts';
import { textAt } from '#core/object/value-at.ts';
import type { StartProblem } from '#core/run/start-problem.ts';
import type { StartableOrder } from '#drivers/job/start.ts';
import { parametersFor } from '#drivers/job/target-reads.ts';

const path = ['spec', 'backupClassName'];

/** The oldest servers whose own programs the scripts work with. */
const OLDEST: Partial<Record<Engine, number>> = { postgres: 13, redis: 6.2 };

/** The chart's class that follows the version of this server. */
function classFor({ engine, isValkey }: ServerImage): string | undefined {
  return isValkey ? 'valkey' : engine;
}

/** Redis changes its data format in minor versions. A tag without one is the newest of its major version. */
function hasSameFormat(own: string, server: string, { engine, isValkey }: ServerImage): boolean {
  if (majorOf(own) !== majorOf(server)) return false;
  if (engine !== 'redis' || isValkey) return true;
  return own === server || !server.includes('.');
}

interface Pair {
  readonly image: string;
  readonly server: ServerImage;
  /** The class and the application, as messages name them. */
  readonly className: string;
  readonly runs: string;
}

function versionProblem({ image, server, className, runs }: Pair): StartProblem | undefined {
  const own = serverImage(image)?.version;
  const { version } = server;
  if (own === undefined || version === undefined || hasSameFormat(own, version, server)) return undefined;
  const isTooOld = server.engine === 'postgres' && majorOf(own) < majorOf(version);
  const result = isTooOld ? 'cannot dump it' : 'may make Backups that it cannot restore';
  const what = `${runs}, and ${className} with ${image} ${result}`;
  const fix = `use the class ${classFor(server)}, which takes the server's version ${version}`;
  return { effect: isTooOld ? 'fails' : 'doubt', path, what, fix };
}

function productProblem({ image, server, className, runs }: Pair): StartProblem | undefined {
  if (isSameProduct(image, server)) return undefined;
  const what = `${runs}, and ${className} with ${image} may make Backups that it cannot restore`;
  return { effect: 'doubt', path, what, fix: `use the class ${classFor(server)}` };
}

function ageProblem({ server, runs }: Pair, engine: Engine): StartProblem | undefined {
  const oldest = OLDEST[engine];
  // A tag such as 6 is the newest of its major version.
  const version = server.version?.includes('.') ? Number(server.version) : Number(server.version) + 0.9;
  if (oldest === undefined || !(version < oldest)) return undefined;
  return { effect: 'doubt', path, what: `${runs}, and the class supports only version ${oldest} or later` };
}

/** A class that follows the server has only its default for an image that states no version. */
function unknownVersionProblems(
  { parameters }: StartableOrder,
  application: KubeObject,
): readonly StartProblem[] {
  if (!followsServer(parameters)) return [];
  const what = `${application.kind} ${application.metadata.name} does not state the server's version, so backups use ${parameters['image']}`;
  return [
    { effect: 'doubt', path, what, fix: 'if the server has another one, use the class of that version' },
  ];
}

export function imageProblems(
  start: StartableOrder,
  engine: Engine,
  application: KubeObject,
): readonly StartProblem[] {
  const servers = serversOf(application);
  const server = servers.find((one) => one?.engine === engine) ?? servers[0];
  if (server === undefined) return unknownVersionProblems(start, application);
  const className = `BackupClass ${textAt(start.order.object.spec, 'backupClassName')}`;
  const runs = `${application.kind} ${application.metadata.name} runs ${server.image}`;
  if (server.engine !== engine) {
    // MariaDB's programs can dump MySQL, and another container may be the server.
    const mayWork =
      (engine === 'mariadb' && server.engine === 'mysql') ||
      (servers.length > 1 && application.kind === 'Deployment');
    const what = `${className} is for ${engine}, but ${runs}`;
    return [{ effect: mayWork ? 'doubt' : 'fails', path, what, fix: `use a class for ${classFor(server)}` }];
  }
  if (engine !== 'postgres' && engine !== 'redis') return [];
  const { image = '' } = parametersFor(start, application);
  const pair = { image, server, className, runs };
  const tooOld = followsServer(start.parameters) ? ageProblem(pair, engine) : undefined;
  const problem = productProblem(pair) ?? versionProblem(pair) ?? tooOld;
  if (problem) return [problem];
  return server.version === undefined ? unknownVersionProblems(start, application) : [];
}
