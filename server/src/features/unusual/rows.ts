import { t } from '@vscode/l10n';
import { formatServerList } from '../../facts/names.ts';
import { messageLine } from '../../facts/routine/template.ts';
import { recordOnLine } from '../../files/blockCache.ts';
import { folderOwnerOf } from '../../files/genericFolder.ts';
import { only } from '../../log/listsBy.ts';
import { Shape } from '../../log/templates/shape.ts';
import type { IncidentLine } from '../../protocol/incidents.ts';
import { quoteLog } from '../../protocol/quoteLog.ts';
import type { UnusualRow } from '../../protocol/unusual.ts';
import { mapConcurrently } from '../../reading/promises.ts';
import type { DatedLog } from '../../workspace/clocks/datedLogs.ts';
import { nameOf } from '../../workspace/rotation/rotation.ts';
import type { Snapshot } from '../../workspace/snapshot.ts';
import { serverOf } from '../merge/sources.ts';
import { wordingOf } from '../../facts/routine/acrossLogs.ts';
import { MAX_LINES, type SharedObservation, type UnusualEvent } from './events.ts';
import type { Citation } from './observations.ts';

const MAX_TEXT_LENGTH = 400;
const MAX_NAMED_SERVERS = 5;

/** Reads the lines of an event, and words it. */
export async function rowOf({ shown, count }: UnusualEvent, snapshot: Snapshot): Promise<UnusualRow> {
  const [first] = shown;
  const cited = [
    ...shown.map((found) => ({ found, citation: found.citations[0], count: found.count })),
    ...shown.flatMap((found) => furtherCitations(found).map((citation) => ({ found, citation, count: 1 }))),
  ].slice(0, MAX_LINES);
  const lines = await mapConcurrently(
    cited,
    1,
    async ({ found: { message, number }, citation, count: similar }) => {
      const line = await lineOf(citation, message.template.text);
      const named =
        snapshot.forLog(line.uri).ensembleIfBuilt?.addresses.withClientNames(line.text) ?? line.text;
      return {
        ...line,
        ...(named !== line.text && { named }),
        ...(similar > 1 && !number && { count: similar }),
      };
    },
  );
  const label = labelOf(first, lines[0]?.text ?? '');
  const source = sourceOf(
    first.all.map(({ citations }) => citations[0].dated),
    snapshot,
  );
  return {
    kind: first.kind === 'writer' || first.message.template.kind === 'transaction' ? 'znode' : first.kind,
    instant: first.citations[0].at,
    label,
    source,
    words: `${source} · ${label} · ${quoteLog(lines[0]?.text ?? '')}`,
    count,
    lines,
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

function labelOf({ kind, number }: SharedObservation, text: string): string {
  if (number) {
    const offset = new Shape().readText(text).offsets[number.measure - 1];
    const name = FIELD_NAME.exec(Buffer.from(text).toString('utf8', 0, offset))?.[1];
    return [name, formatNumber(number.usual), '→', formatNumber(number.extreme)].filter(Boolean).join(' ');
  }
  if (kind === 'rate') return t('more often');
  if (kind === 'writer') return t('other session');
  if (kind === 'stopped') return t('last time');
  return kind === 'new' ? t('new') : t('rare');
}

/** Names the servers on whose hosts some logs were written, and the other logs by their folder or file. */
function sourceOf(logs: readonly DatedLog[], snapshot: Snapshot): string {
  const nodes = [...new Set(logs.flatMap((dated) => serverOf(dated, snapshot) ?? []))];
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
  const others = logs
    .filter((dated) => !serverOf(dated, snapshot))
    .map(({ log }) => [log.path && folderOwnerOf(log.path), nameOf(log)].filter(Boolean).join('/'));
  const names = [...(servers.length > 0 ? [serverList] : []), ...new Set(others)];
  return only(names) ?? t('{0} logs', logs.length);
}
