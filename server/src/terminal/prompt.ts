import { createReadStream, statSync } from 'node:fs';
import { basename } from 'node:path';
import { promptAbout, promptOfCorrelation, promptOfPaste } from '../features/assistants/prompt.ts';
import type { ToolContext } from '../features/assistants/toolContext.ts';
import { incidents } from '../findings/list/incidents.ts';
import { only } from '../log/lists.ts';
import type { Correlation } from '../protocol/correlation.ts';
import { latestFindingOf } from '../protocol/incidents.ts';
import { decodeText } from '../reading/text/decodeText.ts';
import { FileNames } from '../workspace/fileNames.ts';
import { readServerLogs } from '../workspace/readServerLogs.ts';
import type { Snapshot } from '../workspace/snapshot.ts';
import { type Arguments, UsageError } from './arguments.ts';
import { uriOfPath } from './expandPaths.ts';
import { openPaths, withOtherPrograms } from './openPaths.ts';
import { reportReadProgress } from './progress.ts';
import { STDIN_PATH } from './stream.ts';

/** A larger file is a log, whose prompt is about its worst finding if it has one. */
const MAX_PASTE_BYTES = 256 << 10;
/** The most text that is held in memory. */
const MAX_TEXT_BYTES = 64 << 20;

/** Names the logs from the one folder that was given, so that the text has no more of the user's paths. */
function contextOf(snapshot: Snapshot, { paths }: Arguments): ToolContext {
  const folder = only(paths.filter((path) => statSync(path, { throwIfNoEntry: false })?.isDirectory()));
  return { snapshot, names: new FileNames([uriOfPath((paths.length === 1 && folder) || '.')]), control: {} };
}

/** `log-lens correlate PATH… --at … --format prompt` */
export const promptAt = async (answer: Correlation, snapshot: Snapshot, args: Arguments): Promise<string> =>
  `${await promptOfCorrelation(answer, contextOf(snapshot, args))}\n`;

/** Without `--at`, the prompt is about pasted lines, the finding of `--incident`, or else the worst one. */
export async function promptWithoutTime(args: Arguments): Promise<string> {
  const ofText = async (maxFileBytes: number): Promise<string | undefined> => {
    const paste = args.incident === undefined ? await readPaste(args, maxFileBytes) : undefined;
    return paste && `${await promptOfPaste(paste.text, paste.name, args.settings)}\n`;
  };
  const ofPaste = await ofText(MAX_PASTE_BYTES);
  if (ofPaste) return ofPaste;
  const { snapshot } = withOtherPrograms(await openPaths(args.paths, args.settings));
  await readServerLogs(snapshot, reportReadProgress);
  const { summary, incidents: outages, problems } = await incidents(snapshot, { isBrief: true });
  const [worst] = summary;
  const finding =
    args.incident === undefined
      ? worst && latestFindingOf(worst, { incidents: outages, problems })
      : [...outages, ...problems][args.incident - 1];
  const ofLog = !finding && (await ofText(MAX_TEXT_BYTES));
  if (ofLog) return ofLog;
  if (!finding)
    throw new UsageError(
      args.incident === undefined
        ? 'correlate: these logs have no finding. Specify --at TIME or --at FILE:LINE'
        : `--incident ${args.incident}: no such number in these logs`,
    );
  const subject = finding.findingType === 'incident' ? { incident: finding } : { problem: finding };
  return `${await promptAbout(subject, contextOf(snapshot, args))}\n`;
}

/** Reads standard input, or the only file if it is short and plain. */
async function readPaste(
  { paths }: Arguments,
  maxFileBytes: number,
): Promise<{ text: string; name: string } | undefined> {
  const path = only(paths) ?? '';
  const isInput = path === STDIN_PATH;
  const stats = isInput || path === '' ? undefined : statSync(path, { throwIfNoEntry: false });
  if (!isInput && !(stats?.isFile() && stats.size <= maxFileBytes)) return undefined;
  const chunks: Buffer[] = [];
  let size = 0;
  for await (const chunk of (isInput ? process.stdin : createReadStream(path)) as AsyncIterable<Buffer>) {
    size += chunk.length;
    if (size > MAX_TEXT_BYTES) break;
    chunks.push(chunk);
  }
  const text = size <= MAX_TEXT_BYTES ? decodeText(Buffer.concat(chunks)) : undefined;
  if (text !== undefined && !text.includes('\0')) return { text, name: isInput ? 'stdin' : basename(path) };
  if (isInput)
    throw new UsageError(
      'correlate: standard input is binary or above 64 MiB. Save it to a file, or specify --at',
    );
  return undefined;
}
