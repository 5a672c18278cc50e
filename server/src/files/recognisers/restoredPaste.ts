// Recognises a short file by the lines that it had before a page, a mail or a terminal changed them.
import {
  HEAD_BYTES,
  headOf,
  isConfiguration,
  isRotatedByLogger,
  looksWrapped,
} from '../../formats/detect.ts';
import { inPlace } from '../../formats/paste/pastedLine.ts';
import { restoredDialect } from '../../formats/paste/restoredDialect.ts';
import { restoredLog } from '../../formats/paste/restorePaste.ts';
import { textSource } from '../../reading/source/byteSource.ts';
import { isOnlyAnswer } from '../../zookeeper/fourLetterWords.ts';
import { hasLogName, isOnlyThreadDump } from '../excerpts/notesLog.ts';
import type { LogFile } from '../logFile.ts';
import { withParts } from '../withParts.ts';
import { asExport, type Candidate, type Recogniser } from './candidate.ts';
import { foreignFile, supportedLog } from './textLogs.ts';

export const restoredPaste: Recogniser = async (file) => {
  const { name, source, headBytes } = file;
  if (source.size >= HEAD_BYTES || headBytes.includes(0) || isRotatedByLogger(name)) return undefined;
  const head = headOf(name, headBytes, true);
  const document = head.lines;
  if (isConfiguration(head) || isOnlyThreadDump(document) || isOnlyAnswer(document)) return undefined;
  const lines = restoredLog(document, { keepsRemarks: hasLogName(name) });
  if (!lines || asExport(file)) return undefined;
  const restored = withText(file, inPlace(lines));
  const inDocument = (log: LogFile): LogFile => {
    const recognition = { ...log.recognition, isRestored: true as const };
    const dialect = restoredDialect(log.dialect, lines, document);
    const whole = { ...log, recognition, dialect, looksWrapped: looksWrapped(head, recognition) };
    return withParts(whole, log.parts?.map(inDocument));
  };
  const found = (await supportedLog(restored)) ?? (await foreignFile(restored));
  // A converted copy is made from the file as it is.
  if (found.convertedUri !== undefined) return undefined;
  if ('dialect' in found) return inDocument(found);
  return found.genericLog && { ...found, genericLog: inDocument(found.genericLog) };
};

function withText(file: Candidate, text: string): Candidate {
  const source = textSource(text);
  const access: Candidate['access'] = { read: (use) => use(source), isConverted: true };
  return { ...file, source, headBytes: Buffer.from(text), access };
}
