import { t } from '#translate';
import type { Span } from '../../log/instant.ts';
import type { OutputBlock } from '../../output/blocks.ts';
import type { OutputStyle } from '../../output/incidentBlocks.ts';
import type { Report } from '../../protocol/report.ts';
import type { ClientLane } from '../../protocol/session.ts';

const MAX_LISTED = 5;

/** Builds a row for each client whose own log shows a disruption that no problem describes. */
export function clientSection(
  { clients, incidents, problems }: Report,
  { time }: OutputStyle,
): OutputBlock[] {
  const others = clients
    .map(({ name, disruptions }) => {
      const clientProblems = problems.filter(({ subject }) => subject === name);
      return {
        name,
        disruptions: disruptions.filter(
          ({ from, to, outcome }) =>
            outcome !== 'expired' || !clientProblems.some((problem) => overlaps(problem, { from, to })),
        ),
      };
    })
    .filter(({ disruptions }) => disruptions.length > 0)
    .sort((a, b) => (a.disruptions[0]?.from ?? 0) - (b.disruptions[0]?.from ?? 0));
  const heading =
    disruptionCount(others) < disruptionCount(clients) ? t('Other affected clients') : t('Affected clients');
  const rows = others.map(({ name, disruptions }) => [
    name,
    { time: time(Math.min(...disruptions.map(({ from }) => from))) },
    String(disruptions.length),
    String(disruptions.filter(({ outcome }) => outcome === 'expired').length),
    listFirstFew(disruptions.map((disruption) => causeOf(disruption, name, { incidents, problems }))),
    listFirstFew(
      incidents
        .filter((incident) => disruptions.some((disruption) => overlaps(disruption, incident)))
        .map(({ number }) => String(number)),
    ),
  ]);
  const columns = [
    t('Client'),
    t('First'),
    t('Disruptions'),
    t('Expired sessions'),
    t('Cause'),
    t('During incident'),
  ];
  return rows.length === 0 ? [] : [{ heading }, { columns, rows }];
}

const overlaps = (a: Span, b: Span): boolean => a.from <= b.to && a.to >= b.from;

/** Names the cause of a client's disruption as the report's blocks do: that of its problem, or else of its incident. */
function causeOf(
  disruption: ClientLane['disruptions'][number],
  client: string,
  { incidents, problems }: Pick<Report, 'incidents' | 'problems'>,
): string {
  const hasProblem = problems.some((problem) => problem.subject === client && overlaps(problem, disruption));
  const incident = incidents.findLast(
    (other) => overlaps(other, disruption) && other.affectedClients?.some(({ name }) => name === client),
  );
  return incident && !hasProblem ? incident.title : (disruption.plainLabel ?? disruption.label);
}

const disruptionCount = (clients: Report['clients']): number =>
  clients.flatMap(({ disruptions }) => disruptions).length;

function listFirstFew(texts: readonly string[]): string {
  const distinct = [...new Set(texts)];
  return [...distinct.slice(0, MAX_LISTED), ...(distinct.length > MAX_LISTED ? ['…'] : [])].join(t(', '));
}
