import type { Diagnosed, OutageFinding } from '../../diagnosis/rule.ts';
import { endsProcess, isFaultLogged } from '../../diagnosis/traits.ts';
import type { Cluster } from '../../facts/cluster.ts';
import { readEvidence } from '../../facts/evidence.ts';
import { dataGapOf } from '../../facts/links/traffic/dataGap.ts';
import { figure, isFault, maxBy } from '../../facts/links/traffic/direction.ts';
import {
  type Direction,
  directionEvidence,
  directionText,
  type LinkTraffic,
  rankOf,
  trafficOf,
} from '../../facts/links/traffic/traffic.ts';
import { gcPausesOf } from '../../facts/pauses/serverPauses.ts';
import { hasGcLogAt } from '../../facts/pauses/gcEvidence.ts';
import type { DiagnosedIncident } from '../../incidents/classify.ts';
import { instant, lengthOf, type Span } from '../../log/instant.ts';
import type { Traffic, WithTraffic } from '../../protocol/traffic.ts';
import { mapConcurrently } from '../../reading/promises.ts';
import type { TaskControl } from '../../reading/yielder.ts';
import { toProtocolName } from './protocolCause.ts';

/** Describes the traffic on the connections that an incident lost. Rejects with the signal's reason. */
export async function incidentTraffic(
  { primary, outages }: DiagnosedIncident,
  cluster: Cluster,
  control: TaskControl,
): Promise<WithTraffic> {
  const all = await mapConcurrently([primary, ...outages], 1, (outage) => trafficOf(outage, cluster));
  const rank = (link: LinkTraffic): number => {
    const [first] = link.directions;
    if (!first) return Number.MAX_VALUE;
    // The cause rests on the connection of the primary outage.
    return link === all[0] && (isFault(first) || first.sign) ? -1 : rankOf(first);
  };
  const links = [...new Set(all)].flatMap((link) => link ?? []).sort((a, b) => rank(a) - rank(b));
  const traffic: Traffic[] = [];
  for (const { link, directions } of links)
    // A process that ends resets its connections, which says nothing new.
    if (link.timeout.waiter ?? !primary.cause.plannedRestart)
      for (const direction of directions)
        traffic.push(await describe(direction, link.timeout, cluster, control));
  const [main] = links;
  const { row: trafficGap, capturedLater = [] } = main ? await dataGapOf(main, cluster) : {};
  const isFolded = (traffic.length > 0 || trafficGap) && isShownByLine(primary.cause);
  const capturedOn = [...new Set(links.flatMap(({ captured }) => captured))].map(toProtocolName);
  return {
    ...(traffic.length > 0 && { traffic }),
    ...(trafficGap && { trafficGap }),
    ...(isFolded && { trafficFolded: true }),
    ...(capturedOn.length > 0 && { capturedOn }),
    ...(capturedLater.length > 0 && { capturedLaterOn: capturedLater.map(toProtocolName) }),
  };
}

/** Whether a logged line gives the cause, so that the traffic has nothing to decide. */
const isShownByLine = (cause: Diagnosed<OutageFinding>): boolean =>
  cause.certainty !== 'possible' && (isFaultLogged(cause) || endsProcess(cause));

async function describe(
  direction: Direction,
  timeout: Span,
  cluster: Cluster,
  control: TaskControl,
): Promise<Traffic> {
  const { from, to, outcome, figures } = direction;
  const span = { from: instant(timeout.from), to: instant(timeout.to) };
  const pause = maxBy(await gcPausesOf(from, span, { minMs: 0 }), lengthOf);
  const gcLog = (await hasGcLogAt(span.from, from)) ? from.gcLogs.at(-1)?.log : undefined;
  const gcLine = pause?.location ?? (gcLog && { uri: gcLog.uri, line: 0 });
  return {
    from: toProtocolName(from),
    to: toProtocolName(to),
    outcome,
    lostAt: timeout.to,
    words: directionText(direction),
    ...(direction.text === '' && { inconclusive: true }),
    lines: await readEvidence([directionEvidence(direction)], cluster, control),
    figures: [...figures, ...figure('longestGcPauseMs', 'sender', pause ? lengthOf(pause) : 0, gcLine)],
  };
}
