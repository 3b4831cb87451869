/**
 * Finds where the tick's pod gets a sink's URL from: usually a Secret, through a variable (`urlEnv`) or a mounted file
 * (`urlFile`). `install` uses this to notice a changed URL, and a failed test message to check the Secret.
 */

import type { SinkSettings } from '#app/session/config/config.ts';
import type { Json, KubeObject } from '#core/object/object.ts';
import { itemsAt, textAt } from '#core/object/value-at.ts';
import { POD_SPEC, tickContainer } from '#kubernetes/api/tick-cron-job.ts';

export interface SecretKey {
  readonly name: string;
  readonly key: string;
}

/** The entry of the container's `env` that the sink names. If a name is repeated, Kubernetes uses the last entry. */
export function urlVariable({ urlEnv }: SinkSettings, cronJob: KubeObject | undefined): Json | undefined {
  return itemsAt(tickContainer(cronJob), 'env').findLast((one) => textAt(one, 'name') === urlEnv);
}

function secretOfVariable(variable: Json | undefined): SecretKey | undefined {
  const name = textAt(variable, 'valueFrom', 'secretKeyRef', 'name');
  const key = textAt(variable, 'valueFrom', 'secretKeyRef', 'key');
  return name === undefined || key === undefined ? undefined : { name, key };
}

/** For the path /secrets/url, finds the Secret that is mounted at /secrets, and the key that becomes the file `url`. */
function secretOfFile(path: string, cronJob: KubeObject | undefined): SecretKey | undefined {
  const slash = path.lastIndexOf('/');
  const directory = path.slice(0, slash);
  const fileName = path.slice(slash + 1);
  const mount = itemsAt(tickContainer(cronJob), 'volumeMounts').find(
    (one) => textAt(one, 'mountPath') === directory,
  );
  const volumes = itemsAt(cronJob?.spec, ...POD_SPEC, 'volumes');
  const volume = volumes.find((one) => textAt(one, 'name') === textAt(mount, 'name'));
  const name = textAt(volume, 'secret', 'secretName');
  // Each file is named after its key, unless `items` gives the key another path.
  const renamed = itemsAt(volume, 'secret', 'items').find((one) => textAt(one, 'path') === fileName);
  return name === undefined ? undefined : { name, key: textAt(renamed, 'key') ?? fileName };
}

/** Undefined if the URL has another source, or none. */
export function urlSecret(sink: SinkSettings, cronJob: KubeObject | undefined): SecretKey | undefined {
  if (sink.urlFile !== undefined) return secretOfFile(sink.urlFile, cronJob);
  return secretOfVariable(urlVariable(sink, cronJob));
}
