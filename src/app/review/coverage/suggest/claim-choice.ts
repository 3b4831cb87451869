/** Chooses the Plan for a claim, or says why there is none. */

import { operatedServer, operatorOwner } from '#backups/database/operators/index.ts';
import { requestOf } from '#backups/database/sizes.ts';
import { filesProblem } from '#backups/files/claim.ts';
import { filesUser } from '#backups/files/user.ts';
import { FILES_CLASS } from '#backups/storage/formats.ts';
import { isUncertain } from '#core/kind/backup-rules.ts';
import { typeId } from '#core/model/observed.ts';
import { keyOf } from '#core/object/key.ts';
import type { KubeObject } from '#core/object/object.ts';
import { DEPLOYMENT, STATEFUL_SET } from '#core/object/resource.ts';
import { textAt } from '#core/object/value-at.ts';
import { listed } from '#core/text/plural.ts';
import { applicationFor, chooseForDatabase, chooseForServer } from './database-choice.ts';
import { type Choice, EXEMPT, RENDER, type Refusal, type SuggestInput } from './suggestion.ts';

const MAX_GIB = 10;
const VOLUME_TOOL = 'back it up with a tool for volumes, such as VolSync';

const nameOf = ({ kind, metadata }: KubeObject): string => `${kind} ${metadata.name}`;

export function chooseForOperator(object: KubeObject, input: SuggestInput): Choice | Refusal {
  const server = operatedServer(object);
  if (server) return chooseForServer(object, server.image, input);
  return { why: `no class is built in for a ${object.kind}`, fix: "turn on its operator's own backups" };
}

/** The object of a database operator that the workload belongs to. If it cannot be read, its kind tells the engine. */
function operatedObject(workload: KubeObject, { lookUp }: SuggestInput): KubeObject | undefined {
  const owner = operatorOwner(workload);
  if (owner === undefined) return undefined;
  const { namespace = '' } = workload.metadata;
  const found = lookUp({ ...owner, namespace });
  if (found.state === 'found') return found.object;
  return { apiVersion: `${owner.group}/v1`, kind: owner.kind, metadata: { namespace, name: owner.name } };
}

function sizeProblem({ spec }: KubeObject): string | undefined {
  const size = requestOf(spec);
  if (size === undefined) return 'its size is not known';
  const request = textAt(spec, 'resources', 'requests', 'storage') ?? size;
  return size > MAX_GIB * 2 ** 30 ? `it requests ${request}, which is over ${MAX_GIB} GiB` : undefined;
}

function chooseForFiles(claim: KubeObject, workload: KubeObject): Choice | Refusal {
  const dataClaim = claim.metadata.name;
  const controller = workload.metadata.ownerReferences?.find((one) => one.controller);
  if (controller)
    return {
      why: `${controller.kind} ${controller.name} controls ${nameOf(workload)}, and would start it during a restore`,
      fix: `use that operator's own backups, or ${VOLUME_TOOL}`,
    };
  const problem = filesProblem({ dataClaim }, workload, [claim]);
  if (problem) return { why: problem, fix: `otherwise, ${VOLUME_TOOL}` };
  const size = sizeProblem(claim);
  if (size)
    return {
      why: `${size}, and each Backup is a full copy`,
      fix: `${VOLUME_TOOL}; if it holds little, write a Plan of the class files for ${nameOf(workload)}, with minutehand.dev/parameter.dataClaim: ${dataClaim}`,
    };
  const note = `Only the image knows the user of ${nameOf(workload)}. State it in the annotation minutehand.dev/parameter.runAsUser, such as "1000:1000".`;
  const notes = filesUser(workload, { dataClaim }).user === undefined ? [note] : [];
  return { application: applicationFor(workload), className: FILES_CLASS, dataClaim, notes };
}

/** Why a writer of the claim may be missing from the input. */
function blindSpotOf(claim: KubeObject, { charts, whyIncomplete }: SuggestInput): Refusal | undefined {
  const { namespace = '' } = claim.metadata;
  const chart = charts.find((one) => one.destination === namespace && one.uses(keyOf(claim)));
  if (chart) return { why: `${chart.name} may use it, and was not rendered`, fix: RENDER };
  const why = whyIncomplete(namespace);
  return why
    ? { why, fix: 'bind the current ClusterRoles minutehand-read and minutehand-coverage' }
    : undefined;
}

function withoutWriter({ inventory }: SuggestInput): Refusal {
  const why = 'no Deployment or StatefulSet mounts it for writing';
  const fix = `${VOLUME_TOOL}, or ${EXEMPT}`;
  return { why, fix: inventory.isLive ? fix : `if a chart mounts it, ${RENDER}; otherwise ${fix}` };
}

export function chooseForClaim(
  claim: KubeObject,
  writers: readonly KubeObject[],
  input: SuggestInput,
): Choice | Refusal {
  const blindSpot = blindSpotOf(claim, input);
  const [workload] = writers;
  if (blindSpot || workload === undefined) return blindSpot ?? withoutWriter(input);
  const operated = operatedObject(workload, input);
  if (operated) return chooseForOperator(operated, input);
  if (writers.length > 1)
    return {
      why: `${listed(writers.map(nameOf))} write to it`,
      fix: `write a Plan for one of them, and stop all of them for a restore; or ${VOLUME_TOOL}`,
    };
  if (![DEPLOYMENT, STATEFUL_SET].map(typeId).includes(typeId(keyOf(workload))))
    return {
      why: `only ${nameOf(workload)} writes to it, which a Plan cannot name`,
      fix: `${VOLUME_TOOL}, or ${EXEMPT}`,
    };
  if (isUncertain(workload.metadata.name))
    return { why: `the name of its ${workload.kind} has an unknown variable`, fix: RENDER };
  return chooseForDatabase(workload, claim.metadata.name, input) ?? chooseForFiles(claim, workload);
}
