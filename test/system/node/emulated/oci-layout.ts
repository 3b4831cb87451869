import { createHash } from 'node:crypto';
import { mkdir, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { execa } from 'execa';

export interface Image {
  readonly name: string;
  /** The name of the directory with the image's files. Images can share one. */
  readonly tree: string;
  readonly config: Readonly<Record<string, unknown>>;
}

const MEDIA = 'application/vnd.oci.image';

/**
 * Writes DIRECTORY/images.tar. An emulated node needs minutes to unpack real layers, so each layer holds only the
 * marker `.tree-NAME`. After the import, the guest moves DIRECTORY/NAME into the snapshot with that marker.
 */
export async function writeImageArchive(directory: string, images: readonly Image[]): Promise<void> {
  const layout = join(directory, 'layout');
  await mkdir(join(layout, 'blobs/sha256'), { recursive: true });
  const blob = async (type: string, content: Uint8Array | string) => {
    const hash = createHash('sha256').update(content).digest('hex');
    await writeFile(join(layout, 'blobs/sha256', hash), content);
    return { mediaType: `${MEDIA}.${type}`, digest: `sha256:${hash}`, size: Buffer.byteLength(content) };
  };
  const manifests = [];
  for (const { name, tree, config } of images) {
    await writeFile(join(directory, `.tree-${tree}`), '');
    const { stdout } = await execa('tar', ['-c', '--mtime=@0', `.tree-${tree}`], {
      cwd: directory,
      encoding: 'buffer',
    });
    const layer = await blob('layer.v1.tar', stdout);
    const rootfs = { type: 'layers', diff_ids: [layer.digest] };
    const manifest = {
      schemaVersion: 2,
      mediaType: `${MEDIA}.manifest.v1+json`,
      config: await blob(
        'config.v1+json',
        JSON.stringify({ architecture: 'amd64', os: 'linux', config, rootfs }),
      ),
      layers: [layer],
    };
    const annotations = { 'io.containerd.image.name': name };
    manifests.push({ ...(await blob('manifest.v1+json', JSON.stringify(manifest))), annotations });
  }
  await writeFile(join(layout, 'oci-layout'), '{"imageLayoutVersion":"1.0.0"}');
  await writeFile(join(layout, 'index.json'), JSON.stringify({ schemaVersion: 2, manifests }));
  await execa('tar', ['-cf', '../images.tar', 'oci-layout', 'index.json', 'blobs'], { cwd: layout });
}
