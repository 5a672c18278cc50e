import { toCurrentTag, toCurrentValue } from './currentNames.ts';
import { lineProtocolParser } from './dialectF.ts';
import type { ExportSyntax } from './exportSyntax.ts';
import { lineProtocolStampFinder, type LinePrefixes, type TagReader, tagsInOrder } from './lineProtocol.ts';

const LINE_PREFIXES: LinePrefixes = [
  ['tcp', 'tcp,LocalAddr='],
  ['net', 'net,hostname='],
  ['nic', 'nic,name='],
];

/** Tags that appear between the addresses and the host, on the lines of a process or timer. */
const OPTIONAL_TAGS = ['ProcessName', 'TimerName'];

/**
 * Dialect C, tcpmon's first InfluxDB line protocol export (from its commit 0636262, 2023-09-15, until
 * 91c4bc1, 2023-10-09). It has lower-case tags, a numeric State, Pid and Fd on lines with a ProcessName,
 * timers on lines with a TimerName, and 22 host fields.
 */
export const syntaxC: ExportSyntax = {
  id: 'C',
  name: 'tcpmon line protocol, 2023-09-15 to 2023-10-09',
  parser: () => lineProtocolParser(LINE_PREFIXES, tagsOf, toCurrentValue),
  stampAt: lineProtocolStampFinder(LINE_PREFIXES),
};

const tagsOf: TagReader = (line, measurement, start, end) => {
  const at = start + measurement.length + 1;
  return tagsInOrder(line, at, end, tagOrderOf(line, measurement, at)).map(toCurrentTag);
};

function tagOrderOf(line: string, measurement: 'tcp' | 'nic' | 'net', at: number): readonly string[] {
  if (measurement === 'net') return ['hostname'];
  if (measurement === 'nic') return ['name', 'hostname'];
  const host = line.indexOf(',hostname=', at);
  const optional = OPTIONAL_TAGS.filter((name) => {
    const tagStart = line.indexOf(`,${name}=`, at);
    return tagStart >= 0 && tagStart < host;
  });
  return ['LocalAddr', 'PeerAddr', ...optional, 'hostname'];
}
