/** Finds the database server in an application. */

import type { Parameters } from '#backups/storage/formats.ts';
import type { Json, KubeObject } from '#core/object/object.ts';
import { itemsAt, memberAt, textAt, valueAt } from '#core/object/value-at.ts';
import { type Engine, engineIn, isDataPath, type Protocol, protocolOf, STANDARD_PORTS } from './engine.ts';
import { operatedServer } from './operators/index.ts';
import { imageOfProduct, isFloating, type ServerImage, serverImage, versionIn } from './server-image.ts';
import { type PodContainer, textOf } from './variables.ts';

export function containersIn({ spec }: KubeObject): readonly PodContainer[] {
  const pod = valueAt(spec, ['template', 'spec']);
  return itemsAt(pod, 'containers').map((container) => ({ container, pod }));
}

const imageOf = ({ container }: PodContainer): ServerImage | undefined =>
  serverImage(textAt(container, 'image') ?? '');

/** The first container with a server's image for this protocol, or else the first container. */
export function serverContainer(application: KubeObject, protocol: Protocol): PodContainer | undefined {
  const containers = containersIn(application);
  const recognised = containers.find((one) => {
    const image = imageOf(one);
    return image !== undefined && protocolOf(image.engine) === protocol;
  });
  return recognised ?? containers[0];
}

/** A chart that pins a digest still labels its pods with the server's version. A tag such as `latest` outgrows it. */
function labelledVersion({ spec }: KubeObject, { engine, image }: ServerImage): string | undefined {
  if (isFloating(image)) return undefined;
  const label = (name: string): string =>
    textAt(spec, 'template', 'metadata', 'labels', `app.kubernetes.io/${name}`) ?? '';
  // The label of a chart that only includes a database has the version of its own application.
  return engineIn(label('name')) === engine ? versionIn(label('version'), engine) : undefined;
}

function serverIn(within: PodContainer, application: KubeObject): ServerImage | undefined {
  const server = imageOf(within);
  if (server === undefined) return undefined;
  // Spilo's images have several versions of PostgreSQL, and this variable selects one.
  const selected = versionIn(textOf('PGVERSION', within) ?? '', server.engine);
  return { ...server, version: selected ?? server.version ?? labelledVersion(application, server) };
}

/** The database in which repmgr keeps the state of a server's replicas. Restoring an older state would mislead it. */
export function managerDatabase(application: KubeObject): string | undefined {
  const server = serverContainer(application, 'postgres');
  return server && textOf('REPMGR_DATABASE', server);
}

/** The server in each of an application's containers, if it is recognised. */
export function serversOf(application: KubeObject): readonly (ServerImage | undefined)[] {
  const operated = operatedServer(application);
  if (operated) return [operated.image];
  return containersIn(application).map((one) => serverIn(one, application));
}

const STATED_VERSION = /^[1-9]\d?(\.\d{1,2}){0,2}$/;

export function statedVersionProblem({ serverVersion }: Parameters): string | undefined {
  if (!serverVersion || STATED_VERSION.test(serverVersion)) return undefined;
  const text = JSON.stringify(serverVersion.slice(0, 80));
  return `the parameter serverVersion is ${text}, but must be a version, such as 17 or 8.4`;
}

/** The part of the parameter `serverVersion` that selects an image. Any other text than a version gives none. */
function statedVersion({ serverVersion = '' }: Parameters, engine: Engine | undefined): string | undefined {
  return STATED_VERSION.test(serverVersion) ? versionIn(serverVersion, engine) : undefined;
}

export function listensOnStandardPort(container: Json, protocol: Protocol): boolean {
  return itemsAt(container, 'ports').some(
    (one) => memberAt(one, 'containerPort') === STANDARD_PORTS[protocol],
  );
}

/** A Plan can also name a database's client, whose tag says nothing about the server. */
function unlistedServerImage(
  application: KubeObject,
  engine: Engine,
  { secret, service }: Parameters,
): string {
  const containers = containersIn(application).map(({ container }) => container);
  const listening = containers.find((one) => listensOnStandardPort(one, protocolOf(engine)));
  const storing = containers.find((one) =>
    itemsAt(one, 'volumeMounts').some((item) =>
      isDataPath(textAt(item, 'mountPath') ?? '', protocolOf(engine)),
    ),
  );
  const [first] = containers;
  const mayBeClient = secret || service || itemsAt(first, 'ports').length > 0;
  return textAt(listening ?? storing ?? (mayBeClient ? undefined : first), 'image') ?? '';
}

/** An application's server of this engine. A version that its Plan states wins over the objects. */
export function serverFor(
  application: KubeObject,
  engine: Engine | undefined,
  parameters: Parameters,
): ServerImage | undefined {
  const isValkey = serverImage(parameters['image'] ?? '')?.isValkey ?? false;
  let found = serversOf(application).find((one) => one?.engine === engine);
  if (engine && parameters['imagePattern'])
    found ??= imageOfProduct(unlistedServerImage(application, engine, parameters), { engine, isValkey });
  const version = statedVersion(parameters, engine);
  if (version === undefined) return found;
  if (found) return { ...found, version };
  return { image: `version ${version}`, isNameOnly: true, engine, isValkey, version };
}
