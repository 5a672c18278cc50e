import type { Field } from './field.ts';
import { fieldsOf } from './fields.ts';
import type { Measurement, NameValue } from './sample.ts';

/** Maps the 22 `netstat -s` totals that tcpmon exported until 2023-10-09 (91c4bc1) to their current names. */
const NET_NAMES: ReadonlyMap<string, string> = new Map([
  ['IpTotalPacketsReceived', 'IpInReceives'],
  ['IpForwarded', 'IpForwDatagrams'],
  ['IpIncomingPacketsDiscarded', 'IpInDiscards'],
  ['IpIncomingPacketsDelivered', 'IpInDelivers'],
  ['IpRequestsSentOut', 'IpOutRequests'],
  ['IpOutgoingPacketsDropped', 'IpOutDiscards'],
  ['TcpActiveConnectionsOpenings', 'TcpActiveOpens'],
  ['TcpPassiveConnectionOpenings', 'TcpPassiveOpens'],
  ['TcpFailedConnectionAttempts', 'TcpAttemptFails'],
  ['TcpConnectionResetsReceived', 'TcpEstabResets'],
  ['TcpConnectionsEstablished', 'TcpCurrEstab'],
  ['TcpSegmentsReceived', 'TcpInSegs'],
  ['TcpSegmentsSendOut', 'TcpOutSegs'],
  ['TcpSegmentsRetransmitted', 'TcpRetransSegs'],
  ['TcpBadSegmentsReceived', 'TcpInErrs'],
  ['TcpResetsSent', 'TcpOutRsts'],
  ['UdpPacketsReceived', 'UdpInDatagrams'],
  ['UdpPacketsToUnknownPortReceived', 'UdpNoPorts'],
  ['UdpPacketReceiveErrors', 'UdpInErrors'],
  ['UdpPacketsSent', 'UdpOutDatagrams'],
  ['UdpReceiveBufferErrors', 'UdpRcvbufErrors'],
  ['UdpSendBufferErrors', 'UdpSndbufErrors'],
]);

/** Returns a field's current name, followed by its former names. */
export const allNamesOf = (currentName: string): string[] => [
  currentName,
  ...[...NET_NAMES].filter(([, name]) => name === currentName).map(([old]) => old),
];

/**
 * The TCP states in tcpmon's own numbering, which its export dialects A to C write. ESTABLISHED is 0, whereas
 * the kernel uses 1.
 */
const STATES =
  'TCP_ESTABLISHED TCP_SYN_SENT TCP_SYN_RECV TCP_FIN_WAIT1 TCP_FIN_WAIT2 TCP_TIME_WAIT TCP_CLOSE TCP_CLOSE_WAIT ' +
  'TCP_LAST_ACK TCP_LISTEN TCP_CLOSING TCP_NEW_SYN_RECV';
const STATE_NAMES = STATES.split(' ');

/** Interns a state name, because a substring would keep its whole line in memory. */
export const stateName = (text: string): string => STATE_NAMES.find((name) => name === text) ?? text;

/** The tags that have other names in dialects A to C. */
const TAG_NAMES: ReadonlyMap<string, string> = new Map([
  ['hostname', 'Hostname'],
  ['name', 'Name'],
  ['TimerName', 'Timer'],
]);

/** Fields of dialects A to C that the Process tag replaced on 2023-10-09 (91c4bc1). */
const PROCESS_FIELDS: ReadonlyMap<string, Field> = new Map(
  [
    { name: 'Pid', meaning: 'ID of a process that has the socket open' },
    { name: 'Fd', meaning: 'File descriptor of the socket in that process' },
  ].map((field) => [field.name, { ...field, unit: 'code', isCounter: false }]),
);

/** Looks up the meaning of a field, also by its older names; undefined when tcpmon has no such field. */
export const fieldOf = (measurement: Measurement, name: string): Field | undefined =>
  fieldsOf(measurement).get(name) ?? (measurement === 'tcp' ? PROCESS_FIELDS.get(name) : undefined);

/**
 * Converts a field to its current name, and a numbered state to its name. The old text is kept in `original`.
 */
export function toCurrentValue(pair: NameValue): NameValue {
  const { name, value } = pair;
  const currentName = NET_NAMES.get(name);
  if (currentName !== undefined) return { ...pair, name: currentName, original: name };
  const state = name === 'State' && /^\d{1,2}$/.test(value) ? STATE_NAMES[Number(value)] : undefined;
  return state === undefined ? pair : { ...pair, value: state, original: value };
}

/** Converts a tag to its current name. */
export function toCurrentTag(pair: NameValue): NameValue {
  const name = TAG_NAMES.get(pair.name);
  return name === undefined ? pair : { ...pair, name, original: pair.name };
}
