import { lineProtocolParser } from './dialectF.ts';
import type { ExportSyntax } from './exportSyntax.ts';
import { lineProtocolStampFinder, type LinePrefixes, type TagReader } from './lineProtocol.ts';
import type { Measurement, NameValue } from './sample.ts';

const LINE_PREFIXES: LinePrefixes = [
  ['tcp', 'tcp,Hostname='],
  ['net', 'net,Hostname='],
  ['nic', 'nic,Hostname='],
];

/** The tags that every undamaged line has. */
const REQUIRED_TAGS: Readonly<Record<Measurement, readonly string[]>> = {
  tcp: ['Hostname', 'LocalAddr', 'PeerAddr'],
  nic: ['Hostname', 'Name'],
  net: ['Hostname'],
};

/**
 * Dialect L: tcpmon data read back from InfluxDB after `export --token` (since tcpmon commit 41b88f9,
 * 2023-10-19). Tags are sorted and escaped, integers end in `u` or `i`, and timestamps are nanoseconds.
 * tcpmon added ports in a415327, and ProcessName in 7f441dd (2023-11-10).
 */
export const syntaxL: ExportSyntax = {
  id: 'L',
  name: 'InfluxDB line protocol from tcpmon since 2023-10-19',
  parser: () => lineProtocolParser(LINE_PREFIXES, tagsOf, toDialectFValue),
  stampAt: lineProtocolStampFinder(LINE_PREFIXES),
  // Accepts integers with a suffix, plain numbers, booleans and quoted strings.
  isValue: (text) => /^(?:-?\d+[ui]|-?\d+(?:\.\d+)?(?:e[+-]?\d+)?|true|false|"[^"]*")$/.test(text),
};

const tagsOf: TagReader = (line, measurement, start, end) => {
  const tags: NameValue[] = [];
  for (let at = start + measurement.length + 1; at < end;) {
    const stop = indexOfUnescaped(line, ',', at, end);
    const equals = indexOfUnescaped(line, '=', at, stop);
    if (equals === stop) return [];
    const value = line.slice(equals + 1, stop).replace(/\\([\s\S])/g, '$1');
    tags.push({ name: line.slice(at, equals), value, start: at, end: stop });
    at = stop + 1;
  }
  return REQUIRED_TAGS[measurement].every((name) => tags.some((pair) => pair.name === name)) ? tags : [];
};

/** Returns the column of the next unescaped `wanted`, or `end` if there is none. */
function indexOfUnescaped(line: string, wanted: string, from: number, end: number): number {
  for (let at = from; at < end; at++) {
    if (line[at] === '\\') at++;
    else if (line[at] === wanted) return at;
  }
  return end;
}

/**
 * Converts a value to the form of dialect F without losing digits: no integer suffix, and booleans as 0 or 1.
 */
function toDialectFValue(pair: NameValue): NameValue {
  const { value } = pair;
  if (/^-?\d+[ui]$/.test(value)) return { ...pair, value: value.slice(0, -1), original: value };
  if (value === 'true' || value === 'false')
    return { ...pair, value: value === 'true' ? '1' : '0', original: value };
  if (!/^-?\d+(?:\.\d+)?e[+-]?\d+$/.test(value)) return pair;
  return { ...pair, value: String(Number(value)), original: value };
}
