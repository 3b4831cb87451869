import { join } from 'node:path';
import { execa } from 'execa';
import { TOOLS } from '#test/support/other-version.ts';

/** Builds the Dockerfile in a directory. It needs root, buildah and debootstrap. */
export async function buildImage(directory: string) {
  await execa('bash', [join(import.meta.dirname, 'build.sh'), directory, TOOLS, process.execPath]);
  const storage = [`--root=${directory}/store`, `--runroot=${directory}/run`, '--storage-driver=vfs'];
  const { config } = JSON.parse((await execa`buildah ${storage} inspect tick`).stdout).OCIv1;
  return {
    config,
    /** The directory with the image's files. */
    root: (await execa`buildah ${storage} mount tick`).stdout,
    /** Runs the entry point, with flags for `buildah run`. */
    run: (flags: readonly string[], args: readonly string[]) =>
      execa({
        reject: false,
        stdin: 'ignore',
      })`buildah ${storage} run --isolation=chroot ${flags} tick ${config.Entrypoint} ${args}`,
  };
}
