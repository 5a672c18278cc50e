import { allDatedLogs, hasDates, originalLogs } from '../../server/src/features/allLogs/sources.ts';
import { correlate } from '../../server/src/features/correlate/correlate.ts';
import { finishCorrelation } from '../../server/src/features/correlate/finishCorrelation.ts';
import { nodes } from '../../server/src/features/servers/nodes.ts';
import { clientLanes } from '../../server/src/features/sessions/clientLanes.ts';
import { eachRecordOfLog } from '../../server/src/files/eachRecordOfLog.ts';
import { incidents } from '../../server/src/findings/list/incidents.ts';
import { findIncidents } from '../../server/src/incidents/incidents.ts';
import type {
  ClientLane,
  Correlation,
  IncidentsAnswer,
  NodesAnswer,
} from '../../server/src/protocol/index.ts';
import { chunksOf } from '../../server/src/reading/records/eachRecord.ts';
import type { Snapshot } from '../../server/src/workspace/snapshot.ts';
import { CLIENT_EXPIRED, during, type Line, matching, MINUTE_MS } from './lines.ts';

/** The lines of one collection of logs, and the answers about them, as plain data. */
export interface Collection {
  lines: Line[];
  findings: IncidentsAnswer;
  nodes: NodesAnswer;
  clients: ClientLane[];
  correlations: { pivot: Line; answer: Pick<Correlation, 'incident' | 'keyLines' | 'still' | 'gc'> }[];
}

interface Options {
  /** The answer of Incidents, if it is already known. */
  readonly findings?: IncidentsAnswer;
  /** How many lines of each type to correlate. */
  readonly pivots?: number;
}

export const isLongPause = ({ pauseMs = 0 }: Line): boolean => pauseMs > 5_000;

/** Reads all lines into memory, and asks the engine about them. */
export async function readCollection(snapshot: Snapshot, options: Options = {}): Promise<Collection> {
  const lines = await readLines(snapshot);
  const { findings = await incidents(snapshot), pivots = 5 } = options;
  const collection: Collection = {
    lines,
    findings,
    nodes: await nodes(snapshot),
    clients: [],
    correlations: [],
  };
  for (const ensemble of await snapshot.ensembles())
    collection.clients.push(...(await clientLanes(ensemble, await findIncidents(ensemble), {})));
  for (const pivot of pivots > 0 ? choosePivots(collection, pivots) : []) {
    const hits = await correlate(snapshot, { uri: pivot.uri, line: pivot.line, provisional: false });
    collection.correlations.push({ pivot, answer: await finishCorrelation(hits, snapshot) });
  }
  return collection;
}

/** A starved server writes its lines up to this late. */
const MIN_STEP_MS = 20_000;

async function readLines(snapshot: Snapshot): Promise<Line[]> {
  const lines: Line[] = [];
  for (const { log, clock } of originalLogs(await allDatedLogs(snapshot, {}), snapshot).filter(hasDates)) {
    const format = log.recognition.format.id;
    if (log.decoded || log.dialect.describesState) continue;
    let latest = -Infinity;
    await log.read(async (bytes) => {
      for await (const batch of eachRecordOfLog(chunksOf(bytes), log))
        for (const { line, stamp, message, level, kind, fields } of batch) {
          if (!Number.isFinite(stamp)) continue;
          const instant = clock.toInstant(stamp);
          latest = Math.max(latest, instant);
          // After a step back that was not corrected, a line's time proves nothing.
          if (format === 'zookeeper' && latest - instant > MIN_STEP_MS) continue;
          const thread = String(fields['thread'] ?? '');
          const pauseMs = format === 'gc' && kind === 'pause' ? Number(fields['durationMs'] ?? 0) : 0;
          lines.push({
            uri: log.uri,
            line,
            instant,
            format,
            message,
            level,
            thread,
            logger: String(fields['class'] ?? ''),
            pauseMs,
          });
        }
    });
  }
  return lines.sort((a, b) => a.instant - b.instant);
}

const CLIENT_TROUBLE =
  /^(?:Client session timed out|Unable to read additional data from server|Session 0x\w+ for )/;

/** Samples the lines that a user would ask about: in incidents, after a client's trouble, and long pauses. */
function choosePivots({ lines, findings }: Collection, count: number): Set<Line> {
  const inIncidents = findings.incidents.flatMap((incident) => {
    const within = during(lines, incident, 0);
    return within[Math.floor(within.length / 2)] ?? [];
  });
  const lastTroubles = matching(lines, CLIENT_TROUBLE).filter(
    ({ instant }, index, all) => (all[index + 1]?.instant ?? Infinity) - instant >= MINUTE_MS,
  );
  return new Set(
    [inIncidents, lastTroubles, matching(lines, CLIENT_EXPIRED), lines.filter(isLongPause)].flatMap((all) =>
      all.filter((_, index) => index % Math.ceil(all.length / count) === 0),
    ),
  );
}
