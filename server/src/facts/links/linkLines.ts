import type { Instant } from '../../log/instant.ts';
import { only } from '../../log/lists.ts';
import type { LogRecord } from '../../log/record.ts';
import type { LinkEvent } from '../../log/server.ts';
import type { LineLocation } from '../../protocol/incidents.ts';
import type { DatedLog } from '../../workspace/clocks/datedLogs.ts';
import type { Ensemble } from '../../workspace/nodes/ensemble.ts';
import { writersOf } from '../../workspace/nodes/logFacts.ts';
import { isOwnFault, readException } from '../../zookeeper/exceptions/readException.ts';
import { allRecords, MAX_EXCERPT_BYTES } from '../excerpts/shortExcerpts.ts';
import type { ScannedKind } from '../messages/logMessage.ts';
import { scannedRows } from '../messages/scannedRows.ts';

/**
 * A line about the connection between a leader and a learner. If it does not name its `writer` or `learner`,
 * they are inferred from other lines.
 */
export interface LinkLine extends LinkEvent, LineLocation {
  readonly at: Instant;
  /** The host part of `address`. */
  readonly host: string | undefined;
  /** The name of the node that wrote the line, if that is known. */
  readonly node: string | undefined;
}

/**
 * The message kinds about links between leader and learner. The scan may keep only a sample of them. The
 * note that warns the user of this is added in messages/readTroubles.ts, not here.
 */
const LINK_KINDS: readonly ScannedKind[] = [
  'learner-lost-leader',
  'leader-lost-learner',
  'learner-transaction-timeout',
  'learner-goodbye',
  'learner-protocol-error',
  'serving-began',
];

/** Reads the link events of some logs, in time order and without duplicates. Never rejects: an unreadable log is reported elsewhere. */
export async function readLinkLines(logs: readonly DatedLog[], ensemble: Ensemble): Promise<LinkLine[]> {
  const byLog: LinkLine[][] = [];
  for (const datedLog of logs) {
    const { log, clock } = datedLog;
    const lines: LinkLine[] = [];
    // Read a short log in full, because the scan skips stack frames. There, only the frames distinguish a
    // port check on the quorum port from a lost learner.
    const records = log.size <= MAX_EXCERPT_BYTES ? await allRecords(log) : [];
    for (const row of await scannedRows(datedLog, LINK_KINDS)) {
      // A line may have been pasted twice, once without its exception.
      const isFullCopy = ({ stamp, message, fields }: LogRecord): boolean =>
        stamp === row.stamp &&
        message === row.message &&
        fields['thread'] === row.fields['thread'] &&
        'exception' in fields;
      if (!row.fields['exception'] && records.some(isFullCopy)) continue;
      const event = log.dialect.servers?.linkEvent(records.find(({ line }) => line === row.line) ?? row);
      if (!event) continue;
      const { side, writer, learner, address } = event;
      // A leader that fails by itself, as on a full disk, shows nothing about its learner.
      const thrown = side === 'leader' && records.length > 0 && row.fields['exception'];
      const kind =
        thrown && isOwnFault(readException([String(thrown)])?.failure) ? 'not-a-learner' : event.kind;
      const host = address === undefined ? undefined : hostIn(address);
      const uri = log.uri;
      const line = row.line;
      const at = clock.toInstant(row.stamp);
      lines.push({ side, kind, writer, learner, address, line, uri, at, host, node: undefined });
    }
    byLog.push(lines);
  }
  const learnerAt = learnerLookup(byLog.flat(), ensemble);
  const lines = byLog.flatMap((logLines) =>
    withWriters(
      logLines.map((line) => ({ ...line, learner: line.learner ?? learnerAt(line) })),
      ensemble,
    ),
  );
  const copies = Map.groupBy(
    lines,
    ({ at, side, kind, address, learner, node }) =>
      `${at} ${side} ${kind} ${address ?? ''} ${learner ?? (address === undefined ? node : '') ?? ''}`,
  );
  return [...copies.values()].flatMap(([first]) => first ?? []).sort((a, b) => a.at - b.at);
}

/** `10.0.0.3` of `zk-3/10.0.0.3:41168`; undefined for the wildcard address. */
export function hostIn(address: string): string | undefined {
  const host = address
    .slice(address.lastIndexOf('/') + 1)
    .replace(/:\d{1,5}$/, '')
    .replace(/^\[|\]$/g, '');
  return /^[0.:]*$/.test(host) ? undefined : host;
}

export const isLocalhost = (host: string): boolean =>
  /^(?:127\.0\.0\.1|(?:0:){7}1|::1|localhost)$/.test(host);

/** Finds the myid for the address on a leader's line, from any line or file that links the two. */
function learnerLookup(
  lines: readonly LinkLine[],
  { addresses }: Ensemble,
): (line: LinkLine) => number | undefined {
  const linesWithIdAndHost = lines.filter(
    ({ learner, host }) => learner !== undefined && host !== undefined && !isLocalhost(host),
  );
  const idsByHost = new Map(
    [...Map.groupBy(linesWithIdAndHost, ({ host }) => host)].map(([host, hostLines]) => [
      host,
      [...new Set(hostLines.map(({ learner }) => learner))],
    ]),
  );
  return ({ side, address, host }) => {
    if (side !== 'leader' || address === undefined) return undefined;
    const owner = addresses.serverAt(address);
    const ids = idsByHost.get(host);
    return ids && !owner?.isServerEndpoint ? only(ids) : owner?.myid;
  };
}

/** Attributes the lines of one log to its server, unless the log mixes the lines of several servers. */
function withWriters(lines: readonly LinkLine[], ensemble: Ensemble): LinkLine[] {
  const uri = lines[0]?.uri ?? '';
  const node = ensemble.memberOf(uri)?.node;
  const isMixed =
    (node?.myid === undefined && new Set(lines.map(({ side }) => side)).size > 1) ||
    writersOf(ensemble.roster.factsByLog.get(uri)?.facts ?? []).length > 1 ||
    lines.some(({ side, learner }) => side === 'leader' && learner !== undefined && learner === node?.myid);
  return lines.map((line) => {
    const writer = line.writer ?? (isMixed ? undefined : node?.myid);
    // A server that ran with a wrong myid for a while still wrote the lines that have its own.
    const isOwn = writer === node?.myid && (!isMixed || writer !== undefined);
    return {
      ...line,
      writer,
      learner: line.side === 'learner' ? writer : line.learner,
      node: isOwn ? node?.name : undefined,
    };
  });
}
