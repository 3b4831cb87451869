import { expect, test } from 'vitest';
import { loadAdvice } from '#backups/storage/load-command.ts';

// Without its ACL, a file's group would get the rights of the ACL's mask.
test('the command that unpacks downloaded files keeps their owners, attributes and ACLs', () => {
  expect(loadAdvice('my files.tar.zst', '', { format: 'files' }).command).toBe(
    "mkdir files && tar -xpf 'my files.tar.zst' --numeric-owner --xattrs --acls -C files",
  );
});
