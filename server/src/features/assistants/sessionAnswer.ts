import { t } from '#translate';
import { CannotAnswer } from '../../correlation/pivot.ts';
import { withDisruptions } from '../../findings/clients/disruptions.ts';
import { toAssistantRows } from '../../output/assistant.ts';
import { outputStyleFor } from '../../output/incidentBlocks.ts';
import { prepareForDisplay } from '../../output/prepareForDisplay.ts';
import { disruptionBlocks } from '../../output/verdictEntry.ts';
import { otherNotes } from '../../protocol/incidents.ts';
import { withOtherLines } from '../sessions/otherLines.ts';
import { explainSessionId } from '../sessions/session.ts';
import { isFault, sessionText, zoneOfSession } from '../sessions/sessionText.ts';
import { joinWithinLimit, limitedNotes, untrustedTextNote } from './answerText.ts';
import { type ToolInput, stringArgument } from './input.ts';
import { type ToolContext, unreadNote } from './toolContext.ts';

/** Only the latest disruptions fit into an answer. */
const MAX_DISRUPTIONS = 3;

/** Implements the `session` tool. */
export async function sessionAnswer(context: ToolContext, input: ToolInput): Promise<string> {
  const { snapshot, names, control } = context;
  const id = stringArgument(input, 'id') ?? '';
  const session = explainSessionId(id);
  if (!session) throw new CannotAnswer(t('{0} is not a session id', JSON.stringify(id)));
  const catalogue = await snapshot.sessions.about(BigInt(session.id), { signal: control.signal });
  const lookup = { catalogue, nameOf: names.nameOf };
  const decoded = explainSessionId(id, lookup);
  if (!decoded) return '';
  const explained = await withOtherLines(
    await withDisruptions(decoded, snapshot),
    snapshot,
    control.signal,
    true,
  );
  const { shown } = await prepareForDisplay(explained, snapshot, false);
  const { disruptions = [], earlierDisruptions, ...answer } = shown;
  const zone = zoneOfSession(answer, lookup);
  const [summary = '', ...rest] = sessionText(answer, zone, names.nameOf, []).trimEnd().split('\n\n');
  const newest = disruptions.filter(isFault).slice(-MAX_DISRUPTIONS);
  const total = disruptions.filter(isFault).length + (earlierDisruptions?.count ?? 0);
  const faults = disruptionBlocks(newest, outputStyleFor(zone, names.nameOf), total - newest.length);
  const heading =
    total > newest.length ? t('Last {0} of {1} disruptions', newest.length, total) : t('Disruptions');
  const rows = [
    summary,
    ...(faults.length > 0 ? toAssistantRows([{ heading }, ...faults]) : []),
    ...rest.flatMap((section) => `\n${section}`.split('\n')),
  ];
  return joinWithinLimit(
    [untrustedTextNote(), ...limitedNotes(answer.logs ? otherNotes(answer.logs) : []), unreadNote(context)],
    rows,
    (omitted) => t('… {0} more. Search for {1} with from and to.', omitted, answer.id),
  );
}
