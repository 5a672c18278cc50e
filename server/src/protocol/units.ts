export const SECOND_MS = 1_000;
export const MINUTE_MS = 60_000;
export const HOUR_MS = 3_600_000;
export const DAY_MS = 86_400_000;
/** Every UTC offset is a multiple of a quarter of an hour. */
export const ZONE_STEP_MS = 900_000;

/** Formats `83,498`. */
export const formatCount = (count: number): string => count.toLocaleString('en');

/** No time zone is further from UTC. */
export const MAX_OFFSET_MINUTES = 18 * 60;

/** Above this size, VS Code hides a file from extensions, so it has no hover, colours or marks. */
export const MAX_DOCUMENT_BYTES = 50 * 1024 * 1024;
