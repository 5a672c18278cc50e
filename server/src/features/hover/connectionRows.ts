// What the hover on an address says about its connections: none, one or several.
import { t } from '#translate';
import { connectionFacts, type Display, logNamesText, retransmissionCount } from './connectionFacts.ts';
import { countOf, type Ways } from './connectionWays.ts';
import type { Card, PopupRow } from './popup.ts';
import type { ConnectionDetails } from './queryConnection.ts';

/** The maximum number of connections listed. The others are only counted. */
const MAX_SHOWN = 4;

type Rows = Required<Pick<Card, 'rows' | 'linkedRows' | 'notes'>>;

/** Returns hover rows and notes about an endpoint's connections. */
export function connectionRows(
  connections: readonly Ways[],
  details: ConnectionDetails,
  display: Display,
): Rows {
  const { skipped, skippedNote, isTruncated } = details;
  const notes = [
    ...skipped.map(({ log, reason }) => t('{0} was skipped: {1}.', display.nameOf(log.uri), reason)),
    ...(skippedNote === '' ? [] : [t('{0}.', skippedNote)]),
    ...(isTruncated ? [t('There is too much tcpmon data for a hover, so only a part was searched.')] : []),
  ];
  const [first] = connections;
  if (!first) {
    const reasons = new Set(
      details.logsWithData.flatMap(({ dialect }) => dialect.connections?.whyMissing ?? []),
    );
    return {
      rows: [[t('Connection'), missingText(details, display)]],
      linkedRows: [],
      notes: [...[...reasons].map((text) => t(text)), ...notes],
    };
  }
  if (connections.length === 1)
    return { rows: [], linkedRows: connectionFacts(first, details, display), notes };
  return {
    ...severalConnections(connections, details, display),
    notes: [...notes, t('Hover over the peer address of a connection to see its details.')],
  };
}

function missingText(details: ConnectionDetails, display: Display): string {
  const { socketLogs, logsWithData } = details;
  const [first] = socketLogs;
  if (!first) return t('no tcpmon data or packet capture for this connection');
  const span = spanText(details, display);
  return logsWithData.length === 0
    ? t('no {0} covers {1}', t(first.recognition.format.title), span)
    : t('not found in {0} from {1}', logNamesText(logsWithData, display), span);
}

/** Counts the connections of a listening port, and lists those with the most retransmissions. */
function severalConnections(
  connections: readonly Ways[],
  details: ConnectionDetails,
  display: Display,
): Omit<Rows, 'notes'> {
  const { skippedConnections } = details;
  const span = spanText(details, display);
  const count =
    skippedConnections > 0
      ? t(
          'checked {0} from {1}; at least {2} more were not checked',
          connections.length,
          span,
          skippedConnections,
        )
      : t('{0} recorded from {1}', connections.length, span);
  const troubled = connections
    .flat()
    .filter(({ retransmissions }) => retransmissions.length > 0)
    .sort((a, b) => countOf(b.retransmissions) - countOf(a.retransmissions));
  const rows: PopupRow[] = [[t('Connections'), count]];
  if (troubled.length === 0)
    return { rows: [...rows, [t('Retransmitted'), t('none recorded')]], linkedRows: [] };
  const linkedRows: Rows['linkedRows'][number][] = troubled
    .slice(0, MAX_SHOWN)
    .map(({ from, to, retransmissions }) => {
      const segments = retransmissionCount(countOf(retransmissions));
      return [
        t('From {0}', from),
        [display.linked(t('to {end}: {segments}', { end: to, segments }), retransmissions[0])],
      ];
    });
  const rest = troubled.length - MAX_SHOWN;
  if (rest > 0) linkedRows.push([t('Others'), [{ text: t('{0} more with retransmissions', rest) }]]);
  return { rows, linkedRows };
}

const spanText = ({ window }: ConnectionDetails, display: Display): string =>
  t('{0} to {1}', display.time(window.from, 's'), display.time(window.to, 's'));
