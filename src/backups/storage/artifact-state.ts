import * as z from 'zod/mini';
import { ARTIFACT_STATE_ANNOTATION, STORAGE_CHECK_ANNOTATION } from '#backups/api/annotations.ts';
import { StoredTime } from '#backups/restore-test/verification.ts';
import type { KubeObject } from '#core/object/object.ts';
import { parseJson } from '#core/object/parse-json.ts';

export const ARTIFACT_STATES = ['Present', 'Missing', 'Changed', 'Undecryptable'] as const;
export type ArtifactState = (typeof ARTIFACT_STATES)[number];

/** The state in which a Job found a Backup's artifact. */
const Observation = z.object({ state: z.enum(ARTIFACT_STATES), at: StoredTime });
export type Observation = Readonly<z.infer<typeof Observation>>;

/**
 * A storage check of the Backups taken between `from` and `to`. It has succeeded if it is complete without a
 * message.
 */
const StorageCheck = z.object({
  requestedAt: StoredTime,
  from: StoredTime,
  to: StoredTime,
  completedAt: z.optional(StoredTime),
  message: z.optional(z.string()),
});
export type StorageCheck = z.infer<typeof StorageCheck>;

export interface StorageState {
  /** Undefined while the artifact has never been found damaged. */
  readonly observation: Observation | undefined;
  readonly storageCheck: StorageCheck | undefined;
}

export function storageStateOf({ metadata: { annotations = {} } }: KubeObject): StorageState {
  const { [ARTIFACT_STATE_ANNOTATION]: state, [STORAGE_CHECK_ANNOTATION]: check } = annotations;
  return {
    observation: state === undefined ? undefined : Observation.safeParse(parseJson(state)).data,
    storageCheck: check === undefined ? undefined : StorageCheck.safeParse(parseJson(check)).data,
  };
}

/** Whether the artifact was last found missing, changed or undecryptable. */
export function isLost({ observation }: StorageState): boolean {
  return observation !== undefined && observation.state !== 'Present';
}

export function isBeingChecked({ storageCheck }: StorageState): boolean {
  return storageCheck !== undefined && storageCheck.completedAt === undefined;
}

const LOSS_TEXTS: Readonly<Record<ArtifactState, string | undefined>> = {
  Present: undefined,
  Missing: 'its artifact is missing from the storage, but a versioned bucket may still have it',
  Changed: 'its artifact has changed in the storage',
  Undecryptable: 'its passphrase is not in the encryption Secret',
};

/** Says why the Backup cannot be restored. Undefined unless it is lost. */
export function lossText({ observation }: StorageState): string | undefined {
  return observation && LOSS_TEXTS[observation.state];
}

/** The later of two observations. A loss wins a tie. */
export function laterObservation(
  a: Observation | undefined,
  b: Observation | undefined,
): Observation | undefined {
  if (a === undefined || b === undefined) return a ?? b;
  return b.at > a.at || (b.at === a.at && a.state === 'Present') ? b : a;
}
