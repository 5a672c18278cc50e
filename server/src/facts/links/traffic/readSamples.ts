import { t } from '#translate';
import { recordingOf, withDataFilesAround } from '../../../files/captures/dataFilesAround.ts';
import { readingProblem } from '../../../files/logFile.ts';
import type { FieldSample } from '../../../log/connection.ts';
import { instant, type Span } from '../../../log/instant.ts';
import { portPattern } from '../../../log/ports.ts';
import type { LineLocation } from '../../../protocol/lineLocation.ts';
import { HOUR_MS } from '../../../protocol/units.ts';
import { blocksWhere } from '../../../reading/indexing/findBlocks.ts';
import { asLatin1, isPrinted } from '../../../reading/source/printedText.ts';
import { Yielder } from '../../../reading/yielder.ts';
import type { DatedLog } from '../../../workspace/clocks/datedLogs.ts';
import { nameOf } from '../../../workspace/rotation/rotation.ts';
import type { Omissions } from '../../omissions.ts';
import { type ByEnd, byEnd, type End } from './direction.ts';
import { type LostLink, lostSocketOf, type Observation } from './lostLink.ts';

const SOCKET_FIELDS = [
  'State',
  'RecvQ',
  'SendQ',
  'Rtt',
  'RetransNow',
  'RetransTotal',
  'BytesAcked',
  'BytesReceived',
  'SegsOut',
  'SegsIn',
  'Lastack',
  'Timer',
  'Retrans',
  'Mss',
] as const;
export const DROP_FIELDS = [
  'RxErrors',
  'RxDropped',
  'RxOverruns',
  'TxErrors',
  'TxDropped',
  'TxCarrier',
] as const;
export const VOLUME_FIELDS = ['IpInOctets', 'IpOutOctets'] as const;

export type Field = (typeof SOCKET_FIELDS | typeof DROP_FIELDS | typeof VOLUME_FIELDS)[number];

/** One second of a socket, of an interface or of a host. For an interface, `socket` is its name. */
export interface Sample extends Observation {
  readonly fields: Partial<Record<Field, LineLocation & { readonly text: string }>>;
}

/** What tcpmon recorded at one end, in time order. */
export interface EndSamples {
  readonly socket: readonly Sample[];
  readonly host: readonly Sample[];
}

/** Returns a numeric field. tcpmon itself writes 0 for what ss did not report. */
export const valueOf = (sample: Sample | undefined, field: Field): number =>
  Number.parseFloat(sample?.fields[field]?.text ?? '0');

/** The limits for one file and connection: about 100 MB to print from raw data, and 2 GB to search in an export. */
const MAX_PRINTED_BLOCKS = 1_500;
const MAX_EXPORTED_BLOCKS = 30_000;

/** The sockets to read, and the time for which they matter. */
type Sockets = Pick<LostLink, 'ports' | 'endAt' | 'timeout'>;

/** A sample with the recording that has it. Only that of a socket has an `end`. */
interface RecordedSample extends Sample {
  readonly end: End | undefined;
  readonly origin: string;
  readonly peer: string | undefined;
}

/** Reads some sockets and their hosts from tcpmon's data files and exports, in time order. */
export async function readSockets(
  logs: readonly DatedLog[],
  link: Sockets,
  span: Span,
  omissions: Omissions,
): Promise<RecordedSample[]> {
  const samples = new Map<string, RecordedSample>();
  for (const dated of await withDataFilesAround(logs, span)) {
    const { log, clock, node } = dated;
    const recording = recordingOf(log);
    const problem = await eachSample(dated, link, span, ({ stamp, host, subject, peer, values }, line) => {
      const at = clock.toInstant(stamp);
      const origin = `${recording} ${host}`;
      const end = peer === undefined ? undefined : link.endAt(subject, peer);
      if (at < span.from || at > span.to || (peer !== undefined && !end)) return;
      const socket = end === 'leader' && peer !== undefined ? peer : subject;
      const key = `${end ?? origin} ${subject} ${peer} ${stamp}`;
      const sample = samples.get(key) ?? { at, socket, end, origin, peer, fields: {} };
      for (const { name, value } of values)
        Object.assign(sample.fields, { [name]: { text: value, uri: log.uri, line } });
      samples.set(key, sample);
    }).catch(readingProblem);
    const name = [node, nameOf(log)].filter(Boolean).join(' ');
    if (problem !== undefined)
      omissions.add(
        t('{0} was not fully searched for TCP retransmissions ({1}).', name, problem),
        link.timeout,
      );
  }
  return [...samples.values()].sort((a, b) => a.at - b.at);
}

/** Reads both ends of a lost connection. */
export async function readSamples(
  logs: readonly DatedLog[],
  link: LostLink,
  span: Span,
  omissions: Omissions,
): Promise<ByEnd<EndSamples>> {
  const all = await readSockets(logs, link, span, omissions);
  const lostSocket = lostSocketOf(
    all.filter(({ end }) => end),
    link.timeout,
  );
  return byEnd((end) => {
    const own = all.filter((sample) => sample.end === end && sample.socket === lostSocket);
    const origins = new Set(own.map(({ origin }) => origin));
    // A closed socket lingers without its counters.
    const socket = own.filter((sample) => valueOf(sample, 'SegsOut') > 0 || valueOf(own[0], 'SegsOut') === 0);
    return { socket, host: all.filter((sample) => !sample.end && origins.has(sample.origin)) };
  });
}

/** Visits the wanted lines of a file, and returns why some are missing. Rejects with an I/O error. */
async function eachSample(
  { log, clock }: DatedLog,
  { ports, timeout }: Sockets,
  span: Span,
  visit: (sample: FieldSample, line: number) => void,
): Promise<string | undefined> {
  const timeIndex = await log.timeIndex();
  const { offsets, lines, range } = timeIndex;
  const from = clock.toStamp(instant(span.from));
  const to = clock.toStamp(instant(span.to));
  const port = portPattern(ports);
  const read = log.dialect.connections?.fields?.(port, SOCKET_FIELDS, [...DROP_FIELDS, ...VOLUME_FIELDS]);
  const inSpan = blocksWhere(timeIndex, (min, max) => min <= to && max >= from);
  const readAll = (): Promise<FieldSample[] | undefined> =>
    log.read(async (source) => {
      const printed = isPrinted(source) ? await source.withAddress?.(inSpan, port) : undefined;
      if (printed ? printed.length > MAX_PRINTED_BLOCKS : inSpan.length > MAX_EXPORTED_BLOCKS)
        return undefined;
      const found: FieldSample[] = [];
      const yielder = new Yielder();
      for (const block of printed ?? inSpan) {
        const offset = offsets[block] ?? 0;
        const bytes = new Uint8Array((offsets[block + 1] ?? offset) - offset);
        const text = asLatin1(bytes.subarray(0, await source.read(bytes, offset)));
        for (const sample of read?.(text) ?? [])
          found.push({ ...sample, line: (lines[block] ?? 0) + sample.line });
        await yielder.yieldIfDue();
      }
      return found;
    });
  const samples = await (log.decoded?.remember?.(`sockets ${ports.join()} ${from} ${to}`, readAll) ??
    readAll());
  if (!samples) return t('too many records per second');
  for (const sample of samples) visit(sample, sample.line);
  const [damage] = log.decoded ? await log.decoded.notes() : [];
  // No data file covers more than an hour, so damage at its end hides nothing later.
  const missingMs = timeout.to - (range ? clock.toInstant(range.max) : span.from);
  return damage !== undefined && missingMs > 0 && missingMs < HOUR_MS ? t('corrupt: {0}', damage) : undefined;
}
