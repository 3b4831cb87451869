import { readFile } from 'node:fs/promises';
import type { Generated } from './generated.ts';

/** The official client's models are generated from Kubernetes' OpenAPI document. Upgrade the package for a newer schema. */
const MODELS = new URL('gen/models/', import.meta.resolve('@kubernetes/client-node'));

const ROOTS =
  'ConfigMap CronJob DaemonSet Deployment Ingress Job Namespace PersistentVolumeClaim Secret Service ServiceAccount StatefulSet';

interface Attribute {
  readonly name: string;
  readonly baseName: string;
  readonly type: string;
  readonly format: string;
}

/** The models declare resource.Quantity as a string, although it also accepts numbers. */
const QUANTITIES = ['limits', 'requests', 'overhead', 'sizeLimit', 'divisor'];

function typeOf({ baseName, type, format }: Attribute): string {
  return type
    .replace(/^Array<(.*)>$/, '[]$1')
    .replace(/^\{ \[key: string\]: (.*); \}$/, '{}$1')
    .replace('V1', '')
    .replace(/\bnumber$/, format)
    .replace(/\bDate$/, 'string')
    .replace(/\bstring$/, QUANTITIES.includes(baseName) ? 'Quantity' : 'string');
}

function declarationOf(model: string): Promise<string> {
  return readFile(new URL(`${model}.d.ts`, MODELS), 'utf8');
}

async function make(): Promise<string> {
  const models = new Set(ROOTS.split(' ').map((kind) => `V1${kind}`));
  const lines: string[] = [];
  for (const model of models) {
    const module = await import(new URL(`${model}.js`, MODELS).href);
    const attributes: readonly Attribute[] = module[model].attributeTypeMap;
    const declaration = await declarationOf(model);
    const fields = attributes.map((attribute) => {
      // The server ignores the status of a manifest.
      if (attribute.baseName === 'status') return [attribute.baseName, 'any'];
      for (const used of attribute.type.match(/\w*V1\w+/g) ?? []) models.add(used);
      const required = declaration.includes(`'${attribute.name}':`) ? '!' : '';
      return [attribute.baseName, typeOf(attribute) + required];
    });
    lines.push(`"${model.replace('V1', '')}":${JSON.stringify(Object.fromEntries(fields))}`);
  }
  const version = /OpenAPI spec version: \D*([\d.]+)/.exec(await declarationOf('V1CronJob'))?.[1];
  return `{"version":${JSON.stringify(version)},"types":{\n${lines.sort().join(',\n')}\n}}\n`;
}

/** Every type reachable from the roots, one per line. src/kubernetes/api/openapi/types.ts describes the notation. */
export const KUBERNETES_TYPES: Generated = { path: 'src/kubernetes/api/openapi/types.json', make };
