/** Renders a release without the values that only its cluster can read. */

import { RepositoryError, Unresolvable } from '#review/repository/errors.ts';
import type { RenderOutput, Scope, SecretInput } from '#review/repository/walk/rendered-object.ts';
import { digest } from '#review/repository/workspace.ts';

/** Calls `render` if there are no secret inputs, or if the scope allows leaving them out. Otherwise the release is unresolved. */
export async function renderWithoutSecrets(
  secrets: readonly SecretInput[],
  scope: Scope,
  render: () => Promise<RenderOutput>,
): Promise<RenderOutput> {
  if (secrets.length === 0) return render();
  const omitted: SecretInput = {
    description: secrets.map((one) => one.description).join('; '),
    digest: digest(...secrets.map((one) => one.digest)),
  };
  if (!scope.mayOmit?.(omitted)) throw new Unresolvable('unknown-values', omitted.description);
  try {
    return { ...(await render()), omitted };
  } catch (error) {
    if (!(error instanceof Unresolvable || error instanceof RepositoryError)) throw error;
    // The chart may require one of the secret values, so its failure is no error in the repository.
    const lacksChart = error instanceof Unresolvable && error.reason === 'remote-chart';
    const message = lacksChart ? `${omitted.description}; ${error.message}` : omitted.description;
    throw new Unresolvable('unknown-values', message, lacksChart ? error.chart : undefined);
  }
}
