import { t } from '#translate';
import { offsetMinutes } from '../../log/zone.ts';
import { zoneCaption } from '../../output/incidentBlocks.ts';
import type { ListedFile } from '../../protocol/files.ts';
import { formatDelta } from '../../protocol/spans.ts';
import { rotationStem } from '../../workspace/nodes/nodeNames.ts';

/** A file, or rotated files that differ only in their spans. It has the other fields of the first. */
export interface FileRow extends ListedFile {
  readonly files: readonly ListedFile[];
}

/** With more files than this, rotated ones share a row. */
const MAX_UNFOLDED_FILES = 40;

/** Groups files into the rows of the Files page and of `log-lens clocks`. */
export function fileRows(files: readonly ListedFile[]): FileRow[] {
  const keyOf = ({ uri, use, server, client, zone, offsetMs, doubts, suggestedZone }: ListedFile): string => {
    // A compressed file is an archive with one entry.
    const path = uri
      .replace(/^[^/]*\/+/, '')
      .replace(/(?<!\.tar)\.(?:gz|zst|xz|bz2|lz4)(?:(?:%21|!)\/[^/]*)?$/, '');
    const folder = path.slice(0, path.lastIndexOf('/') + 1);
    const stem = rotationStem(path.slice(folder.length));
    // Without a server, a number in the name may be all that tells hosts apart.
    const name = server ? stem.replace(/\d+/g, '0') : stem;
    const owner = [server?.ensemble, server?.node, client];
    const clock = [zone?.name, zone?.brief, offsetMs, suggestedZone];
    return JSON.stringify([folder, name, use, owner, clock, doubts]);
  };
  const groups =
    files.length > MAX_UNFOLDED_FILES ? Map.groupBy(files, keyOf).values() : files.map((file) => [file]);
  return [...groups].map(toFileRow).sort((a, b) => rankOf(a) - rankOf(b));
}

/** Doubtful files come first, and then the other logs. */
function rankOf({ doubts, use }: ListedFile): number {
  if (doubts.length > 0) return 0;
  return use === 'log' ? 1 : 2;
}

/** Builds the row of at least one file. */
export function toFileRow(files: readonly ListedFile[]): FileRow {
  const { mayEndLater: _mayEndLater, ...first } = files[0] as ListedFile;
  const [from, to] = extent(files);
  return {
    ...first,
    files,
    ...(from !== undefined && { from }),
    ...(to !== undefined && { to }),
    ...(files.some((file) => file.to === to && file.mayEndLater) && { mayEndLater: true }),
    ...(first.use === 'copy' && files.length > 1 && { remark: t('copies of other files') }),
  };
}

function extent(files: readonly ListedFile[]): (number | undefined)[] {
  const instants = files.flatMap(({ from, to }) => [from ?? [], to ?? []].flat()).sort((a, b) => a - b);
  return [instants[0], instants.at(-1)];
}

export const fileCount = (count: number): string => t(count === 1 ? '{0} file' : '{0} files', count);

/** Names the server, client or host of a file. Empty if none is known. */
export function ownerText({ server, client, origin }: ListedFile): string {
  if (!server) return client === undefined ? (origin ?? '') : `${client} · ${t('client')}`;
  const name = String(server.myid ?? server.node);
  return [name, server.ensemble, client && t('client')].filter(Boolean).join(' · ');
}

/** Returns the notes on a file that are no cause for doubt. */
export const remarksOf = ({ use, remark, offsetMs }: ListedFile): string[] => [
  ...(use === 'notes' ? [t('notes')] : []),
  ...(remark === undefined ? [] : [remark]),
  ...(offsetMs === undefined ? [] : [t('clock corrected by {0}', formatDelta(-offsetMs))]),
];

/** Writes spans in one time zone. If all are on one day, only the caption has the date. */
export function spanFormat(
  files: readonly ListedFile[],
  zone: string,
): { readonly caption: string; readonly spanText: (file: ListedFile) => string } {
  const dateTime = (at: number): string =>
    new Date(at + offsetMinutes(zone, at) * 60_000).toISOString().slice(0, 16).replace('T', ' ');
  const [firstDay, lastDay] = extent(files).map((at) => (at === undefined ? '' : dateTime(at).slice(0, 10)));
  const day = firstDay === lastDay ? firstDay : undefined;
  const count = new Set(files.map(({ uri }) => uri.split('#', 1)[0])).size;
  return {
    caption: [fileCount(count), day, firstDay && zoneCaption(zone)].filter(Boolean).join(' · '),
    spanText({ from, to, mayEndLater }) {
      if (from === undefined || to === undefined) return '';
      const start = dateTime(from).slice(day ? 11 : 0);
      if (mayEndLater && to === from) return t('starts {0}', start);
      if (!mayEndLater && dateTime(to) === dateTime(from)) return start;
      return t(
        mayEndLater ? '{0} to at least {1}' : '{0} to {1}',
        start,
        dateTime(to).replace(dateTime(from).slice(0, 11), ''),
      );
    },
  };
}
