/** The notes of the PostgreSQL strategies separate the names with commas, and those of the MariaDB class with spaces. */
const LISTS = [
  { pattern: /The Backup has the databases (.+?)\. To restore one alone/, separator: ', ' },
  { pattern: /The Backup has the databases (.+?)\. A restore drops each one/, separator: ' ' },
] as const;

/** Whether a Backup's notes list all of its databases, and `name` is not among them. A name may contain the separator. */
export function lacksDatabase(notes: string, name: string): boolean {
  return LISTS.some(({ pattern, separator }) => {
    const list = pattern.exec(notes)?.[1];
    if (list === undefined || / and \d+ more$/.test(list)) return false;
    return !(separator + list + separator).includes(separator + name + separator);
  });
}
