import { t } from '#translate';
import { findingsToAskAbout, findUnusual, MAX_ROWS } from '../features/unusual/unusual.ts';
import { unusualScope, unusualTable, unusualTitle } from '../features/unusual/unusualBlocks.ts';
import { inDocumentLines } from '../files/excerpts/documentLines.ts';
import { mostCommonZone } from '../findings/clusterHistory.ts';
import { incidents } from '../findings/list/incidents.ts';
import { withHosts } from '../output/hostNames.ts';
import { omissionBlocks, outputStyleFor } from '../output/incidentBlocks.ts';
import { prepareForDisplay } from '../output/prepareForDisplay.ts';
import { asText } from '../output/text.ts';
import { timeNotes } from '../workspace/clocks/timeDoubts.ts';
import { serverHostsOf } from '../workspace/nodes/serverHosts.ts';
import { shortNamesOf } from '../workspace/places.ts';
import { readServerLogs } from '../workspace/readServerLogs.ts';
import { type Arguments, generalZone, UsageError } from './arguments.ts';
import { optionalAtSpan, pathsWithAtFile, withoutAtText } from './atOption.ts';
import { warn } from './display.ts';
import { asJson } from './json.ts';
import { openForDiagnosis, warnAboutUnread, withOtherPrograms } from './openPaths.ts';
import { reportReadProgress } from './progress.ts';
import { parseTimeRange } from './timeOptions.ts';

/**
 * `log-lens unusual PATH…`: prints what is unusual before and during the findings. Returns the exit code: 2 for
 * unreadable input, 1 if nothing is unusual, and otherwise 0.
 */
export async function unusual(args: Arguments, print: (text: string) => void): Promise<number> {
  if (args.paths.length === 0) throw new UsageError('unusual: specify log files or a folder');
  if (args.format === 'markdown') throw new UsageError('unusual: --format must be text or json');
  const opened = withOtherPrograms(
    withoutAtText(await openForDiagnosis(pathsWithAtFile(args), args.settings), args),
  );
  const { snapshot } = opened;
  snapshot.context.reader?.waitsFor(opened.logs);
  await readServerLogs(snapshot, reportReadProgress);
  const unread = opened.unread.filter(
    ({ uri }) =>
      !snapshot.nonLogFiles.some((file) => file.uri === uri && file.attachment && !file.looksLikeLog),
  );
  const isUnreadable = warnAboutUnread({ ...opened, unread });
  const span = await parseTimeRange(args, snapshot);
  if (span.from !== undefined && span.to !== undefined && span.from > span.to)
    throw new UsageError(`unusual: --from ${args.from ?? ''} is after --to ${args.to ?? ''}`);
  const about = findingsToAskAbout(await incidents(snapshot, { ...span, isBrief: true }), args.incident);
  if (!about) throw new UsageError(`--incident ${args.incident}: no such number in these logs`);
  const at = await optionalAtSpan(args, opened);
  const found = await findUnusual(
    snapshot,
    { ...span, ...about, ...(at && { at }), maxRows: args.all ? Infinity : MAX_ROWS },
    { progress: reportReadProgress },
  );
  const exitCode = isUnreadable ? 2 : Number(found.rows.length === 0);
  if (args.format === 'json') {
    print(asJson(inDocumentLines(found, snapshot)));
    return exitCode;
  }
  const { shown, notes } = await prepareForDisplay(found, snapshot);
  const zone = generalZone(args.settings) ?? mostCommonZone(await snapshot.ensemble());
  const style = outputStyleFor(zone, shortNamesOf(snapshot));
  const more = t(
    'More common or further from the trouble, and so left out: {0}. Add --all to list them.',
    shown.omitted,
  );
  if (opened.logs.length > 0)
    print(
      asText([
        { text: `${unusualTitle(shown)} · ${unusualScope(shown, style)}` },
        ...omissionBlocks(shown),
        ...withHosts([unusualTable(shown, { ...style, isFull: args.all })], serverHostsOf(snapshot)),
        ...(shown.omitted > 0 ? [{ text: more }] : []),
      ]),
    );
  for (const note of [...shown.notes, ...(await timeNotes(snapshot)), ...notes]) warn(note);
  return exitCode;
}
