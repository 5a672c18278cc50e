import { joinRecurrences } from '../../findings/recurring/recurrences.ts';
import { summarise } from '../../findings/summary.ts';
import type { IncidentsAnswer } from '../../protocol/incidents.ts';
import type { Report } from '../../protocol/report.ts';

/** Merges the reports on several ensembles, and keeps each as a section. */
export function joinReports(
  parts: readonly [Report, ...Report[]],
  { ensembles, unread, totalOutages }: IncidentsAnswer,
): Report {
  const omissions = parts.flatMap((part) => part.omissions ?? []);
  const incidents = parts.flatMap((part) => part.incidents).sort((a, b) => a.number - b.number);
  const problems = parts.flatMap((part) => part.problems);
  const recurrences = joinRecurrences(parts, incidents);
  return {
    ...parts[0],
    summary: summarise({ incidents, problems, recurrences }),
    recurrences,
    from: Math.min(...parts.map(({ from }) => from)),
    to: Math.max(...parts.map(({ to }) => to)),
    incidents,
    ...(totalOutages !== undefined && parts.some((part) => part.totalOutages) && { totalOutages }),
    problems,
    patterns: parts.flatMap(({ patterns }) => patterns),
    logLines: parts.flatMap(({ logLines = [] }) => logLines),
    ensembles,
    changes: parts.flatMap(({ changes }) => changes),
    noWrites: parts.flatMap(({ noWrites = [] }) => noWrites),
    servers: parts.flatMap((part) =>
      part.servers.map((server) => ({ ...server, ensemble: part.ensembles[0]?.name })),
    ),
    serversWithoutLogs: parts.flatMap(({ serversWithoutLogs = [] }) => serversWithoutLogs),
    pauses: parts.flatMap((part) =>
      part.pauses.map((pauses) => ({ ...pauses, ensemble: part.ensembles[0]?.name })),
    ),
    clients: parts.flatMap(({ clients }) => clients),
    connections: parts.flatMap(({ connections }) => connections),
    clocks: parts.flatMap(({ clocks }) => clocks),
    ...(omissions.length > 0 && { omissions }),
    notes: parts.flatMap(({ notes }) => notes),
    unread,
    sections: [...parts],
  };
}
