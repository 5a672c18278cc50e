// The rows of a hover about one connection. Each fact links to its line.
import { t } from '#translate';
import type { ConnectionSample } from '../../correlation/connections/readSockets.ts';
import { byTime, closeAmong, type SocketEvent } from '../../correlation/connections/socketEvents.ts';
import type { QuorumConnection } from '../../facts/links/connections.ts';
import type { End } from '../../facts/links/traffic/direction.ts';
import { outcomeText } from '../../facts/links/traffic/traffic.ts';
import type { LogFile } from '../../files/logFile.ts';
import type { ConnectionValues } from '../../log/connection.ts';
import { formatEndpoint } from '../../log/endpoint.ts';
import type { LinkedRow, Phrase } from '../../output/markdownText.ts';
import type { LineLocation } from '../../protocol/lineLocation.ts';
import { formatDuration } from '../../protocol/spans.ts';
import { SECOND_MS } from '../../protocol/units.ts';
import { countOf, type Way, type Ways } from './connectionWays.ts';
import type { ConnectionDetails } from './queryConnection.ts';

/** How a hover shows times, logs and lines. */
export interface Display {
  /** Formats an instant as the hovered log would write it. tcpmon has only seconds. */
  time(at: number, precision: 'ms' | 's'): string;
  nameOf(uri: string): string;
  /** Links a text to a line, if the editor has the command. */
  linked(text: string, line: LineLocation | undefined): Phrase;
}

/** Lists what was sent in each direction, when it was retransmitted, and who closed the connection. */
export function connectionFacts(ways: Ways, details: ConnectionDetails, display: Display): LinkedRow[] {
  const { quorum, directions } = details;
  const isLearner = (socket: string): boolean => socket === formatEndpoint(details.end);
  const myidAt = (socket: string): number | undefined =>
    isLearner(socket) ? quorum?.learner : quorum?.leader;
  const nameOf = (socket: string): string =>
    quorum ? endName(isLearner(socket) ? 'learner' : 'leader', myidAt(socket)) : socket;
  const rankOf = ({ from }: Way): number =>
    directions.findIndex((direction) => direction.from.myid === myidAt(from));
  const inOrder = ways.toSorted(
    (a, b) => rankOf(a) - rankOf(b) || countOf(b.retransmissions) - countOf(a.retransmissions),
  );
  const rows = inOrder.flatMap((way): LinkedRow[] => {
    const { from, to, retransmissions } = way;
    const measured = directions[rankOf(way)];
    const label = quorum ? `${nameOf(from)} → ${nameOf(to)}` : t('From {0}', from);
    const facts = measured?.text
      ? [display.linked(outcomeText(measured), measured.at)]
      : factsOf(way, ways[0] === way ? ways[1] : ways[0], details, display);
    const row: LinkedRow = [label, joined(facts, ' · ')];
    return retransmissions.length === 0
      ? [row]
      : [row, [t('Retransmitted'), retransmissionTimes(retransmissions, display)]];
  });
  const closes = closesOf(ways).map((close) =>
    display.linked(
      t('{0}: {1} at {2}', nameOf(close.from), close.state ?? close.kind, timeOf(close, display)),
      close,
    ),
  );
  return closes.length === 0 ? rows : [...rows, [t('Closed by'), joined(closes, ' · ')]];
}

/** Lists the line on which each server reported the loss of a connection. */
export function lossRows({ ends }: QuorumConnection, display: Display): LinkedRow[] {
  const lines = ends.flatMap((end) => end.lines.slice(0, 1)).sort((a, b) => a.at - b.at);
  const facts = lines.map((line) => {
    const name = endName(line.side, line.writer);
    const time = display.time(line.at, 'ms');
    return display.linked(
      line.kind === 'timeout'
        ? t('{0} timed out at {1}', name, time)
        : t('{0} lost the connection at {1}', name, time),
      line,
    );
  });
  return facts.length === 0 ? [] : [[t('Logged'), joined(facts, ' · ')]];
}

function endName(side: End, myid: number | undefined): string {
  if (myid !== undefined) return t('server {0}', myid);
  return side === 'leader' ? t('the leader') : t('the follower');
}

export const retransmissionCount = (count: number): string =>
  count === 1 ? t('1 TCP retransmission') : t('{0} TCP retransmissions', count);

/** Describes a direction whose outcome was not measured. `back` is the other one. */
function factsOf(way: Way, back: Way, { at, socketLogs }: ConnectionDetails, display: Display): Phrase[] {
  const { retransmissions, side, captured } = way;
  const sent = sampleAt(way, at);
  const received = sampleAt(back, at);
  const value = (
    sample: ConnectionSample | undefined,
    name: keyof ConnectionValues,
    text: (value: number) => string,
  ): Phrase[] => {
    const number = Number(sample?.values[name] ?? 0);
    return sample && number > 0
      ? [display.linked(text(number), { uri: sample.uri, line: sample.lines[name] ?? sample.line })]
      : [];
  };
  const zeroWindow = back.events.find(({ kind }) => kind === 'zero-window');
  const facts = [
    ...(retransmissions.length > 0
      ? [display.linked(retransmissionCount(countOf(retransmissions)), retransmissions[0])]
      : unchangedCounter(way, display)),
    ...lastData(way, display),
    ...(zeroWindow ? [display.linked(t('zero window at {0}', timeOf(zeroWindow, display)), zeroWindow)] : []),
    ...value(sent, 'unackedBytes', (bytes) => t('{0} bytes unacknowledged', bytes)),
    ...value(received, 'unreadBytes', (bytes) => t('{0} bytes unread', bytes)),
  ];
  if (facts.length > 0) return facts;
  if (sent) return [display.linked(t('sampled at {0}', display.time(sent.at, 's')), sent)];
  if (captured[0]) return [display.linked(t('no data captured'), captured[0].first)];
  if (side && side.logs.length > 0)
    return [{ text: t('socket not found in {0}', logNamesText(side.logs, display)) }];
  return [
    {
      text:
        side && socketLogs.length > 0
          ? t('no tcpmon data from this host covers this time')
          : t('no packet captured'),
    },
  ];
}

const sampleAt = ({ side }: Way, at: number): ConnectionSample | undefined =>
  side?.samples.findLast((sample) => sample.at <= at) ?? side?.samples[0];

/** A counter of 0 may only mean that ss did not report it, so it is quoted and not interpreted. */
function unchangedCounter({ side }: Way, display: Display): Phrase[] {
  const samples = side?.samples.filter(({ values }) => values.retransmitted !== undefined) ?? [];
  const [first] = samples;
  if (!first) return [];
  const count = first.values.retransmitted ?? 0;
  const isUnchanged = samples.length > 1 && samples.every(({ values }) => values.retransmitted === count);
  const text = isUnchanged
    ? t('RetransTotal {0} in all {1} samples', count, samples.length)
    : `RetransTotal ${count}`;
  return [display.linked(text, { uri: first.uri, line: first.lines.retransmitted ?? first.line })];
}

/** A host acknowledges data even while its process is paused. */
function lastData({ captured }: Way, display: Display): Phrase[] {
  const data = captured
    .flatMap((sender) => sender.lastData ?? [])
    .sort(byTime)
    .at(-1);
  const ack = captured
    .flatMap((sender) => sender.lastAck ?? [])
    .sort(byTime)
    .at(-1);
  const facts = data ? [display.linked(t('last data at {0}', display.time(data.at, 'ms')), data)] : [];
  const isOnlyAcknowledging = ack && (!data || ack.at - data.at >= SECOND_MS);
  return isOnlyAcknowledging
    ? [...facts, display.linked(t('only ACKs until {0}', display.time(ack.at, 'ms')), ack)]
    : facts;
}

/** The retransmissions of several segments at once count as one attempt. */
const MIN_GAP_MS = 100;
const MAX_GAPS = 8;

/** Formats the first retransmission and the gaps between the others: `at 10:31:50, then after 3 s, 2 s, 7 s`. */
function retransmissionTimes(events: readonly SocketEvent[], display: Display): Phrase[] {
  const attempts = events.filter(({ at }, index) => at - (events[index - 1]?.at ?? -Infinity) >= MIN_GAP_MS);
  const [first, ...later] = attempts;
  if (!first) return [];
  const time = timeOf(first, display);
  const start = display.linked(first.isAfterGap ? t('by {0}', time) : t('at {0}', time), first);
  if (later.length === 0) return [start];
  const gaps = later.slice(0, MAX_GAPS).map((event, index) => {
    const previous = attempts[index] ?? first;
    const gap = formatDuration(event.at - previous.at);
    return display.linked(event.isAfterGap || previous.isAfterGap ? t('about {0}', gap) : gap, event);
  });
  const rest = later.slice(MAX_GAPS);
  const more = rest.length > 0 ? [display.linked(t('{0} more', rest.length), rest[0])] : [];
  return [start, { text: t(', then after ') }, ...joined([...gaps, ...more], t(', '))];
}

/** Finds the first FIN or RST. A FIN that waits behind lost data is never sent, and only its socket's state shows it. */
function closesOf(ways: Ways): SocketEvent[] {
  const captured = closeAmong(ways.flatMap(({ events }) => events).sort(byTime));
  const sampled = ways
    .flatMap(({ events }) => events.find(({ state }) => state?.startsWith('FIN_WAIT')) ?? [])
    .sort(byTime);
  // A sample is taken up to a second after its timestamp.
  const isSampledFirst = sampled.some(({ at }) => !captured || at + SECOND_MS < captured.at);
  return isSampledFirst || !captured ? sampled : [captured];
}

const timeOf = ({ at, isSample }: SocketEvent, display: Display): string =>
  display.time(at, isSample ? 's' : 'ms');

const joined = (phrases: readonly Phrase[], separator: string): Phrase[] =>
  phrases.flatMap((phrase, index) => (index === 0 ? [phrase] : [{ text: separator }, phrase]));

const MAX_LOG_NAMES = 3;

/** Formats `a, b, c and 3 more`. */
export function logNamesText(logs: readonly LogFile[], display: Display): string {
  const shown = logs
    .slice(0, MAX_LOG_NAMES)
    .map(({ uri }) => display.nameOf(uri))
    .join(t(', '));
  return logs.length > MAX_LOG_NAMES ? t('{0} and {1} more', shown, logs.length - MAX_LOG_NAMES) : shown;
}
