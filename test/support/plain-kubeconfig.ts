/** A kubeconfig for a plain HTTP server without authentication. Its cluster and context are named `test`. */
export function plainKubeconfig(server: string): string {
  return JSON.stringify({
    clusters: [{ name: 'test', cluster: { server } }],
    contexts: [{ name: 'test', context: { cluster: 'test' } }],
    'current-context': 'test',
  });
}
