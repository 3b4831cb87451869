/** The values of Minutehand's own chart decide what runs, so they are evaluated even if the chart is elsewhere. */

import { existsSync } from 'node:fs';
import type { JsonObject } from '#core/object/object.ts';
import { fieldAt, objectAt, scalarTextAt } from '#core/object/value-at.ts';
import { isHelmFailure, RepositoryError, Unresolvable } from '#review/repository/errors.ts';
import { pick } from '#review/repository/fields/copies.ts';
import { openCheckout } from '#review/repository/files/checkout.ts';
import type { RenderOutput, Scope } from '#review/repository/walk/rendered-object.ts';
import { OWN_CHART } from './own-chart-files.ts';

/** The chart and its version, from the recorded inputs of a HelmRelease or an Application. */
function originOf(content: JsonObject): JsonObject {
  return {
    ...objectAt(content, 'source'),
    ...objectAt(content, 'chart'),
    ...pick(objectAt(content, 'spec', 'source'), 'repoURL', 'targetRevision', 'chart', 'path'),
  };
}

/** @param content the recorded inputs of a HelmRelease or an Application */
export function isOwnChart(content: JsonObject): boolean {
  const origin = originOf(content);
  const path = scalarTextAt(origin, 'path').replace(/\/$/, '');
  const url =
    scalarTextAt(origin, 'repoURL') ||
    (fieldAt(content, 'spec', 'chartRef') ? scalarTextAt(origin, 'url') : '');
  const name = scalarTextAt(origin, 'chart') || (url.startsWith('oci://') ? url : '');
  return /(?:^|\/)minutehand\/?$/.test(name) || path.endsWith('charts/minutehand');
}

/**
 * Renders a release. If it is Minutehand's and its chart is not available, this program's copy takes its place. The
 * version of the chart then stays unresolved.
 * @param render gets the scope in which that copy is the directory `.`
 */
export async function withOwnChart(
  home: Scope,
  render: (copy?: Scope) => Promise<RenderOutput>,
): Promise<RenderOutput> {
  try {
    return await render();
  } catch (error) {
    const isElsewhere =
      error instanceof Unresolvable && ['other-repository', 'remote-chart'].includes(error.reason);
    if (!isElsewhere || !isOwnChart(home.content) || !existsSync(OWN_CHART)) throw error;
    const checkout = home.workspace.once('own chart', () => openCheckout(OWN_CHART));
    const copy: Scope = { ...home, checkout, home: home.checkout, inputs: new Set(), deployed: new Set() };
    const output = await render(copy).catch((failure: unknown) => {
      // Only the chart's own rejection of the values is news. Helm may be missing, or a values file elsewhere.
      const isExpected = failure instanceof Unresolvable || failure instanceof RepositoryError;
      throw isExpected && !isHelmFailure(failure) ? error : failure;
    });
    const message = `${error.message}; its values were evaluated with this program's own chart`;
    return {
      ...output,
      gaps: [
        { id: 'chart', reason: error.reason, message, chart: error.chart, content: originOf(home.content) },
      ],
    };
  }
}
