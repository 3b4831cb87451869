import { withPlainLists } from '#backups/api/parameter-lists.ts';
import { resolveTarget } from '#backups/database/target.ts';
import { renderJobSpec } from '#backups/driver/job/job.ts';
import { withProgramScripts } from '#backups/driver/job/program-scripts.ts';
import { readStrategy } from '#backups/driver/strategy.ts';
import { renderTemplate } from '#backups/driver/templates/template.ts';
import type { JsonObject } from '#core/object/object.ts';
import type { PodSpec } from '#test/cluster/backups/container.ts';
import { allScripts } from '#tools/gen/scripts.ts';
import { shippedStrategy } from '#tools/gen/strategies.ts';

const strategies = new Map<string, ReturnType<typeof runnable>>();

/** A strategy as the driver uses it. By default it gets the scripts as they are now, even before `npm run gen`. */
export function runnable(spec, scripts = allScripts()) {
  const object = { apiVersion: '', kind: 'JobBackupStrategy', metadata: { name: '' }, spec };
  const strategy = readStrategy({ state: 'found', object }, '');
  if (strategy.state !== 'found') throw new Error(JSON.stringify(strategy));
  return { ...strategy.spec, scripts: withProgramScripts(spec.scripts, scripts) };
}

/**
 * Renders a pod of a shipped strategy. `standIns` replaces containers, by name, with shell commands.
 * `spec` is for another release's version of the strategy.
 */
export function podOf(
  strategy: string,
  template: string,
  variables: JsonObject,
  standIns: Record<string, string>,
  spec = strategies.getOrInsertComputed(strategy, () => runnable(shippedStrategy(strategy))),
): PodSpec {
  const parameters = (variables['Parameters'] ?? {}) as Record<string, string>;
  const application = {
    apiVersion: 'apps/v1',
    kind: 'StatefulSet',
    metadata: { name: variables['Release']?.Name },
  };
  const render = renderTemplate({
    Application: application,
    Target: resolveTarget({ application, parameters, strategyName: strategy }),
    ...variables,
    Parameters: withPlainLists(parameters),
    Release: { Namespace: 'shop', ...(variables['Release'] as object) },
  });
  const rendered = renderJobSpec({ strategy: spec, parameters, render }, template, {});
  if (!rendered.ok) throw new Error(rendered.problem);
  const { metadata, spec: pod } = rendered.value.template;
  const { initContainers = [], containers, ...others } = pod as PodSpec;
  return {
    annotations: metadata.annotations,
    ...others,
    containers: [...initContainers, ...containers].map((container) => {
      const script = standIns[container.name];
      return script ? { name: container.name, image: '', command: ['sh', '-ec', script] } : container;
    }),
  };
}
