import { readText } from '#app/config/parsers.ts';
import { BUCKET_SYNTAX } from '#backups/storage/bucket.ts';

/** A login, a port or a query would become part of the bucket's name or prefix. */
const S3_URL = /^s3:\/\/[\w.-]+(\/[^:?#]*)?$/i;
const NAME_WITH_SPACE = /^[^:/]*\s/;

/** Parses `--bucket` into the value `backups.bucket`. */
export function readBucket(text: string): string {
  if (S3_URL.test(text)) return text.slice('s3://'.length).replace(/\/+$/, '');
  if (BUCKET_SYNTAX.test(text) && !NAME_WITH_SPACE.test(text)) return readText(text);
  throw new Error(
    'is not a bucket: write BUCKET/PREFIX or s3://BUCKET/PREFIX, without an endpoint or a login, which belong in the Secret backup-s3; for another back end of rclone, write TYPE:PATH, such as gcs:backups',
  );
}
