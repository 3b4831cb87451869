/** Suggests a `--renderer` command for the files of a tool that Minutehand does not run. */
import { posix } from 'node:path';
import { ancestors, type Checkout, filesBelow, joinPaths } from './checkout.ts';

export const HELMFILE = /(?:^|\/)helmfile(?:\.ya?ml(?:\.gotmpl)?|\.d)$/;

/** Selects the environment that the changed file is named after, or else production, or else the first. */
function helmfileCommand(helmfile: string, file: string, checkout: Checkout): string {
  const text = filesBelow(checkout, helmfile).map(checkout.text).join('\n');
  const bases = (/^bases:\n(?:[ -].*\n)+/m.exec(text)?.[0].match(/[\w./-]+\.ya?ml[\w.]*/g) ?? []).map((one) =>
    checkout.text(joinPaths(posix.dirname(helmfile), one)),
  );
  const [, block = '', indent] =
    /^environments:\s*?\n(( +).*\n(?:[ #].*\n|\n)*)/m.exec([text, ...bases, ''].join('\n')) ?? [];
  const names = block.match(new RegExp(`(?<=^${indent})\\w[\\w-]*(?=:)`, 'gm')) ?? [];
  const environment =
    names.find((name) => `/${file}`.split(/[/._]|values-/).includes(name)) ??
    names.find((name) => name.startsWith('prod')) ??
    names[0];
  return `helmfile --file ${helmfile}${environment ? ` --environment ${environment}` : ''} template`;
}

function commandFor(file: string, checkout: Checkout): string | undefined {
  const nearby = ancestors(file).flatMap(checkout.children);
  const helmfile = nearby.find((path) => HELMFILE.test(path));
  if (helmfile !== undefined) return helmfileCommand(helmfile, file, checkout);
  if (!file.endsWith('sonnet') || !nearby.some((path) => posix.basename(path) === 'jsonnetfile.json'))
    return undefined;
  const main = [...nearby, ...checkout.files].find((path) => /environments\/.*\bmain\.jsonnet$/.test(path));
  return main && `tk show --dangerous-allow-redirect ${posix.dirname(main)}`;
}

/** Returns undefined for a file that needs no other tool. A path that a shell would interpret is never suggested. */
export function rendererAdvice(file: string, checkout: Checkout): string | undefined {
  const command = commandFor(file, checkout);
  if (command !== undefined && /^[\w ./-]+$/.test(command)) return `pass --renderer '${command}'`;
  const isTemplate = /\.(?:jsonnet|libsonnet|gotmpl|cue|j2)$/.test(file);
  return isTemplate ? 'pass --renderer with a command that prints the manifests' : undefined;
}
