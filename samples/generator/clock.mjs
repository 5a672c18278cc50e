/**
 * Instants, and how each kind of log formats them. An instant is a number of ms since the Unix epoch,
 * possibly fractional.
 */

export const DAY = '2023-10-25';

export const SECOND = 1000;
export const MINUTE = 60 * SECOND;
export const HOUR = 60 * MINUTE;

/**
 * Each time zone's offset in minutes east of UTC, valid only on the day of the incident. New York is still on
 * daylight saving time.
 */
const OFFSETS = { 'Asia/Shanghai': 480, UTC: 0, 'America/New_York': -240 };

/** Converts a Shanghai time on the day of the incident to an instant. */
export function shanghaiTime(time, day = DAY) {
  return Date.parse(`${day}T00:00:00+08:00`) + timeOfDay(time);
}

/** Converts `hh:mm:ss.mmm`, with any number of decimals, to ms since midnight. */
function timeOfDay(time) {
  const [hours, minutes, seconds] = time.split(':').map(Number);
  return hours * HOUR + minutes * MINUTE + seconds * SECOND;
}

/** Formats an instant as local time: `2023-10-25T14:17:38.214`. */
export function localTime(instant, zone) {
  return new Date(Math.floor(instant) + OFFSETS[zone] * MINUTE).toISOString().slice(0, 23);
}

/** Formats a ZooKeeper timestamp: local time with a comma, and no offset. */
export function zookeeperTimestamp(instant, zone) {
  return localTime(instant, zone).replace('.', ',');
}

/** Formats an offset as both kinds of GC log do: `+0800`. */
export function zoneSuffix(zone) {
  const offset = OFFSETS[zone];
  const hours = Math.floor(Math.abs(offset) / 60);
  return `${offset < 0 ? '-' : '+'}${String(hours).padStart(2, '0')}${String(Math.abs(offset) % 60).padStart(2, '0')}`;
}

/** Formats a GC timestamp: `2023-10-25T14:17:38.214+0800`. */
export function gcTimestamp(instant, zone) {
  return localTime(instant, zone) + zoneSuffix(zone);
}

/** Formats a time as in the header of a rotated GC log: `2023-10-25 12:00:03`. */
export function headerTimestamp(instant, zone) {
  return localTime(instant, zone).slice(0, 19).replace('T', ' ');
}

/** Formats a time in Java's default format for an English locale: `Oct 25, 2023 5:12:44 AM`. */
export function javaDate(instant, zone) {
  const [year, month, day, hours, minutes, seconds] = localTime(instant, zone).split(/[-T:.]/);
  const names = ['Jan', 'Feb', 'Mar', 'Apr', 'May', 'Jun', 'Jul', 'Aug', 'Sep', 'Oct', 'Nov', 'Dec'];
  const hour = Number(hours) % 12 || 12;
  const half = Number(hours) < 12 ? 'AM' : 'PM';
  return `${names[Number(month) - 1]} ${Number(day)}, ${year} ${hour}:${minutes}:${seconds} ${half}`;
}
