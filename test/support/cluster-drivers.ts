import { DRIVERS } from '#drivers.ts';

/** The drivers that are enabled on a cluster by default. */
export const CLUSTER_DRIVERS = DRIVERS.filter(({ unset }) => unset !== 'off');
