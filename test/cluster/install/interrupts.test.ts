import { once } from 'node:events';
import { createServer } from 'node:https';
import { json } from 'node:stream/consumers';
import { execa } from 'execa';
import { expect, vi } from 'vitest';
import { sharedBundle } from '#test/support/build-bundle.ts';
import { selfSigned } from '#test/support/certificate.ts';
import { onLoopback } from '#test/support/on-loopback.ts';
import { startReceiver } from '#test/support/receiver.ts';
import { runInTerminal } from '#test/support/terminal.ts';
import { expectNoRelease, failingInstall, runPrinted } from './printed.ts';
import { type Site, testOnSite } from './site.ts';

const SOON = { timeout: 60_000 };
const CTRL_C = '\x03';

/** Starts `install` in its own process group, which gets each signal as from a terminal. */
function startInstall(site: Site, flags: string) {
  const words = [sharedBundle(), 'install', '--yes', ...flags.split(' ')];
  const options = { env: site.env, extendEnv: false, detached: true, reject: false, all: true } as const;
  const child = execa(process.execPath, words, options);
  let output = '';
  child.all.on('data', (text) => {
    output += text;
  });
  return {
    signal: (name: string) => process.kill(-child.pid, name),
    async interrupt() {
      process.kill(-child.pid, 'SIGINT');
      await vi.waitFor(() => expect(output).toContain('stopping after the current step'), SOON);
    },
    ended: child.then(({ exitCode: code, all }) => ({ code, output: all })),
  };
}

/** Installs a webhook. `during` holds the next write of such an object until `act` has ended. */
async function startGate(site: Site) {
  const certificate = selfSigned('gate');
  let held: { name: RegExp; act: () => Promise<unknown> } | undefined;
  const server = createServer(certificate, async (asked, reply) => {
    const review = await json(asked);
    const { kind, name, uid } = review.request;
    const act = held?.name.test(`${kind.kind}/${name}`) ? held.act : undefined;
    if (act) held = undefined;
    await act?.();
    // A held write of a process that has ended must not arrive late.
    const allowed = act === undefined || kind.kind === 'ConfigMap';
    reply.end(JSON.stringify({ ...review, request: undefined, response: { uid, allowed } }));
  });
  const url = `https://${await onLoopback(server)}`;
  const rule = { apiGroups: ['', 'batch'], apiVersions: ['v1'], operations: ['CREATE', 'UPDATE'] };
  const webhook = {
    name: 'gate.example.com',
    clientConfig: { url, caBundle: Buffer.from(certificate.cert).toString('base64') },
    rules: [{ ...rule, resources: ['configmaps', 'cronjobs'] }],
    sideEffects: 'None',
    admissionReviewVersions: ['v1'],
    timeoutSeconds: 30,
  };
  const isCalled = once(server, 'request').then(() => true);
  await site.kubectl('create -f -', {
    apiVersion: 'admissionregistration.k8s.io/v1',
    kind: 'ValidatingWebhookConfiguration',
    metadata: { name: 'gate' },
    webhooks: [webhook],
  });
  const probe = () => site.kubectl('create configmap probe --dry-run=server');
  await expect.poll(() => probe().then(() => Promise.race([isCalled, false])), SOON).toBe(true);

  return function during(
    name: RegExp,
    flags: string,
    act: (command: ReturnType<typeof startInstall>) => Promise<unknown>,
  ) {
    const command = startInstall(site, flags);
    held = { name, act: () => act(command) };
    return command.ended;
  };
}

const interruptAndWait = (command: ReturnType<typeof startInstall>) =>
  command.interrupt().then(() => command.ended);

testOnSite('Ctrl-C at each question says that nothing was changed, and restores the echo', async (site) => {
  const before = await site.state();
  const install = `'${process.execPath}' '${sharedBundle()}' install --slack -`;
  const command = `trap : INT; ${install}; echo "code $?"; stty -a`;
  const env = { ...site.env, PATH: `${site.env.PATH}:/usr/bin:/bin` };
  const answers = {
    'URL (not shown):': 'https://hooks.example/a',
    "job's log? [y/N]": 'n',
    'Continue? [y/N]': 'y',
  };
  for (const question of Object.keys(answers)) {
    const { output } = await runInTerminal(
      command,
      { ...answers, [question]: CTRL_C },
      { env, extendEnv: false },
    );
    expect(output, question).toMatch(
      /\nerror: the command was interrupted, and nothing was changed.*repeat\s+the\s+command\ncode 130\n.* echo /s,
    );
  }
  expect(await site.state()).toBe(before);
});

testOnSite(
  'Ctrl-C while install writes says what is left, and the printed ways on and back work',
  async (site) => {
    await site.createNamespace('shop');
    const during = await startGate(site);
    const flags = '--jobs-in shop --wait 0s';

    const storing = await during(/^ConfigMap\/minutehand-program/, flags, ({ interrupt }) => interrupt());
    expect(storing.code, storing.output).toBe(1);
    expect(storing.output).toMatch(
      /there is no release, but the namespace minutehand.*\n.*repeat the command/,
    );
    expect(await site.parts()).toEqual([]);
    await expectNoRelease(site);

    const twice = await during(
      /^ConfigMap\/minutehand-program/,
      flags,
      async ({ interrupt, signal, ended }) => {
        await interrupt();
        signal('SIGINT');
        await ended;
      },
    );
    expect([twice.code, twice.output]).toEqual([
      130,
      expect.stringContaining('continues or prints the way back'),
    ]);

    const first = await during(/^CronJob/, flags, interruptAndWait);
    expect(first.code, first.output).toBe(1);
    expect(first.output).toMatch(
      /Helm was interrupted, and may have changed some objects.*repeat the command/s,
    );
    await runPrinted(site, first.output, 'to undo');
    await expectNoRelease(site);

    await during(/^CronJob/, flags, interruptAndWait);
    await site.install(flags);
    const values = await site.values();

    const upgrade = await during(/^CronJob/, '--set shards=2 --wait 0s', interruptAndWait);
    await runPrinted(site, upgrade.output, 'to undo');
    expect(await site.values()).toEqual(values);

    // A killed Helm cannot record the end of its revision.
    await during(/^CronJob/, '--set shards=2 --wait 0s', async ({ signal }) => signal('SIGKILL'));
    await runPrinted(site, await failingInstall(site, '', 1), 'to undo an interrupted change');
    expect(await site.values()).toEqual(values);
    await site.install('--wait 0s');
  },
);

testOnSite(
  'Ctrl-C during the wait and the test message deletes its Job, and the printed commands work',
  async (site) => {
    const { url, received, behave } = await startReceiver('hang');
    await site.createNamespace('shop');
    const command = startInstall(site, `--jobs-in shop --slack ${url}/hook`);
    await expect.poll(() => received, SOON).toHaveLength(1);
    await command.interrupt();
    const { code, output } = await command.ended;
    expect(code, output).toBe(3);
    expect(output).toMatch(
      /the release is installed, but the wait was interrupted.*to wait again, repeat the command/s,
    );
    expect(await site.items('jobs')).toEqual([]);

    behave('take');
    expect(await runPrinted(site, output, 'to test again')).toBe('default (slack): sent');
    expect(await runPrinted(site, output, 'to check the ticks')).toContain('minutehand');
    await runPrinted(site, output, 'to undo');
    await expectNoRelease(site);
  },
);
