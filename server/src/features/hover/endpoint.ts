import { t } from '#translate';
import { hasSockets } from '../../correlation/connections/followConnection.ts';
import type { QuorumConnection } from '../../facts/links/connections.ts';
import { type Clock, correctedStepMs } from '../../log/clock.ts';
import { parseEndpoint } from '../../log/endpoint.ts';
import { type Instant, instant, type Stamp } from '../../log/instant.ts';
import { only } from '../../log/lists.ts';
import type { Token } from '../../log/token.ts';
import { formatMoment, offsetLabel } from '../../log/zone.ts';
import { escapeMarkdown, inlineCode, openLineLink, renderPhrases } from '../../output/markdownText.ts';
import { type PacketSelection, wiresharkFilter } from '../../protocol/wireshark.ts';
import { addressOwnerText } from '../../workspace/nodes/addressBook.ts';
import { type Display, lossRows, retransmissionCount } from './connectionFacts.ts';
import { connectionRows } from './connectionRows.ts';
import { countOf, type Ways, waysOf } from './connectionWays.ts';
import type { HoverContext } from './context.ts';
import type { OtherLogsInfo } from './otherLogsInfo.ts';
import { type Card, renderCard, type PopupRow } from './popup.ts';

type EndpointToken = Extract<Token, { kind: 'endpoint' }>;

const LOOPBACK = /^(?:127\.|(?:0:){7}1$)/;

/** Explains an endpoint on a 0-based line: whose it is, what happened to its connection, and a Wireshark filter. */
export function explainEndpoint(
  token: EndpointToken,
  line: number,
  stamp: Stamp | undefined,
  context: HoverContext,
): string {
  const { clock, otherLogs, dialect, popup } = context;
  const isDated = dialect.timeBase === 'utc' || dialect.timeBase === 'local';
  if (!otherLogs?.connection || stamp === undefined || !isDated) return renderCard(token.explanation, popup);
  const { connection: details } = otherLogs;
  // The lines of tcpmon and captures have no local time.
  const zone = (hasSockets(dialect) ? details.zone : undefined) ?? clock.zone.name;
  const display = displayOf(clock, zone, otherLogs, clock.toInstant(stamp));
  const connections = waysOf(details);
  const { rows, linkedRows, notes } = connectionRows(connections, details, display);
  const loopbackNotes = LOOPBACK.test(token.endpoint.host)
    ? [t("This is a loopback address. The same address in another host's logs refers to a different socket.")]
    : [];
  const about = details.quorum
    ? aboutQuorumConnection(details.quorum, display)
    : aboutAddress(token, connections, otherLogs);
  const peer = details.peer ?? parseEndpoint(only(connections)?.[0].to ?? '');
  const packets = { ends: [...(peer ? [peer] : []), details.end], ...details.window };
  const references = context.referencesLink?.(line, token.start);
  const footer = [
    ...(references ? [`[${t('References')}](${references})`] : []),
    ...filterTexts(packets, context),
  ];
  const zoneRemarks = hasSockets(dialect) ? [t('times in {0}', offsetLabel(details.at, zone))] : [];
  const content: Card = {
    ...about,
    links: [...(about.links ?? []), ...zoneRemarks],
    rows: [...about.rows, ...rows],
    linkedRows: [...linkedRows, ...(about.linkedRows ?? [])],
    notes: [...notes, ...loopbackNotes],
    ...(footer.length > 0 && { footer: footer.join(' · ') }),
  };
  return renderCard(content, popup);
}

function aboutQuorumConnection(connection: QuorumConnection, display: Display): Card {
  const { learner, start, loss } = connection;
  const opened = start && renderPhrases([display.linked(display.time(start.at, 's'), start)]);
  const lost = loss && escapeMarkdown(display.time(loss.from, 's'));
  const span = opened && lost ? t('{0} to {1}', opened, lost) : opened && t('opened at {0}', opened);
  return {
    title:
      learner === undefined
        ? t("A follower's connection to the leader")
        : t("Server {0}'s connection to the leader", learner),
    links: span ? [span] : [],
    rows: [],
    linkedRows: lossRows(connection, display),
  };
}

function aboutAddress(
  { explanation }: EndpointToken,
  connections: readonly Ways[],
  { server }: OtherLogsInfo,
): Card {
  const { title, rows, notes = [] } = explanation;
  const ownerRows: PopupRow[] = server ? [[t('Belongs to'), addressOwnerText(server)]] : [];
  const count = countOf(connections.flat().flatMap(({ retransmissions }) => retransmissions));
  return {
    title,
    remark: count > 0 ? retransmissionCount(count) : '',
    rows: [...ownerRows, ...rows.map(([label, value]): PopupRow => [label, value, 'optional'])],
    optionalNotes: notes,
  };
}

/** Shows times on the clock of the hovered log, and a date only for another day than that of its line. */
function displayOf(
  clock: Clock,
  zone: string,
  { nameOf, filterLink }: OtherLogsInfo,
  lineAt: Instant,
): Display {
  const written = (at: number): string[] =>
    formatMoment(instant(at + clock.offsetMs + correctedStepMs(clock, at)), zone).split(' ');
  const [lineDay] = written(lineAt);
  return {
    nameOf,
    time(at, precision) {
      const [day, exact = ''] = written(at);
      const time = precision === 's' ? exact.slice(0, 8) : exact;
      return day === lineDay ? time : `${day} ${time}`;
    },
    linked: (text, line) => (line && filterLink ? { text, link: openLineLink(line) } : { text }),
  };
}

/** Returns the links that copy a Wireshark filter. Without the editor's command, it is the filter itself. */
function filterTexts(packets: PacketSelection, { clock, otherLogs, frame }: HoverContext): string[] {
  const filter = wiresharkFilter(packets);
  if (filter === undefined) return [];
  const zone = escapeMarkdown(clock.zone.name);
  const filterLink = otherLogs?.filterLink;
  if (!filterLink)
    return [
      clock.zone.assumed
        ? t('Wireshark filter (assuming time zone {0}): {1}', zone, inlineCode(filter))
        : t('Wireshark filter: {0}', inlineCode(filter)),
    ];
  const link = `[${t('Copy Wireshark filter')}](${filterLink(packets)})`;
  return [
    clock.zone.assumed ? t('{0} (assuming time zone {1})', link, zone) : link,
    ...(frame === undefined ? [] : [`[${t('Copy filter for packet {0}', frame)}](${filterLink({ frame })})`]),
  ];
}
