import { describe, expect, test } from 'vitest';
import { lockHolderText } from '#core/text/holder-text.ts';
import { newLockHolderId } from '#store/directory/files/holder.ts';

describe('holderText', () => {
  test.each([
    ['vm/1a2b3c4d/4026531836 1706 0f1e2d3c4b5a', 'process 1706 on host vm'],
    ['vm 1706 0f1e2d3c4b5a', 'process 1706 on host vm'],
    ['several processes at once', 'several processes at once'],
    ['somebody', 'somebody'],
    ['vm/1a2b/40 x1706 0f1e', 'vm/1a2b/40 x1706 0f1e'],
  ])('formats %s as %s', (holder, text) => {
    expect(lockHolderText(holder)).toBe(text);
  });

  test('names this process and omits the random suffix', () => {
    const holder = newLockHolderId();
    const text = lockHolderText(holder);
    expect(text).toContain(`process ${process.pid} on host `);
    expect(text).not.toContain(holder.split(' ').at(-1) ?? '');
  });
});
