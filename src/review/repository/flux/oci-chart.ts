/**
 * Helm only pulls tags that are versions, and digests only from 3.17 on. Flux takes any tag, such as `latest`.
 * See https://github.com/opencontainers/distribution-spec/blob/main/spec.md#pull.
 */
import { parseJson } from '#core/object/parse-json.ts';
import { buildFailed } from '#review/repository/errors.ts';
import { fields, list, parseAs, text } from '#review/repository/fields/declare.ts';

const Token = fields({ token: text, access_token: text });
const Manifest = fields({ layers: list(fields({ mediaType: text, digest: text })) });

/** Runs curl with these arguments and returns its output. */
type Curl = (url: string, ...args: readonly string[]) => Promise<string>;

/** The header for an anonymous token, if the registry asks for one. */
async function authorization(url: string, curl: Curl): Promise<readonly string[]> {
  const [challenge = ''] =
    /^www-authenticate: *bearer .*/im.exec(await curl(url, '--head', '--no-fail')) ?? [];
  const { realm, ...query } = Object.fromEntries(
    [...challenge.matchAll(/(\w+)="([^"]*)"/g)].map(([, name = '', value = '']) => [name, value]),
  );
  if (realm === undefined) return [];
  const answer = parseAs(Token, parseJson(await curl(`${realm}?${new URLSearchParams(query)}`)));
  return ['--header', `Authorization: Bearer ${answer.token || answer.access_token}`];
}

/** Downloads a public chart by its tag or digest. */
export async function pullChart(address: string, reference: string, file: string, curl: Curl): Promise<void> {
  const base = `https://${address.replace(/^docker\.io\//, 'registry-1.docker.io/').replace('/', '/v2/')}`;
  const url = `${base}/manifests/${reference}`;
  const headers = await authorization(url, curl);
  const accept = ['--header', 'Accept: application/vnd.oci.image.manifest.v1+json'];
  const { layers } = parseAs(Manifest, parseJson(await curl(url, ...headers, ...accept)));
  const chart = layers.find(({ mediaType }) => mediaType.includes('helm.chart.content'));
  if (chart === undefined) throw buildFailed('the artifact holds no Helm chart');
  await curl(`${base}/blobs/${chart.digest}`, ...headers, '--output', file);
}
