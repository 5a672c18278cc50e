import type { LogRecord } from '../../log/record.ts';
import { FieldList } from './fieldList.ts';
import {
  detachedCopy,
  type Header,
  NO_CLASS,
  parseHeaderLeniently,
  simpleClass,
  STAMP_COLUMNS,
} from './header.ts';
import { peerOfThread, serverOfThread } from './threadNames.ts';

/** A parsed header, and the record fields that follow from it alone. */
export interface HeaderWithFields {
  readonly header: Header;
  readonly fields: FieldList;
  /** The same fields as an object, for records that have no others. */
  readonly plainFields: LogRecord['fields'];
  /** Taken from the thread name, for messages that do not give their own. */
  readonly address: string | undefined;
  readonly peerMyid: number | undefined;
}

/**
 * The cache size. There is one header per thread and logging call, so thousands per log, and each learner
 * connection's thread has a new port in its name.
 */
const MAX_CACHED_HEADERS = 4_000;
/** The longest text between timestamp and message that is cached. */
const MAX_CACHED_LENGTH = 300;

const headersByText = new Map<string, HeaderWithFields>();

/**
 * Parses the header of a line with a timestamp, or returns it from a cache. A log repeats a few headers very
 * often, so they are cached by the text between timestamp and message.
 */
export function cachedHeader(line: string): HeaderWithFields | undefined {
  const levelStart = line.indexOf(' - ', STAMP_COLUMNS);
  const closeAt = levelStart < 0 ? -1 : line.indexOf('] - ', levelStart + 3);
  const end = closeAt + 4;
  if (closeAt < 0 || end - STAMP_COLUMNS > MAX_CACHED_LENGTH)
    return withFieldsIfAny(parseHeaderLeniently(line));
  const key = line.slice(STAMP_COLUMNS, end);
  const cached = headersByText.get(key);
  if (cached) return cached;
  const header = parseHeaderLeniently(detachedCopy(line.slice(0, end)));
  // The thread name contains `] - `, so only the whole line shows where the header ends.
  if (header?.messageStart !== end || header.className === '')
    return withFieldsIfAny(parseHeaderLeniently(line));
  if (headersByText.size >= MAX_CACHED_HEADERS) headersByText.clear();
  const parsed = withFields(header);
  headersByText.set(detachedCopy(key), parsed);
  return parsed;
}

const withFieldsIfAny = (header: Header | undefined): HeaderWithFields | undefined =>
  header && withFields(header);

/** Adds the derived fields to a parsed header. */
export function withFields(header: Header): HeaderWithFields {
  const fields = fieldsOfHeader(header);
  return {
    header,
    fields,
    plainFields: fields.toFields(),
    address: addressIn(header.thread),
    peerMyid: peerOfThread(header.thread),
  };
}

function fieldsOfHeader({ thread, className, sourceLine, myid }: Header): FieldList {
  const fields = new FieldList();
  const server = serverOfThread(thread) ?? wholeNumber(myid);
  if (server !== undefined) fields.add('myid', server);
  if (thread) fields.add('thread', thread);
  if (className && className !== NO_CLASS) fields.add('class', simpleClass(className));
  if (sourceLine !== undefined) fields.add('sourceLine', sourceLine);
  return fields;
}

const wholeNumber = (text: string | undefined): number | undefined =>
  text !== undefined && /^\d+$/.test(text) ? Number(text) : undefined;

/** Matches a socket address as Java prints it: `/10.255.0.141:42652` or `host/10.255.0.141:42652`. */
const ADDRESS = /\/((?:\d{1,3}(?:\.\d{1,3}){3}|\[[0-9a-f:.%\w]+\]|[0-9a-f:]{3,}):\d{1,5})\b/i;

/** The first socket address in a text: `10.255.0.141:42652`; undefined when there is none. */
export const addressIn = (text: string): string | undefined => ADDRESS.exec(text)?.[1];
