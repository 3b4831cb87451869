import { randomUUID } from 'node:crypto';
import { access, constants, readFile, realpath, rename, rm, stat, writeFile } from 'node:fs/promises';
import { dirname } from 'node:path';
import { parseDocument, visit } from 'yaml';
import { isObject } from '#core/object/canonical.ts';
import { omitUndefined } from '#core/object/omit-undefined.ts';
import { parseJson } from '#core/object/parse-json.ts';
import { textMembers } from '#core/object/value-at.ts';
import { decodeText } from '#core/text/decode-text.ts';
import { describeFailure, requestOnce, type SingleRequest, secureContextOf } from '#net/request.ts';
import { type ConnectContext, ConnectionError } from '#store/cluster/http/connection.ts';
import { YAML_OPTIONS } from './read-kubeconfig.ts';

type Texts = Readonly<Record<string, string>>;

const FORM_HEADERS = { 'Content-Type': 'application/x-www-form-urlencoded', Accept: 'application/json' };

async function issuerAuthority(config: Texts): Promise<Buffer | undefined> {
  const { 'idp-certificate-authority-data': data, 'idp-certificate-authority': file } = config;
  if (data) return Buffer.from(data, 'base64');
  return file ? readFile(file) : undefined;
}

/** Runs OpenID Connect discovery and the refresh token grant (RFC 6749, section 6). */
async function requestTokens(config: Texts, { env, stop, timeoutMs }: ConnectContext): Promise<Texts> {
  const { 'idp-issuer-url': issuer, 'client-id': id, 'client-secret': secret = '' } = config;
  if (!issuer || !id) throw new ConnectionError('idp-issuer-url and client-id are required');
  const tls = { secureContext: secureContextOf({ ca: await issuerAuthority(config) }) };
  const send = async (request: SingleRequest): Promise<{ status: number; json: Texts }> => {
    const signal = AbortSignal.any([stop, AbortSignal.timeout(timeoutMs)]);
    const { status, body } = await requestOnce({ ...request, tls }, env, signal);
    return { status, json: textMembers(parseJson(body.toString())) };
  };
  const wellKnown = `${issuer.replace(/\/$/, '')}/.well-known/openid-configuration`;
  const discovery = await send({ method: 'GET', url: wellKnown });
  const url = discovery.json.token_endpoint;
  if (!url) throw new ConnectionError(`discovery answered ${discovery.status} without a token_endpoint`);
  const form = { grant_type: 'refresh_token', refresh_token: config['refresh-token'] ?? '' };
  const grant = (identity: Texts, client: Texts = {}): ReturnType<typeof send> => {
    const body = String(new URLSearchParams({ ...form, ...client }));
    return send({ method: 'POST', url, headers: { ...FORM_HEADERS, ...identity }, body });
  };
  // Issuers differ in where they expect the client's credentials. kubectl tries the header, then the form.
  const basic = btoa([id, secret].map(encodeURIComponent).join(':'));
  const first = await grant({ Authorization: `Basic ${basic}` });
  const { status, json } =
    first.status === 200
      ? first
      : await grant({}, { client_id: id, ...(secret ? { client_secret: secret } : {}) });
  if (status !== 200 || !json.id_token)
    throw new ConnectionError(`the issuer answered ${status} without an ID token`);
  return omitUndefined({ 'id-token': json.id_token, 'refresh-token': json.refresh_token || undefined });
}

/** Updates every entry that shares the used refresh token. Replaces the file atomically and keeps its comments. */
async function storeTokens(file: string, used: Texts, tokens: Texts): Promise<void> {
  const text = decodeText(await readFile(file));
  const document = parseDocument(text, YAML_OPTIONS);
  visit(document, {
    Map: (_, map) => {
      const pairsOf = (key: string) => map.items.filter((pair) => String(pair.key) === key);
      if (String(pairsOf('refresh-token').at(-1)?.value) !== used['refresh-token']) return;
      for (const [key, token] of Object.entries(tokens)) {
        while (pairsOf(key).length > 1) map.delete(key);
        map.set(key, token);
      }
    },
  });
  const isJson = text.trimStart().startsWith('{');
  const updated = isJson
    ? `${JSON.stringify(document, null, 2)}\n`
    : document.toString({ lineWidth: 0, indentSeq: false });
  const temporary = `${file}.${randomUUID()}`;
  try {
    await writeFile(temporary, updated, { mode: (await stat(file)).mode, flush: true });
    await rename(temporary, file);
  } finally {
    await rm(temporary, { force: true });
  }
}

/** Returns when to refresh an ID token: 10 seconds before it expires, as kubectl does. */
export function refreshTimeOf(token = ''): number {
  const claims = parseJson(Buffer.from(token.split('.')[1] ?? '', 'base64url').toString());
  return isObject(claims) && typeof claims.exp === 'number' ? (claims.exp - 10) * 1000 : 0;
}

/**
 * Returns the ID token. An expired one is refreshed and written back to the kubeconfig, as kubectl does.
 * @throws ConnectionError
 */
export async function currentIdToken(
  config: Texts,
  kubeconfig: string,
  owner: string,
  context: ConnectContext,
): Promise<string | undefined> {
  if (refreshTimeOf(config['id-token']) > context.clock()) return config['id-token'];
  if (!config['refresh-token']) return undefined;
  try {
    const file = await realpath(kubeconfig);
    // Many issuers accept a refresh token only once, so do not use it unless its successor can be stored.
    await Promise.all([file, dirname(file)].map((path) => access(path, constants.W_OK))).catch(() => {
      throw new ConnectionError(`${kubeconfig} or its directory is not writable`);
    });
    const tokens = await requestTokens(config, context);
    await storeTokens(file, config, tokens);
    return tokens['id-token'];
  } catch (error) {
    const cause = error instanceof ConnectionError ? error.message : describeFailure(error);
    throw new ConnectionError(
      `cannot refresh the OIDC token of ${owner}: ${cause}; run kubectl once, or log in again`,
    );
  }
}
