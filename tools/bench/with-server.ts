import { type ApiServer, startApiServer } from '#test/cluster/support/api-server.ts';

/** Starts an API server, runs the callback and stops the server. */
export async function withServer<T>(use: (server: ApiServer) => Promise<T>): Promise<T> {
  const server = await startApiServer({ priorityAndFairness: true });
  try {
    return await use(server);
  } finally {
    await server.stop();
  }
}
