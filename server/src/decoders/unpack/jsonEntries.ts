import { t } from '#translate';
import { type TaskControl, Yielder } from '../../reading/yielder.ts';

/** The bytes of one object or list in a JSON text, `end` excluded. */
export interface JsonRange {
  readonly start: number;
  readonly end: number;
}

export interface JsonEntry extends JsonRange {
  /** For a line of Loki or a record of OTLP: the objects that describe its whole list, the nearest first. */
  readonly labels?: readonly JsonRange[];
}

/** The entries of a JSON text, and why some may be missing, for display after the file name. */
export interface JsonEntries {
  readonly entries: readonly JsonEntry[];
  readonly problem: string | undefined;
}

/** An object or a list that has not ended yet. */
interface OpenContainer {
  readonly start: number;
  readonly isList: boolean;
  /** The number of entries found before it started. */
  readonly earlierEntries: number;
  hasMessage: boolean;
  /** The name of the member that is being read. */
  member?: string;
  /** The labels of the entries below it. They are shared, because the member that has them may come last. */
  labels?: JsonRange[];
  /** Whether it is `{"field": "@message", …}`, which makes the list around it an entry. */
  isMessageField?: boolean;
}

export const MAX_ENTRIES = 1_000_000;
const MAX_DEPTH = 64;
/**
 * An object that contains at least this many entries is only a wrapper around them, even if it has a message
 * field itself.
 */
const MIN_IN_ENVELOPE = 3;
const MAX_NAME_LENGTH = 16;
/** How many bytes are scanned between yields. */
const BYTES_PER_YIELD = 1 << 18;

const [QUOTE, BACKSLASH, OPEN_OBJECT, CLOSE_OBJECT, OPEN_LIST, CLOSE_LIST, COLON] = Buffer.from('"\\{}[]:');

/**
 * Finds the objects that hold a message, in one or several concatenated JSON texts. Rejects with the signal's
 * reason.
 *
 * They may be at the top level or in lists at any depth. `isMessage` recognises the name of a message field.
 * A list of fields (CloudWatch Logs Insights), a pair of time and line (Loki) and a record of OTLP are also
 * entries. In a truncated text, the complete entries are found.
 */
export async function jsonEntries(
  bytes: Buffer,
  isMessage: (name: string) => boolean,
  control: TaskControl = {},
): Promise<JsonEntries> {
  const entries: JsonEntry[] = [];
  const open: OpenContainer[] = [];
  const yielder = new Yielder(control);
  for (let at = 0, yieldAt = BYTES_PER_YIELD; at < bytes.length; at++) {
    const byte = bytes[at];
    if (byte === QUOTE) {
      const end = endOfString(bytes, at);
      const inner = open.at(-1);
      if (inner && !inner.isList && end - at <= MAX_NAME_LENGTH) noteMember(inner, bytes, at, end, isMessage);
      else if (inner) inner.member = '';
      at = end;
    } else if (byte === OPEN_OBJECT || byte === OPEN_LIST) {
      open.push({ start: at, isList: byte === OPEN_LIST, earlierEntries: entries.length, hasMessage: false });
      if (open.length > MAX_DEPTH)
        return { entries, problem: t('the JSON is nested more than {0} levels deep', MAX_DEPTH) };
    } else if (byte === CLOSE_OBJECT || byte === CLOSE_LIST) {
      close(open, entries, bytes, at + 1);
      if (entries.length === MAX_ENTRIES)
        return { entries, problem: t('only the first {0} entries were read', MAX_ENTRIES) };
    }
    if (at < yieldAt) continue;
    yieldAt = at + BYTES_PER_YIELD;
    await yielder.yieldIfDue();
  }
  return { entries, problem: open.length > 0 ? t('the JSON is truncated') : undefined };
}

/**
 * Closes the innermost object or list. If an object with a message is a member of another object, that parent
 * counts as having the message. Any other container with a message becomes an entry.
 */
function close(open: OpenContainer[], entries: JsonEntry[], bytes: Buffer, end: number): void {
  const closed = open.pop();
  const outer = open.at(-1);
  if (closed && outer && !closed.isList && LABELS.has(outer.member ?? ''))
    (outer.labels ??= []).push({ start: closed.start, end });
  const labels = closed && outer?.isList && labelsOfListed(open, bytes, closed.start);
  if (labels) {
    entries.splice(closed.earlierEntries, Infinity, { start: closed.start, end, labels });
    return;
  }
  if (closed?.isMessageField && outer?.isList) outer.hasMessage = true;
  if (!closed?.hasMessage) return;
  if (outer && !outer.isList && !closed.isList) outer.hasMessage = true;
  else if (entries.length - closed.earlierEntries < MIN_IN_ENVELOPE)
    entries.splice(closed.earlierEntries, Infinity, { start: closed.start, end });
}

const LABELS = new Set(['stream', 'scope', 'resource']);

/** Returns the labels of the item that begins at `start` in the innermost list, if that is one of Loki or OTLP. */
function labelsOfListed(
  open: readonly OpenContainer[],
  bytes: Buffer,
  start: number,
): JsonRange[] | undefined {
  const owner = open.at(-2);
  if (owner?.member === 'logRecords') return [...(owner.labels ?? []), ...(open.at(-4)?.labels ?? [])];
  const isPair =
    owner?.member === 'values' && /^\[\s*"\d{19}"/.test(bytes.toString('latin1', start, start + LOOKAHEAD));
  return isPair ? (owner.labels ??= []) : undefined;
}

/** Returns the offset of a string's closing quotation mark, or the end of the bytes if there is none. */
function endOfString(bytes: Buffer, start: number): number {
  let at = start + 1;
  while (at < bytes.length && bytes[at] !== QUOTE) at += bytes[at] === BACKSLASH ? 2 : 1;
  return at;
}

/**
 * How many bytes after a member's name are examined for the type of its value. It allows for deep
 * indentation.
 */
const LOOKAHEAD = 200;

/** Marks an object if the string between `start` and `end` names a member that holds a message. */
function noteMember(
  object: OpenContainer,
  bytes: Buffer,
  start: number,
  end: number,
  isMessage: (name: string) => boolean,
): void {
  const name = bytes.toString('latin1', start + 1, end);
  if (bytes[end + 1] === COLON || bytes[end + 2] === COLON) object.member = name;
  if (name !== 'field' && !isMessage(name)) return;
  const value = bytes.toString('latin1', end + 1, end + LOOKAHEAD);
  if (name === 'field') object.isMessageField ||= isMessage(/^ ?: ?"([^"]*)"/.exec(value)?.[1] ?? '');
  else {
    const [opening, list] = /^ ?: ?(\[\s*)?"/.exec(value) ?? [];
    if (opening === undefined) return;
    // Only a list of exactly one text is a message.
    const after = list === undefined ? undefined : endOfString(bytes, end + opening.length) + 1;
    object.hasMessage ||=
      after === undefined || /^\s*\]/.test(bytes.toString('latin1', after, after + LOOKAHEAD));
  }
}
