import { only } from '../../log/listsBy.ts';
import { type AttachmentType, recogniseAttachment } from '../../zookeeper/attachments.ts';
import { detectAny } from '../detect.ts';
import type { CleanLine } from './cleanLine.ts';
import { divideText, type Excerpt } from './excerpts.ts';
import { type OwnedLog, withOwners } from './owners.ts';
import { logsInExcerpt, type QuotedLog } from './quotedLogs.ts';

// The one reader of notes, selections and standard input.

/** An excerpt that would be an attachment if it were a file. */
type ConsoleExcerpt = Excerpt & AttachmentType;

/** What a text quotes. */
export interface Quotations {
  /** Empty if none of them is in a supported format, or from a ZooKeeper client. */
  readonly logs: readonly OwnedLog[];
  /** What start scripts and JVMs printed outside of any log. */
  readonly outputs: readonly ConsoleExcerpt[];
  readonly fenced: readonly CleanLine[];
  /** Whether a person wrote something between the logs. */
  readonly hasProse: boolean;
  /** Whether reading the text as one log file finds the same. */
  readonly isOneLog: boolean;
}

/** Finds the logs in a text, wherever their lines stand, and decides who wrote each. */
export async function quotationsIn(lines: readonly string[]): Promise<Quotations> {
  const { excerpts, fenced, hasProse } = await divideText(lines);
  const found = excerpts.map(logsInExcerpt);
  const byExcerpt = found.filter(({ length }) => length > 0);
  const logs = withOwners(byExcerpt);
  const isSupported = ({ writer, recognition }: OwnedLog): boolean =>
    writer !== 'other' || !recognition.format.isGeneric;
  return {
    logs: logs.some(isSupported) ? logs : [],
    outputs: excerpts.flatMap((excerpt, at) => (found[at]?.some(isOwnLog) ? [] : asOutput(excerpt))),
    fenced,
    hasProse,
    isOneLog: fenced.length === 0 && isReadAsFile(lines, only(byExcerpt) ?? []),
  };
}

/** A JVM prints its warnings to the console in the layout of a GC log. */
const isOwnLog = ({ recognition: { format, dialect } }: QuotedLog): boolean =>
  !format.isGeneric && !dialect.hasPauses;

/** Other attachments count only for a known server and time, which notes rarely give. */
function asOutput(excerpt: Excerpt): ConsoleExcerpt[] {
  const type = recogniseAttachment(
    '',
    excerpt.lines.map(({ text }) => text),
  );
  return type?.kind === 'output' ? [{ ...excerpt, ...type }] : [];
}

function isReadAsFile(lines: readonly string[], logs: readonly QuotedLog[]): boolean {
  const isUnchanged = ({ line, text, source }: CleanLine): boolean =>
    source === undefined && text.trim() === lines[line]?.trim();
  if (logs.length === 0 || !logs.every((log) => log.isLikeFile && log.lines.every(isUnchanged))) return false;
  const file = detectAny({ name: '', lines, isWhole: true });
  return logs.some(({ recognition }) => recognition.format === file?.format);
}
