/** The part of an artifact's URI up to and including its last slash. */
export function artifactDirectory(uri = ''): string {
  return uri.slice(0, uri.lastIndexOf('/') + 1);
}

export function artifactFile(uri = ''): string {
  return uri.slice(uri.lastIndexOf('/') + 1);
}

/** The type and the bucket or claim of an artifact's URI, such as `s3://backups`. */
export function artifactRoot(uri = ''): string | undefined {
  return /^\w+:\/\/[^/]*/.exec(uri)?.[0];
}
