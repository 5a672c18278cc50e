// Measures a connection that fell silent in a capture, without any line of a server about it.
import { isQuorumPort, portOf } from '../../../log/ports.ts';
import type { Silence } from '../../../log/silenceFinder.ts';
import { SECOND_MS } from '../../../protocol/units.ts';
import type { DatedLog } from '../../../workspace/clocks/datedLogs.ts';
import { Omissions } from '../../omissions.ts';
import type { DatedSegment } from '../readSegments.ts';
import { type End, type Measurement, otherEnd } from './direction.ts';
import { measureCaptures } from './fromCaptures.ts';
import { pairCaptures } from './matchPackets.ts';
import { readCaptures } from './readCaptures.ts';

/** A silence, and the capture that shows it. */
export interface CapturedSilence extends Silence<DatedSegment> {
  readonly capture: DatedLog;
}

/** A connection that was closed sooner fell silent because of that, so the time before its close is measured. */
const MIN_OPEN_MS = 2 * SECOND_MS;
/** The timeout is unknown, and a close cannot pass a cut link. So this much of a silence stands for it. */
const MAX_MEASURED_MS = 7 * SECOND_MS;

/** Measures both directions until the silence or the connection ends, by the socket of their sender. */
export async function measureSilence(
  { silent, other, last, to, capture }: CapturedSilence,
  files: readonly DatedLog[],
  quorumPorts: readonly number[],
): Promise<Map<string, Measurement> | undefined> {
  const silentEnd: End = isQuorumPort(portOf(silent), quorumPorts) ? 'leader' : 'learner';
  const waiter = otherEnd(silentEnd);
  const endAt = (local: string, peer: string): End | undefined => {
    if (local === silent && peer === other) return silentEnd;
    return local === other && peer === silent ? waiter : undefined;
  };
  const recordings = files.map((file) => ({ ...file, host: undefined }));
  // The search for silences has reported the files that cannot be read.
  const all = await readCaptures(
    recordings,
    { endAt, timeout: { from: last.at, to, waiter } },
    new Omissions(),
  );
  // Pairing puts both captures on one clock, which may move the silence.
  const pair = pairCaptures(all);
  const captures = pair ? Object.values(pair.captures) : all;
  const packets = captures.flatMap((own) => own.packets);
  const from = packets.find(({ uri, line }) => uri === capture.log.uri && line === last.line)?.at ?? last.at;
  const closes = packets.filter(({ ends }) => ends).map(({ at }) => at);
  const until = Math.min(from + to - last.at, from + MAX_MEASURED_MS, ...closes);
  const since = until - from < MIN_OPEN_MS ? until - MAX_MEASURED_MS : from;
  const traffic = measureCaptures(captures, { from: since, to: until, waiter });
  return (
    traffic &&
    new Map([
      [silent, traffic[silentEnd]],
      [other, traffic[waiter]],
    ])
  );
}
