/** The part of an artifact's URI up to and including its last slash. */
export function artifactDirectory(uri = ''): string {
  return uri.slice(0, uri.lastIndexOf('/') + 1);
}

export function artifactFile(uri = ''): string {
  return uri.slice(uri.lastIndexOf('/') + 1);
}
