/** Node-RED keeps its flows in a few small files, so an empty installation is nearly as large as one in use. */

import { join } from 'node:path';
import { expect } from 'vitest';
import { freePort } from '#test/support/free-port.ts';
import { TOOLS } from '#test/support/other-version.ts';
import { type Client, contentOf, deployment, httpClient, readableCopy } from './application.ts';

export const NODE_RED = join(TOOLS, 'node-red/lib/node_modules/node-red');

export async function nodeRed(resources) {
  const port = await freePort();
  const request = httpClient(port);
  const node = await readableCopy(process.execPath, resources);
  const program = join(await readableCopy(NODE_RED, resources), 'red.js');
  const prepare = async (data: string) => [
    ...[node, program, '--no-telemetry', `--userDir=${data}`, `--port=${port}`],
    ...['-D', 'uiHost=127.0.0.1', '-D', 'externalModules.palette.allowInstall=false'],
  ];
  const probe = () => request('GET', '/flows');
  const client: Client = {
    register: async () => {},
    write: (user, title) =>
      request('POST', '/flow', undefined, {
        label: `${user} ${title}`,
        info: contentOf(user, title),
        nodes: [],
      }),
    async read(user) {
      const tabs = (await request('GET', '/flows')).filter(({ label }) => label?.startsWith(`${user} `));
      const titles = tabs.map(({ label }) => label.split(' ')[1]);
      expect(tabs.map(({ info }) => info)).toEqual(titles.map((title) => contentOf(user, title)));
      return titles;
    },
  };
  const definition = { name: 'node-red', image: 'nodered/node-red:5', prepare, probe };
  return { ...(await deployment(definition, resources)), ...client };
}
