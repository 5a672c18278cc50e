// Finds when tcpmon data or a capture recorded something near a moment, without reading all of it.
import { firstStampOf } from '../../files/archives/archivedLog.ts';
import { blockAt } from '../../files/blockCache.ts';
import { dataFileNumber } from '../../files/captures/captureMembers.ts';
import { recordingOf, withDataFilesAround } from '../../files/captures/dataFilesAround.ts';
import { instant, type Span, stamp } from '../../log/instant.ts';
import type { LineLocation } from '../../protocol/lineLocation.ts';
import { SECOND_MS } from '../../protocol/units.ts';
import { bestBlock, blocksWhere } from '../../reading/indexing/findBlocks.ts';
import type { TimeIndex } from '../../reading/indexing/timeIndex.ts';
import type { DatedLog } from '../../workspace/clocks/datedLogs.ts';
import type { Mark } from './sourceGap.ts';

export interface LineMark extends Mark, LineLocation {}

/** This many different times on each side of the moment show how often a source samples. */
const TIMES_BESIDE = 8;

/** Lists the marks of one host's files around a moment, in time order. Rejects with an I/O error. */
export async function marksAround(files: readonly DatedLog[], moment: Span): Promise<LineMark[]> {
  const near = await withDataFilesAround(files, moment);
  const marks: LineMark[][] = [];
  for (const file of near) {
    const first = file.log.compressed?.firstStamp;
    const isLater = first !== undefined && file.clock.toInstant(first) > moment.to;
    marks.push(await (isLater ? startOf(file) : marksIn(file, moment)));
  }
  for (const file of dataFilesAfter(near, files)) marks.push(await startOf(file));
  return marks.flat().sort((a, b) => a.at - b.at);
}

async function startOf({ log, clock }: DatedLog): Promise<LineMark[]> {
  const first = await firstStampOf(log);
  return first === undefined ? [] : [{ at: clock.toInstant(first), uri: log.uri, line: 0 }];
}

const numberOf = ({ log }: DatedLog): number => dataFileNumber(log.uri) ?? NaN;

const dataFilesOf = (files: readonly DatedLog[]): DatedLog[] =>
  files.flatMap((dated) => dated.log.dataFiles?.map((log) => ({ ...dated, log })) ?? dated);

/** Returns the number of a missing data file, if the samples resume after it at a mark. */
export async function missingDataFileBefore(
  mark: Mark,
  files: readonly DatedLog[],
): Promise<number | undefined> {
  const numbered = dataFilesOf(files)
    .filter((file) => numberOf(file) >= 0)
    .sort((a, b) => numberOf(a) - numberOf(b));
  for (const [index, file] of numbered.entries()) {
    const previous = numbered[index - 1];
    if (!previous || numberOf(file) <= numberOf(previous) + 1) continue;
    const filled = numbered.slice(index).find(({ log }) => log.size > 0) ?? file;
    const [start] = await startOf(filled).catch(() => []);
    if (start && Math.abs(start.at - mark.at) <= SECOND_MS) return numberOf(previous) + 1;
  }
  return undefined;
}

/** Finds the next data file of each backup or folder. It shows whether the samples go on. */
function dataFilesAfter(near: readonly DatedLog[], all: readonly DatedLog[]): DatedLog[] {
  const recordings = Map.groupBy(all, ({ log }) => recordingOf(log));
  return [...Map.groupBy(near, ({ log }) => recordingOf(log))].flatMap(([recording, chosen]) => {
    const lastNumber = Math.max(...chosen.map(numberOf));
    const later = dataFilesOf(recordings.get(recording) ?? []).filter(
      (file) => file.log.size > 0 && numberOf(file) > lastNumber,
    );
    return later.sort((a, b) => numberOf(a) - numberOf(b)).slice(0, 1);
  });
}

async function marksIn(file: DatedLog, moment: Span): Promise<LineMark[]> {
  const index = await file.log.timeIndex();
  const from = file.clock.toStamp(instant(moment.from));
  const to = file.clock.toStamp(instant(moment.to));
  const marks: LineMark[][] = [];
  for (const block of blocksWhere(index, (min, max) => min <= to && max >= from))
    marks.push(await marksOfBlock(file, index, block));

  const isBefore = (block: number): boolean => (index.max[block] ?? Infinity) < from;
  const isAfter = (block: number): boolean => (index.min[block] ?? -Infinity) > to;
  const before = nearestBlock(index, isBefore, (_, max) => from - Math.min(max, from));
  const after = nearestBlock(index, isAfter, (min) => Math.max(min, to) - to);
  marks.push(await marksFrom(file, index, before, -1), await marksFrom(file, index, after, 1));
  return marks.flat();
}

const nearestBlock = (
  index: TimeIndex,
  isOnSide: (block: number) => boolean,
  distanceOf: (min: number, max: number) => number,
): number => bestBlock(index, distanceOf, Infinity, { has: (block) => !isOnSide(block) });

/** Walks away from the moment, until there are enough different times. */
async function marksFrom(file: DatedLog, index: TimeIndex, start: number, step: 1 | -1): Promise<LineMark[]> {
  const marks: LineMark[][] = [];
  const times = new Set<number>();
  for (let block = start; block >= 0 && block < index.count && times.size < TIMES_BESIDE; block += step) {
    const own = await marksOfBlock(file, index, block);
    for (const { at } of own) times.add(at);
    marks.push(own);
  }
  return (step < 0 ? marks.reverse() : marks).flat();
}

/** A block of a second at most has no room for a gap, so its ends stand for it, and it is not read. */
async function marksOfBlock({ log, clock }: DatedLog, index: TimeIndex, block: number): Promise<LineMark[]> {
  const markAt = (time: number, line: number): LineMark => ({
    at: clock.toInstant(stamp(time)),
    uri: log.uri,
    line,
  });
  const min = index.min[block] ?? Infinity;
  const max = index.max[block] ?? -Infinity;
  if (min > max) return [];
  if (max - min <= SECOND_MS)
    return [markAt(min, index.lines[block] ?? 0), markAt(max, (index.lines[block + 1] ?? 1) - 1)];
  const { stamps, headerLines, firstLine } = (await blockAt(log, block)).block;
  return Array.from(stamps, (time, record) => markAt(time, firstLine + (headerLines[record] ?? 0))).filter(
    ({ at }) => Number.isFinite(at),
  );
}

/** Returns the usual time between two samples. The upper quartile ignores a round that takes two timestamps. */
export function samplingIntervalOf(marks: readonly Mark[]): number {
  const steps = marks
    .slice(1)
    .map(({ at }, index) => at - (marks[index]?.at ?? at))
    .filter((ms) => ms > 0)
    .sort((a, b) => a - b);
  // The longest step may be the gap itself.
  return Math.max(SECOND_MS, steps[Math.floor(0.75 * (steps.length - 2))] ?? 0);
}
