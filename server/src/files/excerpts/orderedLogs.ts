// Lines without dates get a clock that only orders them. No answer shows its times.
import { basename, join, sep } from 'node:path';
import { orderingStamps, withStamp } from '../../formats/paste/normalise.ts';
import type { UndatedLine } from '../../log/format.ts';
import { DAY_MS } from '../../protocol/units.ts';
import { textSource } from '../../reading/source/byteSource.ts';
import type { LogFile } from '../logFile.ts';
import { excerptName, textLog } from './notesLog.ts';

/** The records without a date that one process wrote, as a log that the rules can read. */
export interface OrderedLog extends LogFile {
  /** The log that has these lines. */
  readonly original: LogFile;
  readonly lines: readonly UndatedLine[];
}

/** Returns the undated records of some logs, one log for each writer. All have the same clock. */
export function orderedLogsOf(logs: readonly LogFile[]): OrderedLog[] {
  const all = logs.flatMap((original) =>
    (original.recognition.undated ?? []).map((writer, at, { length }) => ({
      original,
      at,
      length,
      ...writer,
    })),
  );
  const headers = all.map(({ lines }) => lines.filter(({ isHeader }) => isHeader));
  const timed = headers.filter((own) => own.some(({ timeOfDay }) => timeOfDay !== undefined));
  // Only a time of day shows that lines of two writers are about one event.
  const groups = [
    timed.flat().sort((a, b) => a.line - b.line),
    ...headers.filter((own) => !timed.includes(own)),
  ];
  const stamps = new Map(
    groups.flatMap((own, day) => orderingStamps(own).map((stamp, at) => [own[at], stamp + day * DAY_MS])),
  );
  return all.map(({ original, at, length, myid, recognition, lines }): OrderedLog => {
    const text = lines.map((line) => `${withStamp(line.text, stamps.get(line))}\n`).join('');
    const { uri, path, placeholderName, quotedMyid, fingerprint, notesText } = original;
    const log = {
      ...textLog(recognition, textSource(text)),
      original,
      lines,
      uri,
      path,
      fingerprint,
      ...(notesText && { notesText }),
    };
    if (length === 1)
      return { ...log, ...(placeholderName && { placeholderName }), ...(quotedMyid && { quotedMyid }) };
    const writer = recognition.format.isGeneric ? 'client' : 'server';
    const name = myid === undefined ? excerptName(writer, (lines[0]?.line ?? 0) + 1) : `server ${myid}`;
    return {
      ...log,
      uri: `${uri}#${at}`,
      path: join(`${path ?? sep + basename(uri)}!`, name, `${writer}.log`),
      ...(myid === undefined && { placeholderName: name }),
    };
  });
}
