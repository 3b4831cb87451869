/** Suggests a `--renderer` command for the files of a tool that Minutehand does not run. */
import { posix } from 'node:path';
import { ancestors, type Checkout } from '#review/repository/files/checkout.ts';

export const HELMFILE = /(?:^|\/)helmfile(?:\.ya?ml(?:\.gotmpl)?|\.d)$/;

/** A path that a shell would interpret or split, or that looks like an option, is never suggested. */
const PLAIN_PATH = /^[\w.][\w./-]*$/;

function helmfileAdvice(helmfile: string): string | undefined {
  if (!PLAIN_PATH.test(helmfile)) return undefined;
  return `pass --renderer 'helmfile --file ${helmfile} template', with helmfile's --environment if you use one`;
}

function tankaAdvice(file: string, nearby: readonly string[], checkout: Checkout): string | undefined {
  const isInProject = nearby.some((path) => posix.basename(path) === 'jsonnetfile.json');
  if (!file.endsWith('sonnet') || !isInProject) return undefined;
  const main = [...nearby, ...checkout.files].find((path) => /environments\/.*\bmain\.jsonnet$/.test(path));
  if (main === undefined || !PLAIN_PATH.test(main)) return undefined;
  return `pass --renderer 'tk show --dangerous-allow-redirect ${posix.dirname(main)}'`;
}

/** Returns undefined for a file that needs no other tool. */
export function rendererAdvice(file: string, checkout: Checkout): string | undefined {
  const nearby = ancestors(file).flatMap(checkout.children);
  const helmfile = nearby.find((path) => HELMFILE.test(path));
  const advice = helmfile === undefined ? tankaAdvice(file, nearby, checkout) : helmfileAdvice(helmfile);
  if (advice !== undefined) return advice;
  const isTemplate = /\.(?:jsonnet|libsonnet|gotmpl|cue|j2)$/.test(file);
  return isTemplate ? 'pass --renderer with a command that prints the manifests' : undefined;
}
