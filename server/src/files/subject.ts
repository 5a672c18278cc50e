// Decides whether a document is about ZooKeeper. An editor shows nothing of ours until one is.

import { hasZooKeeperLine } from '../formats/notes/clientText.ts';
import type { Subject, SubjectParams } from '../protocol/methods.ts';
import { quotesIds, withoutOtherIds } from '../protocol/notes.ts';
import { LogCatalogue } from './catalogue.ts';
import { isFromOtherProgram, isLog, type LogFile, orGenericLog } from './logFile.ts';

/** Answers `logLens/subject`. */
export async function findSubject(catalogue: LogCatalogue, params: SubjectParams): Promise<Subject | null> {
  const { uri, languageId, text } = params;
  const isMarkdown = languageId === 'markdown';
  const isWritten = isMarkdown || uri.startsWith('untitled:');
  // Other programs have sessions too, so the ids in their records do not count.
  const written = isWritten ? text : withoutRecords(text);
  const hasIds = quotesIds(params.isBesideLogs ? written : withoutOtherIds(written));
  if (hasIds || hasZooKeeperLine(text)) return 'zookeeper';

  const unsaved = { version: 0, text, isMarkdown };
  const files = isWritten ? new LogCatalogue({ unsaved: () => unsaved }, catalogue.reader) : catalogue;
  const logs = (await findLogsIn(files, uri)).filter(isOurs);
  if (logs.length === 0) return null;
  return logs.every(({ recognition }) => recognition.format.id === 'gc') ? 'gc' : 'zookeeper';
}

/** Messages without dates are read as another program's log. */
const isOurs = (log: LogFile): boolean => !isFromOtherProgram(log) || log.recognition.undated !== undefined;

const withoutRecords = (text: string): string =>
  text
    .split('\n')
    .filter((line) => !/\d:\d\d:\d\d/.test(line))
    .join('\n');

/** Returns the log that a file is or is converted to, or the logs that it quotes. */
async function findLogsIn(catalogue: LogCatalogue, uri: string): Promise<readonly LogFile[]> {
  const found = await catalogue.find(uri);
  const convertedUri = isLog(found) ? undefined : found.convertedUri;
  const file = orGenericLog(convertedUri ? await catalogue.find(convertedUri) : found);
  if (!isLog(file)) return [];
  return file.quoted ? (file.parts ?? []) : [file];
}
