/** Chooses the class for a database server. */

import type { Application } from '#backups/api/reference.ts';
import { BACKUP_CLASS } from '#backups/api/resources.ts';
import { dataVolumeOf } from '#backups/database/data-volume.ts';
import { engineIn, isDataPath, type Protocol, protocolOf, STANDARD_PORTS } from '#backups/database/engine.ts';
import {
  declaredExtension,
  extensionClassName,
  extensionNamed,
  extensionOf,
  extensionValues,
  lacksClass,
  leadingExtension,
} from '#backups/database/extensions.ts';
import { type ClaimMounts, mountedDirectory } from '#backups/database/file-mount.ts';
import {
  createdExtensions,
  mountedExtensions,
  preloadedLibraries,
} from '#backups/database/operators/cloudnative-pg.ts';
import { listensOnStandardPort, serversOf } from '#backups/database/server.ts';
import { classFor, parseImage, type ServerImage } from '#backups/database/server-image.ts';
import { writersOf } from '#backups/files/claim.ts';
import { isUncertain } from '#core/kind/backup-rules.ts';
import { keyOf } from '#core/object/key.ts';
import type { KubeObject } from '#core/object/object.ts';
import { textAt } from '#core/object/value-at.ts';
import { listed } from '#core/text/plural.ts';
import { podsOf } from '#review/coverage/inventory.ts';
import { type Choice, EXEMPT, RENDER, type Refusal, type SuggestInput } from './suggestion.ts';

/** The images of servers that have no class. A copy of their files under writes may not start. */
const OTHER_SERVERS = new RegExp(
  `(^|[/-])(${[
    'arangodb|cassandra|clickhouse|cockroach|consul|couchbase|couchdb|dragonfly|dragonflydb|elasticsearch|etcd',
    'ferretdb|firebird|influxdb|kafka|keydb|meilisearch|milvus|mssql|neo4j|opensearch|oracle|percona|prometheus',
    'qdrant|questdb|rabbitmq|redpanda|rethinkdb|scylla|solr|surrealdb|tikv|typesense|victoria-?metrics|weaviate',
    'yugabyte|zookeeper',
  ].join('|')})([/-]|$)`,
);
/** Tools whose image is named after a server, or has the same publisher, such as `prometheus/alertmanager`. */
const TOOLS =
  /alertmanager|pushgateway|exporter|operator|express|insight|commander|dashboards|kibana|console|agent|backup|(^|-)(ui|admin|client)$/;
/** The values of the label `app.kubernetes.io/component` with which charts mark the copies of a primary. */
const REPLICA_COMPONENTS = ['read', 'replica', 'secondary', 'slave'];
const PROTOCOLS = Object.keys(STANDARD_PORTS) as Protocol[];

export function applicationFor(object: KubeObject): Application {
  const { group, kind, name } = keyOf(object);
  return { apiGroup: group, kind, name };
}

/** A test skips an extension that no table uses. Those that Minutehand knows by name exist for tables. */
function lackText(names: readonly string[]): string {
  const verb = names.some(extensionNamed) ? 'need' : 'may need';
  return `its restore tests ${verb} the ${names.length > 1 ? 'extensions' : 'extension'} ${listed(names)}, which no built-in class has`;
}

export function chooseForServer(
  object: KubeObject,
  server: ServerImage,
  { inventory, databases }: SuggestInput,
): Choice | Refusal {
  const application = applicationFor(object);
  const ofImage = server.engine === 'postgres' ? extensionOf(server.image) : undefined;
  const mounted = mountedExtensions(object);
  const created = createdExtensions(object, databases);
  // A test skips a library that it cannot load, so only those of known extensions count.
  const declared = [...created, ...preloadedLibraries(object)].map(extensionNamed);
  const extension = leadingExtension([ofImage, ...mounted.map(declaredExtension), ...declared]);
  const classless = [...new Set([...(extension ? [extension.name] : []), ...created])].filter(lacksClass);
  const builtIn = extension?.className ?? classFor(server) ?? '';
  const className = classless.length > 0 ? extensionClassName(undefined, application) : builtIn;
  const isMounted = mounted.some((name) => {
    const own = declaredExtension(name);
    return own ? own !== ofImage : created.includes(name.replaceAll('-', '_'));
  });
  if (classless.length > 0 && !inventory.find(BACKUP_CLASS, '', className))
    return {
      why: lackText(classless),
      fix: `add ${extensionValues(className, server.isNameOnly || isMounted ? undefined : server.image)} to the chart's values, and repeat this command`,
    };
  const lacksVersion = server.version === undefined && protocolOf(server.engine) !== 'mysql';
  const note = `${server.image} states no version. Add it in the annotation minutehand.dev/parameter.serverVersion.`;
  const unknown = mounted.filter((name) => !declaredExtension(name));
  const lacking = `The class's image may lack ${listed(unknown)}. If a table needs that extension, add a class whose image has it (docs/backups/postgresql.md#extensions).`;
  return {
    application,
    className,
    notes: [...(lacksVersion ? [note] : []), ...(unknown.length > 0 ? [lacking] : [])],
  };
}

const imageOf = ({ container }: ClaimMounts): string => textAt(container, 'image') ?? '';

function looksLikeServer(writer: ClaimMounts): boolean {
  const { repository, name } = parseImage(imageOf(writer));
  const isNamed = OTHER_SERVERS.test(repository) || protocolOf(engineIn(name)) !== 'other';
  // MongoDB's directory does not name it, and other applications keep their files there too.
  const isServersPath = (path: string): boolean =>
    isDataPath(path, 'other') &&
    (!path.startsWith('/data/db') || /\bmongod\b|MONGO(DB)?_INITDB/.test(JSON.stringify(writer.container)));
  return (
    (isNamed && !TOOLS.test(name)) ||
    PROTOCOLS.some((protocol) => listensOnStandardPort(writer.container, protocol)) ||
    writer.mounts.some((one) => isServersPath(textAt(one, 'mountPath') ?? ''))
  );
}

/** Undefined if no database server writes to the claim. */
export function chooseForDatabase(
  workload: KubeObject,
  claim: string,
  input: SuggestInput,
): Choice | Refusal | undefined {
  const subject = `${workload.kind} ${workload.metadata.name}`;
  const containers = writersOf(workload, claim);
  const images = containers.map(imageOf);
  if (isUncertain(images.map((one) => parseImage(one).name)))
    return { why: `the image of ${subject} has an unknown variable`, fix: RENDER };
  const server = serversOf(workload).find((one) => one && images.includes(one.image));
  if (server === undefined) {
    const unknown = containers.find(looksLikeServer);
    return unknown === undefined
      ? undefined
      : {
          why: `${subject} runs ${imageOf(unknown)}, which seems to be a database server, and its image selects no class`,
          fix: `write a Plan with its engine's class or with a command class (docs/backups/other-databases.md), or ${EXEMPT}`,
        };
  }
  const pod = podsOf(workload)[0]?.pod;
  const volume = dataVolumeOf(pod?.spec, protocolOf(server.engine));
  if (!containers.some(({ mounts }) => mounts.some((one) => textAt(one, 'name') === volume)))
    return {
      why: `${subject} runs ${server.image}, but the claim is not known to be its data directory`,
      fix: `if a dump of the server has all that it holds, ${EXEMPT}; otherwise write its Plan by hand`,
    };
  if (REPLICA_COMPONENTS.includes(pod?.metadata.labels?.['app.kubernetes.io/component'] ?? ''))
    return { why: `${subject} is labelled as a replica`, fix: `back up its primary, and ${EXEMPT}` };
  const choice = chooseForServer(workload, server, input);
  const directories = new Set(containers.map(({ mounts }) => mounts.map(mountedDirectory).join(' ')));
  if ('why' in choice || directories.size === 1) return choice;
  const note =
    'Another container mounts another directory of the claim. This Plan backs up only the database.';
  return { ...choice, notes: [...(choice.notes ?? []), note] };
}
