// What `files/` needs to convert an export to a log.
export { HEAD_BYTES, headOf } from './detect.ts';
export { CsvMessages, csvTableIn, hasHostsFirst } from './layouts/csvExport.ts';
export { type Entry, orderOf } from './layouts/disorder.ts';
export {
  type ExportedLine,
  exportedLines,
  type ExportedMessage,
  messageOfFields,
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
  type LineEntry,
  linesInOrder,
  mayBeOutOfOrder,
  sampleBytesFor,
  sampleDecoder,
  storageOf,
} from './layouts/lineEntries.ts';
