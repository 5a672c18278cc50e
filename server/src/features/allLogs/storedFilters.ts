// Filters that an earlier release stored describe logs and their lines as that release read them.
import { messageTemplate, templateTest } from '../../facts/routine/template.ts';
import { messageOfWholeLine, withoutExportedProgram } from '../../files/logFile.ts';
import { fileOf, isRemainder } from '../../files/partAt.ts';
import type { Dialect } from '../../log/format.ts';
import type { LogRecord } from '../../log/record.ts';
import { readSyslogEntry } from '../../log/syslogHeader.ts';
import type { RecordLines } from '../../reading/records/recordsBetween.ts';
import { podOfFolder } from '../../workspace/nodes/stated.ts';
import type { Snapshot } from '../../workspace/snapshot.ts';

/** Builds the test for the records that have one of some templates. */
export function storedTemplateTest(
  templates: readonly string[],
): (item: RecordLines, dialect?: Dialect) => boolean {
  if (templates.length === 0) return () => false;
  const matches = templateTest(templates);
  // The numbers that a template keeps, as in a command, have to match too.
  const storedWords = new Set(
    templates
      .filter((text) => !/\d/.test(text))
      .map(wordsIn)
      .filter(Boolean),
  );
  return (item, dialect) => {
    const { record, lines } = item;
    const message = formerMessage(item);
    // The exception in a line of JSON used to be no part of its template.
    const hasOwnException = lines.length === 1 && record.fields['exception'] !== undefined;
    return (
      matches(record) ||
      (message !== undefined && matches({ ...record, message })) ||
      (hasOwnException && matches({ ...record, fields: {} })) ||
      bareTemplates(record, dialect).some((text) => storedWords.has(wordsIn(text))) ||
      (dialect?.unwrap !== undefined &&
        !dialect.catalogue &&
        wrappedMessages(item).some(
          (text) => matches({ ...record, message: text }) || matches({ message: text, fields: {} }),
        ))
    );
  };
}

const wordsIn = (template: string): string => template.match(/\p{L}+/gu)?.join(' ') ?? '';

/** A logger's header, or the tags of a GC log. They are part of the message if a file mixes such logs. */
const HEADER = /^[\d\s:,.TZ+-]{0,80}(?:\[.{0,300}\] - |(?:\[[^\]]{0,100}\]){2,8} )/;
const PROGRAM = /^(?:\S{1,250} )?\S{1,250}: /;

/**
 * Lists the templates of a message without its header, program or exception. Releases split the lines of an export
 * differently, and left the punctuation of its syntax in them.
 */
function bareTemplates({ message }: LogRecord, dialect: Dialect | undefined): string[] {
  const texts = new Set(dialect?.unwrap ? [message, message.replace(PROGRAM, '')] : []);
  if (HEADER.test(message)) texts.add(message.replace(HEADER, ''));
  // A message of a known kind has another template, which masks whole paths.
  return [...texts].flatMap((text) => [
    messageTemplate({ message: text, fields: {} }),
    messageTemplate({ kind: 'any', message: text, fields: {} }),
  ]);
}

/**
 * The same for a filter that shows records. A line of a stack trace behind a collector's time used to be one, and
 * a quoted mail had no exceptions.
 */
export function shownTemplateTest(templates: readonly string[]): ReturnType<typeof storedTemplateTest> {
  const hasTemplate = storedTemplateTest(templates);
  return (item, dialect) =>
    hasTemplate(item, dialect) ||
    (item.record.fields['exception'] !== undefined &&
      hasTemplate({ ...item, record: { ...item.record, fields: {} } })) ||
    (dialect?.unwrap !== undefined &&
      !dialect.catalogue &&
      item.lines
        .slice(1)
        .some(
          (line) =>
            dialect.prefix?.isAt(Buffer.from(line), 0) !== false &&
            hasTemplate({ ...item, lines: [line] }, dialect),
        ));
}

/** Lists the messages that a wrapped record had with its collector's prefix, and without its stack trace. */
const wrappedMessages = ({ record, lines: [line = ''] }: RecordLines): string[] => [
  ...new Set([record.message, ...[line, withoutExportedProgram(line)].map(messageOfWholeLine)]),
];

/** Returns a record's former message, if it differs: the journal's text alone, or the line without its date. */
function formerMessage({ record, lines }: RecordLines): string | undefined {
  const parts = readSyslogEntry(lines);
  if (!parts) return undefined;
  const [line = ''] = lines;
  const at = line.indexOf(parts.date);
  const withoutDate = line.slice(0, at).trimEnd() + line.slice(at + parts.date.length);
  const message = parts.priority === undefined ? withoutDate.trim() : parts.text.trimEnd();
  return message === record.message ? undefined : message;
}

/** Whether some URIs name a log, its file, or a record's program, which used to be a log of its own. */
export function namesLog(uris: readonly string[], uri: string, lines: readonly string[] = []): boolean {
  if (uris.length === 0) return false;
  const parts = isRemainder(uri) ? readSyslogEntry(lines) : undefined;
  const former = parts ? [`${parts.host} ${parts.tag}`, parts.host] : [];
  const formerUris = former.map((name) => `${fileOf(uri)}#${encodeURIComponent(name)}`);
  return [uri, fileOf(uri), ...formerUris].some((name) => uris.includes(name));
}

/** Adds the URIs in the sorted copy of a file, which used to be read as it was. */
export const withConvertedLogs = (stored: readonly string[] = [], snapshot: Snapshot): string[] =>
  stored.flatMap((uri) => {
    const converted = snapshot.find(fileOf(uri))?.convertedUri;
    return converted === undefined ? uri : [uri, converted + uri.slice(fileOf(uri).length)];
  });

/** Adds what replaced a log in an export or a syslog: the programs of its host, the log under its new name, or the whole file. */
export const withSplitLogs = (stored: readonly string[], present: readonly string[]): string[] =>
  stored.flatMap((uri) => {
    if (present.includes(uri) || !uri.includes('#')) return uri;
    if (present.includes(fileOf(uri))) return fileOf(uri);
    const programs = present.filter((other) => ['%2F', '%20'].some((gap) => other.startsWith(uri + gap)));
    return [uri, ...(programs.length > 0 ? programs : renamedLog(uri, present))];
  });

const wordsOf = (uri: string): Set<string> =>
  new Set(
    uri
      .slice(fileOf(uri).length + 1)
      .split(/%[\dA-F]{2}|-/)
      .filter(Boolean),
  );

/**
 * Finds the log whose name differs least from a stored one, and only by added or only by dropped words. `zk-1/gc` is
 * now named after its tag, and logcli's logs no longer after all their labels.
 */
function renamedLog(stored: string, present: readonly string[]): string[] {
  const before = wordsOf(stored);
  const candidates = present
    .filter((uri) => uri.startsWith(`${fileOf(stored)}#`))
    .map((uri) => ({ uri, words: [...wordsOf(uri)] }))
    .map(({ uri, words }) => ({
      uri,
      size: words.length,
      common: words.filter((word) => before.has(word)).length,
    }))
    .filter(({ size, common }) => common === Math.min(size, before.size));
  const [best] = candidates.sort((a, b) => b.common - a.common || a.size - b.size);
  return best ? [best.uri] : [];
}

/**
 * Replaces the names that logs used to have: a kubelet's folder by its pod, and a list of labels, such as
 * `info zk-2`, by the host among them.
 */
export const withCurrentNames = (
  stored: readonly string[] = [],
  isKnown: (name: string) => boolean,
): string[] =>
  stored.map((name) => (isKnown(name) ? name : (podOfFolder(name) ?? name.split(' ').find(isKnown) ?? name)));

/** Whether the file of a stored URI is no longer among the logs. */
export const isGone = (uri: string, snapshot: Snapshot): boolean =>
  snapshot.pending.length === 0 && !snapshot.find(uri) && !snapshot.find(fileOf(uri));

/** Whether some URIs may name any record of a log. */
export const mayNameLog = (uris: readonly string[], uri: string): boolean =>
  namesLog(isRemainder(uri) ? uris.map(fileOf) : uris, uri);
