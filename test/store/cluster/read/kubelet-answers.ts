/** Bodies that pods/log returned with the status 200, on Kubernetes 1.34.3 with containerd. */

/** A container wrote colours, a progress bar, Latin-1, a line of 40 kB, and a last line without a newline. */
export const MIXED_LOG = Buffer.from(
  [
    '\x1b[32mINFO\x1b[0m connecting to postgres://app:hunter2@db/shop',
    '10%\r60%\r100%',
    'caf\xe9 \xff\xfe',
    `row ${'.'.repeat(40_000)} rejected`,
    '\x1b[31mFATAL\x1b[0m: disk full',
  ].join('\n'),
  'latin1',
);

/** The answer to `previous=true` while the current attempt is terminated too. The kubelet keeps one dead container. */
export const REMOVED_CONTAINER =
  'unable to retrieve container logs for containerd://a62826969a4c5b5811ebd69ba87e2d90eeb7bb63e396fecbca8d10551397a192';
