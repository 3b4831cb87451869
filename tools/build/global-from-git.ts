// For `npm install -g GIT_URL`, npm prepares the clone in global mode, and so installs none of its dependencies.

import { execSync } from 'node:child_process';
import process from 'node:process';

const { npm_config_global, npm_config_location, npm_config_install_links, _PACOTE_NO_PREPARE_, ...env } =
  process.env;

if (_PACOTE_NO_PREPARE_ && (npm_config_global === 'true' || npm_config_location === 'global')) {
  if (npm_config_install_links === 'true') {
    execSync('npm ci --prefix . --include=dev --ignore-scripts --no-audit', { env, stdio: 'inherit' });
  } else {
    // npm would report success, and leave a link to its deleted clone.
    process.stderr.write(
      'To install minutehand globally from a Git URL, add --install-links to the npm command.\n',
    );
    process.exitCode = 1;
  }
}
