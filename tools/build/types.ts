import { cpSync, globSync, readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

// Makes the declarations that tsc wrote to dist/emitted self-contained, because the package has no dependencies.

const TYPES = 'dist/types';
const EMITTED = 'dist/emitted';
const ZOD = 'node_modules/zod';

// The source also imports one of the pods' scripts, which is no part of the library's types.
rmSync(TYPES, { recursive: true, force: true });
renameSync(join(EMITTED, 'src'), TYPES);
rmSync(EMITTED, { recursive: true });

for (const file of globSync(`${TYPES}/**/*.d.ts`))
  writeFileSync(file, readFileSync(file, 'utf8').replace(/(['"])(zod\/[\w/]+)\1/g, "'#$2/index.ts'"));
for (const file of globSync('{mini,v4}/**/*.d.ts', { cwd: ZOD }))
  cpSync(join(ZOD, file), join(TYPES, 'zod', file));
writeFileSync(
  join(TYPES, 'package.json'),
  JSON.stringify({ type: 'module', imports: { '#*.ts': './*.js' } }),
);
