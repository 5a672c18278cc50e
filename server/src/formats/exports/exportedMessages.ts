import { cachedByText } from '../../log/cached.ts';
import { fieldsIn } from '../../log/fieldNames.ts';
import { only } from '../../log/lists.ts';
import { sourceOfProgram, splitSource } from '../layouts/collector.ts';
import { firstDateIn, firstTimeIn } from '../layouts/dates.ts';
import { areLogLines, lineOfFields } from '../layouts/json.ts';
import { type JsonValue, jsonValuesIn } from '../layouts/jsonLine.ts';
import { alternate, mixesServers, myidOn, ServerAttribution } from '../layouts/mixedServers.ts';
import { bySource, type Entry, runsBackwards } from './disorder.ts';
import { StoredEntry, type TextStore } from './storedEntries.ts';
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

/** A message of an export that is being converted. */
export class StoredMessage extends StoredEntry {
  #timestampOffset: number | undefined;
  readonly #bareOffset: number | undefined;

  constructor(message: ExportedMessage, store: TextStore, place: Pick<Entry, 'line' | 'column'>) {
    super(message, store, place);
    this.#timestampOffset = store.add(message.timestamp);
    this.#bareOffset = message.bare === undefined ? undefined : store.add(message.bare);
  }

  /** See {@link ExportedMessage.timestamp}. */
  get timestamp(): string {
    return this.#timestampOffset === undefined ? '' : this.store.at(this.#timestampOffset);
  }

  /** See {@link ExportedMessage.bare}. */
  get bare(): string | undefined {
    return this.#bareOffset === undefined ? undefined : this.store.at(this.#bareOffset);
  }

  /** Keeps the assembled text, which has the timestamp, or else the message field as the text. */
  chooseForm(isAssembled: boolean): void {
    if (isAssembled) this.#timestampOffset = undefined;
    else this.textOffset = this.#bareOffset ?? this.textOffset;
  }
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
 * `lacksHosts` says that the lines of several servers could not be told apart. The messages are changed in place,
 * since copies would double the memory.
 */
export function exportedLines(messages: readonly StoredMessage[]): {
  lines: Iterable<ExportedLine>;
  hasStrayTraces: boolean;
  lacksHosts: boolean;
} {
  shortenSources(messages);
  chooseOneFormPerSource(messages);
  const oriented = runsBackwards(messages) ? messages.toReversed() : messages;
  const { entries, hasStrayTraces } = inWrittenOrder(oriented, true);
  const sources = sourcesByServer(entries);
  const myidsWithoutHost = entries.flatMap((message, index) => {
    const source = sources[index];
    return source !== undefined && splitSource(source).host === '' ? (myidOn(message.text) ?? []) : [];
  });
  return { lines: linesOf(entries, sources), hasStrayTraces, lacksHosts: alternate(myidsWithoutHost) };
}

/** Names a source by its host alone, if that has no other program. */
function shortenSources(messages: readonly StoredMessage[]): void {
  const sources = [...new Set(messages.map(({ source }) => source))];
  const byHost = Map.groupBy(sources, (source) => splitSource(source).host);
  const names = new Map(
    sources.map((source) => {
      const { host, program } = splitSource(source);
      const name = host.slice(-MAX_HOST_LENGTH).replace(/[\s|]/g, '_');
      return [source, only(byHost.get(host)) === undefined ? sourceOfProgram(name, program) : name];
    }),
  );
  for (const message of messages) message.source = names.get(message.source) ?? '';
}

/** Decides once for each source whether its messages are log lines, or only a part of each. */
function chooseOneFormPerSource(messages: readonly StoredMessage[]): void {
  for (const own of bySource(messages)) {
    const sample = own.slice(0, MAX_SAMPLED);
    const hasParts = sample.some(({ bare }) => bare !== undefined);
    const isAssembled = hasParts && !areLogLines(sample.map(({ text, bare = text }) => ({ text: bare })));
    for (const message of own) message.chooseForm(isAssembled);
  }
}

/** The source of each message. Undefined if its own mixes several servers, and it does not identify one. */
type Sources = readonly (string | undefined)[];

function* linesOf(ordered: readonly StoredMessage[], sources: Sources): Generator<ExportedLine> {
  const hasSources = sources.some((source) => source !== sources[0]);
  for (const [at, { text, timestamp, time, line, column }] of ordered.entries()) {
    const source = sources[at];
    const knownPrefix = hasSources ? `${source || '_'} | ` : '';
    const sourcePrefix = source === undefined ? UNKNOWN_SERVER : knownPrefix;
    const prefix = sourcePrefix + (timestamp && `${timestamp} `);
    for (const [index, textLine] of text.split(/\r\n?|\n/).entries())
      // A cell of a table has real line breaks, and JSON has none.
      if (textLine !== '')
        yield { text: prefix + textLine, time, line: column === undefined ? line + index : line, column };
  }
}

/** How many messages of a source are sampled to decide its form, and whether it mixes servers. */
const MAX_SAMPLED = 2_000;

/** Gives the messages of each source that mixes several servers a source for each server. */
function sourcesByServer(messages: readonly StoredMessage[]): Sources {
  const separated = new Map<string, Iterator<string | undefined, undefined>>();
  const all = Map.groupBy(messages, ({ source }) => source);
  for (const [source, own] of all) {
    if (!mixesServers(own.slice(0, MAX_SAMPLED).map(({ text }) => text))) continue;
    const servers = new ServerAttribution();
    for (const { text } of own) servers.add(text);
    const { host, program } = splitSource(source);
    const prefix = host !== '' && all.size > 1 ? `${host}-` : '';
    const sourceOf = cachedByText((server) => sourceOfProgram(prefix + server, program));
    separated.set(source, servers.names.map((server) => server && sourceOf(server)).values());
  }
  return messages.map(({ source }) => (separated.has(source) ? separated.get(source)?.next().value : source));
}

/** Precedes a line whose server is unknown, so that it is not attributed to any server. */
const UNKNOWN_SERVER = '(server unknown) ';
