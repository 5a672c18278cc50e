// Cuts captures and tcpmon data to the time around the findings. Each period gets a file, so that no gap is in one.
import { basename, dirname, join } from 'node:path';
import { captureHost } from '../files/captures/captureHost.ts';
import { recordingOf, withDataFilesAround } from '../files/captures/dataFilesAround.ts';
import { instant, type Span } from '../log/instant.ts';
import { portOf, portPattern, quorumPorts } from '../log/ports.ts';
import { bytesOfBlocks } from '../reading/records/block.ts';
import { bytesAt } from '../reading/source/byteSource.ts';
import { isPrinted } from '../reading/source/printedText.ts';
import type { TaskControl } from '../reading/yielder.ts';
import type { DatedLog } from '../workspace/clocks/datedLogs.ts';
import type { Roster } from '../workspace/nodes/roster.ts';
import { blocksIn, type Cut } from './cut.ts';
import { linesIn } from './selectLines.ts';
import type { SharedCapture, SharedText } from './sharedFile.ts';

export function sharedCaptures(
  { log, clock }: DatedLog,
  periods: readonly Span[],
  { signal }: TaskControl,
): SharedCapture[] {
  const { path = '', decoded } = log;
  return periods.map(({ from, to }) => ({
    path: path.replace(/\.(?:pcapng|pcap|cap)(\d*)$/, '.pcap$1'),
    leftOut: {},
    pcap: async (addressFor) => {
      const span = { from: clock.toStamp(instant(from)), to: clock.toStamp(instant(to)) };
      return decoded?.headersOnly?.({ span, addressFor, signal });
    },
  }));
}

const ELECTION_PORT = 3888;
const CLIENT_PORT = 2181;

/** Matches the samples of the sockets on the servers' ports. */
function socketPattern({ nodes }: Roster, hasClientSockets: boolean): RegExp {
  const traits = ['quorum', 'election', ...(hasClientSockets ? ['client'] : [])];
  const configured = nodes
    .flatMap(({ facts }) => facts)
    .flatMap(({ trait, value }) => (traits.includes(trait) && portOf(value)) || []);
  const ports = new Set([
    ...quorumPorts(configured),
    ELECTION_PORT,
    ...(hasClientSockets ? [CLIENT_PORT] : []),
  ]);
  return portPattern([...ports]);
}

/** The counters of the interfaces. */
const COUNTERS = String.raw`^nic\b`;
const BATCH_BLOCKS = 256;

/** Returns the text export of each host and period. Rejects with an I/O error or the signal's reason. */
export async function sharedSamples(
  logs: readonly DatedLog[],
  { traffic: periods, hasClientSockets }: Cut,
  roster: Roster,
  control: TaskControl,
): Promise<SharedText[]> {
  const sockets = socketPattern(roster, hasClientSockets);
  const files: SharedText[] = [];
  for (const recording of Map.groupBy(logs, ({ log }) => recordingOf(log)).values())
    for (const period of periods) {
      const parts = await withDataFilesAround(recording, period, control);
      const { path = '', decoded } = (recording[0] as DatedLog).log;
      const name = decoded ? `tcpmon-${captureHost(path).name}.txt` : basename(path);
      files.push({
        path: join(dirname(path), name),
        leftOut: {},
        ...(decoded && { hasTags: true }),
        lines: () => samplesIn(parts, period, sockets, control),
      });
    }
  return files;
}

async function* samplesIn(
  parts: readonly DatedLog[],
  period: Span,
  port: RegExp,
  control: TaskControl,
): AsyncGenerator<string[]> {
  const wanted = new RegExp(String.raw`${COUNTERS}|${port.source}(?!\d)`);
  for (const { log, clock } of parts) {
    const timeIndex = await log.timeIndex(control);
    const inPeriod = blocksIn(timeIndex, clock, [period]);
    for (let first = 0; first < inPeriod.length; first += BATCH_BLOCKS)
      yield await log.read(async (source) => {
        const batch = inPeriod.slice(first, first + BATCH_BLOCKS);
        // Most sockets are those of clients, and need not be printed.
        const blocks = (isPrinted(source) && (await source.withAddress?.(batch, port))) || batch;
        const lines: string[][] = [];
        for (const block of blocks) {
          const bytes = await bytesAt(source, timeIndex.offsets[block] ?? 0, bytesOfBlocks(timeIndex, block));
          lines.push(linesIn(bytes).filter((line) => wanted.test(line)));
        }
        return lines.flat();
      });
  }
}
