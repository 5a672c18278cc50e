// What `files/` needs to convert an export to a log.
export { HEAD_BYTES, headOf } from './detect.ts';
export { CsvMessages, csvTableIn, hasHostsFirst } from './layouts/csvExport.ts';
export { type Entry, orderOf } from './layouts/disorder.ts';
export {
  type ExportedLine,
  exportedLines,
  messageOfFields,
  StoredMessage,
} from './layouts/exportedMessages.ts';
export {
  cutText,
  mayLackHosts,
  missingHostText,
  whyServersAreUnknown,
  unknownJsonText,
} from './layouts/exportTexts.ts';
export { beginsAsJson, fieldsInJson, isJsonExport, isJsonWithLogLines } from './layouts/jsonExport.ts';
export {
  isOutOfOrder,
  lineDecoder,
  linesInOrder,
  mayBeOutOfOrder,
  sampleBytesFor,
  sampleDecoder,
  storageOf,
  StoredLine,
} from './layouts/lineEntries.ts';
export { TextStore } from './layouts/storedEntries.ts';
export { hasUptimes, journalModeAdvice, withDates } from './layouts/journalModes.ts';
export { hasFrames, withoutFrame } from './layouts/framedRecords.ts';
