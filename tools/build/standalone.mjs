// Builds the command for a pipeline, with only the packages that the bundle needs.
//
//   node standalone.mjs DIRECTORY   makes DIRECTORY/bin/minutehand with its own Node, unless it is up to date
//   node standalone.mjs --key       prints a cache key for these sources on this platform
//
// This file is JavaScript, because it runs on the pipeline's own Node.

import { execFile } from 'node:child_process';
import { createHash } from 'node:crypto';
import * as fs from 'node:fs';
import { basename, dirname, join, resolve } from 'node:path';
import process from 'node:process';
import { fileURLToPath } from 'node:url';
import { promisify } from 'node:util';

const ROOT = fileURLToPath(new URL('../..', import.meta.url));
const SOURCES = ['package.json', 'package-lock.json', 'tsconfig.json', 'src', 'charts', 'tools/build'];
const NODE_VERSION = '26.15.1';
const PLATFORM = `${process.platform}-${process.arch}`;
/** bundle.ts leaves out the dependencies of this package. */
const WITHOUT_DEPENDENCIES = '@kubernetes/client-node';
const LAUNCHER = `#!/bin/sh
home=$(dirname "$0")/..
exec "$home/node" "$home/minutehand.mjs" "$@"
`;

const run = promisify(execFile);
const npm = (cwd, ...args) =>
  run('npm', [...args, '--ignore-scripts', '--no-audit', '--no-fund', '--prefer-offline'], {
    cwd,
    shell: process.platform === 'win32',
  });

function readTree(path) {
  const full = join(ROOT, path);
  if (!fs.statSync(full).isDirectory()) return [[path, fs.readFileSync(full, 'utf8')]];
  return fs
    .readdirSync(full)
    .sort()
    .flatMap((name) => readTree(`${path}/${name}`));
}

function write(path, text, mode) {
  fs.mkdirSync(dirname(path), { recursive: true });
  fs.writeFileSync(path, text, { mode });
}

/** The lock file's entries for these packages and all that they depend on. */
function lockedPackages(all, names) {
  const kept = {};
  function keep(parent, name) {
    const path = `${parent && `${parent}/`}node_modules/${name}`;
    if (!all[path] && parent) keep(parent.slice(0, Math.max(0, parent.lastIndexOf('/node_modules/'))), name);
    if (!all[path] || kept[path]) return;
    kept[path] = name === WITHOUT_DEPENDENCIES ? { ...all[path], dependencies: {} } : all[path];
    for (const next of Object.keys({ ...kept[path].dependencies, ...kept[path].optionalDependencies }))
      keep(path, next);
  }
  for (const name of names) keep('', name);
  return kept;
}

/** Copies the sources, and installs the packages that they import. */
async function installSources(files, directory) {
  const [manifest, lock] = [
    JSON.parse(files.get('package.json')),
    JSON.parse(files.get('package-lock.json')),
  ];
  const imported = new Set(
    [...files.values()].join().match(/(?<=from '|import\(')(?:@[\w-]+\/)?[\w.-]+(?=['/])/g),
  );
  const devDependencies = Object.fromEntries(
    Object.entries(manifest.devDependencies).filter(([name]) => imported.has(name)),
  );
  const packages = {
    '': { ...lock.packages[''], devDependencies },
    ...lockedPackages(lock.packages, Object.keys(devDependencies)),
  };
  for (const [path, text] of files) write(join(directory, path), text);
  // npm runs on the pipeline's Node, which may be older than the one that builds.
  write(join(directory, 'package.json'), JSON.stringify({ ...manifest, devEngines: {}, devDependencies }));
  write(join(directory, 'package-lock.json'), JSON.stringify({ ...lock, packages }));
  await npm(directory, 'ci', '--include=dev', '--include=optional');
}

/** Takes only the program from npm's package of Node for this platform, and returns its path. */
async function installNode(cwd) {
  const name = PLATFORM.replace('win32', 'win').replace('darwin-arm64', 'bin-$&');
  const program = `package/bin/node${process.platform === 'win32' ? '.exe' : ''}`;
  write(join(cwd, 'package.json'), '{}');
  await npm(cwd, 'pack', `node-${name}@${NODE_VERSION}`, '--loglevel=error');
  await run('tar', ['-xzf', `node-${name}-${NODE_VERSION}.tgz`, program], { cwd });
  return join(cwd, program);
}

async function build(files, key, target) {
  const keyFile = join(target, 'minutehand.key');
  const isBuilt = () => fs.existsSync(keyFile) && fs.readFileSync(keyFile, 'utf8') === key;
  if (isBuilt()) return;
  fs.mkdirSync(dirname(target), { recursive: true });
  const work = fs.mkdtempSync(`${target}.`);
  process.on('exit', () => fs.rmSync(work, { recursive: true, force: true }));
  const [cwd, built] = [join(work, 'sources'), join(work, 'built')];
  const [node] = await Promise.all([installNode(join(work, 'node')), installSources(files, cwd)]);
  await run(node, ['tools/build/bundle.ts', `--outfile=${built}/minutehand.mjs`], { cwd });
  fs.renameSync(node, join(built, basename(node)));
  write(join(built, 'bin/minutehand'), LAUNCHER, 0o755);
  write(join(built, 'minutehand.key'), key);
  // In a checkout, a diff would otherwise read the program's chart as a change.
  write(join(built, '.gitignore'), '*\n');
  // Another job on this machine may have finished first.
  if (isBuilt()) return;
  if (fs.existsSync(keyFile)) fs.rmSync(target, { recursive: true });
  fs.renameSync(built, target);
}

const [argument] = process.argv.slice(2);
if (!argument) throw new Error('an argument is missing; pass a directory or --key');
const files = SOURCES.flatMap(readTree);
const key = `${PLATFORM}-${createHash('sha256').update(files.flat().join('\0')).digest('hex').slice(0, 32)}`;
if (argument === '--key') process.stdout.write(`${key}\n`);
else await build(new Map(files), key, resolve(argument));
