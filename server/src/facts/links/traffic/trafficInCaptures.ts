// Measures a lost connection in captures, and caches the result, since every question asks for that of each outage.
import { SECOND_MS } from '../../../protocol/units.ts';
import type { Omissions } from '../../omissions.ts';
import { type ByEnd, type End, ENDS, type Measurement } from './direction.ts';
import { measureCaptures } from './fromCaptures.ts';
import type { LostLink } from './lostLink.ts';
import { readCaptures, type Recording, stampsAround } from './readCaptures.ts';

interface CapturedTraffic {
  readonly packets: ByEnd<Measurement> | undefined;
  /** The ends whose captures cover the timeout. */
  readonly capturedAt: readonly End[];
}

export function trafficInCaptures(
  files: readonly Recording[],
  link: LostLink,
  omissions: Omissions,
): Promise<CapturedTraffic> {
  const { socket, quorumPorts, timeout } = link;
  const measure = async (): Promise<CapturedTraffic> => {
    const captures = await readCaptures(files, link, omissions);
    const covering = captures.filter(({ to }) => to >= timeout.to - SECOND_MS);
    return {
      packets: measureCaptures(captures, timeout),
      capturedAt: ENDS.filter((end) => covering.some(({ host = end }) => host === end)),
    };
  };
  const remember = files[0]?.log.decoded?.remember;
  // Without its socket, the connection is found by the servers' addresses, which other files can change.
  if (!remember || socket === undefined) return measure();
  const inputs = files.map(({ log, clock, host }) => [
    log.uri,
    log.fingerprint,
    host,
    stampsAround(timeout, clock),
  ]);
  const omittedBefore = omissions.count;
  return remember(
    `traffic ${JSON.stringify([socket, quorumPorts, timeout, inputs])}`,
    measure,
    () => omissions.count === omittedBefore,
  );
}
