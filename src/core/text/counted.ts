/** Formats a count with its noun: `1 pod`, `2 pods`. */
export function countWithNoun(count: number, one: string, many = `${one}s`): string {
  return `${count} ${count === 1 ? one : many}`;
}
