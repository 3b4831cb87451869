import type { KubeObject } from '#core/object/object.ts';
import { itemsAt, memberAt, textAt } from '#core/object/value-at.ts';
import type { Need } from '#core/run/start-problem.ts';

/** The template and the account of a CronWorkflow. A step may be skipped, so its own references do not count. */
export function workflowNeeds({ spec }: KubeObject): readonly Need[] {
  const workflow = memberAt(spec, 'workflowSpec');
  const reference = memberAt(workflow, 'workflowTemplateRef');
  const template = textAt(reference, 'name');
  const account = textAt(workflow, 'serviceAccountName') || 'default';
  const isOverridden = itemsAt(workflow, 'templates').some((one) => textAt(one, 'serviceAccountName'));
  const needs: Need[] = [];
  if (template) {
    const kind =
      memberAt(reference, 'clusterScope') === true ? 'ClusterWorkflowTemplate' : 'WorkflowTemplate';
    needs.push({ group: 'argoproj.io', kind, names: [template] });
  }
  if (account !== 'default' && !isOverridden) needs.push({ kind: 'ServiceAccount', names: [account] });
  // Argo substitutes parameters in a name.
  return needs.filter(({ names }) => !names.some((name) => name.includes('{{')));
}
