import { existsSync } from 'node:fs';
import process from 'node:process';

// In a clone, the first `npm exec` of this package silently runs the prepare script again.
// Exit code 0 skips that rebuild.

process.exitCode = process.env['npm_command'] === 'exec' && existsSync('dist/minutehand.mjs') ? 0 : 1;
