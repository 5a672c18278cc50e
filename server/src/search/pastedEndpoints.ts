import { type Endpoint, endpointsIn, type NamedEndpoint, parseHost } from '../log/endpoint.ts';

const WORD = /\S+/g;
/** Ports as in Wireshark's Info column: `2888 → 42652`. */
const WIRESHARK_PORTS = /(?<!\S)(\d{1,5}) (?:→|->|>) (\d{1,5})(?!\d)/d;
/** An endpoint as tcpdump writes it: `10.255.0.143.2888`. */
const TCPDUMP_ENDPOINT = /(?<![\w.])((?:\d{1,3}\.){3}\d{1,3})\.(\d{1,5})(?![\w.])/g;
/** Only the beginning of a longer line is searched. */
const MAX_LINE_LENGTH = 4_096;

/**
 * Finds the endpoints on a pasted line: `address:port`, tcpdump's `address.port`, and the ports of a
 * Wireshark row. Columns are as in {@link NamedEndpoint}.
 */
export function endpointsOnPastedLine(fullLine: string): NamedEndpoint[] {
  const line = fullLine.slice(0, MAX_LINE_LENGTH);
  const dotted = [...line.matchAll(TCPDUMP_ENDPOINT)].flatMap(({ 0: match, 1: host = '', 2: port, index }) =>
    toEndpoint(host, Number(port), index, index + match.length),
  );
  return [...endpointsIn(line), ...dotted, ...wiresharkEndpoints(line)];
}

function wiresharkEndpoints(line: string): NamedEndpoint[] {
  const ports = WIRESHARK_PORTS.exec(line);
  const words = [...line.slice(0, ports?.index ?? 0).matchAll(WORD)].map(([word]) => word);
  const hostIndex = words.findIndex((word, index) => isHost(word) && isHost(words[index + 1]));
  if (!ports || hostIndex < 0) return [];
  return [0, 1].flatMap((side) => {
    const [start = 0, end = 0] = ports.indices?.[side + 1] ?? [];
    return toEndpoint(words[hostIndex + side] ?? '', Number(ports[side + 1]), start, end);
  });
}

const isHost = (word: string | undefined): boolean =>
  word !== undefined && /[.:]/.test(word) && parseHost(word) !== undefined;

function toEndpoint(address: string, port: number, start: number, end: number): NamedEndpoint[] {
  const host = parseHost(address);
  const endpoint: Endpoint | undefined =
    host === undefined || port < 1 || port > 65_535 ? undefined : { host, port };
  return endpoint ? [{ start, end, endpoint }] : [];
}
