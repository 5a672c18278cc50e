/**
 * A line of a tcpmon export, parsed independently of the product: measurement and tags, one field (three for a
 * timer) and the timestamp. It is parsed from the right, because tags are not escaped.
 * @typedef {{ measurement: string, host: string, local: string, peer: string, name: string, process: string,
 *   fields: [string, string][], digits: string, stamp: number }} ExportLine
 */

/** Matches text before a sample, such as a progress bar that was printed to the same terminal. */
const NOISE = /^.*?(?=(?:tcp,LocalAddr|nic,Name|net,Hostname)=)/s;
const LINE = /^(tcp|nic|net),(.*) ([A-Z][A-Za-z0-9]*=[^ ]+) (\d{10}|\d{13}|\d{19})$/;
const TAGS = {
  tcp: /^LocalAddr=(?<local>[^,]*),PeerAddr=(?<peer>[^,]*),Hostname=(?<host>.*?)(?:,Process=(?<process>cmd:.*))?$/,
  nic: /^Name=(?<name>[^,]*),Hostname=(?<host>.*)$/,
  net: /^Hostname=(?<host>.*)$/,
};

/** @param {string} line @returns {ExportLine | undefined} */
export function parseExportLine(line) {
  const [, measurement = '', tags = '', fields = '', digits = ''] =
    LINE.exec(line.replace(NOISE, '').replace(/\r$/, '')) ?? [];
  const groups = TAGS[measurement]?.exec(tags)?.groups;
  if (!groups) return undefined;
  const { host = '', local = '', peer = '', name = '', process = '' } = groups;
  return {
    ...{ measurement, host, local, peer, name, process, digits },
    fields: fields.split(',').map((field) => {
      const at = field.indexOf('=');
      return [field.slice(0, at), field.slice(at + 1).replace(/^"(.*)"$/, '$1')];
    }),
    stamp: Number(digits.slice(0, 10)) * 1000,
  };
}

/**
 * Returns a key for a line's socket or interface and its time. It omits the host, which data files lack.
 * @param {ExportLine} line
 */
export const seriesKey = ({ measurement, local, peer, name, process, stamp }) =>
  [measurement, local, peer, name, process, stamp].join(' ');

/** Returns the same key as {@link seriesKey} for a record. */
export const seriesKeyOfRecord = ({ stamp, fields }) =>
  ['measurement', 'LocalAddr', 'PeerAddr', 'Name', 'Process'].map((name) => fields[name] ?? '').join(' ') +
  ` ${stamp}`;

/** Whether a field's value equals its exported text. Numbers are compared by value: 1.5 equals `1.500`. */
export const isSameValue = (value, text) =>
  value !== undefined && (String(value) === text || (typeof value === 'number' && value === Number(text)));
