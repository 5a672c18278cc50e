import { t } from '#translate';
import { capitalised, serverName } from '../../facts/names.ts';
import { type OutputBlock, listSection } from '../../output/blocks.ts';
import { evidenceQuote, type OutputStyle, quoteSection } from '../../output/incidentBlocks.ts';
import { pauseStatisticsText } from '../../output/pauseStatistics.ts';
import { roleLabel } from '../../protocol/member.ts';
import type { Report, ReportedPauses, ReportedServer } from '../../protocol/report.ts';
import { formatDelta, formatSpan } from '../../protocol/spans.ts';

/**
 * Builds the appendix: time zones and clocks, unread files, and details of each server. Its title flags
 * corrected clocks and unread files. `nameOf` gives the paths in its lists of files.
 */
export function appendixOf(report: Report, style: OutputStyle, nameOf: OutputStyle['nameOf']): OutputBlock {
  const { clocks, unread, servers, ensembles } = report;
  const { time } = style;
  const inEnsemble = ({ ensemble }: Pick<ReportedServer, 'ensemble'>, text: string): string =>
    ensembles.length > 1 && ensemble !== undefined ? `${ensemble} · ${text}` : text;
  const unreadHeading = unread.some(({ partly }) => partly) ? t('Files not fully read') : t('Files not read');
  const flags = [
    ...(clocks.some(({ offsetMs }) => offsetMs !== 0) ? [t('Clocks corrected')] : []),
    ...(unread.length > 0 ? [t('{0}: {1}', unreadHeading, unread.length)] : []),
  ];
  return {
    appendix: [t('Appendix'), ...flags].join(' · '),
    blocks: [
      ...clockSection(report, nameOf),
      ...listSection(
        unreadHeading,
        unread.map(({ uri, reason }) => t('{0}: {1}', nameOf(uri), reason)),
      ),
      ...listSection(
        t('Servers'),
        servers.map((server) =>
          inEnsemble(server, t('{0}: {1}', serverHeading(server), rolesText(server.roles, time))),
        ),
      ),
      ...listSection(
        t('GC pauses by server'),
        report.pauses.map((pauses) => inEnsemble(pauses, pausesText(pauses, time))),
      ),
      ...listSection(t('Connections'), report.connections.map(capitalised)),
      ...(report.incidents.length > 0 ? otherKeyLines(report, style) : []),
    ],
  };
}

/** Builds a table with one row for all logs that share a time zone and a clock correction. */
function clockSection({ clocks }: Report, nameOf: OutputStyle['nameOf']): OutputBlock[] {
  const logs = new Map<string, Set<string>>();
  for (const { uri, zone, reason, offsetMs } of clocks) {
    const key = `${zone} ${reason}\n${offsetMs === 0 ? '' : t('{0} (corrected)', formatDelta(offsetMs))}`;
    logs.set(key, (logs.get(key) ?? new Set<string>()).add(nameOf(uri)));
  }
  const rows = [...logs].map(([key, names]) => [[...names].join(t(', ')), ...key.split('\n')]);
  return rows.length === 0
    ? []
    : [
        { heading: t('Time zones and clock corrections') },
        { columns: [t('Log'), t('Time zone'), t('Clock offset')], rows },
      ];
}

function pausesText(
  { node: id, writerName: node = id, words, count, longest, statistics }: ReportedPauses,
  time: OutputStyle['time'],
): string {
  const inPeriod = longest
    ? longestPauseText(count, durationText(longest), time(longest.from), longest.text)
    : words;
  const text = statistics ? t('{0}. Whole GC log: {1}', inPeriod, pauseStatisticsText(statistics)) : inPeriod;
  return node === undefined ? text : t('{0}: {1}', node, text);
}

const longestPauseText = (count: number, length: string, time: string, text: string): string =>
  count === 1
    ? t('1 pause over 50 ms ({0} at {1}, {2})', length, time, text)
    : t('{0} pauses over 50 ms (longest {1} at {2}, {3})', count, length, time, text);

/** Formats the length of a span: `12.9 s`. */
export const durationText = ({ from, to }: { readonly from: number; readonly to: number }): string =>
  formatSpan(to - from < 1000 ? to - from : Math.round((to - from) / 100) * 100);

/** The key lines of all servers that no incident or problem quotes, in time order. */
export function otherKeyLines({ incidents, problems, servers }: Report, style: OutputStyle): OutputBlock[] {
  const alreadyQuoted = new Set(
    [...incidents, ...problems].flatMap(({ lines }) => lines.map(({ uri, line }) => `${uri}:${line}`)),
  );
  const quotes = servers
    .flatMap(({ lines }) => lines)
    .filter(({ uri, line }) => !alreadyQuoted.has(`${uri}:${line}`))
    .sort((a, b) => a.instant - b.instant)
    .map((line) => evidenceQuote(line, style));
  return quoteSection(t('Other key lines'), quotes);
}

const serverHeading = (server: ReportedServer): string =>
  [
    ...new Set([
      server.myid === undefined
        ? server.node
        : capitalised(serverName({ node: server.node, myid: server.myid })),
      server.node,
      server.address,
    ]),
  ]
    .filter(Boolean)
    .join(' · ');

/** The maximum number of roles in one sentence. */
const MAX_ROLES = 12;

function rolesText(roles: ReportedServer['roles'], time: (at: number) => string): string {
  if (roles.every(({ role }) => role === 'unknown'))
    return t('Its role during this time is not in the logs.');
  const roleTexts = roles.slice(0, MAX_ROLES).map(({ role, from, serving }, index) => {
    const isWaiting = !serving && ['leading', 'following', 'observing'].includes(role);
    const label = isWaiting ? t('{0} (not serving clients)', roleLabel(role)) : roleLabel(role);
    return index === 0 ? label : t('{0} from {1}', label, time(from));
  });
  const more = roles.length - roleTexts.length;
  if (more > 0) roleTexts.push(t('and {0} more role changes', more));
  return t('{0}.', capitalised(roleTexts.join(t('; '))));
}
