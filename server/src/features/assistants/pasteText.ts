// Pasted lines as text for an assistant: their findings, and as many of the lines as fit.
import { t } from '#translate';
import { inDocumentLines } from '../../files/excerpts/documentLines.ts';
import { knownLines, omittedLinesNotes } from '../../files/knownLines.ts';
import { mostCommonZone } from '../../findings/clusterHistory.ts';
import { incidents } from '../../findings/list/incidents.ts';
import { wrapperOf } from '../../formats/detect.ts';
import { maskSecretsExcept } from '../../log/secrets.ts';
import { readSyslogLine } from '../../log/syslogHeader.ts';
import { markedQuote, markLogText, toAssistantRows } from '../../output/assistant.ts';
import type { OutputBlock } from '../../output/blocks.ts';
import { findingBlocks } from '../../output/findingBlocks.ts';
import { outputStyleFor } from '../../output/incidentBlocks.ts';
import { prepareForDisplay } from '../../output/prepareForDisplay.ts';
import { startOf } from '../../protocol/findingVerdict.ts';
import { type IncidentsAnswer, latestFindingOf, otherNotes } from '../../protocol/incidents.ts';
import { visibleText } from '../../protocol/visibleText.ts';
import type { TaskControl } from '../../reading/yielder.ts';
import type { Masker } from '../../workspace/masker.ts';
import { withoutDomain } from '../../workspace/origin.ts';
import { snapshotOfText } from '../../workspace/pastedText.ts';
import type { Settings } from '../../workspace/settings.ts';
import { limitedNotes } from './answerText.ts';
import { firstThatFit, fitted, MAX_TEXT_LENGTH } from './correlationText.ts';
import { TROUBLE_WORD, warningKindsAround } from './warningKinds.ts';

/** The findings of a paste leave the rest to its lines. */
const MAX_FINDINGS_LENGTH = 4_000;
/** Lines are cut at the first of these lengths with which all fit. */
const LINE_LENGTHS = [4_000, 1_000, 500, 300];
/** No more lines than this can fit. */
const MAX_ROWS = 800;
/** Masking takes its time. Of a longer paste, the rest is masked only where it is quoted, as a folder's logs are. */
const MAX_MASKED_LINES = 10_000;
/** So many last lines come before the warnings. */
const END_LINES = 8;
/** So many states and events of pods come before all other lines. */
const MAX_STATES = 12;
const STACK_FRAME = /^\s*(?:at [\w.$/<>@-]{1,300} ?\(|\.\.\. \d+ (?:more|common))/;
const EXCEPTION = /(?:Exception|[a-z]Error)(?::|\s|#012|$)|Caused by: /;
const LEVEL = /\b(?:WARN|ERROR|FATAL)\b/;
/** A line without a time that is not indented, as a script prints it. */
const PRINTED = /^(?!.{0,100}\d:\d\d)\S/;

const moreText = (omitted: number): string => t('… {0} more', omitted);

export const findingsText = (
  blocks: readonly OutputBlock[],
  notes: readonly string[],
  mask: Masker,
): string =>
  fitted(
    [],
    [...toAssistantRows(blocks), ...limitedNotes(notes).map(markLogText)].map(mask),
    moreText,
    MAX_FINDINGS_LENGTH,
  );

/** Gives what some lines show, and then the lines. Of each stack trace, they keep the exceptions and their first frames. */
export async function pasteText(
  text: string,
  name: string,
  settings: Settings,
  control: TaskControl,
): Promise<string> {
  const original = text.trimEnd().split(/\r?\n/);
  const mask = settings.masksSecrets ? maskerOfLines(original.slice(0, MAX_MASKED_LINES)) : String;
  const maskLine = (line = ''): string => mask(line.slice(0, MAX_TEXT_LENGTH));
  const maskIfEarly = (line: string, at: number): string => (at < MAX_MASKED_LINES ? maskLine(line) : line);
  // Masking comes first, because a finding cuts its quotations.
  const masked = original.map(maskIfEarly);
  const snapshot = await snapshotOfText(name, `${masked.join('\n')}\n`, settings);
  const known = await knownLines(original);
  const lines = known.lines.map((line, at) =>
    line === original[at] ? (masked[at] ?? '') : maskIfEarly(line, at),
  );
  const { shown } = await prepareForDisplay(await incidents(snapshot, { isBrief: true }, control), snapshot);
  const style = outputStyleFor(mostCommonZone(await snapshot.ensemble(control.signal)), snapshot.nameOf);
  const notes = [...omittedLinesNotes(known), ...otherNotes(shown)];
  const findings = findingsText(findingBlocks(shown, style), notes, mask);
  const room = MAX_TEXT_LENGTH - findings.length;
  const wanted = withoutFurtherFrames(lines);
  const rowOf = (at: number, maxLength?: number): string =>
    `  ${visibleText(name)}:${at + 1}  ${markedQuote(at < MAX_MASKED_LINES ? (lines[at] ?? '') : maskLine(lines[at]), maxLength)}`;
  if (wanted.length <= MAX_ROWS)
    for (const maxLength of LINE_LENGTHS) {
      const rows = wanted.map((at) => rowOf(at, maxLength)).join('\n');
      if (rows.length <= room)
        return [findings, t('The {0} lines, without further stack frames', lines.length), rows]
          .join('\n')
          .trim();
    }

  const { nearestFirst } = await warningKindsAround(timeInQuestion(shown), snapshot, control, Infinity);
  const kinds = inDocumentLines(nearestFirst, snapshot).flatMap(({ line }) => (lines[line] ? line : []));
  const states = known.states.slice(-MAX_STATES);
  const chosen = [...new Set([...states, ...byPriority(lines, wanted, kinds)])].slice(0, MAX_ROWS);
  const rows = firstThatFit(
    chosen.map((at) => ({ at, text: rowOf(at) })),
    room,
  );
  const heading = t(
    '{0} of the {1} lines: kinds of warnings and errors, and the end',
    rows.length,
    lines.length,
  );
  return [findings, heading, ...rows].join('\n').trim();
}

/** Lists the indices of the lines to quote. Behind a container's prefix, each source has its own stack traces. */
function withoutFurtherFrames(lines: readonly string[]): number[] {
  const unwrap = wrapperOf(lines);
  const endsInFrame = new Map<string | undefined, boolean>();
  return lines.flatMap((line, at) => {
    const { text = line, source } = unwrap?.(line) ?? {};
    const wasFrame = endsInFrame.get(source);
    endsInFrame.set(source, STACK_FRAME.test(text));
    return text.trim() === '' || (wasFrame && endsInFrame.get(source)) ? [] : at;
  });
}

/** Returns the start of the worst finding, or else a time after all lines. */
function timeInQuestion(answer: IncidentsAnswer): number {
  const [worst] = answer.summary;
  const finding = worst && latestFindingOf(worst, answer);
  return finding && !('undated' in finding) ? startOf(finding) : Number.MAX_SAFE_INTEGER;
}

/** Orders the `wanted` lines: the last ones, the `kinds` of warnings, other trouble, and the rest from the end. */
function byPriority(lines: readonly string[], wanted: readonly number[], kinds: readonly number[]): number[] {
  const lastFirst = wanted.toReversed();
  const shapeOf = (at: number): string => (lines[at] ?? '').slice(0, 300).replaceAll(/\d[\da-fx]*/g, '');
  const listed = new Set(kinds.map(shapeOf));
  const oneOfEach = (pattern: RegExp): number[] =>
    [
      ...Map.groupBy(
        lastFirst.filter((at) => pattern.test(lines[at] ?? '')),
        shapeOf,
      ),
    ].flatMap(([shape, [last]]) => (listed.has(shape) ? [] : (last ?? [])));
  // Exceptions, lines without a date and what a script printed are in no table of messages. They take turns with it.
  const others = [...new Set([EXCEPTION, LEVEL, TROUBLE_WORD, PRINTED].flatMap(oneOfEach))];
  const inTurns = kinds.flatMap((at, turn) => [at, others[turn] ?? at]);
  return [
    ...new Set([...lastFirst.slice(0, END_LINES), ...inTurns, ...others, ...lastFirst.slice(0, MAX_ROWS)]),
  ];
}

/** Keeps the hosts that wrote the lines readable. */
function maskerOfLines(lines: readonly string[]): Masker {
  const hosts = new Set(lines.map((line) => withoutDomain(readSyslogLine(line)?.host ?? '').toLowerCase()));
  return (text) => maskSecretsExcept(hosts, text);
}
