import { inDocumentLines } from '../files/excerpts/documentLines.ts';
import { isLog } from '../files/logFile.ts';
import { cachedByText } from '../log/cached.ts';
import { isDecodedFormat } from '../log/decodedFormats.ts';
import { hasSecret, MASK } from '../log/secrets.ts';
import type { IncidentLine } from '../protocol/incidents.ts';
import { readLineByNumber } from '../reading/records/lineText.ts';
import { maskerOf } from '../workspace/masker.ts';
import type { Snapshot } from '../workspace/snapshot.ts';
import { maskedNote } from './secrets.ts';

/** A line of evidence whose text may be our decoding of a packet, a socket sample or a transaction. */
export type DisplayLine = IncidentLine & {
  readonly decoded?: true;
  /** Present for a packet or a socket sample. */
  readonly isTraffic?: true;
};

const MAX_QUOTE_LENGTH = 300;
/** The times and tags before a GC message, in unified logging and in JDK 8. */
const GC_PREFIX = /^(?:(?:\[[^[\]]*\])+ |(?:[\d:.T+-]+ )+)/;

/**
 * Prepares an answer for display and sharing.
 *
 * In `lines`, `keyLines` and `pivot`, text that we generated is replaced with the log's own text, or else
 * marked as decoded. With `masksSecrets`, secrets are masked, and `notes` says so if there were any.
 */
export async function prepareForDisplay<Answer extends object>(
  answer: Answer,
  snapshot: Snapshot,
  masksSecrets = snapshot.settings.masksSecrets,
): Promise<{ shown: Answer; notes: string[] }> {
  const notes = new Set<string>();
  const mask = maskerOf(snapshot, masksSecrets);
  // An answer has most of its texts many times.
  const masked = cachedByText((text) => {
    const shown = mask(text);
    if (shown.includes(MASK) && hasSecret(text)) notes.add(maskedNote());
    return shown;
  });
  async function prepare(value: object, key: string): Promise<unknown> {
    const isLine = ['lines', 'keyLines', 'pivot'].includes(key) && 'uri' in value && 'line' in value;
    const entries: [string, unknown][] = Object.entries(
      isLine ? await withOriginalText(value as IncidentLine, snapshot) : value,
    );
    // A change found in a server log is a reconfiguration that we describe ourselves, so it is marked as
    // decoded.
    if (
      key === 'changes' &&
      'uri' in value &&
      snapshot.logs.some(({ uri, quoted }) => uri === value.uri && !quoted)
    )
      entries.push(['decoded', true]);
    const isList = Array.isArray(value);
    for (const entry of entries) {
      const name = isList ? key : entry[0];
      const item = entry[1];
      if (typeof item === 'object' && item !== null) entry[1] = await prepare(item, name);
      else if (typeof item === 'string' && name !== 'uri' && masksSecrets) entry[1] = masked(item);
    }
    return isList ? entries.map(([, item]): unknown => item) : Object.fromEntries(entries);
  }
  return { shown: inDocumentLines((await prepare(answer, '')) as Answer, snapshot), notes: [...notes] };
}

async function withOriginalText(line: IncidentLine, snapshot: Snapshot): Promise<DisplayLine> {
  const log = snapshot.findAny(line.uri);
  const format = log && isLog(log) ? log.recognition.format.id : '';
  if (!log || !isLog(log) || !isDecodedFormat(format)) return line;
  const originalLine =
    format === 'gc' &&
    (await log
      .read(async (source) => readLineByNumber(source, await log.timeIndex(), line.line))
      .catch(() => undefined));
  if (format === 'capture' || format === 'tcpmon') return { ...line, decoded: true, isTraffic: true };
  if (!originalLine) return { ...line, decoded: true };
  const { named: _, ...rest } = line;
  return { ...rest, text: originalLine.replace(GC_PREFIX, '').trim().slice(0, MAX_QUOTE_LENGTH) };
}
