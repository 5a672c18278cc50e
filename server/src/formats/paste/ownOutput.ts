// People paste our answers too. A row of `merge`, or of a copied table, names the file that its line is from.
import { DAY_MS } from '../../protocol/units.ts';
import { type PastedLine, replace } from './pastedLine.ts';
import { timeIn } from './prefix.ts';

/** Matches `2026-12-25 17:49:46.806 +08:00  node5 · zookeeper.log:301  WARN   [12x] `, and captures the date. */
const MERGED_ROW =
  /^(\d{4}-\d\d-\d\d [\d:.]{12} (?:UTC|[+-][\d:]{5})) {2}(?:(\S[^·]{0,200}) · )?(\S.{0,500}?):\d{1,10} {2}([A-Z ]{5}) {2}(?:\[\d+x[^\]]{0,80}\] )?/g;
/** Matches `17:49:46.806  5     WARN   text  (zk-5/zookeeper.log:301)`, as `merge` prints it in a terminal. */
const SCREEN_ROW =
  /^(\d\d:\d\d:\d\d\.\d{3}) {2}(?:(\S.{0,11}?) {2,13})?(FATAL|ERROR|WARN |INFO |DEBUG|TRACE) {2}(?:\[\d+x[^\]]{0,80}\] )?/g;
const SCREEN_PLACE = / {2}\(([^()]{1,500}):\d{1,10}\)$/g;
const DAY_HEADING = /^[─-]{2} (\d{4}-\d\d-\d\d) (UTC|[+-][\d:]{5}) [─-]{2}$/;
/** Matches ``| effect | 17:49:46.803 | server 5 timed out | `zk-5/zookeeper.log:286` | `Read timed out` |``. */
const TABLE_ROW =
  /^\|(?:[^|]{0,40}\|)? ([\d:.]{8,12})( UTC| [+-][\d:]{5})? \|[^|]{0,400}\| `([^`|]{1,500}?):\d{1,10}(?: {2}[^`]{1,40})?` \| `/g;
const HEADING = /^#{1,6} .{0,40}?(\d{4}-\d\d-\d\d) ([\d:.]{8,12})( UTC| [+-][\d:]{5})?/;
const BELOW_ROW = /^ {4}/g;

/** Whether some lines begin like the output of `merge`, and mostly go on like it. */
export function isMergedLog(lines: readonly string[]): boolean {
  const starts = lines.filter((line) => /^\d/.test(line));
  const isRow = (line: string): boolean =>
    line.search(MERGED_ROW) === 0 || (line.search(SCREEN_ROW) === 0 && line.search(SCREEN_PLACE) > 0);
  return starts.filter(isRow).length > starts.length / 2;
}

/** Reads a row of a terminal, whose day and time zone are in a heading above it. */
function fromScreenRow(line: PastedLine, day: RegExpExecArray | null): (PastedLine & Origin) | undefined {
  const [row] = line.text.matchAll(SCREEN_ROW);
  const [place] = row ? line.text.matchAll(SCREEN_PLACE) : [];
  if (!row || !place) return undefined;
  const time = day ? `${day[1]} ${row[1]} ${day[2]}` : row[1];
  // A server's label is its myid.
  const myid = /^\d+$/.test(row[2] ?? '') ? `[myid:${row[2]}] - ` : '';
  const withoutPlace = replace(line, SCREEN_PLACE, () => '');
  return {
    ...replace(withoutPlace, SCREEN_ROW, () => `${time} ${myid}${row[3]} `),
    ...originOf(place[1] ?? ''),
  };
}

/** Turns our rows back into records, each with the file that it names. */
export function withoutOwnColumns(lines: readonly PastedLine[]): PastedLine[] {
  // Notes that quote logs have such tables only about the same lines.
  const readsTables = !lines.some(({ text }) => /^\[?\d{4}-\d\d-\d\d[ T]\d\d:/.test(text));
  let heading: RegExpExecArray | null = null;
  let day: RegExpExecArray | null = null;
  let above: Origin | undefined;
  return lines.map((line) => {
    if (above && line.text.search(BELOW_ROW) === 0)
      return { ...replace(line, BELOW_ROW, () => ''), ...above };
    heading = HEADING.exec(line.text) ?? heading;
    day = DAY_HEADING.exec(line.text) ?? day;
    const onScreen = fromScreenRow(line, day);
    if (onScreen) {
      above = { source: onScreen.source, ...(onScreen.host !== undefined && { host: onScreen.host }) };
      return onScreen;
    }
    const [merged] = line.text.matchAll(MERGED_ROW);
    above = merged && originOf(merged[3] ?? '', merged[2]);
    if (merged) return { ...replace(line, MERGED_ROW, () => `${merged[1]} ${merged[4]} `), ...above };
    const [row] = readsTables ? line.text.matchAll(TABLE_ROW) : [];
    if (!row) return line;
    const dated = replace(line, TABLE_ROW, () => `${dateOf(row, heading)} `);
    return {
      ...replace(dated, /` `|` \|$/g, (mark) => (mark[0] === '` `' ? ' ' : '')),
      ...originOf(row[3] ?? ''),
    };
  });
}

/** Gives the time of a row the day of the heading above it, or the next one after midnight. */
function dateOf([, time = '', zone]: RegExpExecArray, heading: RegExpExecArray | null): string {
  if (!heading) return time;
  const [, day = '', start = '', headingZone = ''] = heading;
  const days = Math.round(((timeIn(start)?.ms ?? 0) - (timeIn(time)?.ms ?? 0)) / DAY_MS);
  const date = new Date(Date.parse(day) + days * DAY_MS).toJSON() as string | null;
  return date === null ? time : `${date.slice(0, 10)} ${time}${zone ?? headingZone}`;
}

type Origin = Required<Pick<PastedLine, 'source'>> & Pick<PastedLine, 'host'>;

/** Matches the names that say what a log is, and not whose. */
const USUAL_NAME = /^(?:zookeeper|zk|server|gc)(?:$|-\w{1,40}-server-)/;

/** Names the writer of a file by its server, or else by its folder and any name of its own. */
function originOf(path: string, node?: string): Origin {
  const parts = path.split(/[\\/]/).filter((part) => !/^\.{0,2}$|:$/.test(part));
  const name = parts.pop()?.replace(/\.(?:log|out|txt|md)\b.*/, '') ?? '';
  const host = node ?? [...parts, ...(USUAL_NAME.test(name) ? [] : [name])].join('/');
  return { source: `${node ?? ''} ${path}`, ...(host !== '' && { host }) };
}
