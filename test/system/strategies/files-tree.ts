import { hash } from 'node:crypto';
import { lstatSync, readdirSync, readFileSync, readlinkSync } from 'node:fs';

/**
 * Describes each entry below a directory, without the class's scripts. A path has one character for each byte.
 * Several names of one file have the first name as `same`.
 */
export function treeAt(root: string): Record<string, string> {
  const tree: Record<string, string> = Object.create(null);
  const names = new Map<bigint, string>();
  const visit = (path: string) => {
    const file = Buffer.from(`${root}/${path}`, 'latin1');
    const stat = lstatSync(file, { bigint: true });
    const content = stat.isFile()
      ? hash('md5', readFileSync(file))
      : stat.isSymbolicLink() && readlinkSync(file, 'latin1');
    const same = names.getOrInsert(stat.ino, path);
    if (path) tree[path] = `mode ${stat.mode.toString(8)}, time ${stat.mtimeNs}, same ${same}, ${content}`;
    if (stat.isDirectory())
      for (const name of readdirSync(file, 'latin1').sort()) visit(path ? `${path}/${name}` : name);
  };
  visit('');
  return tree;
}
