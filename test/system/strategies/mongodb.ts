/** Starts real MongoDB servers. The packages have no shell, so commands go over the wire protocol. */
import { randomBytes } from 'node:crypto';
import { once } from 'node:events';
import { connect } from 'node:net';
import { homedir } from 'node:os';
import { join } from 'node:path';
import { execa } from 'execa';
import { until } from '#test/cluster/support/until.ts';
import { freePort } from '#test/support/free-port.ts';
import { preparedDirectory } from '#test/support/prepared-directory.ts';

export const PREFIX = join(
  process.env['XDG_CACHE_HOME'] ?? join(homedir(), '.cache'),
  'minutehand/tools/mongodb',
);

/** Copies the programs, because a pod's user may be unable to enter their directory. Returns the image's PATH. */
export async function imagePath(directory: string): Promise<string> {
  const copy = await preparedDirectory(PREFIX, directory, (image) =>
    execa('cp', ['-alT', PREFIX, image]).catch(() => execa('cp', ['-aT', PREFIX, image])),
  );
  return `${copy}/bin:/usr/bin:/bin`;
}

const int32 = (value) => Buffer.from(Int32Array.of(value).buffer).toString('latin1');
const int64 = (value) => Buffer.from(BigInt64Array.of(value).buffer).toString('latin1');

/** Encodes ASCII strings, integers, booleans, dates, lists and objects. A Buffer is a UUID. */
function bson(document: object): string {
  const field = ([key, value]) => {
    if (typeof value === 'number') return `\x10${key}\0${int32(value)}`;
    if (typeof value === 'bigint') return `\x12${key}\0${int64(value)}`;
    if (value instanceof Date) return `\x09${key}\0${int64(BigInt(value.getTime()))}`;
    if (Buffer.isBuffer(value)) return `\x05${key}\0${int32(16)}\x04${value.toString('latin1')}`;
    if (typeof value === 'boolean') return `\x08${key}\0${value ? '\x01' : '\0'}`;
    if (typeof value === 'string') return `\x02${key}\0${int32(value.length + 1)}${value}\0`;
    return `${Array.isArray(value) ? '\x04' : '\x03'}${key}\0${bson(value)}`;
  };
  const fields = Object.entries(document).map(field).join('');
  return `${int32(fields.length + 5)}${fields}\0`;
}

const OK = 'ok\0\0\0\0\0\0\0\xf0\x3f';

/** Sends an OP_MSG without a login, and returns the reply's bytes as text. */
async function send(port: string, command: object, $db = 'admin'): Promise<string> {
  const body = bson({ ...command, $db });
  const socket = connect(Number(port), '127.0.0.1');
  socket.write(`${[body.length + 21, 1, 0, 2013, 0].map(int32).join('')}\0${body}`, 'latin1');
  const [data] = await once(socket, 'data');
  socket.destroy();
  const reply = data.toString('latin1');
  if (!reply.includes(OK)) throw new Error(reply);
  return reply;
}

/** By default, a server starts by writing 200 MB of empty journal. */
const CHEAPER = [
  '--wiredTigerEngineConfigString=log=(file_max=10MB,prealloc=false)',
  '--setParameter=diagnosticDataCollectionEnabled=false',
];

export async function startMongodb({ directory, start }, ...flags: string[]) {
  const port = `${await freePort()}`;
  const address = ['--bind_ip=127.0.0.1', `--port=${port}`, '--nounixsocket'];
  await start(`${PREFIX}/bin/mongod`, ['--dbpath', await directory(), ...address, ...CHEAPER, ...flags]);
  const host = `127.0.0.1:${port}`;
  const command = (document: object, database?: string) => send(port, document, database);
  await until('MongoDB starts', () => command({ ping: 1 }).catch(() => undefined));
  const login: string[] = [];
  const tool = (name: string, database: string, input = '', collection = 'items', ...more: string[]) =>
    execa(`${PREFIX}/bin/${name}`, [`--host=${host}`, ...login, '-d', database, '-c', collection, ...more], {
      input,
    });
  return {
    port,
    host,
    command,
    tool,
    /** Runs the commands, each with its database, in one transaction. */
    async transaction(...steps: [object, string][]) {
      const session = { lsid: { id: randomBytes(16) }, txnNumber: 1n, autocommit: false };
      for (const [index, [step, database]] of steps.entries())
        await command({ ...step, ...session, ...(index === 0 && { startTransaction: true }) }, database);
      await command({ commitTransaction: 1, ...session });
    },
    /** In the order of their IDs. */
    async documents(database: string, collection: string) {
      const { stdout } = await tool(
        'mongoexport',
        database,
        '',
        collection,
        '--jsonArray',
        '--sort={"_id":1}',
      );
      return JSON.parse(stdout || '[]');
    },
    /** Holds each cursor after its first batch. The server needs `enableTestCommands`. */
    async pauseCursors() {
      const point = 'waitAfterPinningCursorBeforeGetMoreBatch';
      // A cursor sees newer writes only after it has yielded.
      await command({ setParameter: 1, internalQueryExecYieldIterations: 1 });
      await command({ configureFailPoint: point, mode: 'alwaysOn' });
      return {
        reached: () => command({ waitForFailPoint: point, timesEntered: 1, maxTimeMS: 120_000 }),
        resume: () => command({ configureFailPoint: point, mode: 'off' }),
      };
    },
    async initiate(members: object[]) {
      await command({ replSetInitiate: { _id: 'rs0', members, settings: { electionTimeoutMillis: 5000 } } });
      const isPrimary = async () => (await command({ hello: 1 })).includes('isWritablePrimary\0\x01');
      await until('MongoDB is the primary', async () => (await isPrimary()) || undefined);
    },
    async createRoot(user: string, pwd: string) {
      await command({ createUser: user, pwd, roles: ['root'] });
      login.push(`--username=${user}`, `--password=${pwd}`, '--authenticationDatabase=admin');
    },
    /** Adds the users of a server that needs no login. */
    async copyUsersFrom(source: string) {
      await execa(`${PREFIX}/bin/mongodump`, [`--host=${source}`, '--archive']).pipe(
        `${PREFIX}/bin/mongorestore`,
        [`--host=${host}`, ...login, '--archive'],
      );
    },
    /** A member can acknowledge a new user before it has applied that write. */
    async awaitLoginOn(member: string) {
      const query = [`--host=${member}`, ...login, '--db=local', '--collection=system.replset'];
      const attempt = () => execa(`${PREFIX}/bin/mongoexport`, query).catch(() => undefined);
      await until(`${member} accepts the login`, attempt, 120_000);
    },
    insert: (_id: number, database = 'shop') => tool('mongoimport', database, JSON.stringify({ _id })),
    async ids(database = 'shop') {
      const { stdout } = await tool('mongoexport', database);
      return stdout.match(/(?<="_id":)\d+/g)?.map(Number);
    },
  };
}
