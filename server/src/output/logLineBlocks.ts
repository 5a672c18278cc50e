import { t } from '#translate';
import { PEER_UNREACHABLE, START_ATTEMPTS } from '../facts/messages/countedMessages.ts';
import { formatServerList } from '../facts/names.ts';
import { MAX_UNEXPLAINED, unexplainedPatterns } from '../findings/list/patterns.ts';
import { commandLink } from '../protocol/commandLink.ts';
import type { LogExtent, LogLineCount } from '../protocol/logLines.ts';
import { roleLabel } from '../protocol/member.ts';
import { PAGE_COMMANDS } from '../protocol/page.ts';
import { formatDuration } from '../protocol/spans.ts';
import type { Cell, LabelledField, OutputBlock } from './blocks.ts';
import { columnTime, countTable, minuteText, withEnsemble } from './countTable.ts';
import type { Findings } from './findings.ts';
import { locationText, type OutputStyle, quoteSection, textField } from './incidentBlocks.ts';

// What the logs say by themselves, without a diagnosis.

/** The servers of an ensemble come up within this time of each other. */
const START_SPREAD_MS = 60_000;

/** Whether a row has only what a normal start logs: a server cannot reach the peers that start after it. */
function isOfNormalStart({ id, from, to, ensemble }: LogLineCount, all: readonly LogLineCount[]): boolean {
  if (id !== PEER_UNREACHABLE) return id === START_ATTEMPTS;
  const starts = all.find((row) => row.id === START_ATTEMPTS && row.ensemble === ensemble);
  return starts !== undefined && from >= starts.from && to <= starts.from + START_SPREAD_MS;
}

/** Lays out the counted lines. Counts of excerpts mean nothing, and a first start is no trouble. */
export function logLineBlocks(findings: Findings, style: OutputStyle): OutputBlock[] {
  const { logLines: all = [], fromExcerpts, fromShortInput, ensembles } = findings;
  if (fromExcerpts || fromShortInput || all.every((row) => isOfNormalStart(row, all))) return [];
  const isRestart = ({ id, count, from, to, ensemble }: LogLineCount): boolean =>
    id === START_ATTEMPTS &&
    (to - from > START_SPREAD_MS ||
      count > (ensembles.find(({ name }) => name === ensemble)?.servers.length ?? 0));
  // After a restart, the peers that could not be reached may be of that time.
  const logLines = all.some(isRestart) ? all : all.filter((row) => !isOfNormalStart(row, all));
  const time = columnTime(findings, style);
  const countOf = ({ count, atLeast }: LogLineCount): string => `${atLeast ? '≥ ' : ''}${count}`;
  const hasWriters =
    ensembles.flatMap(({ servers }) => servers).length > 1 ||
    new Set(logLines.map((row) => row.loggedBy)).size > 2;
  // Every message gets a row before any gets a second.
  const firsts = [...Map.groupBy(logLines, ({ id }) => id.split('/')[0]).values()].flatMap((same) =>
    same.slice(0, 1),
  );
  const shown = new Set([...new Set([...firsts, ...logLines])].slice(0, style.maxRows));
  const cellsOf = (row: LogLineCount): Cell[] => [
    {
      text: row.label,
      command: commandLink(PAGE_COMMANDS.allLogs, {
        ...row.line,
        around: row.to,
        counted: { id: row.id, label: row.label },
      }),
    },
    { time: countOf(row) },
    { time: time(row.from) },
    { time: time(row.to) },
    { time: row.worstMs === undefined ? '' : formatDuration(row.worstMs) },
    hasWriters ? withEnsemble(row.loggedBy, row, findings) : '',
    // A compressed log would be named twice.
    {
      text: locationText(row.line, style).replace(/(?<!\.tar)(\.gz)!\/[^/]+(?=:)/, '$1'),
      command: commandLink(PAGE_COMMANDS.openLine, row.line),
    },
  ];
  const table = countTable(
    [t('Log lines'), t('Count'), t('First'), t('Last'), t('Worst'), t('Logged by'), t('Worst or last line')],
    logLines.filter((row) => shown.has(row)).map(cellsOf),
    logLines.filter((row) => !shown.has(row)).map((row) => `${row.label} ${countOf(row)}×`),
  );
  const isFolded = style.isBrief && findings.summary.length > 0;
  return isFolded ? [{ appendix: t('Log lines'), blocks: table }] : table;
}

/** Quotes the first line of each warning or error that nothing else in the answer accounts for. */
export const unexplainedBlocks = (findings: Findings, style: OutputStyle): OutputBlock[] =>
  quoteSection(
    t('Not explained'),
    unexplainedPatterns(findings)
      .slice(0, style.isFull ? undefined : MAX_UNEXPLAINED)
      .map(({ at, count, atLeast, template, from }) => ({
        location: locationText(at, style),
        count,
        atLeast,
        text: template,
        time: columnTime(findings, style)(from),
      })),
  );

/** Says which time the logs cover, and how each server's log ends. */
export function extentFields(findings: Findings, style: OutputStyle): LabelledField[] {
  const time = columnTime(findings, style);
  const endOf = ({ at, role }: LogExtent['lastLines'][number]): string => {
    if (at === undefined) return t('no log');
    return role ? t('{0} ({1})', time(at), roleLabel(role)) : time(at);
  };
  return (findings.extents ?? []).flatMap((extent) => {
    const { from, to, lastLines, refusedLater: later } = extent;
    const span = t('{0} to {1}', minuteText(from, style), minuteText(to, style));
    const ends = Array.from(Map.groupBy(lastLines, endOf), ([end, servers]) =>
      t('{0}: {1}', formatServerList(servers), end),
    );
    return [
      ...textField(t('Logs'), withEnsemble(`${span} · ${formatDuration(to - from)}`, extent, findings)),
      ...textField(t('Last line'), ends.join(' · ')),
      ...textField(
        t('Afterwards'),
        later && t('Clients logged a refused connection {0}×, last at {1}.', later.count, time(later.to)),
      ),
    ];
  });
}
