import { t } from '#translate';
import { formatNameList, formatServerList } from '../../facts/names.ts';
import { wordingOf } from '../../facts/routine/acrossLogs.ts';
import type { Citation } from '../../facts/routine/actorCounts.ts';
import type { Flood } from '../../facts/routine/flood.ts';
import { floodText } from '../../facts/routine/floodText.ts';
import { messageLine } from '../../facts/routine/template.ts';
import { recordOnLine } from '../../files/blockCache.ts';
import { isFromOtherProgram } from '../../files/logFile.ts';
import { withoutActors } from '../../log/actors.ts';
import { only } from '../../log/lists.ts';
import type { IncidentLine } from '../../protocol/incidents.ts';
import { quoteLog } from '../../protocol/quoteLog.ts';
import type { UnusualFlood, UnusualRow } from '../../protocol/unusual.ts';
import { mapConcurrently } from '../../reading/promises.ts';
import { clientOfLog } from '../../workspace/clients/clientLog.ts';
import type { DatedLog } from '../../workspace/clocks/datedLogs.ts';
import { type Masker, maskerOf } from '../../workspace/masker.ts';
import { isOnlyServerId, processName } from '../../workspace/processName.ts';
import { nameOf } from '../../workspace/rotation/rotation.ts';
import type { Snapshot } from '../../workspace/snapshot.ts';
import { serverOf } from '../allLogs/sources.ts';
import type { SharedObservation, UnusualEvent } from './events.ts';
import { isFloodOfActors } from './floods.ts';
import { type LocatedObservation, textBefore } from './observations.ts';
import { shortText } from './unusualBlocks.ts';

const MAX_TEXT_LENGTH = 400;
const MAX_NAMED_SERVERS = 5;
const MAX_NAMED_HOSTS = 3;
const MAX_LINES = 3;

/** Reads the lines of an event, and words it. */
export async function rowOf(
  { members }: UnusualEvent,
  measured: Flood | undefined,
  snapshot: Snapshot,
): Promise<UnusualRow> {
  const [first] = members;
  const mask = maskerOf(snapshot);
  const shown = members.filter((found) => found === first || !isFloodOfActors(found)).slice(0, MAX_LINES);
  const start = measured ? (measured.leader?.first ?? measured.first) : first.citations[0];
  const cited = [
    { found: first, citation: start, count: measured ? 1 : first.count },
    ...shown.slice(1).map((found) => ({ found, citation: found.citations[0], count: found.count })),
    ...(first.kind === 'rate' ? [] : shown).flatMap((found) =>
      furtherCitations(found).map((citation) => ({ found, citation, count: 1 })),
    ),
  ].slice(0, MAX_LINES);
  const lines = await mapConcurrently(cited, 1, async ({ found, citation, count: similar }) => {
    const line = await lineOf(citation, found.message.template.text);
    // Without a leader, any line is a bystander's.
    const hiddenKind = measured && (measured.spread?.kind ?? 'session');
    const named =
      isFloodOfActors(found) && !measured?.leader
        ? withoutActors(mask(line.text), '…', hiddenKind)
        : (snapshot.forLog(line.uri).ensembleIfBuilt?.addresses.withClientNames(line.text) ?? line.text);
    return {
      ...line,
      ...(named !== line.text && { named }),
      ...(similar > 1 && !found.number && { count: similar }),
    };
  });
  const firstLine = lines[0] as IncidentLine;
  const flood = measured && withoutSecret(measured, firstLine.text, mask);
  const label = flood ? floodText(flood) : labelOf(first, firstLine.text, mask);
  // In a syslog of several hosts, each message begins with its host.
  const source =
    (first.origin.isCentral && firstLine.text.split(' ', 1)[0]) ||
    sourceOf(first.all, flood?.files, snapshot);
  const quoted = safeToCut(firstLine, snapshot);
  return {
    kind: first.kind === 'writer' || first.message.template.kind === 'transaction' ? 'znode' : first.kind,
    instant: start.at,
    label,
    ...((first.number ?? (first.kind === 'rate' || first.kind === 'stopped')) && { needsLabel: true }),
    source,
    words: `${source} · ${label} · ${quoteLog(isFloodOfActors(first) && !flood?.leader ? (quoted.named ?? quoted.text) : quoted.text)}`,
    text: shortText(quoted),
    count: flood?.count ?? members.reduce((sum, { count }) => sum + count, 0),
    lines,
    ...(flood && { flood: toProtocolFlood(flood) }),
  };
}

/** Leaves out the leader if it is part of a secret in its line. */
function withoutSecret(flood: Flood, text: string, mask: Masker): Flood {
  const value = flood.leader?.value ?? '';
  const { leader: _, ...rest } = flood;
  return text.includes(value) && !mask(text).includes(value) ? rest : flood;
}

const toProtocolFlood = ({ from, to, leader, spread, files }: Flood): UnusualFlood => ({
  from,
  to,
  logs: files.map(({ log }) => ({ uri: log.uri })),
  ...(leader && { most: { kind: leader.kind, value: leader.value, count: leader.during } }),
  ...(spread && {
    among: { kind: spread.kind, count: spread.count, ...(spread.atLeast && { atLeast: true }) },
  }),
});

/** Masks a line that its row cuts, because the cut may remove what identifies a secret. */
function safeToCut(line: IncidentLine, snapshot: Snapshot): IncidentLine {
  const { text, named } = line;
  const isCut = shortText(line).endsWith('…') || quoteLog(text).endsWith('…”');
  if (!isCut) return line;
  const mask = maskerOf(snapshot);
  return { ...line, text: mask(text), ...(named && { named: mask(named) }) };
}

/** Words a warning from an excerpt, which has nothing to be compared with. */
export function rowOfQuote(line: IncidentLine, snapshot: Snapshot): UnusualRow {
  const { node, myid, uri, instant } = line;
  const quoted = safeToCut(line, snapshot);
  const client = snapshot.ensembleIfBuilt?.clients?.find(({ id }) => id === node);
  const source =
    node === undefined ? snapshot.nameOf(uri) : (client?.name ?? formatServerList([{ node, myid }]));
  const label = t('quoted');
  const words = `${source} · ${label} · ${quoteLog(quoted.text)}`;
  return {
    kind: 'rare',
    instant,
    label,
    needsLabel: true,
    source,
    words,
    text: shortText(quoted),
    count: 1,
    lines: [line],
  };
}

/** The extreme value of a number, and the other values of a setting, also in other logs. */
const furtherCitations = (found: SharedObservation): Citation[] => [
  ...found.citations.slice(1),
  ...found.all
    .filter(({ message }) => wordingOf(message) !== wordingOf(found.message))
    .map(({ citations }) => citations[0]),
];

/** If the log can no longer be read, the line has the first message of its template. */
async function lineOf(
  { dated: { log, node }, line, at }: Citation,
  firstMessage: string,
): Promise<IncidentLine> {
  const record = await recordOnLine(log, line).catch(() => undefined);
  return {
    uri: log.uri,
    line,
    instant: at,
    ...(node !== undefined && { node }),
    ...(record?.level && { level: record.level }),
    text: record ? messageLine(record).slice(0, MAX_TEXT_LENGTH) : firstMessage,
  };
}

const formatNumber = (value: number): string => value.toLocaleString('en', { maximumFractionDigits: 3 });

/** The name of a field before its value. */
const FIELD_NAME = /(?<![\w.-])([a-z][\w.-]{0,30})["']?[=:] ?$/i;

function labelOf({ kind, number }: SharedObservation, text: string, mask: Masker): string {
  if (number) {
    const before = textBefore(number.measure, text);
    // A number is part of a secret if changing it leaves the masked text as it is.
    const isSecret = mask(text) === mask(`${before}1${text.slice(before.length)}`);
    if (isSecret) return t('other value');
    const name = FIELD_NAME.exec(mask(before))?.[1];
    return [name, formatNumber(number.usual), '→', formatNumber(number.extreme)].filter(Boolean).join(' ');
  }
  if (kind === 'rate') return t('more often');
  if (kind === 'stopped') return t('not logged again');
  return kind === 'new' ? t('new') : t('rare');
}

/** Names ZooKeeper's logs after their servers, a host's own after that host, and others after their process. */
function sourceOf(
  all: readonly LocatedObservation[],
  countedFiles: readonly DatedLog[] | undefined,
  snapshot: Snapshot,
): string {
  const logs = all.map(({ citations }) => citations[0].dated);
  // Every server has each transaction, whichever copy was collected.
  if (all[0]?.message.template.kind === 'transaction') return t('transaction');
  const nodes = [...new Set((countedFiles ?? logs).flatMap((dated) => serverOf(dated, snapshot) ?? []))];
  const hasPeers = logs.some(({ log }) =>
    snapshot.forLog(log.uri).ensembleIfBuilt?.roster.nodes.some(({ myid = 0 }) => myid > 0),
  );
  // A standalone server logs the id 0.
  const servers = nodes.map(({ name, myid }) => ({
    node: name,
    myid: hasPeers || myid !== 0 ? myid : undefined,
  }));
  const serverList =
    servers.length > MAX_NAMED_SERVERS ? t('{0} servers', servers.length) : formatServerList(servers);
  const others = all.flatMap(({ origin, citations: [{ dated }] }) => {
    const client = clientOfLog(dated.log.uri, snapshot.ensembleIfBuilt?.clients);
    if (client) return client.name;
    const isOfHost = origin.program === undefined && isFromOtherProgram(dated.log) && origin.host !== '';
    const isOfServer = isOfHost
      ? isOnlyServerId(processName(origin))
      : (origin.program ?? 'zookeeper') === 'zookeeper';
    return isOfServer && serverOf(dated, snapshot) ? [] : processName(origin) || nameOf(dated.log);
  });
  const names = [...(others.length < all.length ? [serverList] : []), ...new Set(others)];
  const hosts = [...new Set(all.map(({ origin }) => origin.statedHost ?? origin.host))].sort();
  if (names.length === 1 || hosts.includes('')) return only(names) ?? t('{0} logs', logs.length);
  return hosts.length > MAX_NAMED_HOSTS ? t('{0} hosts', hosts.length) : formatNameList(hosts);
}
