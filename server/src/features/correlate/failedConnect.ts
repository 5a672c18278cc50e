// A follower that failed to connect has no other end. Its leader's lines about other followers only look like one.
import type { Cluster } from '../../facts/cluster.ts';
import { type ConnectionTable, connectionsOf } from '../../facts/links/connections.ts';
import { recordOnLine } from '../../files/blockCache.ts';
import type { LogRecord } from '../../log/record.ts';
import type { LogHits, PivotHit } from '../../protocol/correlation.ts';
import { MINUTE_MS } from '../../protocol/units.ts';
import type { DatedLog } from '../../workspace/clocks/datedLogs.ts';

/** Returns the line to mark in a log, in place of the one that was chosen. Undefined if it has none. */
export type Substitute = (log: LogHits, chosen: number) => Promise<number | undefined>;

/** How many records on each side of the moment are tried. */
const MAX_RECORDS = 100;

/** Returns a {@link Substitute} for the logs of recent leaders, if a record reports a failure to connect to one. */
export async function substituteAfterFailedConnect(
  { uri = '', instant: at }: PivotHit,
  record: LogRecord,
  cluster: Cluster,
): Promise<Substitute | undefined> {
  const own = cluster.logs.find(({ log }) => log.uri === uri);
  const isFailure =
    record.kind === 'leader-unreachable' ||
    own?.log.dialect.servers?.linkEvent(record)?.kind === 'connect-failed';
  if (!isFailure) return undefined;
  const { ensemble, servers } = cluster;
  const table = await connectionsOf(cluster);
  const myid = ensemble.memberOf(uri)?.node.myid;
  const leaders = servers.filter(
    ({ periods, coverage }) =>
      coverage !== 'complete' ||
      periods.some(
        ({ role, from, to }) => role === 'leading' && from <= at + MINUTE_MS && at - MINUTE_MS <= to,
      ),
  );
  const leaderLogs = leaders.flatMap(({ logs }) => logs);

  return async ({ uri: logUri, nearest }, chosen) => {
    const dated = leaderLogs.find(({ log }) => log.uri === logUri);
    if (!dated) return chosen;
    const isAboutOther = (other: LogRecord): boolean =>
      isLossIn(table, logUri, other) || namesOtherServer(other, myid, cluster);
    const marked = await recordOnLine(dated.log, chosen);
    if (!marked || !isAboutOther(marked)) return chosen;
    return (await nearestRecord(dated, nearest?.line ?? chosen, at, isAboutOther))?.line;
  };
}

/** Whether a record reports the loss of a connection, which the failed attempt never was. */
const isLossIn = ({ ends }: ConnectionTable, uri: string, { line }: LogRecord): boolean =>
  ends.some(
    ({ side, lines }) => side === 'leader' && lines.some((other) => other.uri === uri && other.line === line),
  );

function namesOtherServer(
  { fields, message }: LogRecord,
  myid: number | undefined,
  { ensemble }: Cluster,
): boolean {
  const { peerMyid, address } = fields;
  if (typeof peerMyid === 'number') return peerMyid !== myid;
  const isOfLearner = /^(?:LearnerHandler|Sender)-/.test(String(fields['thread']));
  if (isOfLearner) return ensemble.addresses.serverAt(String(address ?? fields['thread']))?.myid !== myid;
  return ensemble.addresses.serversIn(message, myid).length > 0;
}

/** Finds the record that is nearest to an instant, going both ways from a line. */
async function nearestRecord(
  { log, clock }: DatedLog,
  line: number,
  at: number,
  isSkipped: (record: LogRecord) => boolean,
): Promise<LogRecord | undefined> {
  const firstFrom = async (nextLine: (record: LogRecord) => number): Promise<LogRecord[]> => {
    let record = await recordOnLine(log, line);
    for (let count = 0; record && count < MAX_RECORDS; count++) {
      if (!isSkipped(record)) return [record];
      record = await recordOnLine(log, nextLine(record));
    }
    return [];
  };
  const distanceMs = ({ stamp }: LogRecord): number => Math.abs(clock.toInstant(stamp) - at);
  const earlier = await firstFrom((record) => record.line - 1);
  const later = await firstFrom((record) => record.endLine + 1);
  return [...earlier, ...later].sort((a, b) => distanceMs(a) - distanceMs(b))[0];
}
