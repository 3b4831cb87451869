import { existsSync } from 'node:fs';
import { chown, mkdir, rm, symlink, truncate, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { execa } from 'execa';
import { onTestFinished } from 'vitest';
import type { KubeObject } from '#core/object/object.ts';
import { HAS_MOUNTS } from '#test/cluster/backups/container.ts';
import { PATH, UNPRIVILEGED } from '#test/cluster/backups/services.ts';
import { treeAt } from '#test/system/strategies/files-tree.ts';
import type { Engine } from './contract.ts';
import type { Setup } from './site.ts';
import { abortWhen } from './sqlite.ts';

/** A stopped application that mounts the claim "data". */
function filesApplication(): KubeObject {
  const labels = { app: 'wiki' };
  return {
    apiVersion: 'apps/v1',
    kind: 'Deployment',
    metadata: { name: 'wiki', namespace: 'shop' },
    spec: {
      replicas: 0,
      selector: { matchLabels: labels },
      template: {
        metadata: { labels },
        spec: {
          containers: [{ name: 'wiki', volumeMounts: [{ name: 'files', mountPath: '/srv' }] }],
          volumes: [{ name: 'files', persistentVolumeClaim: { claimName: 'data' } }],
        },
      },
    },
  };
}

const claimObject = (name: string): KubeObject => ({
  apiVersion: 'v1',
  kind: 'PersistentVolumeClaim',
  metadata: { name, namespace: 'shop' },
});

/** The application ends without closing its database, so the log stays. */
const withLog = (sql: string) => `sqlite3 app.db '.dbconfig no_ckpt_on_close on' "${sql}"`;

const DATA = `
  mkdir -m 750 uploads empty
  echo secret >secret.key && chmod 600 secret.key
  head -c 4000000 /dev/urandom >"uploads/mum's photo.jpg"
  ln secret.key uploads/key && ln -s ../secret.key uploads/link
  sqlite3 app.db "PRAGMA journal_mode = wal; CREATE TABLE notes (text); INSERT INTO notes VALUES ('first')"`;

export async function prepareFiles(claim: string, data = DATA) {
  const sh = async (script: string) =>
    (await execa('env', [...UNPRIVILEGED, 'bash', '-ec', script], { cwd: claim })).stdout;
  await sh(data);
  const setup: Setup = {
    className: 'files',
    application: filesApplication(),
    objects: [claimObject('data')],
    parameters: {},
    // The storage tests cover the encryption.
    values: { classes: { files: { parameters: { encryption: 'none' } } } },
    claims: { data: claim },
    image: { hasPasswdEntry: false },
  };
  return {
    claim,
    sh,
    setup,
    databases: undefined,
    state: async () => treeAt(claim),
    change: () =>
      sh(
        `date +%N >>secret.key; rm -f uploads/link; mktemp -d later.XXXXXX; ${withLog('INSERT INTO notes VALUES (1)')}`,
      ),
    environment: () => ({ DIRECTORY: claim }),
  };
}
export type Files = Awaited<ReturnType<typeof prepareFiles>>;

/** Stands in for tar, and waits for the pod's kill after it has unpacked a part. */
const HALF_A_TAR = `#!/bin/sh
PATH=\${PATH#*:}
head -c 1000000 | tar "$@"
: >"\${0%/*}/reached"
exec sleep 600
`;

const RESTLESS_NODE = `#!/bin/sh
PATH=\${PATH#*:}
case $* in *dump.ts) exec node --require "\${0%/*}/hook.cjs" "$@" ;; esac
exec node "$@"
`;

/** Rewrites the file "index" before each read, and lets a minute of waiting pass at once. */
const REWRITER = `
const fs = require('node:fs');
const { readSync } = fs;
let count = 0;
performance.now = () => (count += 20000);
fs.readSync = (...words) => {
  if (fs.existsSync('index')) fs.writeFileSync('index', String(count++).padStart(12));
  return readSync(...words);
};
require('node:module').syncBuiltinESMExports();`;

async function ownedByRoot({ claim }: Files): Promise<boolean> {
  if (UNPRIVILEGED.length === 0) return true;
  await mkdir(join(claim, 'of-root'));
  await writeFile(join(claim, 'of-root/file'), 'text');
  return false;
}

export function filesEngine(directory: () => Promise<string>): Engine<Files> {
  return {
    hasNoServer: true,
    page: 'docs/backups/files.md',
    prepare: async () => prepareFiles(await directory()),
    checks: ['test -s secret.key', 'test -s secret.key | grep -q .'],
    obstacles: {
      'a directory that the pod cannot read': async ({ claim, setup }) => {
        // Only root can give a directory away.
        if (UNPRIVILEGED.length > 0) await chown(join(claim, 'empty'), 0, 0);
        else setup.parameters['capacity'] = '1Mi';
      },
    },
    async interrupt({ setup }, restore) {
      const gate = await directory();
      await writeFile(join(gate, 'tar'), HALF_A_TAR, { mode: 0o755 });
      const { image } = setup;
      setup.image = { ...image, path: `${gate}:${PATH}` };
      const result = await abortWhen(() => existsSync(join(gate, 'reached')), restore);
      setup.image = image;
      return result;
    },
    // What was unpacked stays until the next attempt.
    recover: ({ claim }) => rm(join(claim, '.minutehand-restore'), { recursive: true }),
    clients: ['node'],
    aims: {
      "today's Plan": async ({ setup }) => {
        setup.parameters['path'] = 'uploads';
        return { rejection: /holds the files on claim data.*would overwrite uploads.*was not changed/ };
      },
      'a target with the same claim': async () => ({
        target: 'copy',
        rejection: /would overwrite the original/,
      }),
    },
    async shrink({ claim, setup }) {
      if (!HAS_MOUNTS) return Object.assign(setup.parameters, { capacity: '6Mi' });
      // The working directory stays on the covered file system.
      await execa('sh', ['-ec', 'mount -t tmpfs -o size=6m,mode=777 claim "$0"; cp -a . "$0"', claim], {
        cwd: claim,
      });
      return onTestFinished(async () => void (await execa('umount', ['--lazy', claim])));
    },
    gaps: () => ({
      async 'a file that is rewritten all the time'({ sh, setup }) {
        const gate = await directory();
        await writeFile(join(gate, 'node'), RESTLESS_NODE, { mode: 0o755 });
        await writeFile(join(gate, 'hook.cjs'), REWRITER);
        await sh('echo 0 >index');
        setup.image = { ...setup.image, path: `${gate}:${PATH}` };
        return 'rewritten while they were read, and may be unusable: "index"';
      },
    }),
    oddities: {
      'a directory of another user': ownedByRoot,
      async 'the empty directory of root below another mount'({ claim }) {
        await mkdir(join(claim, 'mounted'));
        return true;
      },
      async 'a link that leaves the claim'({ claim }) {
        await symlink('/etc', join(claim, 'uploads/outside'));
        return true;
      },
    },
    disasters: {
      'an empty claim': ({ sh }) => sh('find . -mindepth 1 -delete'),
      'a database cut in half': ({ claim }) => truncate(join(claim, 'app.db'), 5000),
      'a file in place of a directory': ({ sh }) => sh('rm -r uploads; echo >uploads'),
    },
  };
}
