import { execa, type Options } from 'execa';

/** Runs a shell command on a pseudo-terminal, and types each answer once its question has appeared. */
export async function runInTerminal(command: string, answers: Record<string, string>, options: Options = {}) {
  const args = ['--quiet', '--return', '--command', command, '/dev/null'];
  const child = execa('script', args, { ...options, reject: false });
  const open = new Map(Object.entries(answers));
  let output = '';
  child.stdout.on('data', (text) => {
    output += text;
    for (const [question, answer] of open) {
      if (!output.includes(question)) continue;
      open.delete(question);
      child.stdin.write(`${answer}\r`);
    }
  });
  const { exitCode: code } = await child;
  return { code, output: output.replaceAll('\r', '') };
}
