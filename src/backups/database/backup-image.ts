/** Chooses the image that reads a Backup. The Backup gives the version, and one of today's classes gives the rest. */

import type { Parameters } from '#backups/storage/formats.ts';
import { followsServer, imageFor, isSameProduct, recordedVersion, versionOfImage } from './class-image.ts';
import { isNewerVersion, oldestRelease, parseImage, serverImage } from './server-image.ts';

/** The parameters that select the image of a class for a Backup. Undefined if that image could not read the dump. */
export function imageOfClass(ofClass: Parameters, recorded: Parameters): Parameters | undefined {
  const version = recordedVersion(recorded);
  const image = imageFor(ofClass, version);
  if (image === undefined) return undefined;
  const writer = serverImage(recorded['image'] ?? '');
  if (writer && !isSameProduct(image, writer)) return undefined;
  const { imagePattern } = ofClass;
  const own = versionOfImage({ ...ofClass, image });
  if (version && own && isNewerVersion(oldestRelease(version), own)) return undefined;
  return { image, ...(imagePattern && { imagePattern }) };
}

/** Keeps the items that pass the test, unless none does. */
function preferring<Item>(items: readonly Item[], test: (item: Item) => boolean): readonly Item[] {
  return items.some(test) ? items.filter(test) : items;
}

/** Finds the class that took a Backup by the name of its image, which a mirror keeps. */
function imageOfLikelyClass(classes: readonly Parameters[], recorded: Parameters): Parameters | undefined {
  const { name, tag } = parseImage(recorded['image'] ?? '');
  const imageOf = (one: Parameters): string => one['image'] ?? '';
  const readers = classes.map((one) => imageOfClass(one, recorded)).filter((one) => one !== undefined);
  const named = readers.filter((one) => parseImage(imageOf(one)).name === name);
  const tagged = named.filter((one) => parseImage(imageOf(one)).tag === tag);
  const sameKind = preferring(tagged, (one) => followsServer(one) === followsServer(recorded));
  const alike = tagged.length > 0 ? sameKind : named;
  return new Set(alike.map(imageOf)).size === 1 ? alike[0] : undefined;
}

/**
 * Returns `image`, and `imagePattern` if the class has one. Undefined if no class fits, or several do.
 * @param own the class of the Backup's Plan, if it still writes the Backup's format
 * @param classes all that write this format
 */
export function backupImage(
  recorded: Parameters,
  own: Parameters | undefined,
  classes: readonly Parameters[],
): Parameters | undefined {
  return (own && imageOfClass(own, recorded)) ?? imageOfLikelyClass(classes, recorded);
}
