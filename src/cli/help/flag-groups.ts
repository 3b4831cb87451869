/** Help sections for shared flags. */
const GROUPS: readonly { readonly title: string; readonly flags: readonly string[] }[] = [
  {
    title: 'Manifest flags',
    flags: ['filename', 'recursive', 'kustomize', 'exclude', 'verbose', 'policies', 'from'],
  },
  {
    title: 'Repository flags',
    flags: ['repo', 'entry', 'target', 'renderer', 'checkout', 'fetch', 'cache-dir'],
  },
  { title: 'Cluster flags', flags: ['kubeconfig', 'context', 'cluster', 'user', 'as'] },
  { title: 'Selection flags', flags: ['namespace', 'all-namespaces', 'selector'] },
  { title: 'Decision flags', flags: ['state', 'now', 'grace', 'dst', 'config'] },
  {
    title: 'Budget and exit code flags',
    flags: [
      'max-creates',
      'max-creates-per-lane',
      'max-deletes',
      'fail-on',
      'rejected-writes',
      'acknowledge',
      'strict',
      'detailed-exitcode',
    ],
  },
  { title: 'Telemetry flags', flags: ['log-format', 'pushgateway', 'health', 'ping', 'ping-fail'] },
  {
    title: 'Output flags',
    flags: ['output', 'report', 'comment-id', 'comment-limit', 'full-report', 'no-color', 'help'],
  },
];

export interface FlagGroup<Row> {
  readonly title: string;
  readonly rows: readonly Row[];
}

export interface GroupableFlag {
  readonly name: string;
  readonly isRequired: boolean;
}

/** Groups a command's flags, starting with its own. */
export function groupFlags<Row extends GroupableFlag>(rows: readonly Row[]): readonly FlagGroup<Row>[] {
  const shared = new Set(GROUPS.flatMap(({ flags }) => flags));
  // `run` has its own --target.
  if (!rows.some(({ name }) => name === 'repo')) shared.delete('target');
  const isOwn = ({ name, isRequired }: Row): boolean => isRequired || !shared.has(name);
  const own = { title: 'Flags', rows: rows.filter(isOwn) };
  const others = GROUPS.map(({ title, flags }) => ({
    title,
    rows: rows.filter((row) => flags.includes(row.name) && !isOwn(row)),
  }));
  const [first, ...more] = [own, ...others].filter((group) => group.rows.length > 0);
  if (first === undefined) return [];
  return more.length === 0 ? [{ ...first, title: 'Flags' }] : [first, ...more];
}
