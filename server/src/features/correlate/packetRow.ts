// Reads a row that was copied from Wireshark or tcpdump.
import type { Endpoint } from '../../log/endpoint.ts';
import { DAY_MS, MINUTE_MS } from '../../protocol/units.ts';
import { endpointsOnPastedLine } from '../../search/pastedEndpoints.ts';

export interface PacketRow {
  readonly text: string;
  /** Its end with the higher port, which is the one that connected. */
  readonly socket: Endpoint;
  /** Wireshark's number of the packet, from 1. */
  readonly number: number | undefined;
  readonly date: string | undefined;
  readonly timeOfDay: string | undefined;
}

/** Matches the TCP flags of a row. */
const FLAGS = / \[(?:SYN|FIN|RST|PSH|ACK)[,\]]| Flags \[/;
const TIME_OF_DAY = /(?<![\d:])\d\d:\d\d:\d\d\.\d{3}/;
const DATE = /\d{4}-\d\d-\d\d/;
const NUMBER = /^[-*>`| ]{0,8}(\d{1,10}) /;
const MAX_ROW_LENGTH = 400;

export function readPacketRow(line: string): PacketRow | undefined {
  if (!FLAGS.test(line)) return undefined;
  const text = line.slice(0, MAX_ROW_LENGTH).trim().replaceAll('\t', ' ');
  const [ephemeral] = endpointsOnPastedLine(text).sort((a, b) => b.endpoint.port - a.endpoint.port);
  const number = NUMBER.exec(text)?.[1];
  return (
    ephemeral && {
      text,
      socket: ephemeral.endpoint,
      number: number === undefined ? undefined : Number(number),
      date: DATE.exec(text)?.[0],
      timeOfDay: TIME_OF_DAY.exec(text)?.[0],
    }
  );
}

/** Reads the time of a row at a UTC offset. Without a date, it is on the day that is nearest to an instant. */
export function instantOf(
  { date, timeOfDay }: PacketRow,
  offsetMinutes: number,
  near: number,
): number | undefined {
  const at = Date.parse(`${date ?? '1970-01-01'}T${timeOfDay}Z`) - offsetMinutes * MINUTE_MS;
  if (Number.isNaN(at)) return undefined;
  return date ? at : at + Math.round((near - at) / DAY_MS) * DAY_MS;
}
