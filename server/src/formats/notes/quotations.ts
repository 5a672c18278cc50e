import { detectAny } from '../detect.ts';
import { restoredLog } from '../paste/restorePaste.ts';
import { documentLinesOf, inPlace, type PastedLine } from '../paste/pastedLine.ts';
import type { CleanLine } from './cleanLine.ts';
import { joinContinuations } from './continuations.ts';
import { divideText } from './excerpts.ts';
import { type OwnedLog, withOwners } from './owners.ts';
import { logsInExcerpt, type QuotedLog } from './quotedLogs.ts';

// The one reader of notes, selections and standard input.

/** What a text quotes. */
interface Quotations {
  /** Empty if none of them is in a supported format, or from a ZooKeeper client. */
  readonly logs: readonly OwnedLog[];
  readonly fenced: readonly CleanLine[];
  /** Whether a person wrote something between the logs. */
  readonly hasProse: boolean;
  /** Whether reading the text as one log file finds the same. */
  readonly isOneLog: boolean;
}

/** Finds the logs in a text, wherever their lines stand, and decides who wrote each. */
export async function quotationsIn(lines: readonly string[]): Promise<Quotations> {
  const { restored, excerpts, fenced, hasProse } = await divideText(lines);
  const joined = joinContinuations(excerpts, lines);
  const byExcerpt = joined.map(logsInExcerpt).filter(({ length }) => length > 0);
  // A comment may stand for lines that were left out.
  const isUnbroken = byExcerpt.length === 1 && joined.length === excerpts.length;
  const logs = withOwners(byExcerpt, isUnbroken);
  const isSupported = ({ writer, recognition }: OwnedLog): boolean =>
    writer !== 'other' || !recognition.format.isGeneric;
  return {
    logs: logs.some(isSupported) ? logs : [],
    fenced,
    hasProse,
    isOneLog: isUnbroken && fenced.length === 0 && isReadAsFile(lines, restored, logs),
  };
}

function isReadAsFile(
  document: readonly string[],
  restored: readonly PastedLine[],
  logs: readonly QuotedLog[],
): boolean {
  const texts = new Map(restored.map(({ line, text }) => [line, text.trim()]));
  const isUnchanged = ({ line, text, source, isJoined }: CleanLine): boolean =>
    source === undefined && !isJoined && text.trim() === texts.get(line);
  if (logs.length === 0 || !logs.every((log) => log.isLikeFile && log.lines.every(isUnchanged))) return false;
  // A file is restored only if ZooKeeper's own lines show the need.
  const isWrapped = logs.some(({ lines }) => lines.some((line) => documentLinesOf(line).length > 1));
  if (isWrapped && !restoredLog(document)) return false;
  const file = detectAny({ name: '', lines: inPlace(restored).split('\n'), isWhole: true });
  return logs.some(({ recognition }) => recognition.format === file?.format);
}
