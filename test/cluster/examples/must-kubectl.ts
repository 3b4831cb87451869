import type { ApiServer } from '#test/cluster/support/api-server.ts';

/** Runs kubectl and returns its stdout. On failure, throws with the arguments and the output. */
export async function mustKubectl(
  server: ApiServer,
  args: readonly string[],
  input?: string,
): Promise<string> {
  const { code, stdout, stderr } = await server.kubectl(args, input);
  if (code !== 0) throw new Error(`kubectl ${args.join(' ')} ended with ${code}:\n${stdout}${stderr}`);
  return stdout;
}
