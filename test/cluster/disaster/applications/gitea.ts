/** Gitea keeps its SQLite database, its keys, the repositories and the attachments on one claim. */

import { existsSync, globSync } from 'node:fs';
import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { execa } from 'execa';
import { expect } from 'vitest';
import { freePort } from '#test/support/free-port.ts';
import { TOOLS } from '#test/support/other-version.ts';
import {
  asApplication,
  basicAuth,
  type Client,
  contentOf,
  deployment,
  httpClient,
  passwordOf,
  readableCopy,
} from './application.ts';

export const GITEA = join(TOOLS, 'gitea/bin/gitea');

/** Turns off SSH, avatars from other sites, mirrors, and the periodic tasks, one of which looks for updates. */
const settings = (port: number) => `
[server]
HTTP_ADDR = 127.0.0.1
HTTP_PORT = ${port}
ROOT_URL = http://127.0.0.1:${port}/
DISABLE_SSH = true
OFFLINE_MODE = true
[database]
DB_TYPE = sqlite3
[security]
INSTALL_LOCK = true
PASSWORD_HASH_ALGO = pbkdf2_v1
[cron]
ENABLED = false
[cron.update_checker]
ENABLED = false
[mirror]
ENABLED = false
[api]
MAX_RESPONSE_ITEMS = 1000
[log]
LEVEL = Warn
`;

export async function gitea(resources) {
  const port = await freePort();
  const request = httpClient(port);
  const program = await readableCopy(GITEA, resources);
  const command = (data: string) => [program, '--work-path', data, '--config', join(data, 'app.ini')];
  async function prepare(data: string) {
    if (!existsSync(join(data, 'app.ini')))
      await execa('env', asApplication(data, 'tee', 'app.ini'), { input: settings(port) });
    return [...command(data), 'web'];
  }
  const probe = () => request('GET', '/api/healthz');
  const server = await deployment(
    { name: 'gitea', image: 'gitea/gitea:1.25-rootless', prepare, probe },
    resources,
  );

  const api = (user: string, method: string, path: string, body?: object) =>
    request(method, `/api/v1${path}`, basicAuth(user), body);
  async function clone(user: string) {
    const cwd = await resources.directory();
    const git = (...words: string[]) =>
      execa('git', ['-c', `user.name=${user}`, '-c', `user.email=${user}@example.org`, ...words], { cwd });
    await git('clone', `http://${user}:${passwordOf(user)}@127.0.0.1:${port}/${user}/notes.git`, '.');
    return { cwd, git };
  }
  const client: Client = {
    async register(user) {
      const account = `--username ${user} --password ${passwordOf(user)} --email ${user}@example.org`;
      const create = `admin user create ${account} --must-change-password=false`.split(' ');
      await execa('env', asApplication(server.data, ...command(server.data), ...create));
      await api(user, 'POST', '/user/repos', { name: 'notes', private: true, auto_init: true });
    },
    async write(user, title) {
      const { cwd, git } = await clone(user);
      await writeFile(join(cwd, title), contentOf(user, title));
      await git('add', title);
      await git('commit', '-m', title);
      await git('push');
      await api(user, 'POST', `/repos/${user}/notes/issues`, { title, body: contentOf(user, title) });
    },
    async read(user) {
      const { git } = await clone(user);
      await git('fsck', '--full');
      const stored = globSync(`${server.data}/data/gitea-repositories/${user}/*.git`);
      expect(stored).toHaveLength(1);
      await execa('env', asApplication(stored[0], 'git', 'fsck', '--full'));
      const issues = await api(user, 'GET', `/repos/${user}/notes/issues?sort=oldest&limit=1000`);
      for (const { title, body } of issues) {
        expect(body).toBe(contentOf(user, title));
        expect((await git('show', `HEAD:${title}`)).stdout).toBe(body);
      }
      return issues.map(({ title }) => title);
    },
  };
  return { ...server, ...client };
}
