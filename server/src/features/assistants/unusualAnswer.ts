import { t } from '#translate';
import { spanOfStart } from '../../correlation/correlateLogs.ts';
import { CannotAnswer } from '../../correlation/pivot.ts';
import { mostCommonZone } from '../../findings/clusterHistory.ts';
import { incidents } from '../../findings/list/incidents.ts';
import { markedQuote } from '../../output/assistant.ts';
import { type OutputStyle, outputStyleFor } from '../../output/incidentBlocks.ts';
import { incompleteTexts } from '../../protocol/omissions.ts';
import type { Trouble, Unusual, UnusualRow } from '../../protocol/unusual.ts';
import { resolveStart } from '../correlate/correlate.ts';
import { findingsToAskAbout, findUnusual, MAX_ROWS } from '../unusual/unusual.ts';
import {
  labelOfLine,
  nothingUnusualText,
  rowsAndTroubles,
  shortText,
  unusualScope,
  unusualTitle,
} from '../unusual/unusualBlocks.ts';
import { limitedNotes, untrustedTextNote } from './answerText.ts';
import { numberArgument, parseAt, parseTimeRange, stringArgument, type ToolInput } from './input.ts';
import { formatLocation, type ToolContext, unreadNote } from './toolContext.ts';

const MAX_TEXT_LENGTH = 160;
/** Fewer rows are chosen until the answer fits. Cutting off its end would lose those nearest to the trouble. */
const MAX_CHARACTERS = 8_000;

/** Implements the `unusual` tool. */
export async function unusualAnswer(context: ToolContext, input: ToolInput): Promise<string> {
  const { snapshot, control } = context;
  const span = await parseTimeRange(input, snapshot);
  const number = numberArgument(input, 'incident');
  const answer = await incidents(snapshot, { ...span, isBrief: true }, control);
  const about = findingsToAskAbout(answer, number);
  if (!about)
    throw new CannotAnswer(
      t('There is no incident {0}. Incidents found: {1}.', number ?? 0, answer.incidents.length),
    );
  const atText = stringArgument(input, 'at');
  const start = atText && (await resolveStart(snapshot, parseAt(context, atText), control));
  const centre = start ? { at: await spanOfStart(start, snapshot, control) } : {};
  const style = outputStyleFor(mostCommonZone(await snapshot.ensemble(control.signal)), (uri) => uri);
  for (let maxRows = MAX_ROWS; ; maxRows -= 5) {
    const text = textOf(
      await findUnusual(snapshot, { ...span, ...about, ...centre, maxRows }, { signal: control.signal }),
      context,
      style,
    );
    if (text.length <= MAX_CHARACTERS || maxRows <= 5) return text;
  }
}

function textOf(unusual: Unusual, context: ToolContext, style: OutputStyle): string {
  const linesOf = (entry: UnusualRow | Trouble): string[] =>
    'lines' in entry
      ? entry.lines.map((line, index) =>
          [
            index === 0 ? `${style.dateTime(entry.instant)}  ${entry.source}` : ' ',
            labelOfLine(entry, line),
            formatLocation(context, line),
            markedQuote(shortText(line, MAX_TEXT_LENGTH)),
          ]
            .filter(Boolean)
            .join('  '),
        )
      : [`${style.dateTime(entry.from)}  ── ${entry.title} ──`];
  return [
    `${unusualTitle(unusual)} · ${unusualScope(unusual, style)}`,
    ...limitedNotes(incompleteTexts(unusual)),
    ...(unusual.rows.length === 0
      ? [nothingUnusualText()]
      : [
          t('A row is a fact, not a cause.'),
          untrustedTextNote(),
          ...rowsAndTroubles(unusual).flatMap(linesOf),
        ]),
    unusual.omitted > 0 &&
      t(
        'More common or further from the trouble, and so left out: {0}. Set "from" and "to" to list them.',
        unusual.omitted,
      ),
    ...limitedNotes(unusual.notes),
    unreadNote(context),
  ]
    .filter(Boolean)
    .join('\n');
}
