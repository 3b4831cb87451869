/** Radicale keeps each calendar entry in a file. Its accounts are in a Secret. */

import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect } from 'vitest';
import { freePort } from '#test/support/free-port.ts';
import {
  basicAuth,
  type Client,
  contentOf,
  deployment,
  httpClient,
  passwordOf,
  USERS,
} from './application.ts';

const event = (user: string, title: string) =>
  [
    ...['BEGIN:VCALENDAR', 'VERSION:2.0', 'PRODID:test', 'BEGIN:VEVENT', `UID:${title}`],
    ...['DTSTAMP:20270101T090000Z', 'DTSTART:20270101T090000Z', `DESCRIPTION:${contentOf(user, title)}`],
    ...['END:VEVENT', 'END:VCALENDAR', ''],
  ].join('\r\n');

export async function radicale(python: string, resources, name = 'radicale') {
  const port = await freePort();
  const request = httpClient(port);
  const accounts = join(await resources.directory(), 'users');
  await writeFile(accounts, USERS.map((user) => `${user}:${passwordOf(user)}\n`).join(''));
  const prepare = async (data: string) => [
    ...[python, '-m', 'radicale', '--config=', `--server-hosts=127.0.0.1:${port}`],
    ...['--auth-type=htpasswd', `--auth-htpasswd-filename=${accounts}`, '--auth-htpasswd-encryption=plain'],
    `--storage-filesystem-folder=${data}/collections`,
  ];
  const probe = () => request('GET', '/.web/');
  const client: Client = {
    register: (user) => request('MKCALENDAR', `/${user}/calendar/`, basicAuth(user)),
    write: (user, title) =>
      request('PUT', `/${user}/calendar/${title}.ics`, basicAuth(user), event(user, title)),
    async read(user) {
      const calendar = await request('GET', `/${user}/calendar/`, basicAuth(user));
      const unfolded = calendar.replaceAll('\r\n ', '');
      const titles = [...unfolded.matchAll(/^UID:(.*)/gm)].map(([, title]) => title);
      for (const title of titles) expect(unfolded).toContain(`DESCRIPTION:${contentOf(user, title)}\r\n`);
      return titles;
    },
  };
  const definition = { name, image: 'ghcr.io/kozea/radicale:3', prepare, probe };
  return { ...(await deployment(definition, resources)), ...client };
}
