import { t } from '#translate';
import { CannotAnswer } from '../../correlation/pivot.ts';
import { instant } from '../../log/instant.ts';
import { formatMoment } from '../../log/zone.ts';
import { byEnsemble, type EnsembleNodes, type Node, type NodeRole } from '../../protocol/nodes.ts';
import { loadTexts, type ServerLoad } from '../../protocol/serverLoad.ts';
import { formatSpan } from '../../protocol/spans.ts';
import { visibleText } from '../../protocol/visibleText.ts';
import { nodes } from '../servers/nodes.ts';
import { withLoads } from '../servers/serverLoads.ts';
import { joinWithinLimit, limitedNotes, untrustedTextNote } from './answerText.ts';
import { type ToolInput, stringArgument } from './input.ts';
import { formatLocation, type ToolContext, finishReading, unreadNote } from './toolContext.ts';

/** Implements the `nodes` tool. */
export async function nodesAnswer(context: ToolContext, input: ToolInput): Promise<string> {
  await finishReading(context);
  const { snapshot, control } = context;
  const answer = await withLoads(await nodes(snapshot, control.signal), snapshot, control.signal);
  const { nodes: servers, notes } = answer;
  const serverQuery = stringArgument(input, 'server');
  const header = [untrustedTextNote(), ...limitedNotes(notes), unreadNote(context)];
  if (serverQuery !== undefined) {
    const matches = servers.filter((node) => matchesName(node, serverQuery));
    if (matches.length === 0) throw new CannotAnswer(unknownServerText(serverQuery, servers));
    return joinWithinLimit(
      header,
      matches.flatMap((node) => [
        serverRow(context, node),
        ...node.roles.map((role) => roleRow(context, role, node)),
      ]),
      (omitted) => t('… {0} more. For a shorter time range, call incidents with "from" and "to"', omitted),
    );
  }
  if (servers.length === 0)
    return [t('No server could be identified from these logs.'), ...header].join('\n').trim();
  return joinWithinLimit(
    header,
    byEnsemble(answer).flatMap((ensemble) => ensembleRows(context, ensemble)),
    (omitted) => t('… {0} more. For a shorter time range, call incidents with "from" and "to"', omitted),
  );
}

function ensembleRows(context: ToolContext, { cluster, nodes: servers }: EnsembleNodes): string[] {
  const leaderRows = cluster.stretches.map(({ from, to, title, details, at }) =>
    visibleText(
      [
        `  ${formatMoment(instant(from), cluster.zone)}`,
        title,
        formatSpan(to - from),
        details,
        ...(at ? [formatLocation(context, at)] : []),
      ].join('  '),
    ),
  );
  return [
    ...servers.map((node) => serverRow(context, node)),
    ...(leaderRows.length === 0 ? [] : [t('Leaders'), ...leaderRows]),
  ];
}

function matchesName({ name, aliases, myid, addresses }: Node, serverQuery: string): boolean {
  const withoutPrefix = serverQuery.trim().replace(/^(?:server|myid)[ =:.]*/i, '');
  const names = [name, ...aliases, ...addresses, ...(myid === undefined ? [] : [String(myid)])];
  return names.some((candidate) => candidate === withoutPrefix || candidate === serverQuery);
}

const unknownServerText = (serverQuery: string, servers: readonly Node[]): string =>
  t(
    'Unknown server {0}. Servers in the logs: {1}.',
    serverQuery,
    servers.map(({ myid, name }) => myid ?? name).join(t(', ')),
  );

/**
 * Formats a server: `8 · node8 · 10.20.0.141 · ZooKeeper 3.8.0 · leader at the end of its log · zk-8/zookeeper.log`.
 */
function serverRow(
  context: ToolContext,
  { ensemble, myid, name, addresses, versions, last, load, zone, logs, conflicts }: Node,
): string {
  const parts = [
    ensemble,
    myid,
    name,
    ...addresses,
    ...versions.zookeeper.map((version) => `ZooKeeper ${version}`),
    ...versions.jdk.map((version) => `JDK ${version}`),
    last?.words,
    load && loadText(load, zone?.name ?? 'UTC'),
    ...logs.slice(0, MAX_LOGS).map((uri) => formatLocation(context, { uri })),
    ...(logs.length > MAX_LOGS ? [t('and {0} more', logs.length - MAX_LOGS)] : []),
    ...conflicts.map(({ words }) => words),
  ];
  return visibleText(parts.filter((part) => part !== undefined).join(' · '));
}

function loadText(load: ServerLoad, zone: string): string {
  const time = load.instant === undefined ? t('unknown') : formatMoment(instant(load.instant), zone);
  const remarks = [t('{0}: {1}', t('Measured'), time), t('latency min/avg/max since start')];
  return `${loadTexts(load).join(t(', '))} (${remarks.join(t('; '))})`;
}

/** The maximum number of logs listed for one server. */
const MAX_LOGS = 4;

function roleRow(
  context: ToolContext,
  { from, to, role, epoch, at, note }: NodeRole,
  { zone }: Node,
): string {
  return visibleText(
    [
      `  ${formatMoment(instant(from), zone?.name ?? 'UTC')}`,
      role,
      formatSpan(to - from),
      ...(epoch === undefined ? [] : [`epoch ${epoch}`]),
      ...(note === undefined ? [] : [note]),
      ...(at ? [formatLocation(context, at)] : []),
    ].join('  '),
  );
}
