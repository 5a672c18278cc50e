/**
 * The messages between clients and the server: plain data that survives JSON. Imports nothing from other
 * folders. Lines are 0-based. Instants are milliseconds since the Unix epoch, and may have fractions. The
 * fields that `docs/reference/json.md` shows keep their names: `words` is a translated text for the user,
 * `node` is a server's name, and `at` is usually the location of a log line.
 */
export type * from './assistants.ts';
export type * from './bundle.ts';
export * from './causeTraits.ts';
export type * from './charts.ts';
export * from './coverage.ts';
export type * from './clocks.ts';
export type * from './cluster.ts';
export * from './collect.ts';
export type * from './compactView.ts';
export type * from './correlation.ts';
export type * from './cursor.ts';
export type * from './detection.ts';
export type * from './documentUris.ts';
export * from './findingOrder.ts';
export * from './hostChanges.ts';
export * from './incidents.ts';
export type * from './member.ts';
export * from './merged.ts';
export * from './notes.ts';
export type * from './recordLocation.ts';
export type * from './ensembleChoice.ts';
export * from './nodes.ts';
export type * from './records.ts';
export type * from './report.ts';
export * from './serverLoad.ts';
export type * from './share.ts';
export type * from './session.ts';
export type * from './slice.ts';
export type * from './timeline.ts';
export type * from './files.ts';
export type * from './unassignedLogs.ts';
export type * from './unread.ts';
export { asciiPunctuation } from './asciiPunctuation.ts';
export { commandLink } from './commandLink.ts';
export { awaitedUris, isAboutPeriod, LOGS_PER_PARTIAL_RESULT, withPrecisionOf } from './correlation.ts';
export type { Unusual, UnusualRow } from './unusual.ts';
export * from './correlationLayout.ts';
export type { LogRow, ServerRow } from './logRows.ts';
export * from './marks.ts';
export { writerNames } from './serverLogs.ts';
export {
  BUNDLE_EXTENSION,
  BUNDLE_SCHEME,
  parseBundleUri,
  bundleUri,
  SLICE_SCHEME,
  grownSlice,
  parseSliceUri,
  sourceUriOf,
} from './documentUris.ts';
export { notifications } from './methods.ts';
export * from './requests.ts';
export { isRoleUnread, memberLabel, nodeLabel, roleLabel, displayText } from './member.ts';
export { findTimestamp, invalidTimeText, parseEnteredSpan } from './enteredTime.ts';
export { type FoldedLogs, foldRotatedFiles } from './foldLogs.ts';
export { incompleteTexts, windowNotes } from './omissions.ts';
export { type PackedTimes, packTimes, unpackTimes } from './packedTimes.ts';
export { dayText, isZoneMissing, offsetText, zoneLabel } from './zoneTexts.ts';
export { formatDelta, formatSpan, formatDuration } from './spans.ts';
export type * from './methods.ts';
export * from './page.ts';
export * from './units.ts';
export { sessionIdAt, sessionIdIn } from './sessionId.ts';
export { stepsUpToTest, stepText } from './steps.ts';
export { textWidth } from './textWidth.ts';
export { truncated } from './truncated.ts';
export { visibleText } from './visibleText.ts';
export { type PacketSelection, wiresharkFilter } from './wireshark.ts';
export { isDebug, isError, isPacketLog, rankLogs } from './rankLogs.ts';
