import { IMAGES } from '#test/system/node/images.ts';
import { claimVolume, createClaim } from './claims.ts';
import { apply, eventually, get, kubectl } from './cluster.ts';
import { podSpec, shell } from './manifests.ts';

/* The servers are pods that are addressed by IP, so the cluster needs no DNS, Services or storage class. */

/** Returns the pod's IP once its log matches. */
export async function startServer(
  name: string,
  container: object,
  ready: RegExp,
  claims: string[] = [],
): Promise<string> {
  const mounts = claims.map((claim) => ({ name: claim, mountPath: `/srv/pvc/${claim}` }));
  const spec = podSpec(
    { workingDir: '/srv', volumeMounts: [{ name: 'work', mountPath: '/srv' }, ...mounts], ...container },
    { volumes: [{ name: 'work', emptyDir: {} }, ...claims.map(claimVolume)] },
  );
  await apply({ apiVersion: 'v1', kind: 'Pod', metadata: { name, labels: { server: name } }, spec });
  return eventually(`the server ${name} is ready`, async () => {
    const { phase, podIP } = (await get(`pod/${name}`)).status;
    const log = phase === 'Pending' ? '' : await kubectl(`logs ${name}`);
    if (phase === 'Failed' || phase === 'Succeeded') throw new Error(`the server ${name} has ended:\n${log}`);
    return ready.test(log) ? podIP : undefined;
  });
}

export const exec = (server: string, ...command: readonly string[]): Promise<string> =>
  kubectl(['exec', server, '--', ...command]);

export function createSecret(name: string, stringData: Readonly<Record<string, string>>): Promise<void> {
  return apply({ apiVersion: 'v1', kind: 'Secret', metadata: { name }, stringData });
}

const RECEIVER = `
  require('node:http').createServer(async (request, response) => {
    if (request.url.startsWith('/gone/')) return response.writeHead(404).end('no_service');
    console.log(JSON.stringify(await require('node:stream/consumers').json(request)));
    response.end();
  }).listen(8080, '0.0.0.0', () => console.log('listening'));`;

/** Starts a webhook that logs each message, and returns its URL. It answers 404 below /gone/. */
export async function startReceiver(): Promise<string> {
  // A message must be answered within five seconds. Without a request, the pod gets the least share of a busy node.
  const resources = { requests: { cpu: '300m' } };
  const container = { image: IMAGES.node, command: ['/nodejs/bin/node', '-e', RECEIVER], resources };
  return `http://${await startServer('receiver', container, /listening/)}:8080`;
}

export async function receivedMessages() {
  const lines = (await kubectl('logs receiver')).match(/^\{.*/gm) ?? [];
  return lines.map((line) => JSON.parse(line));
}

export const S3_SCRIPT = 'mkdir backups; exec rclone serve s3 /srv --addr=0.0.0.0:9000 --auth-key=key,secret';
export const S3_READY = /Starting s3 server/;

let s3: Promise<void> | undefined;

/** Starts an S3 server with the bucket "backups" and creates its Secret, once. Its pod also mounts the claim "backups". */
export function startS3(): Promise<void> {
  s3 ??= (async () => {
    await createClaim('backups');
    const address = await startServer('s3', { image: IMAGES.rclone, ...shell(S3_SCRIPT) }, S3_READY, [
      'backups',
    ]);
    await createSecret('backup-s3', {
      RCLONE_S3_PROVIDER: 'Rclone',
      RCLONE_S3_ENDPOINT: `http://${address}:9000`,
      RCLONE_S3_ACCESS_KEY_ID: 'key',
      RCLONE_S3_SECRET_ACCESS_KEY: 'secret',
    });
  })();
  return s3;
}

/** The path of an artifact in the S3 server's pod. */
export const storedPath = (uri: string): string => uri.replace('s3://', '').replace('pvc://', 'pvc/');

export async function storedFiles(): Promise<readonly string[]> {
  return (await exec('s3', 'find', 'backups', 'pvc', '-type', 'f')).match(/\S+/g)?.sort() ?? [];
}
