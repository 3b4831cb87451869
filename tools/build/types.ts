import { cpSync, globSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

// Makes the declarations that tsc wrote to dist/types self-contained, because the package has no dependencies.

const TYPES = 'dist/types';
const ZOD = 'node_modules/zod';

for (const file of globSync(`${TYPES}/**/*.d.ts`))
  writeFileSync(file, readFileSync(file, 'utf8').replace(/(['"])(zod\/[\w/]+)\1/g, "'#$2/index.ts'"));
for (const file of globSync('{mini,v4}/**/*.d.ts', { cwd: ZOD }))
  cpSync(join(ZOD, file), join(TYPES, 'zod', file));
writeFileSync(
  join(TYPES, 'package.json'),
  JSON.stringify({ type: 'module', imports: { '#*.ts': './*.js' } }),
);
