import { readLooseText } from '../files/excerpts/notesLog.ts';
import { isLog, type LogFile, type Unusable } from '../files/logFile.ts';
import { readNotes } from '../files/notes.ts';
import { fileOf } from '../files/partAt.ts';
import { withoutDescriptions } from '../files/describedStates.ts';
import { cached } from '../log/cached.ts';
import type { LooseText } from '../log/looseRecord.ts';
import { isOutputOfZooKeeper } from '../zookeeper/attachments.ts';
import { mentionsZooKeeper } from '../zookeeper/exceptions/namedErrors.ts';
import type { Snapshot } from './snapshot.ts';

/** Notes, a paste or a short file. A person chose its lines, so each deserves an answer. */
export interface ShortInput extends LooseText {
  readonly uri: string;
  readonly text: string;
  readonly isNotes: boolean;
  /** Whether nothing else is analysed. */
  readonly isAlone: boolean;
}

const MAX_BYTES = 64 << 10;
/** More logs than this are a collection. */
const MAX_FILES = 3;
/** The most excerpts of console output that are read in one text. */
const MAX_OUTPUTS = 50;

/** Returns the notes that are analysed, and the other files if they are few and short. */
export async function shortInputsOf(snapshot: Snapshot): Promise<ShortInput[]> {
  const logs = [...snapshot.logs, ...snapshot.otherLogs];
  const foreign = snapshot.nonLogFiles.filter(({ isKnown }) => !isKnown);
  const uris = new Set((logs.length > 0 ? logs : foreign).map(({ uri }) => fileOf(uri)));
  const isAlone = uris.size === 1 && foreign.every(({ uri, attachment }) => !attachment || uris.has(uri));
  const areFew = uris.size <= (snapshot.logs.length === 0 && logs.length > 0 ? MAX_FILES : 1);
  const areShort =
    areFew &&
    logs.every(
      ({ size, decoded, compressed }) => size <= MAX_BYTES && !decoded && compressed?.isUnpacked() !== false,
    );
  const notes = new Set(logs.flatMap(({ uri, quoted }) => (quoted ? fileOf(uri) : [])));
  const inputs: ShortInput[] = [];
  for (const uri of areShort ? uris : notes) {
    const file = snapshot.find(uri);
    const content = file && (await contentOf(file, snapshot));
    if (content) inputs.push({ ...content, uri, isAlone, isNotes: notes.has(uri) });
  }
  return inputs;
}

const contentOf = cached(async (file: LogFile | Unusable, { bundles, logs }: Snapshot) => {
  // These have readers of their own, and list errors that are long past.
  if (!isLog(file) && !/^(?:output|system-log)$/.test(file.attachment?.kind ?? 'output')) return undefined;
  const notesText = isLog(file) ? file.notesText : undefined;
  const text =
    notesText ?? file.unsavedText ?? (await readNotes(file.uri, bundles, MAX_BYTES).catch(() => undefined));
  if (!text || (!notesText && (text.length > MAX_BYTES || text.includes('\0\0') || text.startsWith('#!'))))
    return undefined;
  // Any of these lines may be quoted in an answer.
  const shareable = await withoutDescriptions(text.split('\n'));
  const { records, outputs } = await readLooseText(shareable.join('\n'));
  // The rules read a file that is console output as a whole.
  if (!isLog(file) && file.attachment) return { text, records, outputs: [] };
  const hasServer = logs.some(({ dialect }) => dialect.catalogue);
  const isRelevant = (lines: LooseText['outputs'][number]): boolean =>
    isOutputOfZooKeeper('', lines.map((line) => line.text).join('\n'));
  const relevant = !hasServer && mentionsZooKeeper(text) ? outputs : outputs.filter(isRelevant);
  return { text, records, outputs: relevant.slice(0, MAX_OUTPUTS) };
});
