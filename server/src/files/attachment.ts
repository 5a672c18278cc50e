import { t } from '#translate';
import type { Stated } from '../log/wrapping.ts';
import { ATTACHMENT_FORMATS, type AttachmentType, recogniseAttachment } from '../zookeeper/attachments.ts';
import { specificRefusalOf, hasUnreadDates, refusalOf, whyUndated } from '../formats/detect.ts';
import type { FileHead, Recognition } from '../log/format.ts';
import { type Instant, instant } from '../log/instant.ts';
import { parseBundleUri } from '../protocol/documentUris.ts';
import type { LineLocation } from '../protocol/incidents.ts';
import type { ByteSource } from '../reading/source/byteSource.ts';
import { statOf } from '../reading/source/quickFileCalls.ts';
import { pathOfUri } from './fileUris.ts';

/** A file that is evidence but not a supported log: zookeeper.out, dmesg, a pod description. */
export interface Attachment extends AttachmentType {
  readonly uri: string;
  readonly name: string;
  readonly path: string | undefined;
  /** Set if its path names a server that several ensembles have, and nothing tells which one is meant. */
  readonly fitsSeveral?: true;
  readonly stated?: Stated | undefined;
  /** For output that notes quote: their whole text. */
  readonly notesText?: string;
  /** For a dump of a cluster: how many of its logs a limit left out. */
  readonly skippedLogs?: number;
  /** Present if a collector wrapped its lines. Returns '' for a line of another container. */
  readonly textOf?: (line: string) => string;
  readonly read: <Result>(use: (source: ByteSource) => Promise<Result>) => Promise<Result>;
}

/** An unparsed line of an attachment, with its location. */
export interface RawLine extends LineLocation {
  readonly text: string;
}

export const useAsEvidence = ({ kind }: AttachmentType): string =>
  t('{0}, used only as evidence for incidents', ATTACHMENT_FORMATS[kind].title());

const UPTIME = /^\[ {0,5}\d{1,9}\.\d{6}\] /;

/**
 * Describes a file that no log format accepted: why not, and whether it is an {@link Attachment}. `isDated`
 * means that it can be read as another program's log with timestamps.
 */
export function describeForeign(
  { path, ...file }: Pick<Attachment, 'uri' | 'read'> & { readonly path: string | undefined },
  head: FileHead,
  refusals: readonly Recognition[],
  isDated: boolean,
  wrappedOutput?: Attachment,
): {
  readonly reason: string;
  readonly looksLikeLog?: boolean;
  readonly hasUnreadDates?: true;
  readonly isUnrecognised?: true;
  readonly attachment?: Attachment;
} {
  const { name, lines } = head;
  const isPartialMatch = refusals.some((refusal) => refusal.isPartialMatch);
  const type = wrappedOutput ?? recogniseAttachment(name, lines);
  // A server log in an unknown layout must still be reported as not read.
  if (type && !(type.kind === 'output' && isPartialMatch)) {
    const use = useAsEvidence(type);
    // Plain dmesg has only uptimes, and a few of its messages have times.
    const mayHaveDates = type.kind === 'system-log' && !isDated && !lines.some((line) => UPTIME.test(line));
    const obstacle = mayHaveDates ? whyUndated(head) : undefined;
    return {
      reason: obstacle === undefined ? use : t('{0}: {1}', use, obstacle),
      looksLikeLog: obstacle !== undefined,
      attachment: { ...file, name, path, ...type },
    };
  }
  const { reason, isLog } = refusalOf(head, refusals, isDated);
  const isUnrecognised = !isPartialMatch && specificRefusalOf(head) === undefined;
  // Another program's log is usable if it has dates, so it is not reported as an unread log.
  const looksLikeLog = isDated && isUnrecognised ? false : isLog;
  return {
    reason,
    ...(isUnrecognised && { isUnrecognised }),
    ...(looksLikeLog !== undefined && { looksLikeLog }),
    ...(looksLikeLog && hasUnreadDates(head) && { hasUnreadDates: true }),
  };
}

/** Returns when the file, or the archive that contains it, was last modified. */
export async function modifiedAt({ uri }: Pick<Attachment, 'uri'>): Promise<Instant> {
  try {
    return instant(Math.floor((await statOf(pathOfUri(parseBundleUri(uri)?.file ?? uri))).mtimeMs));
  } catch {
    return instant(Date.now());
  }
}
