import { ConstantValueFilter } from './constantValueFilter.ts';
import { toCurrentValue } from './currentNames.ts';
import type { ExportSyntax, Parser } from './exportSyntax.ts';
import {
  lineProtocolStampFinder,
  type LinePrefixes,
  parseParts,
  cachingTags,
  type TagReader,
  tagsInOrder,
  valuesIn,
} from './lineProtocol.ts';
import type { Measurement, NameValue, Sample } from './sample.ts';

/** How lines start since tcpmon capitalised its tags (tcpmon commit 91c4bc1, 2023-10-09). */
export const LINE_PREFIXES: LinePrefixes = [
  ['tcp', 'tcp,LocalAddr='],
  ['net', 'net,Hostname='],
  ['nic', 'nic,Name='],
];

/** The tags of each measurement, in the order that tcpmon writes them. A `Process` tag may follow. */
export const TAG_ORDER: Readonly<Record<Measurement, readonly string[]>> = {
  tcp: ['LocalAddr', 'PeerAddr', 'Hostname'],
  nic: ['Name', 'Hostname'],
  net: ['Hostname'],
};

/**
 * Dialect F, which tcpmon exports from 2023-10-11 19:06 (c5d6cc9) to its last version (7f441dd, 2023-11-10):
 * measurement and tags, one field (three on a timer line), and the timestamp.
 */
export const syntaxF: ExportSyntax = {
  id: 'F',
  name: 'tcpmon line protocol since 2023-10-11',
  // Raw data from builds before 91c4bc1 is also read in this dialect, with its old field names.
  parser: () => lineProtocolParser(LINE_PREFIXES, tagsOf, toCurrentValue),
  stampAt: lineProtocolStampFinder(LINE_PREFIXES),
  changeFilter: (min) => new ConstantValueFilter(min),
};

/**
 * Creates a parser for lines that end in their timestamp. `convertField` converts a field to its current
 * form.
 */
export function lineProtocolParser(
  linePrefixes: LinePrefixes,
  read: TagReader,
  convertField?: (field: NameValue) => NameValue,
): Parser {
  const readTags = cachingTags(read);
  return (line): Sample | undefined => {
    const parts = parseParts(line, linePrefixes);
    if (!parts) return undefined;
    const { measurement, start, fieldSpace, stamp, stampStart, stampEnd } = parts;
    const tags = readTags(line, measurement, start, fieldSpace);
    const values = valuesIn(line, fieldSpace + 1, stampStart - 1);
    return {
      measurement,
      start,
      tags,
      values: convertField ? values.map(convertField) : values,
      stamp,
      stampStart,
      stampEnd,
    };
  };
}

/**
 * Reads the tags in {@link TAG_ORDER}, then the `Process` tag, which starts at the last `opening` on the
 * line.
 */
export function tagsWithProcess(
  line: string,
  measurement: Measurement,
  start: number,
  end: number,
  opening: string,
): NameValue[] {
  const process = measurement === 'tcp' ? line.lastIndexOf(opening, end - 1) : -1;
  const stop = process > start ? process : end;
  const tags = tagsInOrder(line, start + measurement.length + 1, stop, TAG_ORDER[measurement]);
  if (tags.length > 0 && stop === process) {
    const at = process + 1;
    tags.push({ name: 'Process', value: line.slice(at + 'Process='.length, end), start: at, end });
  }
  return tags;
}

const tagsOf: TagReader = (line, measurement, start, end) =>
  tagsWithProcess(line, measurement, start, end, ',Process=cmd:');
