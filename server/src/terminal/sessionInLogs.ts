import { withOtherLines } from '../features/sessions/otherLines.ts';
import { explainSessionId } from '../features/sessions/session.ts';
import { faultBlocks } from '../features/sessions/sessionFaults.ts';
import { sessionText, zoneOfSession } from '../features/sessions/sessionText.ts';
import { inDocumentLines } from '../files/excerpts/documentLines.ts';
import { withDisruptions } from '../findings/clients/disruptions.ts';
import { prepareForDisplay } from '../output/prepareForDisplay.ts';
import { otherNotes } from '../protocol/incidents.ts';
import type { SessionAnswer } from '../protocol/session.ts';
import { shortNamesOf } from '../workspace/places.ts';
import { readServerLogs } from '../workspace/readServerLogs.ts';
import type { Arguments } from './arguments.ts';
import { displayPath, warn } from './display.ts';
import { asJson } from './json.ts';
import { openForDiagnosis, warnAboutUnread, withClientLogs } from './openPaths.ts';

/** Prints the history of a session in the logs of `args.paths`, and returns the exit code. */
export async function sessionInLogs(
  id: string,
  decoded: SessionAnswer,
  args: Arguments,
  print: (text: string) => void,
): Promise<number> {
  const named = await openForDiagnosis(args.paths, args.settings);
  await readServerLogs(named.snapshot);
  const opened = await withClientLogs(named);
  const { snapshot } = opened;
  const isUnreadable = warnAboutUnread(opened);
  const lookup = { catalogue: await snapshot.sessions.about(BigInt(decoded.id)), nameOf: displayPath };
  const answer = await withOtherLines(
    await withDisruptions(explainSessionId(id, lookup) ?? decoded, snapshot),
    snapshot,
  );
  if (args.format === 'json') print(asJson(inDocumentLines(answer, snapshot)));
  else {
    const { shown } = await prepareForDisplay(answer, snapshot);
    const zone = zoneOfSession(answer, lookup);
    const nameOf = shortNamesOf(snapshot);
    print(sessionText(shown, zone, nameOf, faultBlocks(shown, zone, nameOf)));
  }
  const { logs = { notes: [] } } = answer;
  for (const note of args.format === 'json' ? logs.notes : otherNotes(logs)) warn(note);
  if (isUnreadable) return 2;
  return !answer.logs?.seen && !answer.client ? 1 : 0;
}
