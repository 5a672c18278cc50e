// Cuts captures and tcpmon data to the time around the findings. Each period gets a file, so that no gap is in one.
import { basename, dirname, join } from 'node:path';
import { captureHost } from '../files/captures/captureHost.ts';
import { recordingOf, withDataFilesAround } from '../files/captures/dataFilesAround.ts';
import { instant, type Span } from '../log/instant.ts';
import { portOf, portPattern, quorumPorts } from '../log/ports.ts';
import { bytesOfBlocks } from '../reading/records/block.ts';
import { bytesAt } from '../reading/source/byteSource.ts';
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
  return new RegExp(String.raw`${portPattern([...ports]).source}(?!\d)`);
}

/** The counters of the interfaces and the host. */
const COUNTERS = /^(?:nic|net)\b/;

/** Returns the text export of each host and period. Rejects with an I/O error or the signal's reason. */
export async function sharedSamples(
  logs: readonly DatedLog[],
  { traffic: periods, hasClientSockets }: Cut,
  roster: Roster,
  control: TaskControl,
): Promise<SharedText[]> {
  const sockets = socketPattern(roster, hasClientSockets);
  const isWanted = (line: string): boolean => sockets.test(line) || COUNTERS.test(line);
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
        lines: () => samplesIn(parts, period, isWanted, control),
      });
    }
  return files;
}

async function* samplesIn(
  parts: readonly DatedLog[],
  period: Span,
  isWanted: (line: string) => boolean,
  control: TaskControl,
): AsyncGenerator<string[]> {
  for (const { log, clock } of parts) {
    const timeIndex = await log.timeIndex(control);
    for (const block of blocksIn(timeIndex, clock, [period])) {
      const from = timeIndex.offsets[block] ?? 0;
      const bytes = await log.read((source) => bytesAt(source, from, bytesOfBlocks(timeIndex, block)));
      yield linesIn(bytes).filter(isWanted);
    }
  }
}
