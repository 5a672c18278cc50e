import { lstat } from 'node:fs/promises';
import { resolve } from 'node:path';
import { share as shareLogs } from '../share/share.ts';
import { isNote } from '../files/discover.ts';
import { visibleText } from '../protocol/visibleText.ts';
import { packageVersion } from '../version.ts';
import { incompleteLines } from '../workspace/partlyRead.ts';
import { readServerLogs } from '../workspace/readServerLogs.ts';
import { type Arguments, UsageError } from './arguments.ts';
import { warn } from './display.ts';
import { uriOfPath } from './expandPaths.ts';
import { openForDiagnosis, warnAboutUnread, withClientLogs } from './openPaths.ts';
import { reportReadProgress } from './progress.ts';
import { parseSubject } from './timeOptions.ts';

/** The exit code of a program that Ctrl+C ended. */
const INTERRUPTED = 130;
const STOP_SIGNALS = ['SIGINT', 'SIGTERM', 'SIGHUP'] as const;

/** `log-lens share PATH… --output FILE.zip`: writes an anonymised copy of the logs that gives the same findings. */
export async function share(args: Arguments, print: (text: string) => void): Promise<number> {
  const { output, paths } = args;
  if (paths.length === 0) throw new UsageError('share: specify log files or a folder');
  if (!output?.toLowerCase().endsWith('.zip'))
    throw new UsageError('share: specify a zip file, such as --output case.zip');
  if (await lstat(output).catch(() => undefined))
    throw new UsageError(`--output ${output}: the file exists. Choose another name, or delete it`);
  const named = await openForDiagnosis(paths, args.settings);
  const { snapshot } = named;
  await readServerLogs(snapshot, reportReadProgress);
  const opened = await withClientLogs(named);
  const isUnreadable = warnAboutUnread(opened);
  const request = {
    about: await parseSubject('share', args, snapshot),
    zipPath: resolve(output),
    keepsNames: args.keepsNames === true,
    notes: { notesUri: paths.map(uriOfPath).find(isNote) },
    version: packageVersion(),
  };
  // From here on there are temporary files, which an interruption must not leave.
  const stop = new AbortController();
  const abort = (): void => stop.abort();
  for (const name of STOP_SIGNALS) process.once(name, abort);
  try {
    const { headline, details } = await shareLogs(snapshot, request, { signal: stop.signal });
    print([headline, ...details].map((line) => `${visibleText(line)}\n`).join(''));
  } catch (error) {
    if (stop.signal.aborted) return INTERRUPTED;
    throw error;
  } finally {
    for (const name of STOP_SIGNALS) process.off(name, abort);
  }
  for (const line of incompleteLines(snapshot)) warn(line);
  return isUnreadable ? 2 : 0;
}
