/** Formats a size in units of 1,000: `244 kB`, `1.2 MB`. */
export function formatDataSize(bytes: number): string {
  const units = ['B', 'kB', 'MB', 'GB'];
  const power = units.findLastIndex((_, index) => index === 0 || bytes >= 0.9995 * 1_000 ** index);
  const amount = bytes / 1_000 ** power;
  return `${amount.toFixed(power > 0 && amount < 9.95 ? 1 : 0)} ${units[power]}`;
}
