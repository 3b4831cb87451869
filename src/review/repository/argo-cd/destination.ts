/** See https://argo-cd.readthedocs.io/en/stable/operator-manual/declarative-setup/#clusters. */

import { objectAt, scalarTextAt } from '#core/object/value-at.ts';
import type { Reader } from '#review/repository/builders/helm.ts';
import { normalizeUrl } from '#review/repository/sources/remote.ts';
import { parseDocuments } from '#source/parse-data.ts';
import type { Application } from './objects.ts';

type Files = Pick<Reader, 'workspace'>;

const CLUSTER_SECRET = /argocd\.argoproj\.io\/secret-type["']?: *["']?cluster\b/;
const IN_CLUSTER = /^(?:in-cluster$|kubernetes\.default\b)/;

/** Reads the cluster Secrets of a file, and the ExternalSecrets and SealedSecrets that are templates of one. */
function registrationsIn(file: string, text: string): readonly (readonly [server: string, name: string])[] {
  return parseDocuments(file, text, 'kubectl').flatMap(({ value, text: document }) => {
    const field = (name: string): string =>
      scalarTextAt(objectAt(value, 'stringData'), name) ||
      Buffer.from(scalarTextAt(value, 'data', name), 'base64').toString() ||
      scalarTextAt(value, 'spec', 'target', 'template', 'data', name) ||
      scalarTextAt(value, 'spec', 'template', 'data', name);
    const [server, name] = [field('server'), field('name')];
    const isPlain =
      CLUSTER_SECRET.test(document) && /^https?:\/\/[^{$]+$/.test(server) && /^[\w.:/@-]+$/.test(name);
    return isPlain ? [[normalizeUrl(server), name] as const] : [];
  });
}

/**
 * The servers that the repository registers under exactly one name that no other server has. Both sides of a diff
 * count, so that they name a cluster alike.
 */
export function registeredClusters({ workspace }: Files): ReadonlyMap<string, string> {
  return workspace.once('registered clusters', () => {
    const found = workspace.sides.flatMap((checkout) =>
      checkout.files
        .filter(
          (file) =>
            /\.ya?ml$/.test(file) && !checkout.isLink(file) && CLUSTER_SECRET.test(checkout.text(file)),
        )
        .flatMap((file) => registrationsIn(file, checkout.text(file))),
    );
    return new Map(
      found.filter(([server, name]) => found.every(([a, b]) => (a === server) === (b === name))),
    );
  });
}

/** Names a destination alike whether it is given by name or by server. The name of Argo CD's own cluster is empty. */
export function destinationName({ name, server }: Application['destination'], files: Files): string {
  const given = name || normalizeUrl(server);
  if (given === '' || IN_CLUSTER.test(given)) return '';
  const [url = given, known = given] =
    [...registeredClusters(files)].find((one) => one.includes(given)) ?? [];
  return IN_CLUSTER.test(url) ? '' : known;
}
