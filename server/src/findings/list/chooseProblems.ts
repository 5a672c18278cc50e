import { chooseFindings, type Claim } from '../../diagnosis/chooseFindings.ts';
import { MAX_EVENT_MS } from '../../facts/state/history/logCoverage.ts';
import { fileOf } from '../../files/partAt.ts';
import type { IncidentsAnswer, ListedFinding, Problem } from '../../protocol/incidents.ts';

/** Lets `chooseFindings` decide which problems of further readings are `added` to an answer, and which are `kept`. */
export function chooseProblems(
  { incidents, problems }: Pick<IncidentsAnswer, 'incidents' | 'problems'>,
  readings: readonly (readonly Problem[])[],
): { added: Problem[]; kept: Problem[] } {
  const chosen = chooseFindings<ListedFinding>([...incidents, ...problems], readings, claimOf, MAX_EVENT_MS);
  const isChosen = (problem: Problem): boolean => chosen.has(problem);
  return { added: readings.flat().filter(isChosen), kept: problems.filter(isChosen) };
}

function claimOf(finding: ListedFinding): Claim {
  const { cause, lines } = finding;
  const servers = cause.servers.length > 0 ? cause.servers : lines;
  return {
    ...cause,
    isIncident: finding.findingType === 'incident',
    span: 'undated' in finding ? undefined : finding,
    servers: servers.flatMap(({ myid }) => myid ?? []),
    lines: [cause.at ?? [], lines].flat().map(({ uri, line }) => ({ uri: fileOf(uri), line })),
    showsExpiry: lines.some(({ text }) => /expir|lost/i.test(text)),
  };
}
