import type { IncidentLine, LinePlace } from '../protocol/incidents.ts';
import { recordAt } from '../reading/recordAt.ts';
import type { Pace } from '../reading/lines.ts';
import type { Place } from '../log/server.ts';
import { lineAt } from '../workspace/slices/sliceText.ts';
import { type Cluster, troublesBetween } from './cluster.ts';
import { lastFailure } from './failedStarts.ts';
import { allServers } from './leaders.ts';
import type { FoundIncident } from './patterns.ts';

/** Lines that are shown for one incident. */
const MOST_LINES = 8;

/** Those of them that tell of lost packets. */
const MOST_OF_PACKETS = 2;

/** The lines that prove an incident, in time order: its cause, who noticed, who took over, and the end. Rejects with the signal's reason. */
export async function proofOf(
  found: FoundIncident,
  cluster: Cluster,
  pace: Pace = {},
): Promise<IncidentLine[]> {
  const { first, outages, from, to } = found;
  const { servers, ensemble } = cluster;
  const places: LinePlace[] = [];
  const add = (at: LinePlace | undefined): void => {
    if (at && places.length < MOST_LINES && !places.some((one) => isSame(one, at))) places.push(at);
  };
  add(first.cause.at);
  add(lastFailure(first));
  if (found.writer) add({ uri: found.writer.first.uri, line: found.writer.first.line });
  for (const at of outages.flatMap(({ lostPackets }) => lostPackets ?? []).slice(0, MOST_OF_PACKETS)) add(at);
  for (const server of servers)
    for (const { is, of, uri, line } of troublesBetween(server, found))
      if (is === 'learner-silence' && of === first.server.myid) {
        add({ uri, line });
        break;
      }
  for (const outage of outages) {
    if (places.length >= MOST_LINES - 3) break;
    add(outage.cause.at ?? (await lineOf(outage.by.at, cluster, pace)));
  }
  const led = allServers(cluster).flatMap(({ periods }) =>
    periods.filter(({ role, from: begun }) => role === 'leading' && begun >= from && begun <= to),
  );
  // Who leads after the loss of one follower belongs to another incident.
  if (found.kind !== 'follower-lost' || outages.length > 1)
    for (const { at } of led.slice(0, 2)) add(await lineOf(at, cluster, pace));
  const back = first.server.periods.find(
    (period) => period.serves !== undefined && period.serves >= first.to,
  );
  if (back) add(await lineOf(back.at, cluster, pace));
  const lines = await Promise.all(places.map((at) => describe(at, cluster, pace)));
  return lines
    .flatMap((line) => (line ? ensemble.addresses.withNames(line) : []))
    .sort((a, b) => a.instant - b.instant);
}

const isSame = (a: LinePlace, b: LinePlace): boolean => a.uri === b.uri && a.line === b.line;

async function lineOf(
  place: Place | undefined,
  { logs }: Cluster,
  pace: Pace,
): Promise<LinePlace | undefined> {
  if (!place) return undefined;
  const { uri, line, byteOffset } = place;
  if (line !== undefined) return { uri, line };
  const log = logs.find((one) => one.log.uri === uri)?.log;
  return log && { uri, line: await lineAt(log, await log.fences(pace), byteOffset, pace.signal) };
}

/** A line with what stands on it; undefined where it cannot be read any more. */
async function describe(
  { uri, line }: LinePlace,
  { logs, ensemble }: Cluster,
  pace: Pace,
): Promise<IncidentLine | undefined> {
  const found = logs.find((one) => one.log.uri === uri);
  if (!found) return undefined;
  const node = ensemble.memberOf(uri)?.node;
  const { log, clock } = found;
  try {
    const fences = await log.fences(pace);
    const record = await log.read((source) => recordAt(source, log.dialect, fences, line));
    if (!record || !Number.isFinite(record.stamp)) return undefined;
    return {
      uri,
      line,
      instant: clock.toInstant(record.stamp),
      ...(node && { node: node.name }),
      ...(node?.myid === undefined ? {} : { myid: node.myid }),
      ...(record.level === undefined ? {} : { level: record.level }),
      text: [record.message.trim(), record.fields['exception']].filter(Boolean).join(' ').slice(0, 300),
    };
  } catch {
    pace.signal?.throwIfAborted();
    return undefined;
  }
}
