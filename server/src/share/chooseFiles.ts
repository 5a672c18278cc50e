// Decides what each file of the input gives to a zip.
import { isKnownKey } from '../collect/knownSettings.ts';
import type { Attachment } from '../files/attachment.ts';
import { linesOfAttachment } from '../files/attachmentLines.ts';
import { isDescription } from '../files/describedStates.ts';
import { localPath } from '../files/fileUris.ts';
import type { LogFile, Unusable } from '../files/logFile.ts';
import { fileOf } from '../files/partAt.ts';
import { searchLog } from '../files/searchLog.ts';
import { MASK } from '../log/secretNames.ts';
import type { LineLocation } from '../protocol/incidents.ts';
import { bufferSizeOfBlocks } from '../reading/records/block.ts';
import { bytesAt } from '../reading/source/byteSource.ts';
import type { TaskControl } from '../reading/yielder.ts';
import type { DatedLog } from '../workspace/clocks/datedLogs.ts';
import type { Masker } from '../workspace/masker.ts';
import { type ClusterFile, textOf } from '../workspace/nodes/clusterFiles.ts';
import { incompleteFileNotes } from '../workspace/partlyRead.ts';
import { shortInputsOf } from '../workspace/shortInputs.ts';
import type { Snapshot } from '../workspace/snapshot.ts';
import { LOG_END } from '../zookeeper/kubernetes/objectLists.ts';
import type { Cuts } from '../zookeeper/shareManifest.ts';
import type { Cut } from './cut.ts';
import { knownDescription } from './descriptions.ts';
import { isKnownInAttachment } from './knownLines.ts';
import { knownInPaste } from './pastes.ts';
import { Selection } from './selection.ts';
import { linesIn, selectLines } from './selectLines.ts';
import { type SharedFile, type SharedText, sumOf } from './sharedFile.ts';
import { sharedCaptures, sharedSamples } from './traffic.ts';

/** What the files of a zip are chosen from. */
export interface Evidence {
  readonly snapshot: Snapshot;
  readonly logs: readonly DatedLog[];
  /** The lines that findings and notes cite. */
  readonly cited: readonly LineLocation[];
  readonly mask: Masker;
}

type LogKind = 'text' | 'capture' | 'tcpmon' | 'data' | 'paste';

export function kindOf({ recognition, dialect, decoded, quoted }: LogFile): LogKind {
  if (quoted) return 'paste';
  if (decoded?.headersOnly) return 'capture';
  if (recognition.format.id === 'tcpmon') return 'tcpmon';
  return (decoded ?? dialect.sessions?.isTransactionLog ?? dialect.describesState) ? 'data' : 'text';
}

/** Rejects with an I/O error or the signal's reason. */
export async function chooseFiles(
  evidence: Evidence,
  cut: Cut,
  control: TaskControl,
): Promise<{ files: SharedFile[]; leftOut: Cuts }> {
  const { snapshot, logs } = evidence;
  const { roster } = await snapshot.ensemble(control.signal);
  const {
    text = [],
    capture = [],
    tcpmon = [],
    data = [],
    paste = [],
  } = Object.groupBy(logs, ({ log }) => kindOf(log));
  const byFile = ({ log }: DatedLog): string => fileOf(log.uri);
  const logsByFile = Map.groupBy(text, byFile);
  const pastes = Map.groupBy(paste, byFile);
  const attachments = Map.groupBy(roster.attachments, ({ uri }) => fileOf(uri));
  const citedByFile = Map.groupBy(evidence.cited, ({ uri }) => fileOf(uri));
  const citedIn = (uri: string): Set<number> => new Set(citedByFile.get(uri)?.map(({ line }) => line));
  const clusterFiles = new Map(roster.files.map((file) => [file.uri, file]));
  const texts = new Map<string, SharedText | undefined>();
  for (const uri of new Set([...logsByFile.keys(), ...attachments.keys()])) {
    const cited = citedIn(uri);
    const sources = { logs: logsByFile.get(uri) ?? [], attachments: attachments.get(uri) ?? [], cited };
    texts.set(uri, await sharedText(sources, cut, evidence.mask, control));
  }
  for (const { uri, text: pasted, isNotes, isAlone } of await shortInputsOf(snapshot)) {
    if (!isNotes && (texts.get(uri) ?? !isAlone)) continue;
    const { lines, unknownCount } = knownInPaste(pasted, pastes.get(uri) ?? [], citedIn(uri));
    const path = (localPath(uri) ?? 'input.txt').replace(/\.(?:md|markdown)$/i, '.txt');
    texts.set(uri, inMemory(path, lines, unknownCount));
  }
  for (const file of snapshot.nonLogFiles)
    if (!texts.get(file.uri) && file.convertedUri === undefined)
      texts.set(file.uri, await sharedSmallFile(file, clusterFiles.get(file.uri), snapshot));
  const files = [
    ...[...texts.values()].filter((file) => file !== undefined),
    ...capture.flatMap((dated) => sharedCaptures(dated, cut.traffic, control)),
    ...(await sharedSamples(tcpmon, cut, roster, control)),
  ];
  const unusedNotes = snapshot.notes.filter((uri) => !texts.has(uri));
  const wholeFiles = {
    dataFiles: data.length,
    captures: capture.length,
    tcpmon: tcpmon.length,
    otherFiles: [...texts.values()].filter((file) => !file).length + unusedNotes.length,
    unread: incompleteFileNotes(snapshot).length,
  };
  return { files, leftOut: sumOf([wholeFiles, ...files.map(({ leftOut }) => leftOut)]) };
}

/** What was recognised in one file. */
interface TextSources {
  readonly logs: readonly DatedLog[];
  readonly attachments: readonly Attachment[];
  readonly cited: ReadonlySet<number>;
}

const inMemory = (
  path: string | undefined,
  lines: readonly string[],
  otherLines: number,
): SharedText | undefined =>
  lines.some((line) => line.trim() !== '')
    ? { path: path ?? 'input.log', leftOut: { otherLines }, lines: () => [lines] }
    : undefined;

async function sharedText(
  { logs, attachments, cited }: TextSources,
  { logs: periods, activity }: Cut,
  mask: Masker,
  { signal }: TaskControl,
): Promise<SharedText | undefined> {
  const [attachment] = attachments;
  const json = attachment && isDescription(attachment) ? await knownDescription(attachment, mask) : undefined;
  if (json !== undefined && logs.length === 0) {
    const path = (attachment?.path ?? 'objects.json').replace(/\.ya?ml$/, '.json');
    return { path, leftOut: {}, isClean: true, lines: () => [json.split('\n')] };
  }
  const selection = new Selection();
  const known: string[] = [];
  let unknownCount = 0;
  for (const file of json === undefined ? attachments : [])
    for (const { line, text } of (await linesOfAttachment(file)).lines) {
      if (isKnownInAttachment(file.kind, text) || (cited.has(line) && !isDescription(file))) {
        selection.add(line);
        known.push(text);
      } else if (text !== '') unknownCount++;
    }
  const [first] = logs;
  if (!first) return inMemory(attachment?.path, known, unknownCount);
  for (const dated of logs)
    await selectLines(dated, { periods, cited, activePeriods: activity, signal }, selection);
  if (selection.count + selection.outsidePeriod === 0) return undefined;
  const file = first.log.sharedFile?.() ?? first.log;
  if (json !== undefined) return sharedDump(file, json, selection);
  const { lines, count } = await file.timeIndex({ signal });
  const unknown = (lines[count] ?? 0) - selection.count + selection.shortened.size - selection.outsidePeriod;
  return {
    // An export was converted to a log.
    path: (file.path ?? 'input.log').replace(/\.(?:csv|jsonl?|ndjson)$/, (end) =>
      file.compressed ? `${end}.log` : end,
    ),
    leftOut: { linesOutsidePeriod: selection.outsidePeriod, otherLines: unknown },
    lines: () => selectedLines(file, selection),
  };
}

/** The output of `kubectl cluster-info dump` has the logs of containers after its objects, and begins with the nodes. */
async function sharedDump(file: LogFile, objects: string, selection: Selection): Promise<SharedText> {
  const marks = [Buffer.from('==== START logs for container '), Buffer.from(LOG_END)];
  await searchLog(file, marks, (matches) => {
    for (const { line } of matches) selection.add(line);
    return true;
  });
  const nodes = JSON.stringify({ kind: 'NodeList', apiVersion: 'v1', items: [] }, undefined, 4);
  return {
    path: (file.path ?? 'dump.json').replace(/\.ya?ml$/, '.json'),
    leftOut: {},
    async *lines() {
      yield `${nodes}\n${objects}`.split('\n');
      yield* selectedLines(file, selection);
    },
  };
}

async function* selectedLines(file: LogFile, selection: Selection): AsyncGenerator<string[]> {
  const timeIndex = await file.timeIndex();
  for (let block = 0; block < timeIndex.count; block++) {
    const first = timeIndex.lines[block] ?? 0;
    if (!selection.hasAny(first, timeIndex.lines[block + 1] ?? 0)) continue;
    const from = timeIndex.offsets[block] ?? 0;
    const bytes = await file.read((source) => bytesAt(source, from, bufferSizeOfBlocks(timeIndex, block)));
    yield linesIn(bytes).flatMap((line, at) =>
      selection.has(first + at) ? (selection.shortened.get(first + at) ?? line) : [],
    );
  }
}

/** Takes a configuration, a myid file, and the description of a collection. */
async function sharedSmallFile(
  { uri, manifest }: Unusable,
  file: ClusterFile | undefined,
  { bundles }: Snapshot,
): Promise<SharedText | undefined> {
  if (file?.kind === 'myid')
    return inMemory(
      file.path,
      file.facts.map(({ value }) => value),
      0,
    );
  if (file?.config) {
    const { text, servers, values } = file.config;
    const lines = text.trimEnd().split('\n');
    const known = new Map(servers.map(({ line }) => [line, lines[line] ?? '']));
    for (const [key, { value, line }] of values) known.set(line, `${key}=${isKnownKey(key) ? value : MASK}`);
    const kept = lines.flatMap((line, at) => (lines[at - 1]?.endsWith('\\') ? [] : (known.get(at) ?? [])));
    return inMemory(file.path, kept, lines.length - kept.length);
  }
  const description = manifest && (await textOf(uri, bundles));
  return description && inMemory(description.path, description.text.trimEnd().split('\n'), 0);
}
