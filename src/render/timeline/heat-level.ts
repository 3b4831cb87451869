/** The number of non-zero heat map levels. */
export const HEAT_MAP_LEVELS = 6;

export function heatLevel(count: number, most: number): number {
  if (most <= 1) return 2;
  return 1 + Math.round((HEAT_MAP_LEVELS - 1) * Math.sqrt((count - 1) / (most - 1)));
}
