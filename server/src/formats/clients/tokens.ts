import { t } from '#translate';
import {
  type ClientEventKind,
  configuredTimeoutOn,
  MIN_PLAUSIBLE_TIMEOUT_MS,
  type ParsedClientLine,
} from '../../log/clientEvent.ts';
import type { Explanation, Token } from '../../log/token.ts';
import { errorCodeOf } from '../../zookeeper/exceptions/errorCodes.ts';
import { programAmong, programsIn, reactionOf } from '../../zookeeper/programs/index.ts';
import { knownMessageIn } from '../paste/messages.ts';
import { suffixStart } from '../paste/prefix.ts';
import { explainException, linesAfter } from '../zookeeper/exceptions.ts';
import { titleOf } from '../zookeeper/explain.ts';
import { fillGapsWithExplanation } from '../zookeeper/tokens.ts';
import { valuesIn } from '../zookeeper/values.ts';
import { clientIdsOn } from './ids.ts';
import { clientReader } from './reader.ts';

type ClientMeaning = readonly [title: string, meaning: string];

const meanings = (): Partial<Record<ClientEventKind, ClientMeaning>> => ({
  requested: [t('New client'), t('The application created a ZooKeeper client. It has no session yet.')],
  connecting: [
    t('Connecting'),
    t(
      'The client tries a server from its connect string. A remark about SASL here is harmless unless SASL is required.',
    ),
  ],
  'socket-established': [
    t('TCP connection open'),
    t('Something listens on the port. The server has yet to accept the session.'),
  ],
  established: [t('Session established'), t('The server accepted the session, with the negotiated timeout.')],
  'read-timeout': [
    t('No answer from the server'),
    t(
      'The client received nothing for most of its session timeout. The client or the server paused, or the network failed.',
    ),
  ],
  'connect-timeout': [
    t('Connection timeout'),
    t('The host is down, or a firewall or the network is dropping packets.'),
  ],
  'connection-closed': [
    t('Connection closed'),
    t(
      'The connection to the server ended. A server that is not in a quorum closes every connection. Its log has the reason.',
    ),
  ],
  'connection-refused': [
    t('Cannot connect'),
    t('The client could not open a connection. Check the connect string, and that the server is running.'),
  ],
  expired: [
    t('Session expired'),
    t(
      'No server heard from the client within the session timeout. Its ephemeral znodes, locks and watches are gone, and it needs a new session.',
    ),
  ],
  'expiry-injected': [
    t('Session given up'),
    t('The client ended the session by itself, without an answer from a server. It needs a new session.'),
  ],
  closed: [t('Session closed'), t('The application closed its client. This is normal at shutdown.')],
  'auth-failed': [
    t('Authentication failed'),
    t('The client could not authenticate. Check its JAAS configuration and its credentials.'),
  ],
  'packet-too-large': [
    t('Response too large'),
    t('A response exceeded the limit of the client, which closed the connection.'),
  ],
  'deadline-exceeded': [
    t('Client ran late'),
    t(
      'The client ran later than planned. Milliseconds are harmless. Seconds mean that it was frozen, or that its clock jumped.',
    ),
  ],
  'state-change': [
    t('Connection state'),
    t(
      'SUSPENDED means that the connection is lost and locks are in doubt. LOST means that the session is over.',
    ),
  ],
  'not-connected': [
    t('No connection'),
    t(
      'The application reports that it has no connection to ZooKeeper. The lines of its client before this one show whether it lost one, and why.',
    ),
  ],
  'sasl-not-configured': [
    t('No SASL'),
    t('The client connects without SASL. This is harmless unless the servers or their ACLs require it.'),
  ],
  paused: [
    t('Client paused'),
    t('The application did not run for this long. A pause beyond the session timeout ends the session.'),
  ],
});

const otherMessages = (): readonly (readonly [beginning: string, ClientMeaning | undefined])[] => [
  ['Unable to open socket to ', meanings()['connection-refused']],
  [
    'Error while calling watcher',
    [
      t('Watcher failed'),
      t(
        "The application's watcher threw an exception. The session goes on, but that event is not delivered again.",
      ),
    ],
  ],
];

const toExplanation = ([title, meaning]: ClientMeaning): Explanation => ({
  title,
  rows: [[t('Meaning'), meaning]],
});

/** Words that identify a record of a ZooKeeper client. Other libraries throw the same exceptions. */
const CLIENT_WORDS = /zookeeper|ClientCnxn|curator|kazoo|KeeperErrorCode|zk: /i;
const EXCEPTION =
  /(?<![\w.$])(?:\w{1,40}\.){0,12}[A-Z][\w$]{1,120}(?:Exception|Error)\b|KeeperErrorCode|zk: /;
const MAX_LINES = 60;

/**
 * Finds the ids on a line of an application's record, and explains a message or exception of its ZooKeeper
 * client.
 */
export function clientTokens(lines: readonly string[], index: number): Token[] {
  const line = lines[index] ?? '';
  const ids = clientIdsOn(line);
  const parsed = clientReader.parseLine(line, lines[index + 1]?.trim() ?? '');
  const general = messageOn(line, parsed) ?? otherMessageOn(line) ?? exceptionIn(lines, index);
  const explained = (parsed && inProgram(line, parsed, general)) ?? general;
  if (!explained) return ids;
  const values = [...ids, ...valuesIn(line).filter(({ kind }) => kind === 'zxid')].sort(
    (a, b) => a.start - b.start,
  );
  const inMessage = values.filter(({ start }) => start >= explained.start);
  return [
    ...values.filter(({ end }) => end <= explained.start),
    ...fillGapsWithExplanation(inMessage, line, explained.start, explained.explanation),
  ];
}

interface ExplainedText {
  readonly start: number;
  readonly explanation: Explanation;
}

/** Explains what a line means in the program that wrote it, if the table of programs has more to say. */
function inProgram(
  line: string,
  parsed: ParsedClientLine,
  general: ExplainedText | undefined,
): ExplainedText | undefined {
  const program = programAmong([parsed.program, ...programsIn(line)]);
  if (!program) return undefined;
  const { name, faults, timeout, onLoss } = program;
  const start = general?.start ?? Math.max(0, line.indexOf(parsed.text.slice(0, 10)));
  const fault = faults?.find(
    ({ code, path, near }) =>
      code === parsed.code && path?.test(parsed.path ?? '') !== false && near?.test(line) !== false,
  );
  if (fault)
    return {
      start,
      explanation: toExplanation([
        fault.label(),
        fault.explain(parsed.path ?? parsed.text).reduce((all, next) => t('{0} {1}', all, next)),
      ]),
    };
  const reaction = reactionOf(program, parsed.reaction);
  const isLoss = /^(?:expir|not-connected|state-change)/.test(kindToExplain(parsed));
  // A start logs some reactions too.
  const ownEnd =
    program.endsSessionAtAnyError && kindToExplain(parsed) === 'expired' && meanings()['expiry-injected'];
  const explanation =
    (ownEnd ? toExplanation(ownEnd) : general?.explanation) ??
    (reaction && !reaction.after && toExplanation([name, reaction.did(name)]));
  if (!explanation || !(isLoss || reaction)) return undefined;
  const rows = [...explanation.rows, [t('Without ZooKeeper'), onLoss()] as const];
  if (timeout.setting) rows.push([t('Timeout setting'), timeout.setting]);
  return { start, explanation: { ...explanation, rows } };
}

/** Treats an application's own words for an expiry as its client's. An exception has its own explanation. */
const kindToExplain = ({ kind, code, text }: ParsedClientLine): ClientEventKind =>
  code === 'SessionExpired' && !EXCEPTION.test(text) ? 'expired' : kind;

function messageOn(line: string, parsed: ParsedClientLine | undefined): ExplainedText | undefined {
  const meaning =
    parsed &&
    !(parsed.failure === 'unstated' && parsed.thrown) &&
    (!parsed.isAmbiguous || parsed.kind === 'expired' || CLIENT_WORDS.test(line)) &&
    (parsed.failure === 'unstated'
      ? ([t('No connection'), t('The connection failed or ended. Only its error can show why.')] as const)
      : meanings()[kindToExplain(parsed)]);
  const start = parsed ? line.indexOf(parsed.text.slice(0, 10)) : -1;
  const explanation = meaning
    ? toExplanation(meaning)
    : parsed?.failure === 'unstated' && explainException(parsed.thrown ?? [], 'ClientCnxn');
  if (!explanation || !parsed || start < 0) return undefined;
  return { start, explanation: withShortTimeout(explanation, parsed) };
}

function withShortTimeout(explanation: Explanation, parsed: ParsedClientLine): Explanation {
  const ms = configuredTimeoutOn(parsed);
  if (!ms || ms >= MIN_PLAUSIBLE_TIMEOUT_MS) return explanation;
  const warning = t('The client is configured with a timeout of only {0}.', `${ms} ms`);
  return { ...explanation, rows: [...explanation.rows, [t('Timeout'), warning]] };
}

/** Explains a message that is no event of a session. Those of `Login` are in the servers' catalogue. */
function otherMessageOn(line: string): ExplainedText | undefined {
  const [text, own] = otherMessages().find(([beginning]) => line.includes(beginning)) ?? [];
  if (text && own) return { start: line.indexOf(text), explanation: toExplanation(own) };
  const end = suffixStart(line);
  const known = /\bLogin\b/.test(line) && knownMessageIn(line.slice(0, end), line.slice(end));
  if (!known) return undefined;
  const { kind, title = titleOf(kind), meaning } = known.classified.row;
  return { start: known.start, explanation: toExplanation([t(title), t(meaning)]) };
}

function exceptionIn(lines: readonly string[], index: number): ExplainedText | undefined {
  const line = lines[index] ?? '';
  const start = /\sat \S{1,300}\(/.test(` ${line}`) ? undefined : EXCEPTION.exec(line)?.index;
  const nearbyLines = [lines[0] ?? '', ...lines.slice(index, index + MAX_LINES)];
  if (start === undefined || !nearbyLines.some((text) => CLIENT_WORDS.test(text))) return undefined;
  // Go has codes, but no exceptions.
  const code = /zk: connection closed/.test(line) ? 'ConnectionLoss' : clientReader.parseLine(line, '')?.code;
  const program =
    code === 'SessionExpired' ? programAmong(programsIn(lines.slice(0, MAX_LINES).join('\n'))) : undefined;
  if (program?.reportsExpiryWhileReconnecting) {
    const meaning = t(
      '{0} raises this for any request while it reconnects. The session may still be alive.',
      program.name,
    );
    return { start, explanation: toExplanation([t('No connection'), meaning]) };
  }
  const text = errorCodeOf(code) ? `${code}Exception` : line.slice(start);
  const explanation = explainException([text, ...linesAfter(lines, index)], 'ClientCnxn');
  return explanation && { start, explanation };
}
