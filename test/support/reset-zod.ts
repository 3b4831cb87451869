import { beforeEach } from 'vitest';
import { config } from 'zod/mini';

// Tests that use the full zod package install a global locale and a memoizer. The product has neither,
// and they would change its messages and parsers in later files of the same worker.
const reset = () => void config({ localeError: undefined, memoizer: undefined });

reset();
beforeEach(reset);
