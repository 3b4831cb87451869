/** The part of an artifact's URI up to and including its last slash. */
export function artifactDirectory(uri = ''): string {
  return uri.slice(0, uri.lastIndexOf('/') + 1);
}

export function artifactFile(uri = ''): string {
  return uri.slice(uri.lastIndexOf('/') + 1);
}

/** The scheme of an artifact's URI, such as `s3`, `s3-offsite` or `pvc`. It is empty if the URI has none. */
export function artifactStore(uri = ''): string {
  return /^[\w-]+(?=:\/\/)/.exec(uri)?.[0] ?? '';
}

/** The store and the bucket or claim of an artifact's URI, such as `s3://backups`. */
export function artifactRoot(uri = ''): string | undefined {
  return /^[\w-]+:\/\/[^/]*/.exec(uri)?.[0];
}
