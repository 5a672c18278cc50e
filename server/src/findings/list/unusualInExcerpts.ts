import { type Cluster, isAnonymous } from '../../facts/cluster.ts';
import { textOfRecord } from '../../facts/evidence.ts';
import { type ExcerptRecord, excerptsOf } from '../../facts/excerpts/excerptRecords.ts';
import { whyHarmless } from '../../facts/messages/harmless.ts';
import { maskedText } from '../../facts/messages/repeatedWarnings.ts';
import type { Span } from '../../log/instant.ts';
import { weightOf } from '../../log/record.ts';
import type { Finding, IncidentLine } from '../../protocol/incidents.ts';

const MAX_LINES = 10;
/** A warning this close to a finding counts as one of its lines, in ms. */
const NEAR_FINDING_MS = 60_000;
/** A message that only reports a duration is routine below this, in ms. */
const MIN_DURATION_MS = 200;

/**
 * Finds the quoted warnings that belong to no finding. Excerpts are too short to show what is rare, but a person
 * has chosen each of their lines.
 */
export async function unusualInExcerpts(
  cluster: Cluster,
  findings: readonly Finding[],
  span: Span,
): Promise<IncidentLine[]> {
  if (findings.length === 0 || !cluster.coverage.isSparse) return [];
  const durationOf = ({ fields }: ExcerptRecord): number => Number(fields['durationMs'] ?? MIN_DURATION_MS);
  const isUnusual = (record: ExcerptRecord): boolean =>
    weightOf(record.level) >= weightOf('WARN') &&
    durationOf(record) >= MIN_DURATION_MS &&
    whyHarmless(record) === undefined &&
    span.from <= record.at &&
    record.at <= span.to &&
    !findings.some(
      ({ from, to }) => from - NEAR_FINDING_MS <= record.at && record.at <= to + NEAR_FINDING_MS,
    );
  const lines = (await excerptsOf(cluster))
    .flatMap(({ server, records }) =>
      server ? records.filter(isUnusual).map((record) => ({ server, record })) : [],
    )
    .sort(
      (a, b) =>
        weightOf(b.record.level) - weightOf(a.record.level) || durationOf(b.record) - durationOf(a.record),
    )
    .map(({ server, record }): IncidentLine => ({
      uri: record.uri,
      line: record.line,
      instant: record.at,
      text: textOfRecord(record),
      ...(!isAnonymous(server) && { node: server.node }),
      ...(server.myid !== undefined && { myid: server.myid }),
    }));
  return [...Map.groupBy(lines, ({ text }) => maskedText(text)).values()]
    .flatMap(([first]) => first ?? [])
    .slice(0, MAX_LINES);
}
