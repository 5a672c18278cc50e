// The exits that Docker reports of containers to which no log belongs.
import { fileOf } from '../../files/partAt.ts';
import type { Cluster, Server } from '../cluster.ts';
import { isServerUnit } from '../ends/endReport.ts';
import { labelOfLog, type LocatedStatement } from './containers.ts';
import { isFailure } from './finalEnds.ts';
import { endsWithLabel, hasSameId } from './matchStatements.ts';
import { endedBeforeLogs, readDescriptions, statementsInFile } from './readContainers.ts';

/** Finds the failed containers that may matter, but that no finding can use. */
export async function strayExitsOf(cluster: Cluster): Promise<LocatedStatement[]> {
  const { servers, logs, otherLogs = [], ensemble } = cluster;
  // Without any server log, the descriptions are findings of their own.
  if (servers.length === 0) return [];
  const used = new Set(servers.flatMap(usedStatementsOf).map(({ name }) => name));
  const serverLogs = servers.flatMap((server) => server.logs);
  const labelled = serverLogs.map(({ log }) => log).filter((log) => labelOfLog(log) !== undefined);
  const files = new Map(labelled.map((log) => [fileOf(log.uri), log.sharedFile?.() ?? log]));
  const printed = await Promise.all(
    [...files.values()].map((file) => statementsInFile(file).catch(() => [])),
  );
  const failures = [...printed.flat(), ...(await readDescriptions(ensemble))].filter(
    (statement) => isFailure(statement) && !used.has(statement.name),
  );
  if (failures.length === 0) return [];
  const otherLabels = [
    ...[...logs, ...otherLogs].filter(({ log }) => !labelled.includes(log)).map(({ log }) => labelOfLog(log)),
    ...ensemble.roster.attachments.map(({ stated }) => stated?.isLabel && stated.host),
  ].flatMap((label) => label || []);
  const stray: LocatedStatement[] = [];
  for (const statement of failures) {
    const { name, kind } = statement;
    const hasOtherLog = otherLabels.some((label) => name === label || endsWithLabel(name, label));
    if (hasOtherLog || (await endedBeforeLogs(statement, serverLogs))) continue;
    if (kind === 'event' || mayDescribeServer(statement, cluster)) stray.push(statement);
  }
  return [...new Map(stray.map((statement) => [statement.name, statement])).values()];
}

/** A container that runs again belongs to its log, although its end may have no time. */
const usedStatementsOf = ({ container, containerEnds = [] }: Server): LocatedStatement[] => [
  ...containerEnds.map(({ statement }) => statement),
  ...(container?.statements ?? []).filter(({ kind, isRestarted }) => kind === 'event' || isRestarted),
];

/** A list of all containers has those of other programs, and the same service of other projects. */
function mayDescribeServer(statement: LocatedStatement, { servers, ensemble }: Cluster): boolean {
  const hosts = ensemble.roster.nodes.flatMap(({ facts }) =>
    facts.flatMap(({ trait, value }) => (trait === 'host' ? value : [])),
  );
  const isOfOtherProject = servers.some(({ container }) => {
    const { label, wholeName } = container ?? {};
    if (label === undefined || !endsWithLabel(statement.name, label)) return false;
    return wholeName === undefined ? hasSameId(statement, hosts) === false : wholeName !== statement.name;
  });
  const isAnyUndescribed = servers.some(({ container }) => container?.wholeName === undefined);
  const isIdentifiedAsOther = hasSameId(statement, hosts) === false;
  return !isOfOtherProject && (isServerUnit(statement.name) || (isAnyUndescribed && !isIdentifiedAsOther));
}
