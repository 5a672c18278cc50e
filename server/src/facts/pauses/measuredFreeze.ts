// Holds a freeze that was inferred from a silent log against tcpmon data and captures.
import { t } from '#translate';
import { cached } from '../../log/cached.ts';
import { lengthOf, shift } from '../../log/instant.ts';
import { portOf } from '../../log/ports.ts';
import { PAUSE_TOLERANCE_MS } from '../../log/tolerances.ts';
import type { LineLocation } from '../../protocol/lineLocation.ts';
import { SECOND_MS } from '../../protocol/units.ts';
import { type Cluster, periodAt, type ServerPause } from '../cluster.ts';
import { lineLocationOf } from '../evidence.ts';
import { marksAround, samplingIntervalOf } from '../gaps/recordedMarks.ts';
import { findSourceGap } from '../gaps/sourceGap.ts';
import { capturesRuleOutFreeze } from '../links/capturedActivity.ts';
import { type End, isBroken } from '../links/traffic/direction.ts';
import { timedOutLinkIn } from '../links/traffic/lostLink.ts';
import type { Recording } from '../links/traffic/readCaptures.ts';
import { readSockets, type Sample, valueOf } from '../links/traffic/readSamples.ts';
import { FLAG_BYTES, riseOf, socketFlowOf } from '../links/traffic/socketFlow.ts';
import { type LinkTraffic, trafficOn } from '../links/traffic/traffic.ts';
import { installationOf } from '../setup/installation.ts';

const DEFAULT_CLIENT_PORT = 2181;
/** A sample is taken up to a second after its timestamp, and the start of a freeze is only estimated. */
const SAMPLE_SLACK_MS = 2 * SECOND_MS;

/** Returns the freeze, with its proof if there is one. Undefined if the network or one thread explains the silence. */
export async function checkInferredFreeze(
  freeze: ServerPause,
  cluster: Cluster,
): Promise<ServerPause | undefined> {
  const { server, from, to } = freeze;
  if (await capturesRuleOutFreeze(server, freeze, cluster)) return undefined;
  const link = timedOutLinkIn({ from, to: shift(to, PAUSE_TOLERANCE_MS) }, server, cluster);
  const traffic = link && (await trafficOn(link, cluster));
  const inbound = traffic?.directions.find((way) => way.to === server);
  const isHostStall = await didSamplingStop(freeze, cluster);
  const inferred = isHostStall ? { ...freeze, isOnlySilence: false } : freeze;
  if (!traffic || !inbound) return inferred;
  if (isBrokenOneWay(traffic)) return undefined;
  // A process that ended in its silence is only said to have stopped responding.
  if (inbound.outcome !== 'unread' || periodAt(server, to)?.role === 'down') return inferred;
  const location = await findUnreadClient(traffic, cluster);
  if (location) return { ...freeze, location, how: t('it read from neither its leader nor its clients') };
  return isHostStall ? inferred : undefined;
}

/** Whether only one direction failed. A server to which nothing gets through in time has nothing to reply to. */
export const isBrokenOneWay = ({ directions: [way, back] }: LinkTraffic): boolean =>
  isBroken(way) && back?.outcome === 'delivered';

const learnerSamplesOf = ({ recordings }: LinkTraffic): Recording[] =>
  recordings.filter(({ host, log }) => host === 'learner' && log.dialect.connections?.fields);

/** Finds a client's data that waited for the learner, if it read from no client. Other threads read those. */
const findUnreadClient = cached(
  async (traffic: LinkTraffic, cluster: Cluster): Promise<LineLocation | undefined> => {
    const { servers, timeout } = traffic.link;
    const port = (await installationOf(servers.learner, cluster)).client?.port ?? DEFAULT_CLIENT_PORT;
    const endAt = (local: string): End | undefined => (portOf(local) === port ? 'learner' : undefined);
    const span = { from: timeout.from + SECOND_MS / 2, to: timeout.to };
    const all = await readSockets(
      learnerSamplesOf(traffic),
      { ports: [port], endAt, timeout },
      span,
      cluster.omissions,
    );
    const clients = [
      ...Map.groupBy(
        all.filter(({ end }) => end),
        ({ peer }) => peer,
      ).values(),
    ];
    const wasRead = (samples: readonly Sample[]): boolean =>
      riseOf(samples, 'BytesReceived', span) - riseOf(samples, 'RecvQ', span) > FLAG_BYTES;
    if (clients.some(wasRead)) return undefined;
    // A running server does not read from a new client either, until the leader has confirmed its session.
    const served = clients.filter(([first]) => valueOf(first, 'BytesAcked') > FLAG_BYTES);
    const [backlog] = served.flatMap((samples) => socketFlowOf(samples, span).backlog ?? []);
    const line = backlog?.samples.at(-1)?.fields.RecvQ;
    return line && lineLocationOf(line);
  },
);

/** Whether tcpmon on the server's host skipped the time of a freeze, and no more. */
async function didSamplingStop(freeze: ServerPause, { logs, ensemble }: Cluster): Promise<boolean> {
  const samples = logs.filter(
    ({ log }) =>
      log.dialect.connections?.fields && ensemble.memberOf(log.uri)?.node.name === freeze.server.node,
  );
  if (samples.length === 0) return false;
  // An unreadable file is reported where it is measured.
  const marks = await marksAround(samples, freeze).catch(() => []);
  const gap = findSourceGap(marks, freeze, Math.max(lengthOf(freeze) / 2, 2 * samplingIntervalOf(marks)));
  if (gap?.kind !== 'hole') return false;
  return Math.max(Math.abs(gap.last.at - freeze.from), Math.abs(gap.next.at - freeze.to)) <= SAMPLE_SLACK_MS;
}
