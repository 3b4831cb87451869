/** Synapse keeps its accounts and messages in PostgreSQL, and its uploads and its signing key on a claim. */

import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { execa } from 'execa';
import { expect } from 'vitest';
import { databaseWorkload } from '#test/cluster/backups/guide.ts';
import { freePort } from '#test/support/free-port.ts';
import { asApplication, type Client, contentOf, deployment, httpClient, passwordOf } from './application.ts';

const UNLIMITED = { per_second: 1000, burst_count: 1000 };
const CLIENT = '/_matrix/client/v3';

/** It reports no statistics, and has no federation and no key server. */
const settings = (port: number, data: string, databasePort: string) => ({
  server_name: 'localhost',
  report_stats: false,
  trusted_key_servers: [],
  federation_domain_whitelist: [],
  listeners: [{ port, bind_addresses: ['127.0.0.1'], type: 'http', resources: [{ names: ['client'] }] }],
  database: {
    name: 'psycopg2',
    args: { host: '127.0.0.1', port: databasePort, user: 'synapse', password: 'chat', dbname: 'synapse' },
  },
  media_store_path: join(data, 'media'),
  signing_key_path: join(data, 'signing.key'),
  macaroon_secret_key: 'macaroon',
  enable_registration: true,
  enable_registration_without_verification: true,
  bcrypt_rounds: 4,
  rc_message: UNLIMITED,
  rc_registration: UNLIMITED,
  rc_login: { address: UNLIMITED, account: UNLIMITED },
});

export async function synapse(python: string, services, resources) {
  const port = await freePort();
  const request = httpClient(port);
  const config = join(await resources.directory(), 'homeserver.yaml');
  async function prepare(data: string) {
    await writeFile(config, JSON.stringify(settings(port, data, services.secrets['orders-backup'].PGPORT)));
    const command = [python, '-m', 'synapse.app.homeserver', '-c', config];
    await execa('env', asApplication(data, ...command, '--generate-keys'));
    return command;
  }
  const probe = () => request('GET', '/health');
  const server = await deployment(
    { name: 'synapse', image: 'matrixdotorg/synapse', prepare, probe },
    resources,
  );

  async function logIn(user: string) {
    const login = {
      type: 'm.login.password',
      identifier: { type: 'm.id.user', user },
      password: passwordOf(user),
    };
    const { access_token: token } = await request('POST', `${CLIENT}/login`, undefined, login);
    const call = (method: string, path: string, body?: object | string) =>
      request(method, path, `Bearer ${token}`, body);
    const [room] = (await call('GET', `${CLIENT}/joined_rooms`)).joined_rooms;
    return { call, room: `${CLIENT}/rooms/${room}` };
  }
  const client: Client = {
    async register(username) {
      const account = { username, password: passwordOf(username), auth: { type: 'm.login.dummy' } };
      await request('POST', `${CLIENT}/register`, undefined, account);
      await (await logIn(username)).call('POST', `${CLIENT}/createRoom`, {});
    },
    async write(user, title) {
      const { call, room } = await logIn(user);
      const { content_uri: url } = await call('POST', '/_matrix/media/v3/upload', contentOf(user, title));
      await call('PUT', `${room}/send/m.room.message/${title}`, { msgtype: 'm.file', body: title, url });
    },
    async read(user) {
      const { call, room } = await logIn(user);
      const { chunk } = await call('GET', `${room}/messages?dir=f&limit=1000`);
      const files = chunk.map(({ content }) => content).filter(({ url }) => url);
      for (const { body, url } of files)
        expect(await call('GET', url.replace('mxc://', '/_matrix/client/v1/media/download/'))).toBe(
          contentOf(user, body),
        );
      return files.map(({ body }) => body);
    },
  };

  /** Does what the script in the database's manifest does on an empty volume. */
  async function initializeDatabase() {
    await services.sql("CREATE ROLE synapse LOGIN PASSWORD 'chat'");
    await services.sql("CREATE DATABASE synapse OWNER synapse TEMPLATE template0 LOCALE 'C' ENCODING 'UTF8'");
  }
  const database = databaseWorkload('synapse-db', 'POSTGRES_PASSWORD');
  Object.assign(database.spec.template.spec.containers[0], {
    image: `postgres:${Math.floor(Number(await services.sql('SHOW server_version_num')) / 10_000)}`,
    volumeMounts: [{ name: 'data', mountPath: '/var/lib/postgresql/data' }],
  });
  const ports = [{ port: Number(services.secrets['orders-backup'].PGPORT) }];
  const spec = { selector: database.spec.selector.matchLabels, ports };
  const service = { apiVersion: 'v1', kind: 'Service', metadata: { name: 'synapse-db' }, spec };
  await initializeDatabase();
  return { ...server, ...client, objects: [...server.objects, database, service], initializeDatabase };
}
