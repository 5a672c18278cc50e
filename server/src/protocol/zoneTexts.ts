/** Formats the date of an instant at a UTC offset: `2023-10-25`. */
export const dayText = (instant: number, offsetMinutes: number): string =>
  new Date(instant + offsetMinutes * 60_000).toISOString().slice(0, 10);

/** Formats a UTC offset as `+08:00`, or as `UTC` if it is zero. */
export function offsetText(minutes: number): string {
  if (minutes === 0) return 'UTC';
  const absolute = Math.abs(minutes);
  const twoDigits = (value: number): string => String(value).padStart(2, '0');
  return `${minutes < 0 ? '-' : '+'}${twoDigits(Math.floor(absolute / 60))}:${twoDigits(absolute % 60)}`;
}

/** The name of a time zone for display. A zero offset is called UTC, as in timestamps. */
export const zoneLabel = (name: string): string =>
  name === '+00:00' ? 'UTC' : name.replace(/ \([\w:.-]+\)/g, '');

/** Whether nothing names a time zone for a log or its host, so that the user is warned. */
export const isZoneMissing = (zone: { readonly assumed: boolean; readonly isCollected?: true }): boolean =>
  zone.assumed && !zone.isCollected;
