/** The options of `import backups`. */

import type { Optional, WriteOptions } from '#app/session/options.ts';

export type ImportOptions = WriteOptions &
  Optional<{
    /** This cluster owns the artifacts, so retention may delete them. Also applies to earlier imports. */
    own: boolean;
    /** An rclone path or a directory to read in place of the root of the bucket or volume. */
    source: string;
    /** Selects the artifacts of the cluster with this ID, or with `none` those that name no writer. */
    writer: string;
    /** Also imports the Backups that were taken in this namespace. It needs `namespace`. */
    fromNamespace: string;
  }>;
