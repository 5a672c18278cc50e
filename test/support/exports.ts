import { Damaged } from '../../server/src/decoders/unpack/limits.ts';
import { type Converter, writeLog } from '../../server/src/files/exports/exportedLog.ts';
import { exportKindOf } from '../../server/src/files/exports/exports.ts';
import { textSource } from '../../server/src/reading/source/byteSource.ts';
import type { Files } from './diagnosis.ts';
import { isServerLog } from './recordedRuns.ts';

/** Converts an export to its log. What is missing follows in parentheses. */
export async function convertedText(convert: Converter, text: string): Promise<string> {
  let log = '';
  try {
    for await (const piece of writeLog(convert, Buffer.from(text))) log += Buffer.from(piece).toString();
    return log;
  } catch (error) {
    if (!(error instanceof Damaged)) throw error;
    return `${log}(${error.message})`;
  }
}

export const isExport = async (text: string): Promise<boolean> =>
  (await exportKindOf(textSource(text))) !== undefined;

/** A line of a server log, as a collector stores it. */
export interface LineEvent {
  readonly pod: string;
  readonly message: string;
  readonly level: string;
  readonly ms: number;
  readonly nanos: number;
}

/** Makes an event of each line of the server logs, oldest first. */
export function lineEvents(files: Files): LineEvent[] {
  const events: LineEvent[] = [];
  for (const [name, text] of Object.entries(files).filter(([path]) => isServerLog(path))) {
    let ms = 0;
    for (const [nanos, message] of text.trimEnd().split('\n').entries()) {
      const level = /^\d{4}-.{19,40}? (INFO|WARN|ERROR) /.exec(message)?.[1];
      if (level) ms = Math.max(ms, Date.parse(`${message.slice(0, 23).replace(',', '.')}Z`));
      events.push({ pod: name.split('/')[0]!, message, level: level ?? 'unknown', ms, nanos });
    }
  }
  return events.sort((a, b) => a.ms - b.ms);
}

const timeOf = ({ ms }: LineEvent): string => new Date(ms).toISOString();
const objectOf = (event: LineEvent): object => ({
  time: timeOf(event),
  pod: event.pod,
  level: event.level,
  message: event.message,
});

/** Writers of exports by file name. They keep the order of the events. */
export const EXPORTS = {
  'export.json': (events) => JSON.stringify(events.map(objectOf), undefined, 2),
  'export.jsonl': (events) => events.map((event) => `${JSON.stringify(objectOf(event))}\n`).join(''),
  'export.txt': (events) =>
    events.map((event) => `${timeOf(event)} {pod="${event.pod}"} ${event.message}\n`).join(''),
  'export.csv': (events) =>
    `id,labels,pod,level,message,time\n${events
      .map(
        (event, id) =>
          `e${id},${'team=storage;'.repeat(32)},${event.pod},INFO,"${event.message.replaceAll('"', '""')}",${timeOf(event)}\n`,
      )
      .join('')}`,
  'loki.json': (events) => {
    const streamOf = ({ pod, level }: LineEvent): string => JSON.stringify({ pod, detected_level: level });
    const result = [...new Set(events.map(streamOf))].sort().map((stream) => ({
      stream: JSON.parse(stream) as unknown,
      values: events
        .filter((event) => streamOf(event) === stream)
        .map(({ ms, nanos, message }) => [`${ms}${String(nanos).padStart(6, '0')}`, message]),
    }));
    return JSON.stringify({ data: { result } }, undefined, 2);
  },
} satisfies Record<string, (events: readonly LineEvent[]) => string>;
