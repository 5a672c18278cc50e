import { t } from '@vscode/l10n';
import { CannotAnswer } from '../../correlation/pivot.ts';
import { instant } from '../../log/instant.ts';
import { formatMoment } from '../../log/zone.ts';
import { byEnsemble, type EnsembleNodes, type Node, type NodeRole } from '../../protocol/nodes.ts';
import { formatSpan } from '../../protocol/spans.ts';
import { visibleText } from '../../protocol/visibleText.ts';
import { nodes } from '../servers/nodes.ts';
import { type ToolInput, textOf } from './input.ts';
import { placeOf, type ToolContext, readAll, unreadNote } from './question.ts';
import { joinWithinLimit, firstNotes, quotationNote } from './wording.ts';

/** Implements the `nodes` tool. */
export async function nodesAnswer(context: ToolContext, input: ToolInput): Promise<string> {
  await readAll(context);
  const answer = await nodes(context.snapshot, context.control.signal);
  const { nodes: all, notes } = answer;
  const wanted = textOf(input, 'server');
  const header = [quotationNote(), ...firstNotes(notes), unreadNote(context)];
  if (wanted !== undefined) {
    const found = all.filter((node) => matchesName(node, wanted));
    if (found.length === 0) throw new CannotAnswer(noSuchServer(wanted, all));
    return joinWithinLimit(
      header,
      found.flatMap((node) => [
        serverRow(context, node),
        ...node.roles.map((role) => roleRow(context, role, node)),
      ]),
      (omitted) => t('… {0} more. For a shorter time range, call incidents with "from" and "to"', omitted),
    );
  }
  if (all.length === 0)
    return [t('No server could be identified from these logs.'), ...header].join('\n').trim();
  return joinWithinLimit(
    header,
    byEnsemble(answer).flatMap((ensemble) => ensembleRows(context, ensemble)),
    (omitted) => t('… {0} more. For a shorter time range, call incidents with "from" and "to"', omitted),
  );
}

function ensembleRows(context: ToolContext, { cluster, nodes: all }: EnsembleNodes): string[] {
  const leaderRows = cluster.stretches.map(({ from, to, title, details, at }) =>
    visibleText(
      [
        `  ${formatMoment(instant(from), cluster.zone)}`,
        title,
        formatSpan(to - from),
        details,
        ...(at ? [placeOf(context, at)] : []),
      ].join('  '),
    ),
  );
  return [
    ...all.map((node) => serverRow(context, node)),
    ...(leaderRows.length === 0 ? [] : [t('Leaders'), ...leaderRows]),
  ];
}

function matchesName({ name, aliases, myid, addresses }: Node, wanted: string): boolean {
  const plain = wanted.trim().replace(/^(?:server|myid)[ =:.]*/i, '');
  const names = [name, ...aliases, ...addresses, ...(myid === undefined ? [] : [String(myid)])];
  return names.some((candidate) => candidate === plain || candidate === wanted);
}

const noSuchServer = (wanted: string, all: readonly Node[]): string =>
  t(
    'Unknown server {0}. Servers in the logs: {1}.',
    wanted,
    all.map(({ myid, name }) => myid ?? name).join(t(', ')),
  );

/**
 * Formats a server: `8 · node8 · 10.20.0.141 · ZooKeeper 3.8.0 · leader until shutdown · zk-8/zookeeper.log`.
 */
function serverRow(
  context: ToolContext,
  { ensemble, myid, name, addresses, versions, last, logs, conflicts }: Node,
): string {
  const parts = [
    ensemble,
    myid,
    name,
    ...addresses,
    ...versions.zookeeper.map((version) => `ZooKeeper ${version}`),
    ...versions.jdk.map((version) => `JDK ${version}`),
    last?.words,
    ...logs.slice(0, MAX_LOGS).map((uri) => placeOf(context, { uri })),
    ...(logs.length > MAX_LOGS ? [t('and {0} more', logs.length - MAX_LOGS)] : []),
    ...conflicts.map(({ words }) => words),
  ];
  return visibleText(parts.filter((part) => part !== undefined).join(' · '));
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
      ...(at ? [placeOf(context, at)] : []),
    ].join('  '),
  );
}
