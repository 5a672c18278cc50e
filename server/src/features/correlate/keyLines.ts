import { t } from '#translate';
import { hitOf } from '../../correlation/logAnswer.ts';
import type { ServerPause, Cluster } from '../../facts/cluster.ts';
import { namedLines, trafficAt, withServerNames } from '../../facts/links/capturedSilence.ts';
import { serverName } from '../../facts/names.ts';
import { isHeavyWriter, writerHighlight } from '../../facts/storage/writes.ts';
import { fileOf } from '../../files/partAt.ts';
import type { ClusterIncidents } from '../../incidents/incidents.ts';
import { instant, type Interval } from '../../log/instant.ts';
import type { Correlation, KeyLine } from '../../protocol/correlation.ts';
import type { LineLocation } from '../../protocol/incidents.ts';
import { isSameLine } from '../../protocol/lineLocation.ts';
import { isDebug, isError, LONG_PAUSE_MS } from '../../protocol/rankLogs.ts';
import { formatSpan } from '../../protocol/spans.ts';
import { recordAt } from '../../reading/records/recordAt.ts';
import type { TaskControl } from '../../reading/yielder.ts';
import { rankHighlights } from './highlights.ts';
import { findQuotedPacket } from './quotedPackets.ts';

const MAX_KEY_LINES = 5;
const MAX_HIGHLIGHTS = 9;

/** The importance of each type of line, on the same scale as `WEIGHTS` in highlights.ts. */
const WEIGHTS = {
  overlappingPause: 130,
  cause: 120,
  packets: 110,
  writer: 105,
  longPause: 96,
  incidentWarning: 48,
  incidentStep: 25,
  /** A line with a lower weight is not a key line. */
  minimum: 20,
};

/** The cluster, time range and pauses that key lines are chosen from. `at` is the pivot's instant. */
export interface KeyLineContext extends Pick<ClusterIncidents, 'cluster'> {
  readonly at: number;
  readonly window: Interval;
  /** The window, widened to the incident. */
  readonly span: Interval;
  readonly pauses: readonly ServerPause[];
}

interface KeyLineCandidate {
  readonly weight: number;
  readonly highlight: KeyLine;
}

/**
 * Chooses the lines that explain a moment: `highlights` by importance, and the best five as `keyLines` in
 * time order.
 */
export async function chooseKeyLines(
  answer: Correlation,
  context: KeyLineContext,
  control: TaskControl = {},
): Promise<Required<Pick<Correlation, 'highlights' | 'keyLines'>>> {
  const { pivot, scope, incident, writers = [] } = answer;
  const { cluster, span, at } = context;
  const queriedUris = new Set([pivot.uri, ...answer.logs.map(({ uri }) => uri)]);
  const pivotLine =
    pivot.uri === undefined || pivot.line === undefined ? undefined : { uri: pivot.uri, line: pivot.line };
  const candidates: KeyLineCandidate[] = [
    ...overlapCandidates(answer, context),
    ...packetCandidates(answer, context),
    ...writers
      .filter((writer) => isHeavyWriter(writer, context.window))
      .map((writer) => writerHighlight(writer, at))
      .map((line) => ({ weight: WEIGHTS.writer, highlight: { ...line, brief: line.title } })),
    ...rankHighlights(cluster, span, { instant: at, at: pivotLine }, notablePauses(context)),
    ...longPauseCandidates(answer, context),
    ...incidentCandidates(answer, context),
  ].filter(
    ({ highlight }) =>
      !isSameLine(highlight, pivotLine) && (scope.name !== 'open' || queriedUris.has(highlight.uri)),
  );
  const packet = findQuotedPacket(pivot, context.window, cluster);
  if (packet && (scope.name !== 'open' || [...queriedUris].some((uri) => uri && fileOf(uri) === packet.uri)))
    candidates.push({ weight: WEIGHTS.packets, highlight: packet });
  const ranked = deduplicate(candidates)
    .filter(({ weight, highlight }) => weight >= WEIGHTS.minimum && !isDebug(highlight.level))
    .sort((a, b) => b.weight - a.weight || Math.abs(a.highlight.deltaMs) - Math.abs(b.highlight.deltaMs))
    .slice(0, MAX_HIGHLIGHTS);
  const lines = await Promise.all(ranked.map(({ highlight }) => withRecord(highlight, cluster, control)));
  const isOverlap = (line: LineLocation): boolean => isSameLine(line, answer.overlappingPauses?.[0]);
  return {
    highlights: lines.filter((line) => isOverlap(line) || !isSameLine(line, incident?.cause.at)),
    keyLines: lines.slice(0, MAX_KEY_LINES).sort((a, b) => a.instant - b.instant),
  };
}

/** Keeps the first candidate for each line, with the greatest weight of any candidate for that line. */
function deduplicate(candidates: readonly KeyLineCandidate[]): KeyLineCandidate[] {
  const byLine = new Map<string, KeyLineCandidate>();
  for (const { weight, highlight } of candidates) {
    const key = `${highlight.uri} ${highlight.line}`;
    const first = byLine.get(key) ?? { weight, highlight };
    byLine.set(key, { ...first, weight: Math.max(weight, first.weight) });
  }
  return [...byLine.values()];
}

/**
 * Returns each server's pause or freeze that covers the pivot, or else its longest one if that lasted a
 * second or more.
 */
function notablePauses({ pauses, at }: KeyLineContext): ServerPause[] {
  const logged = pauses.filter((pause) => pause.location);
  return [...Map.groupBy(logged, ({ server }) => server.node).values()].flatMap(
    (pauses) =>
      pauses.find(({ from, to }) => from <= at && at <= to) ??
      pauses.find(({ from, to }) => to - from >= LONG_PAUSE_MS) ??
      [],
  );
}

/** Returns the fields of a key line that follow from its location and its time. */
function keyLineFields(
  { uri, line }: LineLocation,
  loggedAt: number,
  { cluster, at }: KeyLineContext,
): Omit<KeyLine, 'title' | 'text'> {
  const server = cluster.ensemble.memberOf(uri)?.node;
  return {
    uri,
    line,
    instant: loggedAt,
    deltaMs: loggedAt - at,
    count: 1,
    ...(server && { node: server.name }),
    ...(server?.myid === undefined ? {} : { myid: server.myid }),
  };
}

const loggingServerOf = ({ node, myid }: Pick<KeyLine, 'node' | 'myid'>): string | undefined =>
  node === undefined ? undefined : serverName({ node, myid });

function overlapCandidates(
  { overlappingPauses = [] }: Correlation,
  context: KeyLineContext,
): KeyLineCandidate[] {
  return overlappingPauses.map((pause) => {
    const line = keyLineFields(pause, pause.from, context);
    const server = loggingServerOf(line) ?? t('the JVM');
    const title = t('a pause on {0} {1}', server, pause.words);
    const weight = WEIGHTS.overlappingPause + Number(pause.sameServer);
    return { weight, highlight: { ...line, title, text: pause.text } };
  });
}

/**
 * Returns each server's longest GC pause, if it is long and missing from `context.pauses`. That list leaves
 * out servers whose logs show no role.
 */
function longPauseCandidates({ gc = [] }: Correlation, context: KeyLineContext): KeyLineCandidate[] {
  const knownPauseUris = new Set(context.pauses.map(({ location }) => location?.uri));
  return gc.flatMap(({ pauses }) => {
    const [pause] = pauses.toSorted((a, b) => b.to - b.from - (a.to - a.from));
    if (!pause || pause.to - pause.from < LONG_PAUSE_MS || pauses.some(({ uri }) => knownPauseUris.has(uri)))
      return [];
    const line = keyLineFields(pause, pause.from, context);
    if (line.instant > context.span.to || line.instant + pause.to - pause.from < context.span.from) return [];
    const title = t(
      '{0} paused for {1}',
      loggingServerOf(line) ?? t('the JVM'),
      formatSpan(pause.to - pause.from),
    );
    return [{ weight: WEIGHTS.longPause, highlight: { ...line, title, text: pause.text } }];
  });
}

/**
 * Chooses one packet for each verdict from a packet capture. It is the first retransmission on a link that
 * lost packets, or else the last data before the silence. A connection with measured traffic has its own rows.
 */
function packetCandidates(
  { packets = [], incident }: Correlation,
  context: KeyLineContext,
): KeyLineCandidate[] {
  const { cluster } = context;
  return packets
    .filter((verdict) => trafficAt(verdict, incident, cluster).length === 0)
    .flatMap((verdict) => {
      const lines = namedLines(verdict, cluster);
      const packet = (verdict.kind === 'process-stopped' ? undefined : lines[1]) ?? lines[0];
      if (!packet) return [];
      const highlight = {
        ...(verdict.node === undefined ? {} : { node: verdict.node }),
        ...keyLineFields(packet, packet.instant, context),
        title: withServerNames(verdict.words, verdict, cluster),
        brief: withServerNames(verdict.brief, verdict, cluster),
        text: packet.text,
      };
      return [{ weight: WEIGHTS.packets, highlight }];
    });
}

function incidentCandidates(
  { incident, packets }: Correlation,
  { span, at }: KeyLineContext,
): KeyLineCandidate[] {
  const captures = new Set(packets?.flatMap(({ lines }) => lines.map(({ uri }) => uri)));
  return (incident?.lines ?? []).flatMap((line) => {
    const isCause = isSameLine(line, incident?.cause.at);
    const isInSpan = span.from <= line.instant && line.instant <= span.to;
    // A packet verdict replaces all lines of its capture.
    if (captures.has(line.uri) || !(isCause || isInSpan)) return [];
    const isWarning = line.level === 'WARN' || isError(line.level);
    const weightByLevel = isWarning ? WEIGHTS.incidentWarning : WEIGHTS.incidentStep;
    const weight = isCause ? WEIGHTS.cause : weightByLevel;
    const title = line.title ?? '';
    // A line such as "FOLLOWING" does not explain itself.
    const brief = isWarning || title === '' ? {} : { brief: title };
    return [{ weight, highlight: { ...line, title, ...brief, deltaMs: line.instant - at, count: 1 } }];
  });
}

/** Adds the level and message of a line's record. The line is unchanged if its log cannot be read. */
async function withRecord(
  line: KeyLine,
  { logs, ensemble }: Cluster,
  control: TaskControl,
): Promise<KeyLine> {
  const dated = logs.find(({ log }) => log.uri === line.uri);
  if (!dated || dated.log.decoded) return line;
  const { log, clock } = dated;
  try {
    const timeIndex = await log.timeIndex(control);
    const record = await log.read((source) => recordAt(source, log.dialect, timeIndex, line.line));
    if (!record) return line;
    const { text, level } = hitOf(record, clock, instant(line.instant));
    const { named: _replaced, ...rest } = line;
    return ensemble.addresses.withNames({ ...rest, text, ...(level === undefined ? {} : { level }) });
  } catch {
    control.signal?.throwIfAborted();
    return line;
  }
}
