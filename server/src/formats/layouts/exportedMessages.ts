import { fieldsIn } from '../../log/fieldNames.ts';
import { listsBy, only } from '../../log/listsBy.ts';
import { sourceOfProgram, splitSource } from './collector.ts';
import { firstDateIn, firstTimeIn } from './dates.ts';
import { type Entry, runsBackwards } from './disorder.ts';
import { areLogLines, lineOfFields } from './json.ts';
import { type JsonValue, jsonValuesIn } from './jsonLine.ts';
import { alternatesServers, mixesServers, ServerAttribution } from './mixedServers.ts';
import { inWrittenOrder } from './writtenOrder.ts';

// Converts exports from log collectors, such as Kibana or Grafana, to log lines. In any format, an export is
// a list of records with named fields, often the newest first.

/** One message of an export. */
export interface ExportedMessage extends Entry {
  /** When it was collected, in ISO 8601, with `Z` only if the export gives a time zone. Empty if unknown. */
  readonly timestamp: string;
  /** Its message field, if `text` was assembled from several fields. That text begins with the timestamp. */
  readonly bare?: string;
}

/** Reads the message in the fields of one record; undefined if it has none. */
export function messageOfFields(fields: readonly JsonValue[]): ExportedMessage | undefined {
  const { time: timeField, message: messageField, sequence } = fieldsIn(fields);
  const { wall, offset } = firstDateIn(timeField?.text ?? '');
  // Kibana and Grafana write the browser's time, without its time zone.
  const isLocal = !Number.isNaN(wall) && offset === undefined;
  const iso = Number.isNaN(wall) ? undefined : new Date(wall - (offset ?? 0) * 60_000).toISOString();
  const needsRewriting = iso !== undefined && (isLocal || !/^\d{4}-/.test(timeField?.text ?? ''));
  const text = isLocal ? iso?.slice(0, -1) : iso;
  const unwrapped = lineOfFields(
    needsRewriting && text
      ? fields.map((value) => (value === timeField ? { ...value, text } : value))
      : fields,
  );
  if (!unwrapped) return undefined;
  const source = withHost(unwrapped.source, () => otherSourceIn(fields));
  const place = { nanos: nanosIn(timeField?.text ?? ''), sequence: Number(sequence?.text) || 0, line: 0 };
  if (unwrapped.collectedAt === undefined) {
    const message = {
      text: unwrapped.text,
      source,
      timestamp: '',
      time: firstTimeIn(unwrapped.text),
      ...place,
    };
    const bare = messageField?.text ?? '';
    if (bare.startsWith(message.text) || Number.isNaN(message.time)) return message;
    return { ...message, timestamp: text ?? new Date(message.time).toISOString(), bare };
  }
  const timestamp = text ?? new Date(unwrapped.collectedAt).toISOString();
  const time = isLocal ? wall : unwrapped.collectedAt;
  return (
    innerMessageOf(unwrapped.text, source) ?? { text: unwrapped.text, source, timestamp, time, ...place }
  );
}

/** A platform may wrap the JSON of a collector, which knows the pod and the exact time. */
function innerMessageOf(text: string, outerSource: string): ExportedMessage | undefined {
  const inner = text.startsWith('{') ? messageOfFields(jsonValuesIn(text) ?? []) : undefined;
  if (!inner?.timestamp || inner.bare !== undefined) return undefined;
  const source = inner.source ? withHost(inner.source, () => splitSource(outerSource).host) : outerSource;
  return { ...inner, source };
}

/** Reads the digits after the milliseconds of a date or a Unix timestamp. */
export const nanosIn = (timestamp: string): number =>
  Number(/(?:^\d{10}\.?|:\d\d[.,])\d{3}(\d{1,6})/.exec(timestamp)?.[1]?.padEnd(6, '0') ?? 0);

function withHost(source: string, otherHost: () => string): string {
  const { host, program } = splitSource(source);
  return host === '' ? sourceOfProgram(otherHost(), program) : source;
}

/** Finds the host among the fields that seldom name one. A path or a stream may change within one server's log. */
const otherSourceIn = (fields: readonly JsonValue[]): string =>
  fieldsIn(fields.filter(({ text }) => text !== '' && !/^std(?:out|err)$|.[/\\]/.test(text))).otherHost
    ?.text ?? '';

/** The maximum length of the host that precedes each line. */
const MAX_HOST_LENGTH = 120;

/** A line of the converted log, without its line feed, and where it is in the export. */
export interface ExportedLine extends Pick<Entry, 'time' | 'line' | 'column'> {
  readonly text: string | Uint8Array;
}

/**
 * Converts exported messages to log lines, oldest first, each prefixed with its source and collection time.
 * `lacksHosts` says that the lines of several servers could not be told apart.
 */
export function exportedLines(messages: readonly ExportedMessage[]): {
  lines: Iterable<ExportedLine>;
  hasStrayTraces: boolean;
  lacksHosts: boolean;
} {
  const named = inOneFormPerSource(withShortSources(messages));
  const { entries, hasStrayTraces } = inWrittenOrder(runsBackwards(named) ? named.toReversed() : named, true);
  const separated = withServersAsSources(entries);
  const unnamed = separated.filter(({ source }) => source !== undefined && splitSource(source).host === '');
  const lacksHosts = alternatesServers(unnamed.map(({ text }) => text));
  return { lines: linesOf(separated), hasStrayTraces, lacksHosts };
}

/** Names a source by its host alone, if that has no other program. */
function withShortSources(messages: readonly ExportedMessage[]): readonly ExportedMessage[] {
  const sources = [...new Set(messages.map(({ source }) => source))];
  const byHost = listsBy(sources, (source) => splitSource(source).host);
  const names = new Map(
    sources.map((source) => {
      const { host, program } = splitSource(source);
      const name = host.slice(-MAX_HOST_LENGTH).replace(/[\s|]/g, '_');
      return [source, only(byHost.get(host)) === undefined ? sourceOfProgram(name, program) : name];
    }),
  );
  return messages.map((message) => {
    const source = names.get(message.source) ?? '';
    return source === message.source ? message : { ...message, source };
  });
}

/** Decides once for each source whether its messages are log lines, or only a part of each. */
function inOneFormPerSource(messages: readonly ExportedMessage[]): readonly ExportedMessage[] {
  const assembled = new Set<string>();
  for (const [source, own] of listsBy(messages, (message) => message.source)) {
    const sample = own.slice(0, MAX_SAMPLED);
    const hasParts = sample.some(({ bare }) => bare !== undefined);
    if (hasParts && !areLogLines(sample.map(({ text, bare = text }) => ({ text: bare }))))
      assembled.add(source);
  }
  return messages.map((message) => {
    if (assembled.has(message.source)) return { ...message, timestamp: '' };
    return message.bare === undefined ? message : { ...message, text: message.bare };
  });
}

function* linesOf(ordered: readonly SeparatedMessage[]): Generator<ExportedLine> {
  const hasSources = ordered.some(({ source }) => source !== ordered[0]?.source);
  for (const { text, source, timestamp, time, line, column } of ordered) {
    const knownPrefix = hasSources ? `${source || '_'} | ` : '';
    const sourcePrefix = source === undefined ? UNKNOWN_SERVER : knownPrefix;
    const prefix = sourcePrefix + (timestamp && `${timestamp} `);
    for (const [index, textLine] of text.split(/\r\n?|\n/).entries())
      // A cell of a table has real line breaks, and JSON has none.
      if (textLine !== '')
        yield { text: prefix + textLine, time, line: column === undefined ? line + index : line, column };
  }
}

/** The source is undefined if it mixes several servers and the message does not identify one. */
type SeparatedMessage = Omit<ExportedMessage, 'source'> & { readonly source: string | undefined };

/** How many messages of a source are sampled to decide its form, and whether it mixes servers. */
const MAX_SAMPLED = 2_000;

/** Separates the messages of each source that mixes several servers. */
function withServersAsSources(messages: readonly ExportedMessage[]): readonly SeparatedMessage[] {
  const separated = new Map<ExportedMessage, SeparatedMessage>();
  const sources = listsBy(messages, ({ source }) => source);
  for (const [source, sourceMessages] of sources) {
    if (!mixesServers(sourceMessages.slice(0, MAX_SAMPLED).map(({ text }) => text))) continue;
    const servers = new ServerAttribution();
    for (const { text } of sourceMessages) servers.add(text);
    const { host, program } = splitSource(source);
    const prefix = host !== '' && sources.size > 1 ? `${host}-` : '';
    for (const [index, message] of sourceMessages.entries()) {
      const server = servers.names[index];
      separated.set(message, { ...message, source: server && sourceOfProgram(prefix + server, program) });
    }
  }
  return separated.size === 0 ? messages : messages.map((message) => separated.get(message) ?? message);
}

/** Precedes a line whose server is unknown, so that it is not attributed to any server. */
const UNKNOWN_SERVER = '(server unknown) ';
