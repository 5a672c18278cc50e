import { t } from '#translate';
import { NO_STAMP } from '../../log/instant.ts';
import type { Explanation, Token } from '../../log/token.ts';
import { lineProtocolParser, LINE_PREFIXES, tagsWithProcess } from './dialectF.ts';
import { epochAt, textEnd } from './epoch.ts';
import { explainBrokenTimer, factToken, tagTokens } from './explain.ts';
import type { ExportSyntax, Parser } from './exportSyntax.ts';
import {
  parseLineEnd,
  lineProtocolStampFinder,
  fieldSpaceAt,
  findMeasurement,
  type TagReader,
  valuesIn,
} from './lineProtocol.ts';
import type { NameValue, Sample } from './sample.ts';

const QUOTE = 39;
const PROCESS_START = ",Process='";

/**
 * How the last line of a multi-line Process tag starts: the closing quote, and the space before the field.
 */
const PROCESS_END = "' ";
const PROTOBUF_FIELD = /^(name|pid|fd):\s+(\S.*)$/;
const BROKEN_TIMER = /(Timer=\S{1,64},ExpireTimeUs=\d{1,20}),(Retrans=\$v %!s\(uint32=(\d{1,20})\))\r?$/;

/**
 * Recognises a timer line without its timestamp, which tcpmon's builds of 2023-10-09 to 10-11 wrote on the
 * next line.
 */
export const isBrokenTimer = (line: string): boolean => BROKEN_TIMER.test(line);

/** Recognises a line with a socket's tags, unquoted addresses, and a Process that starts with `opening`. */
export function hasProcessTag(line: string, opening: string): boolean {
  const start = line.indexOf('tcp,LocalAddr=');
  const peer = start < 0 ? -1 : line.indexOf(',PeerAddr=', start);
  const host = peer < 0 ? -1 : line.indexOf(',Hostname=', peer);
  if (host < 0 || line.indexOf(opening, host) < 0) return false;
  return !/[\s"]/.test(line.slice(start, peer)) && !/\s/.test(line.slice(peer, host));
}

/** Recognises a value of the builds of 2023-10-09 to 10-11, which did not quote state and timer names. */
export const isBareValue = (text: string): boolean =>
  /^(?:-?\d+(?:\.\d+)?|"[^"]*"|[A-Za-z][\w-]*)$/.test(text);

/**
 * Dialect D of tcpmon's export, the first with 216 host fields (from its commit 91c4bc1 of 2023-10-09 to
 * 3d01971 of 2023-10-11 16:30). Its Process tag is protobuf text over several lines, and its timer lines are
 * malformed. A record starts at the line with the field and timestamp. The lines before it name the socket.
 */
export const syntaxD: ExportSyntax = {
  id: 'D',
  name: 'tcpmon line protocol, 2023-10-09 to 2023-10-11, with multi-line tags',
  parser: parserD,
  stampAt: (bytes, start, lineEnd, precision) => {
    const stamp = findEndStamp(bytes, start, lineEnd, precision);
    if (!Number.isNaN(stamp) || bytes[start] !== QUOTE) return stamp;
    const end = textEnd(bytes, start, lineEnd);
    if (fieldSpaceAt(bytes, start, end, precision) !== start + 1) return NO_STAMP;
    return epochAt(bytes, end - precision, precision);
  },
  isPartOfSample: (line) =>
    unclosedTags(line) !== undefined || PROTOBUF_FIELD.test(line) || isBrokenTimer(line),
  isDistinctiveLine: (line) => hasProcessTag(line, PROCESS_START),
  isValue: isBareValue,
  tokens: tokensBetweenSamples,
};

const findEndStamp = lineProtocolStampFinder(LINE_PREFIXES);

const tagsOf: TagReader = (line, measurement, start, end) =>
  tagsWithProcess(line, measurement, start, end, PROCESS_START).filter(
    ({ name, value }) => name !== 'Process' || value !== "''",
  );

function parserD(): Parser {
  const parseWholeLine = lineProtocolParser(LINE_PREFIXES, tagsOf);
  let socket: { readonly tags: readonly NameValue[]; readonly process: string[] } | undefined;
  return (line) => {
    if (line.startsWith(PROCESS_END)) {
      const closed = sampleAfterProcess(line, socket ? inheritedTags(socket) : []);
      socket = undefined;
      return closed;
    }
    const part = PROTOBUF_FIELD.exec(line.trimEnd());
    if (part) {
      socket?.process.push(`${part[1]}:${part[2]}`);
      return undefined;
    }
    const tags = unclosedTags(line);
    if (tags) socket = { tags: tags.slice(0, -1), process: [processPart(tags.at(-1)?.value ?? '')] };
    else if (line !== '') socket = undefined;
    return tags ? undefined : parseWholeLine(line);
  };
}

/** Returns the tags of a line that ends inside its Process tag. Undefined for other lines. */
function unclosedTags(line: string): readonly NameValue[] | undefined {
  const text = line.trimEnd();
  const at = text.lastIndexOf(PROCESS_START);
  if (at < 0 || !PROTOBUF_FIELD.test(text.slice(at + PROCESS_START.length))) return undefined;
  const opening = findMeasurement(text, at, LINE_PREFIXES);
  if (opening?.measurement !== 'tcp') return undefined;
  const tags = tagsWithProcess(text, 'tcp', opening.start, text.length, PROCESS_START);
  return tags.length > 0 ? tags : undefined;
}

const processPart = (text: string): string => text.replace(/^'/, '').replace(/:\s+/, ':');

/** Returns a socket's tags for the line that follows them. They have no position on that line. */
function inheritedTags({
  tags,
  process,
}: {
  tags: readonly NameValue[];
  process: readonly string[];
}): NameValue[] {
  const text = process.map((part) => part.replace(/^name:"?(.*?)"?$/, 'cmd:$1')).join(';');
  return [...tags, { name: 'Process', value: text }].map(({ name, value }) => ({
    name,
    value,
    start: 0,
    end: 0,
  }));
}

/** Reads a sample whose line begins with the end of its Process. Its socket was named on the lines before. */
function sampleAfterProcess(line: string, tags: readonly NameValue[]): Sample | undefined {
  const end = parseLineEnd(line);
  if (end?.fieldSpace !== 1) return undefined;
  const { stamp, stampStart, stampEnd } = end;
  const values = valuesIn(line, PROCESS_END.length, stampStart - 1);
  return { measurement: 'tcp', start: -1, tags, values, stamp, stampStart, stampEnd };
}

/** Finds the tokens on a line between samples: a socket, its process, or a timer. */
export function tokensBetweenSamples(line: string): Token[] {
  const part = PROTOBUF_FIELD.exec(line.trimEnd());
  if (part)
    return [factToken({ start: 0, end: line.trimEnd().length }, explainPart(part[1] ?? '', part[2] ?? ''))];
  const tags = unclosedTags(line);
  const start = findMeasurement(line, line.length, LINE_PREFIXES)?.start ?? -1;
  if (tags) return tagTokens('tcp', start, tags);
  const timer = BROKEN_TIMER.exec(line);
  if (!timer) return [];
  const socketTokens = start < 0 ? [] : tagTokens('tcp', start, tagsBefore(line, start, timer.index - 1));
  const explanation = explainBrokenTimer(timer[1] ?? '', timer[3] ?? '');
  return [...socketTokens, factToken({ start: timer.index, end: line.trimEnd().length }, explanation)];
}

/** Returns the tags except the Process, which has single or double quotes depending on the tcpmon build. */
function tagsBefore(line: string, start: number, end: number): readonly NameValue[] {
  const opening = line.indexOf(PROCESS_START, start) < 0 ? ',Process="' : PROCESS_START;
  return tagsWithProcess(line, 'tcp', start, end, opening).filter(({ name }) => name !== 'Process');
}

function titleOfPart(name: string, text: string): string {
  if (name === 'name') return t('Process {0}', text);
  if (name === 'pid') return t('Process ID {0}', text);
  if (name === 'fd') return t('File descriptor {0}', text);
  return `${name} ${text}`;
}

function explainPart(name: string, value: string): Explanation {
  return {
    title: titleOfPart(name, value.replace(/^"|"$/g, '')),
    rows: [],
    notes: [t('Part of the Process tag of the next sample. This tcpmon build splits the tag across lines.')],
  };
}
