/** Converts an id to its configuration key: `cron-job` to `cronJob`. */
export function configKeyOf(id: string): string {
  return id.replace(/-([a-z])/g, (_whole, letter: string) => letter.toUpperCase());
}
