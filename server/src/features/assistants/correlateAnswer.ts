import { t } from '@vscode/l10n';
import { CannotAnswer } from '../../correlation/pivot.ts';
import { isSameLine } from '../../facts/evidence.ts';
import { instant } from '../../log/instant.ts';
import { formatIso, formatMoment, parseIso, parseLocalIso } from '../../log/zone.ts';
import type { CorrelateOptions, Correlation, LogHits } from '../../protocol/correlation.ts';
import { nodeLabel } from '../../protocol/member.ts';
import { rankLogs } from '../../protocol/rankLogs.ts';
import { formatDelta } from '../../protocol/spans.ts';
import { visibleText } from '../../protocol/visibleText.ts';
import type { Snapshot } from '../../workspace/snapshot.ts';
import { correlate } from '../correlate/correlate.ts';
import { withWhatHappenedAround } from '../correlate/correlateInEnsemble.ts';
import { keyLineBlocks, pauseRow, whatHappenedBlocks } from '../correlate/summary.ts';
import { asRows, markedReason, quotedParts } from '../render/assistant.ts';
import { listSection } from '../render/blocks.ts';
import { forReaders } from '../render/forReaders.ts';
import { layoutIn } from '../render/incidentBlocks.ts';
import { levelOrDecoded } from '../render/summarised.ts';
import { mostCommonZone } from '../servers/cluster.ts';
import { type ToolInput, numberOf, textOf, timeOf } from './input.ts';
import { fileNamed, placeOf, type ToolContext, readAll, unreadNote } from './question.ts';
import { joinWithinLimit, quotationNote } from './wording.ts';

/** Implements the `correlate` tool. */
export async function correlateAnswer(context: ToolContext, input: ToolInput): Promise<string> {
  const { snapshot, control } = context;
  const at = textOf(input, 'at') ?? '';
  const seconds = numberOf(input, 'windowSeconds');
  const options: CorrelateOptions = {
    provisional: false,
    scope: 'workspace',
    ...(seconds === undefined ? {} : { windowMs: seconds * 1000 }),
  };
  const place = parsePlace(context, at);
  if (!place && parseIso(at) === undefined && parseLocalIso(at) === undefined)
    throw new CannotAnswer(
      t('"{0}" is neither a line (FILE:LINE) nor a time (such as 2023-10-24T10:32:31.666+08:00).', at),
    );
  await readAll(context);
  const start = place ?? { time: formatIso(await timeOf(at, snapshot), await zoneIn(snapshot)) };
  const found = await correlate(snapshot, { ...options, ...start }, [], control);
  const known = await withWhatHappenedAround(found, snapshot, control);
  return formatCorrelation(context, (await forReaders(known, snapshot, false)).shown);
}

const zoneIn = async (snapshot: Snapshot): Promise<string> => mostCommonZone(await snapshot.ensemble());

/** Parses `FILE:LINE` into a uri and a 0-based line. Returns undefined for a time. */
function parsePlace(context: ToolContext, at: string): { uri: string; line: number } | undefined {
  if (parseIso(at) !== undefined || parseLocalIso(at) !== undefined) return undefined;
  const [, file, line] = /^(.+):(\d+)$/.exec(at) ?? [];
  if (file === undefined || /^\d{4}-\d\d-\d\d[T ]\d\d(?::\d\d)?$/.test(file)) return undefined;
  return { uri: fileNamed(context, file).uri, line: Math.max(0, Number(line) - 1) };
}

function formatCorrelation(context: ToolContext, answer: Correlation): string {
  const { pivot, window, incident, still = [], keyLines = [], gc = [] } = answer;
  const zone = pivot.zone.name;
  const moment = formatMoment(instant(pivot.instant), zone);
  const { uri, line } = pivot;
  const where =
    uri === undefined
      ? []
      : [nodeLabel(pivot), placeOf(context, { uri, ...(line === undefined ? {} : { line }) })];
  const heading = [moment, ...where.filter((part) => part !== undefined)].join(' · ');
  const layout = layoutIn(zone, context.names.nameOf);
  const paused = gc.filter(({ verdict }) => verdict !== 'none');
  const others = keyLines.filter((key) => !incident?.lines.some((line) => isSameLine(key, line)));
  return joinWithinLimit(
    [
      visibleText(`${heading} (${window.reason})`),
      quotationNote(),
      uri === undefined ? '' : `${'decoded' in pivot ? `${t('(decoded)')}  ` : ''}${quotedParts(pivot.text)}`,
      ...(pivot.reason === undefined ? [] : [visibleText(pivot.reason)]),
      ...(window.notes ?? []).map((note) => visibleText(note)),
      unreadNote(context),
    ],
    asRows([
      ...whatHappenedBlocks(answer, layout),
      ...listSection(
        t('Pauses and freezes'),
        still.map((pause) => pauseRow(pause, zone)),
      ),
      ...listSection(
        t('GC pauses by server'),
        paused.map(({ node, logs, words }) => `${node ?? layout.nameOf(logs[0] ?? '')}: ${words}`),
      ),
      ...keyLineBlocks(others, layout),
      ...listSection(
        t('Nearest line in each other log'),
        rankLogs(answer)
          .filter(isNear)
          .map((log) => nearestRow(context, log)),
      ),
    ]),
    (omitted) => t('… {0} more. Use a smaller windowSeconds.', omitted),
  );
}

function nearestRow(context: ToolContext, { uri, format, nearest, explanation }: LogHits): string {
  if (!nearest) return visibleText(`${context.names.nameOf(uri)}: ${markedReason(explanation)}`);
  const { line, deltaMs } = nearest;
  const place = placeOf(context, { uri, ...(line === undefined ? {} : { line }) });
  return [
    formatDelta(deltaMs),
    place,
    levelOrDecoded(format, ''),
    quotedParts(nearest.text, MAX_NEAREST_LENGTH),
  ]
    .filter(Boolean)
    .join('  ');
}

/**
 * Whether a log has a record near the pivot. Also true if it has no nearest record, so that the reason is
 * shown.
 */
const isNear = ({ nearest }: LogHits): boolean => !nearest || Math.abs(nearest.deltaMs) <= NEAR_MS;

const NEAR_MS = 60_000;

/** The maximum length of a quoted line that is merely the nearest one. */
const MAX_NEAREST_LENGTH = 100;
