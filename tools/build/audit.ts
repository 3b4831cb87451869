// Fails if a bundled package has an advisory. npm cannot tell them from tools, because all are devDependencies.
import { readFileSync } from 'node:fs';
import { execa } from 'execa';

interface Vulnerability {
  readonly name: string;
  /** Keys of the lock file. */
  readonly nodes: readonly string[];
  /** A string names a vulnerable dependency, which has its own entry. */
  readonly via: readonly (string | { readonly title: string; readonly url: string })[];
}

const readJson = (file: string) => JSON.parse(readFileSync(file, 'utf8'));
const { packages } = readJson('package-lock.json');
const components: { purl: string }[] = readJson('dist/sbom.cdx.json').components;
const bundled = new Set(components.map(({ purl }) => decodeURIComponent(purl)));

const { stdout, stderr } = await execa({ reject: false })`npm audit --json --include=dev`;
const { vulnerabilities } = JSON.parse(stdout);
if (vulnerabilities === undefined) throw new Error(`npm audit returned no report: ${stderr}`);

const findings = Object.values<Vulnerability>(vulnerabilities)
  .filter(({ name, nodes }) => nodes.some((node) => bundled.has(`pkg:npm/${name}@${packages[node].version}`)))
  .flatMap(({ name, via }) =>
    via.flatMap((one) => (typeof one === 'string' ? [] : `${name}: ${one.title} ${one.url}`)),
  );
console.log(findings.join('\n') || `No advisories for ${bundled.size} bundled packages.`);
process.exitCode = findings.length > 0 ? 1 : 0;
