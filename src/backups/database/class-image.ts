/** Fits the image of a class to the version of a server or of a Backup. */

import type { Parameters } from '#backups/storage/formats.ts';
import type { KubeObject } from '#core/object/object.ts';
import type { Engine } from './engine.ts';
import { serverFor } from './server.ts';
import { isNewerVersion, type ServerImage, serverImage, versionIn } from './server-image.ts';

/** `{newerVersion}` takes only a version that is newer than the one in the class's `image`. */
const NEWER = '{newerVersion}';
const PLACEHOLDER = /\{version\}|\{newerVersion\}/g;

/** The parameter `imagePattern` is an image with a placeholder in its tag. */
export const followsServer = ({ imagePattern }: Parameters): boolean => !!imagePattern;

export const followsOnlyNewer = ({ imagePattern = '' }: Parameters): boolean => imagePattern.includes(NEWER);

/** Whether an image's programs are those of the server's product. An image of an unknown name is taken to fit. */
export function isSameProduct(image: string, server: ServerImage): boolean {
  const own = serverImage(image);
  return own === undefined || !!own.isValkey === !!server.isValkey;
}

function filled(pattern: string, version: string): string {
  return pattern.replace(PLACEHOLDER, version);
}

/** The version of the programs in `image`, from its place in the pattern or else from the tag. */
export function versionOfImage({ image = '', imagePattern = '' }: Parameters): string | undefined {
  const start = imagePattern.search(PLACEHOLDER);
  const inPattern = start === -1 ? undefined : /^\d+(\.\d+)?/.exec(image.slice(start))?.[0];
  if (inPattern !== undefined && filled(imagePattern, inPattern) === image) return inPattern;
  return serverImage(image)?.version;
}

/** The version of the programs that took a Backup. Releases up to 0.5.0 recorded only their image. */
export function recordedVersion(recorded: Parameters): string | undefined {
  return versionIn(recorded['imageVersion'] ?? '', undefined) ?? versionOfImage(recorded);
}

/** The image that a class runs for a version. */
export function imageFor(parameters: Parameters, version: string | undefined): string | undefined {
  const { image, imagePattern } = parameters;
  if (!imagePattern || version === undefined) return image;
  const oldest = followsOnlyNewer(parameters) ? versionOfImage(parameters) : undefined;
  return oldest === undefined || isNewerVersion(version, oldest) ? filled(imagePattern, version) : image;
}

/** The parameters, with the server's version in the image if the class asks for that and the version is known. */
export function withServerImage(
  parameters: Parameters,
  engine: Engine | undefined,
  application: KubeObject,
): Parameters {
  const server = serverFor(application, engine, parameters);
  if (server?.version === undefined) return parameters;
  const image = imageFor(parameters, server.version);
  return image !== undefined && isSameProduct(image, server) ? { ...parameters, image } : parameters;
}

/** The parameters that a Backup records about its programs and its server, in addition to those of its class. */
export function imageRecord(
  parameters: Parameters,
  engine: Engine | undefined,
  application: KubeObject,
): Parameters {
  const server = serverFor(application, engine, parameters);
  const imageVersion = versionOfImage(parameters) ?? server?.version;
  const isImageKnown = engine === 'postgres' && server !== undefined && !server.isNameOnly;
  return { ...(imageVersion && { imageVersion }), ...(isImageKnown && { serverImage: server.image }) };
}
