/** Fits the image of a class to the version of a server. */

import type { Parameters } from '#backups/parameters.ts';
import type { KubeObject } from '#core/object/object.ts';
import type { Engine } from './engine.ts';
import { serversOf } from './server.ts';
import { type ServerImage, serverImage } from './server-image.ts';

/** The parameter `imagePattern` is an image with `{version}` in its tag. */
export const followsServer = ({ imagePattern }: Parameters): boolean => !!imagePattern;

/** Whether an image's programs are those of the server's product. An image of an unknown name is taken to fit. */
export function isSameProduct(image: string, server: ServerImage): boolean {
  const own = serverImage(image);
  return own === undefined || !!own.isValkey === !!server.isValkey;
}

/** The parameters, with the server's version in the image if the class asks for that and the version is known. */
export function withServerImage(
  parameters: Parameters,
  engine: Engine | undefined,
  application: KubeObject,
): Parameters {
  const { imagePattern } = parameters;
  if (!imagePattern) return parameters;
  const server = serversOf(application).find((one) => one?.engine === engine);
  if (server?.version === undefined) return parameters;
  const image = imagePattern.replaceAll('{version}', server.version);
  return isSameProduct(image, server) ? { ...parameters, image } : parameters;
}
