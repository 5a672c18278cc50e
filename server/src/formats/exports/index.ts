// What `files/` needs to convert an export to a log.
export { HEAD_BYTES, headOf } from '../detect.ts';
export { CsvMessages, csvTableIn, hasHostsFirst } from './csvExport.ts';
export { type Entry, orderOf } from './disorder.ts';
export { type ExportedLine, exportedLines, messageOfFields, StoredMessage } from './exportedMessages.ts';
export {
  cutText,
  mayLackHosts,
  missingHostText,
  whyServersAreUnknown,
  unknownJsonText,
} from './exportTexts.ts';
export { beginsAsJson, fieldsInJson, isJsonExport, isJsonWithLogLines } from './jsonExport.ts';
export {
  isOutOfOrder,
  entryDecoder,
  linesInOrder,
  mayBeOutOfOrder,
  sampleBytesFor,
  sampleDecoder,
  storageOf,
  StoredLine,
} from './lineEntries.ts';
export { TextStore } from './storedEntries.ts';
export { hasUptimes, journalModeAdvice, withDates } from './journalModes.ts';
export { hasFrames, withoutFrame } from './framedRecords.ts';
