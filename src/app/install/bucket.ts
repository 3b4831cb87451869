/**
 * Validates the flag `--bucket` of `minutehand install`. The backup pods pass the bucket to rclone, so a mistake would
 * otherwise show only in the first backup.
 */

import { readText } from '#app/session/config/parsers.ts';
import { BUCKET_SYNTAX, REJECTED_TYPE } from '#backups/storage/bucket.ts';

/** A login, a port or a query would become part of the bucket's name or prefix. */
const S3_URL = /^s3:\/\/[\w.-]+(\/[^:?#]*)?$/i;
/** White space before the first colon or slash, as in "my bucket/backups". */
const NAME_WITH_SPACE = /^[^:/]*\s/;
/** A path with `..`, as in backups/../other. The backup pods reject it. */
const PARENT_DIRECTORY = /(^|[:/])\.\.(\/|$)/;

/**
 * Parses `--bucket` into the value `backups.bucket`. A leading slash and upper-case letters stay valid: rclone ignores
 * the former, and Backblaze B2 permits the latter.
 */
export function readBucket(text: string): string {
  // Such as local:/tmp. The backup pods reject rclone's back ends that use local files or wrap another back end.
  if (REJECTED_TYPE.test(text))
    throw new Error(
      'names no remote storage: use a type such as s3, azureblob or sftp; for a volume, set the value backups.claim',
    );
  if (PARENT_DIRECTORY.test(text)) throw new Error("has '..' in its path: write the path without it");
  if (S3_URL.test(text)) return text.slice('s3://'.length).replace(/\/+$/, '');
  // The syntax is BUCKET/PREFIX or TYPE:PATH. It also matches an empty text, which `readText` rejects.
  if (BUCKET_SYNTAX.test(text) && !NAME_WITH_SPACE.test(text)) return readText(text);
  throw new Error(
    'is not a bucket: write BUCKET/PREFIX or s3://BUCKET/PREFIX, without an endpoint or a login, which belong in the Secret backup-s3; for another back end of rclone, write TYPE:PATH, such as gcs:backups, and for a named store TYPE-NAME:PATH, such as s3-offsite:backups',
  );
}
