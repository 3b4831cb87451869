/** Compares the image of a class with the server's. An image that is not recognised fits. */

import { planNameOf } from '#backups/api/plan-backups.ts';
import { planSettings } from '#backups/api/plan-settings.ts';
import { BACKUP_CLASS, PLAN } from '#backups/api/resources.ts';
import { isService } from '#backups/database/address.ts';
import { followsOnlyNewer, followsServer, isSameProduct } from '#backups/database/class-image.ts';
import { type Engine, engineOf, protocolOf } from '#backups/database/engine.ts';
import { extensionOf, lacksExtension } from '#backups/database/extensions.ts';
import { containersIn, serverFor, serversOf } from '#backups/database/server.ts';
import {
  classFor,
  isFloating,
  isNewerVersion,
  majorOf,
  oldestRelease,
  parseImage,
  type ServerImage,
  serverImage,
} from '#backups/database/server-image.ts';
import { extensionFix } from '#backups/driver/job/extension-advice.ts';
import type { StartableOrder } from '#backups/driver/order/start.ts';
import { parametersFor } from '#backups/driver/order/target-reads.ts';
import type { DriverInput } from '#core/kind/driver.ts';
import { ANNOTATION_PREFIX } from '#core/object/annotations.ts';
import { PARAMETER_KEY } from '#core/object/known-keys.ts';
import type { KubeObject } from '#core/object/object.ts';
import { textAt } from '#core/object/value-at.ts';
import type { StartProblem } from '#core/run/start-problem.ts';

const path = ['spec', 'backupClassName'];

/** The oldest servers whose own programs the scripts work with. */
const OLDEST: Partial<Record<Engine, number>> = { postgres: 13, redis: 6.2, mongodb: 4.4 };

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

/** The class `postgres` would lack the extension that the present class was chosen for. */
function versionFix({ image, server }: Pair): string {
  const extension = extensionOf(image) && extensionOf(server.image);
  if (extension && extension.className === undefined) return `set the class's image to ${server.image}`;
  const name = extension?.className ?? classFor(server);
  return `use the class ${name}, which takes the server's version ${server.version}`;
}

function versionProblem(pair: Pair): StartProblem | undefined {
  const { image, server, className, runs } = pair;
  const own = serverImage(image)?.version;
  const { version } = server;
  if (own === undefined || version === undefined || hasSameFormat(own, version, server)) return undefined;
  const isTooOld = server.engine === 'postgres' && majorOf(own) < majorOf(version);
  const result = isTooOld ? 'cannot dump it' : 'may make Backups that it cannot restore';
  const what = `${runs}, and ${className} with ${image} ${result}`;
  return { effect: isTooOld ? 'fails' : 'doubt', path, what, fix: versionFix(pair) };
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

/** MySQL's and MariaDB's programs work with older servers. They write a newer server's types, such as vectors, wrongly. */
function newerServerProblem({ image, server, className, runs }: Pair): StartProblem | undefined {
  const own = serverImage(image)?.version;
  const { version } = server;
  if (own === undefined || version === undefined || !isNewerVersion(oldestRelease(version), own))
    return undefined;
  const what = `${runs}, and ${className} with ${image} may make Backups that do not restore`;
  return {
    effect: 'doubt',
    path,
    what,
    fix: `set the class's image to ${parseImage(image).repository}:${version}`,
  };
}

/** A class that follows the server has only its default for an image that states no version. */
function unknownVersionProblems(
  { parameters, strategy }: StartableOrder,
  application: KubeObject,
  server: ServerImage | undefined,
): readonly StartProblem[] {
  if (!followsServer(parameters)) return [];
  // This default suits most servers, so it needs a sign that the server may be a newer one.
  const mayBeNewer = isService(application) || (server && !server.isNameOnly && isFloating(server.image));
  if (followsOnlyNewer(parameters) && !mayBeNewer) return [];
  const what = `${application.kind} ${application.metadata.name} does not state the server's version, so backups use ${parameters['image']}`;
  const fix = strategy.planParameters?.includes('serverVersion')
    ? `state it in the annotation ${ANNOTATION_PREFIX}${PARAMETER_KEY}serverVersion`
    : 'if the server has another one, use the class of that version';
  return [{ effect: 'doubt', path, what, fix }];
}

function fitProblem(start: StartableOrder, engine: Engine, pair: Pair): StartProblem | undefined {
  if (protocolOf(engine) === 'mysql') return newerServerProblem(pair);
  const tooOld = followsServer(start.parameters) ? ageProblem(pair, engine) : undefined;
  return productProblem(pair) ?? versionProblem(pair) ?? tooOld;
}

/** Dragonfly speaks Redis's protocol, but does not send the snapshot that a backup asks for. */
function dragonflyProblem(application: KubeObject): StartProblem | undefined {
  const images = containersIn(application).map(({ container }) => textAt(container, 'image') ?? '');
  const image = images.find((one) => /^dragonfly(db|-weekly|-dev)?$/.test(parseImage(one).name));
  if (image === undefined) return undefined;
  const what = `${application.kind} ${application.metadata.name} runs ${image}, and the classes for Redis cannot back up Dragonfly`;
  return { effect: 'fails', path, what, fix: "back up the volume with Dragonfly's own snapshots instead" };
}

export function imageProblems(
  start: StartableOrder,
  engine: Engine,
  application: KubeObject,
): readonly StartProblem[] {
  const unsupported = engine === 'redis' ? dragonflyProblem(application) : undefined;
  if (unsupported) return [unsupported];
  const servers = serversOf(application);
  const server = serverFor(application, engine, start.parameters) ?? servers[0];
  if (server === undefined) return unknownVersionProblems(start, application, undefined);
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
  const { image = '' } = parametersFor(start, application);
  const problem = fitProblem(start, engine, { image, server, className, runs });
  if (problem) return [problem];
  return server.version === undefined ? unknownVersionProblems(start, application, server) : [];
}

/** Only a restore test starts a server in the class's image. A dump and a restore need none of the extensions. */
export function extensionProblems(
  start: StartableOrder,
  application: KubeObject,
  { referents, settings }: DriverInput,
): readonly StartProblem[] {
  const { engine, isShipped } = engineOf(start.strategyRef.name, start.parameters, 'dump');
  if (engine !== 'postgres' || !isShipped) return [];
  const { object, namespace } = start.order;
  const plan = referents.find(PLAN, namespace, planNameOf(object) ?? '');
  if (plan.state !== 'found' || planSettings(plan.object, settings).verify === undefined) return [];
  const { image = '' } = parametersFor(start, application);
  const running = serverFor(application, engine, start.parameters)?.image ?? '';
  const extension = extensionOf(running);
  if (extension === undefined || !lacksExtension(image, extension)) return [];
  const what = `${application.kind} ${application.metadata.name} runs ${running}, and restore tests fail if a table needs its extension ${extension.name}, which ${image} lacks`;
  const fix = extensionFix(extension, {
    application: start.application,
    className: textAt(object.spec, 'backupClassName') ?? '',
    findClass: (name) => referents.find(BACKUP_CLASS, '', name),
    serverImage: running,
  });
  return [{ effect: 'doubt', path, what, fix }];
}
